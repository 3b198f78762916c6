"""The task of completing migrated records."""

from django.db.models import QuerySet
from django.urls import reverse_lazy

from organization.models import Role
from records.importing.services.completing import incomplete_proposals
from records.models import Proposal
from records.proposals.tasks import Proposals
from records.states import Status
from web.tasks import Priority, register


@register
class IncompleteRecords(Proposals):
    """The office may complete any migrated record, but none waits for it."""

    code, title, order = "incomplete_records", "未記入の項目がある記録票（移行）", 130
    priority = Priority.HOUSEKEEPING
    verb, button = "未記入の項目を入力する", "追加入力"
    actions, roles = ("complete_record",), [Role.CLERK, Role.HEAD]
    list_url = reverse_lazy("incomplete_record_list")
    due, assumed_days = "", 365

    def probe(self) -> QuerySet:
        return Proposal.objects.filter(status=Status.MIGRATED)

    def own_rows(self) -> QuerySet:
        return incomplete_proposals(self.user, self.day).filter(Proposal.owned_by(self.user.department_ids_today))
