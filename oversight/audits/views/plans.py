"""監査の計画と結果の一覧: the audits of a year, as the council is told of them; and the steps of the plan."""

from dataclasses import replace
from typing import Any

from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property
from django.utils.html import format_html
from django.utils.safestring import SafeString

from nerima_core.common import fiscal_year
from nerima_core.common.paging import ListPage
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.common.text import parse_pk
from nerima_core.organization import rules
from nerima_core.web.columns import DATE, Column, field_columns, state_column
from nerima_core.web.filters import SelectFilter
from nerima_core.web.forms import ReasonForm, textarea_field
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ActionView, ServiceFormView
from oversight.audits.forms.audits import EditAuditForm, NameAuditorForm, PlanAuditForm
from oversight.audits.models import Audit, AuditPaper, AuditStatus
from oversight.audits.models.audits import WRITING_UP
from oversight.audits.plan_access import OwnAuditPlan, PlanAccess, plan_access
from oversight.audits.services import planning as services
from oversight.audits.views.base import LIST_PAGE, AuditFormView, audits_with_parts

_YEARS_BACK = 3  # an audit that was held without a plan is entered afterwards
_OWN_AUDIT = (
    "自課の監査です。他の課に担当者がいないため操作できますが、理由とともに「通常と異なる操作」に表示されます。"
)


def outcome_words(audit: Audit) -> str:
    """「なし」 or 「2件」 of a settled result; empty before it."""
    if audit.status != AuditStatus.SETTLED:
        return ""
    return FigureText(f"{len(audit.found)}件") if audit.found else "なし"


def _released_state(audit: Audit) -> str:
    """The state in the words that exported files keep."""
    return audit.shown_state.label.replace(WRITING_UP, "結果をまとめ中")  # released


def _outcome_cell(audit: Audit) -> SafeString:
    if audit.status == AuditStatus.SETTLED and audit.found:
        return format_html('<a href="{}#findings">{}</a>', audit.get_absolute_url(), outcome_words(audit))
    return format_html("{}", outcome_words(audit))


class AuditListView(ListView):
    """The plan of a year with what came of it, and the papers about it."""

    template_name = "audits/audit_list.html"
    title = "監査"
    caption = "{view.label}の監査。実施した日、予定の日の順。"
    queryset = audits_with_parts().standing()
    columns = [
        Column("監査対象", "name", link=True),
        Column("監査予定日", "planned_on", DATE),
        Column("監査実施日", "held_on", DATE),
        Column("監査員", lambda row: "、".join(map(str, row.team))),
        Column("指摘事項", outcome_words, "nowrap", html=_outcome_cell),
        replace(state_column(), export_value=_released_state),
        *field_columns(Audit, "kind", "with_security"),
    ]
    department = "department"
    filters = [SelectFilter("year", "年度")]
    clearable = False
    create = ("plan_audit", "監査を計画")

    @cached_property
    def other_audits(self) -> list[Audit]:
        """The visible audits of all years but the current one, oldest first, without their auditors and findings."""
        rows = self.get_queryset().prefetch_related(None).exclude(fiscal_year=fiscal_year.of(self.today))
        return list(rows.order_by("fiscal_year", "planned_on", "pk"))

    @property
    def other_years(self) -> list[int]:
        """Those with an audit in sight but the present one, the newest first."""
        return sorted({audit.fiscal_year for audit in self.other_audits}, reverse=True)

    @property
    def year(self) -> int:
        return int(self.values.get("year", fiscal_year.of(self.today)))

    @property
    def label(self) -> str:
        return fiscal_year.label(self.year)

    def year_choices(self) -> list[tuple[Any, str]]:
        this_year = fiscal_year.label(fiscal_year.of(self.today))
        return [("", this_year), *((year, fiscal_year.label(year)) for year in self.other_years)]

    def filter_queryset(self, rows: Any) -> Any:
        return rows.in_fiscal_year(self.year)

    def get_export_title(self) -> str:
        return f"監査_{self.label}"

    def get_empty(self) -> dict[str, str]:
        """With the way to the newest year that has an audit."""
        other = next((year for year in self.other_years if year != self.year), None)
        link = {"url": f"?year={other}", "action": f"{fiscal_year.label(other)}の監査を表示"} if other else {}
        return {"title": f"{self.label}の監査はありません"} | link

    def page_context(self, page: ListPage) -> dict[str, Any]:
        papers = rules.permitted(AuditPaper.objects.standing().with_dispatch(), self.user, "view_auditpaper")
        may = {action for action in ("draft_audit_paper", "view_auditpaper") if rules.may(self.user, action)}
        earlier = [row for row in self.other_audits if row.fiscal_year < min(self.year, fiscal_year.of(self.today))]
        return {
            "year": self.year,
            "label": self.label,
            "papers": papers.filter(fiscal_year=self.year),
            "may": may,
            "unfinished": [audit for audit in earlier if audit.status == AuditStatus.PLANNED],
        }


class PlanAuditView(ServiceFormView):
    form_class = PlanAuditForm
    service = services.plan_audit
    creates = True
    submit_label = "登録"
    list_page = LIST_PAGE
    template_name = "audits/plan_audit.html"
    form_takes = {"year": "year"}

    @property
    def years(self) -> range:
        this_year = fiscal_year.of(self.today)
        return range(this_year + 1, this_year - _YEARS_BACK - 1, -1)

    @property
    def year(self) -> int:
        """A form that is sent has the year of its page, also after April 1."""
        asked = parse_pk(self.request.POST.get("fiscal_year") or self.request.GET.get("year", ""))
        return asked if asked in self.years else fiscal_year.of(self.today)

    @property
    def title(self) -> str:
        return f"監査の計画（{fiscal_year.label(self.year)}）"

    def get_initial(self) -> dict[str, Any]:
        return {"department": self.request.GET.get("department")}

    def get_form(self, form_class: Any = None) -> Any:
        form = super().get_form(form_class)
        department = form.fields["department"].queryset.filter(pk=parse_pk(str(form["department"].value()))).first()
        if department and plan_access(department, self.user, self.today) is PlanAccess.WITH_REASON:
            form.fields["reason"] = textarea_field("理由", help_text=_OWN_AUDIT)
        return form

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"years": [(year, fiscal_year.label(year)) for year in self.years if year != self.year]}


class PlanFormView(AuditFormView):
    """A form that changes an audit's plan. It refuses the audited 課, or asks it for a reason."""

    @cached_property
    def access(self) -> PlanAccess:
        return plan_access(self.object.department, self.user, self.today)

    def prepare(self) -> None:
        if self.access is PlanAccess.REFUSED:
            raise OwnAuditPlan
        super().prepare()

    def get_form(self, form_class: Any = None) -> Any:
        form = super().get_form(form_class)
        if self.access is PlanAccess.WITH_REASON:
            form.fields["reason"] = textarea_field("理由", help_text=_OWN_AUDIT)
        return form


class EditAuditView(PlanFormView):
    form_class = EditAuditForm
    service = services.edit_audit
    heading = "監査の計画の編集"


class NameAuditorView(PlanFormView):
    form_class = NameAuditorForm
    service = services.name_auditor
    heading = "監査員の指名"
    submit_label = "指名"


class RemoveAuditorView(ActionView):
    service = services.remove_auditor
    success_message = "監査員を取り消しました。経過は履歴に残ります。"

    def get_object(self) -> Any:
        return get_object_or_404(self.subject.auditors.all(), pk=self.kwargs["row"])

    @cached_property
    def subject(self) -> Any:
        return self.find(Audit.objects.all())

    def perform(self) -> Any:
        form = ReasonForm(self.request.POST)
        return self.call_service(reason=form.cleaned_data["reason"] if form.is_valid() else "")


class DropAuditView(PlanFormView):
    form_class = ReasonForm
    service = services.drop_audit
    heading = "監査の取りやめ"
    submit_label = "取りやめ"
