"""Views for migrated records: enter one, list the incomplete ones, and complete one."""

from collections.abc import Iterable, Iterator
from copy import copy
from itertools import batched
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse

from nerima_core.history import conflicts
from nerima_core.history.errors import StaleEdit
from nerima_core.organization.department_names import full_name_of
from nerima_core.organization.models import Department
from nerima_core.web.columns import Column, ColumnKind
from nerima_core.web.filters import LinkFilter, SearchFilter
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView
from registry.records.importing.forms import CompleteRecordForm, MigrateRecordForm, form_for
from registry.records.importing.services import completion, legacy_import
from registry.records.models import Proposal, RecordVersion
from registry.records.models.proposals import PROPOSAL_OWNER
from registry.records.proposals.views.base import RecordFormView
from registry.records.sheets.kinds import kind_of

_BATCH = 500


class MigrateRecordView(ServiceFormView):
    service = legacy_import.migrate_record
    creates = True
    explanation = (
        "これまでの台帳にある記録票を、承認の手続を経ずに当時の日付で登録します。"
        "空欄のままの項目は、後から所管課が追加入力できます。"
    )
    submit_label = "登録"
    success_message = "記録票を登録しました（移行）。"

    @property
    def title(self) -> str:
        return f"既存の{self.kwargs['kind'].label}の登録（移行）"

    def setup(self, request: Any, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        self.list_page = (kwargs["kind"].short, kwargs["kind"].list_page)

    def get_form_class(self) -> Any:
        return form_for(MigrateRecordForm, self.kwargs["kind"])

    def form_options(self) -> dict[str, Any]:
        return {"instance": self.kwargs["kind"].model(proposal=Proposal())}

    def perform(self, form: Any) -> Any:
        return self.call_service(kind=self.kwargs["kind"], values=form.values())


class CompleteRecordView(RecordFormView):
    service = completion.complete_record
    heading = "移行した記録票の追加入力"
    explanation = (
        "移行の際に空欄だった項目です。分かる項目から保存できます。"
        "そのまま更新した記録票があれば、契約の番号と日付を除き、その空欄にも入ります。"
        "保存した項目を改める場合は、正誤または変更の案件によります。"
    )
    success_message = "記録票に追加入力しました。"

    def get_form_class(self) -> Any:
        return form_for(CompleteRecordForm, self.kwargs["kind"])

    def form_options(self) -> dict[str, Any]:
        return {"instance": copy(self.object)}

    def perform(self, form: Any) -> Any:
        return self.call_service(values=form.values(), lock=form.cleaned_data["lock"])

    def compare(self, form: Any, conflict: StaleEdit) -> list[conflicts.Difference]:
        """Add the edit conflict to the form as an error, and return no differences.

        A field that somebody else filled in meanwhile is no longer on the form, so there is nothing to compare.
        """
        conflicts.add_stale_edit_error(form, conflict)
        return []


def _completion_url(record: RecordVersion) -> str:
    return reverse("complete_record", args=[kind_of(record), record.pk])


class IncompleteRecordListView(ListView):
    """The list of incomplete migrated records in the user's departments. The office sees all departments."""

    title = "未記入の項目がある記録票"
    caption = "移行した記録票のうち、未記入の項目がある記録票。所管課順。"
    ordering = ["department__name", "pk"]
    columns = [
        Column("件名", "proposal.title", link=_completion_url, expression="title"),
        Column("種類", lambda record: kind_of(record).short, "nowrap", kind=ColumnKind.TEXT),
        Column("所管課", "owner.full_name", expression=full_name_of(PROPOSAL_OWNER), kind=ColumnKind.CHOICE),
        Column("未記入の項目", lambda record: "、".join(completion.missing_labels(record)), kind=ColumnKind.TEXT),
    ]
    filters = [
        SearchFilter(label="件名で検索", fields=("title",)),
        LinkFilter("department", queryset=Department.objects.all(), describe="所管課：{}".format),
    ]

    def get_queryset(self) -> QuerySet:
        return completion.incomplete_proposals(self.user, self.today).select_related("department__parent")

    def filter_department(self, rows: QuerySet, department: Department) -> QuerySet:
        return rows.filter(Proposal.owned_by([department.pk]))

    def present(self, rows: Iterable[Any]) -> Iterator[RecordVersion]:
        for proposals in batched(rows, _BATCH):
            yield from completion.records_by_proposal(list(proposals))

    def get_empty(self) -> dict[str, str]:
        return {"title": "未記入の項目がある記録票はありません"}
