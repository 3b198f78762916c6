"""The task of completing migrated records."""

from django.db.models import QuerySet
from django.urls import reverse_lazy

from nerima_core.organization.models import Role
from nerima_core.web.tasks import Priority, register
from registry.records.importing.services.completion import incomplete_proposals
from registry.records.models import Proposal
from registry.records.proposals.tasks import Proposals
from registry.records.states import Status


@register
class IncompleteRecords(Proposals):
    """The task of filling in a migrated record's empty required fields.

    The office may complete any migrated record, but only the record's department gets the task.
    """

    code = "incomplete_records"
    title = "未記入の項目がある記録票（移行）"
    order = 130
    priority = Priority.HOUSEKEEPING
    verb = "未記入の項目を入力する"
    button = "追加入力"
    actions = ("complete_record",)
    roles = [Role.CLERK, Role.HEAD]
    list_url = reverse_lazy("incomplete_record_list")
    due = ""
    assumed_days = 365

    def probe(self) -> QuerySet:
        return Proposal.objects.filter(status=Status.MIGRATED)

    def own_rows(self) -> QuerySet:
        return incomplete_proposals(self.user, self.day).filter(Proposal.owned_by(self.user.department_ids_today))
