"""監督の記録のページ: the entries of one outsourcing or linkage, and the list of what has no review yet."""

from collections.abc import Iterable
from typing import Any

from django.db.models import Prefetch
from django.http import Http404
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.functional import cached_property

from nerima_core.common import fiscal_year
from nerima_core.common.paging import ListPage
from nerima_core.history import changes
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.organization.lineage import Lineage
from nerima_core.web.columns import DATE, NUMBER, Column, ColumnKind
from nerima_core.web.linked_counts import DONE, SECTION, SHOWN, STATE_FILTER, STATE_LABELS, overdue_before
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView
from registry.records.contracts.contractor_checks import check_items, unmet_checks
from registry.records.contracts.forms.companies import COMPANY
from registry.records.contracts.forms.supervision import CorrectSupervisionForm, SupervisionForm
from registry.records.contracts.inspection_status import departments_of, state_in_year
from registry.records.contracts.inspections import INSPECTED, Inspection, inspections_of_year, next_inspections
from registry.records.contracts.services import supervision as services
from registry.records.contracts.supervising import review_start, waiting_row, without_review
from registry.records.models import OutsourcingVersion, SupervisionEntry, SupervisionFile
from registry.records.partners.periods import period_containing, period_on, periods_of
from registry.records.proposals.views.base import RecordFormView, records_of
from registry.records.sheets.kinds import OUTSOURCING, RecordKind, kind_of


def _released_kind(entry: SupervisionEntry) -> str:
    return "立入調査" if entry.kind == "inspection" else entry.get_kind_display()  # released


class SupervisionView(ListView):
    """監督の記録 of one outsourcing or linkage, by the day asked for."""

    template_name = "records/supervision.html"
    title = "監督の記録"
    caption = "{day}までの監督の記録。新しい順。"
    columns = [
        Column("実施日", "on", DATE, export_label="日"),
        Column("種類", "get_kind_display", "nowrap", export_value=_released_kind),
        Column("人数・件数", "amount", NUMBER, expression="count"),
        Column("実施者", "by_whom", export_label="実施した人"),
    ]
    has_as_of = True

    @cached_property
    def may_add(self) -> bool:
        return rules.may_on(self.user, "add_supervision", self.record)

    def get_columns(self) -> list[Column]:
        def cell(entry: SupervisionEntry) -> Any:
            return render_to_string("records/_supervision_text.html", {"entry": entry, "may_add": self.may_add})

        def in_full(entry: SupervisionEntry) -> str:
            return "\n".join([entry.text, *entry.check_lines])

        return [*self.columns, Column("内容・結果", "text", "sub-row", html=cell, export_value=in_full)]

    def get_queryset(self) -> Any:
        self.record = self.find(_records(self.kwargs["kind"]))
        attached = Prefetch("files", SupervisionFile.objects.filter(is_removed=False), to_attr="attached")
        self.periods = periods_of(getattr(self.record, "outsourcing_id", None))
        self.period = period_containing(self.periods, self.record.pk)
        self.entries = services.company_entries(self.record, self.periods)
        return self.entries.as_of(self.day).prefetch_related(attached)

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return {
            "record": self.record,
            "kind": self.kwargs["kind"],
            "since": review_start(self.record) if self.record.valid_from else None,
            "struck": self.entries.filter(is_struck=True),
            "other_companies": [period for period in self.periods if period is not self.period],
            "inspections": self._inspections(),
            "may_add": self.may_add,
        }

    def _inspections(self) -> Any:
        if self.kwargs["kind"] is not OUTSOURCING or self.period is not period_on(self.periods, self.day):
            return []
        return next_inspections(OutsourcingVersion.objects.filter(outsourcing=self.record.outsourcing_id), self.day)


class AddSupervisionView(RecordFormView):
    form_class = SupervisionForm
    service = services.add_supervision
    creates = True
    template_name = "records/supervision_form.html"
    success_message = "監督の記録を追加しました。"
    error_fields = {DomainError: "on"}

    def get_object(self) -> Any:
        return self.find(_records(self.kwargs["kind"]))

    def get_initial(self) -> dict[str, Any]:
        asked = self.request.GET.get("kind")
        return {COMPANY: self.object} | ({"kind": asked} if asked else {})

    def get_back_url(self) -> str:
        return reverse("supervision", kwargs=self.kwargs)

    def perform(self, form: Any) -> Any:
        return self.call_service(values=form.values(), upload=form.cleaned_data["upload"])

    def form_options(self) -> dict[str, Any]:
        if self.kwargs["kind"] is not OUTSOURCING:
            return {"items": None}
        (unmet,) = unmet_checks([self.object]).values()  # the checklist may have lost them since
        items = check_items(self.today, [{"item": item} for item in unmet])
        return {"items": items, "periods": periods_of(self.object.outsourcing_id)}

    def get_next_url(self, result: SupervisionEntry) -> str:
        """Lead to the company that has the entry."""
        if result.contract_version_id is None:
            return self.get_back_url()
        return reverse("supervision", args=[OUTSOURCING, services.newest_version(result).pk])


class CorrectSupervisionView(ServiceFormView):
    form_class = CorrectSupervisionForm
    service = services.correct_supervision
    template_name = "records/supervision_form.html"
    success_message = "監督の記録を訂正しました。"
    queryset = SupervisionEntry.objects.select_related("linkage", "outsourcing")

    @cached_property
    def subject(self) -> Any:
        return services.newest_version(self.object)

    def get_back_url(self) -> str:
        return reverse("supervision", args=[kind_of(self.subject), self.subject.pk])

    def perform(self, form: Any) -> Any:
        given = {name: form.cleaned_data[name] for name in ("reason", "lock", "is_struck")}
        return self.call_service(values=form.values(), **given)

    def form_options(self) -> dict[str, Any]:
        entry = self.object
        items = check_items(self.today, entry.checks) if entry.outsourcing_id else None
        return {"entry": entry, "items": items, "periods": periods_of(entry.outsourcing_id)}

    def get_initial(self) -> dict[str, Any]:
        return super().get_initial() | {COMPANY: self.object.contract_version or self.subject}

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"record": self.subject, "kind": kind_of(self.subject), "entries": changes.entries([self.object])}


class SupervisionListView(ListView):
    """In force on the day, without a review in its 年度."""

    template_name = "records/supervision_list.html"
    title = "検証が未実施の委託・結合"
    caption = "{view.year}の検証が未実施の委託・結合。所管課名、業務の順。"
    columns = [
        Column("業務の名称", "title", link="url"),
        Column("種類", "kind"),
        Column("所管課名", "department"),
        Column("相手方", "partner"),
        Column("効力発生日", "since", "num", export_label="効力の始まった日", plain="since_on", kind=ColumnKind.DATE),
        Column("前回の検証", "last_review", "num", plain="last_review_on", kind=ColumnKind.DATE),
    ]
    has_as_of = True

    @property
    def year(self) -> str:
        return fiscal_year.label(fiscal_year.of(self.day))

    def get_rows(self) -> Any:
        return without_review(self.day)

    def present(self, rows: Iterable[Any]) -> Iterable[Any]:
        return map(waiting_row, rows)


class InspectionListView(ListView):
    """The next inspection of each outsourcing in force, the overdue ones first."""

    template_name = "records/inspection_list.html"
    title = "外部委託の実地検査"
    caption = "{day}時点の外部委託の実地検査。期限の順。"
    filters = [STATE_FILTER, SECTION]
    has_as_of = True

    def get_columns(self) -> list[Column]:
        return [
            Column("件名", "title", link="url"),
            Column("所管課", "department"),
            Column("委託先", "partner"),
            Column("前回の実地検査", "last_on", DATE),
            Column("期限", "deadline", DATE),
            Column("状態", self._state, "nowrap"),
            Column("実地検査", lambda one: INSPECTED[state_in_year(one, self.day) == DONE], "nowrap"),
            Column(
                "年度内の確認", lambda one: STATE_LABELS[state_in_year(one, self.day)], "nowrap", kind=ColumnKind.CHOICE
            ),
        ]

    def _state(self, inspection: Inspection) -> str:
        if inspection.is_over:
            return "委託終了"
        return "期限超過" if inspection.due_on < overdue_before(self.day) else "期限内"

    def filter_show(self, rows: Any, show: str) -> Any:
        return [one for one in rows if state_in_year(one, self.day) in SHOWN[show]]

    def filter_section(self, rows: Any, department: Any) -> Any:
        lineage = Lineage(self.day)
        return [one for one in rows if department.pk in departments_of(one, lineage)]

    def get_queryset(self) -> Any:
        records = rules.permitted(OutsourcingVersion.objects.all(), self.user, "supervision")
        if "show" in self.values:
            return inspections_of_year(records, self.day)
        return next_inspections(records, self.day)


def _records(kind: RecordKind) -> Any:
    if kind not in services.SUPERVISED:
        raise Http404
    return records_of(kind)
