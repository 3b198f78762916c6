"""Views for listing and editing audit rotation plans."""

from dataclasses import replace
from datetime import date
from typing import Any

from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from nerima_core.common import fiscal_year
from nerima_core.common.paging import ListPage
from nerima_core.common.text import parse_pk
from nerima_core.common.views import AsOf
from nerima_core.common.wareki import format_date
from nerima_core.organization import rules
from nerima_core.organization.models import Department
from nerima_core.web.columns import DATE, Column, ColumnKind
from nerima_core.web.forms import ReasonForm
from nerima_core.web.linked_counts import (
    OPEN,
    OVERDUE,
    SECTION,
    SHOWN,
    STATE_FILTER,
    STATE_LABELS,
    day_within,
    state_cell,
)
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView
from oversight.audits.models import AuditRotation
from oversight.audits.rotation import services
from oversight.audits.rotation.forms import RotationForm, TurnForm
from oversight.audits.rotation.schedule import RotationLine, Schedule

LIST_PAGE = ("中期監査計画", "rotation_list")


def _concerns(line: RotationLine) -> str:
    return "、".join(f"{label} {count}件" for label, count in line.concerns.items())


class RotationListView(ListView):
    """The list of all sections with their audit year and status. A department's staff see only their own section."""

    template_name = "audits/rotation_list.html"
    title = "中期監査計画"
    caption = "{view.year_label}の各課の監査の状況。未実施の課、優先する理由のある課の順。"
    unit = "課"
    columns = [
        Column("監査対象", "department.full_name"),
        Column(
            "割当年度", lambda line: fiscal_year.label(line.turn) if line.turn else "", "nowrap", kind=ColumnKind.CHOICE
        ),
        Column("優先する理由", _concerns),
        Column("前回の監査", "last_on", DATE, link=lambda line: line.last and line.last.get_absolute_url()),
        Column(
            "年度内の監査",
            lambda line: STATE_LABELS[line.state],
            "nowrap",
            html=lambda line: state_cell(line.state),
            kind=ColumnKind.CHOICE,
        ),
    ]
    filters = [STATE_FILTER, SECTION]
    has_as_of = True

    @cached_property
    def as_of(self) -> AsOf:
        """The date for which the list shows each section's audit status.

        With `?plan=` (a multi-year audit plan) and no `?as_of=`, it is the day within that plan nearest to today.
        """
        asked = super().as_of
        plan = AuditRotation.objects.filter(pk=key).first() if (key := self._plan_key()) else None
        if plan is None or self.request.GET.get("as_of"):
            return asked
        day = day_within(min(max(fiscal_year.of(self.today), plan.first_year), plan.span[-1]), self.today)
        return replace(asked, day=day, text=format_date(day, "short"), understood=format_date(day, "weekday"))

    def _plan_key(self) -> int | None:
        return parse_pk(self.request.GET.get("plan", ""))

    def url_with(self, **changed: str) -> str:
        return super().url_with(**({"as_of": self.day.isoformat()} if self._plan_key() else {}) | changed)

    @property
    def year_label(self) -> str:
        return fiscal_year.label(fiscal_year.of(self.day))

    @cached_property
    def schedule(self) -> Schedule:
        return Schedule(self.day)

    def get_queryset(self) -> list[RotationLine]:
        lines = self.schedule.lines(with_concerns=True)
        if not rules.may_on_all(self.user, "view_audit"):
            lines = [line for line in lines if line.department.pk in self.user.department_ids_today]
        return sorted(
            lines, key=lambda line: (line.state not in (OPEN, OVERDUE), line.urgency[0], line.turn or date.max.year)
        )

    def filter_show(self, lines: list[RotationLine], show: str) -> list[RotationLine]:
        return [line for line in lines if line.state in SHOWN[show]]

    def filter_section(self, lines: list[RotationLine], department: Department) -> list[RotationLine]:
        return [line for line in lines if line.department == department]

    def page_context(self, page: ListPage) -> dict[str, Any]:
        may_plan = rules.may(self.user, "plan_rotation")
        return {
            "rotation": self.schedule.rotation,
            "year": self.schedule.year,
            "may_plan": may_plan,
            "plans": AuditRotation.objects.order_by("-first_year", "-pk") if may_plan else [],
        }


class PlanRotationView(ServiceFormView):
    form_class = RotationForm
    service = services.plan_rotation
    heading = "中期監査計画の作成"
    explanation = (
        "すべての課を各年度に均等に割り当てます。前年度以降に事故や自己点検の「否」があった課、"
        "前回の監査が古い課の順に、早い年度になります。割当年度は、作成後に課ごとに変更できます。"
    )
    submit_label = "作成"
    list_page = LIST_PAGE


class RotationFormView(ServiceFormView):
    queryset = AuditRotation.objects.all()
    form_class: Any = ReasonForm
    list_page = LIST_PAGE


class AssignTurnView(RotationFormView):
    form_class = TurnForm
    form_takes = {"rotation": "object"}
    service = services.assign_turn
    heading = "割当年度の変更"
    submit_label = "変更"

    @cached_property
    def department(self) -> Department:
        return get_object_or_404(Department.objects.sections(), pk=self.kwargs["row"])

    def get_explanation(self) -> str:
        return f"{self.department.full_name}を監査する年度です。"

    def get_initial(self) -> dict[str, Any]:
        turn = self.object.turns.filter(department=self.department).first()
        return {"year": turn.fiscal_year, "lock": turn.lock} if turn else {"year": self.object.span[-1], "lock": 0}

    def perform(self, form: Any) -> Any:
        return self.call_service(department=self.department, **form.arguments())


class CancelRotationView(RotationFormView):
    service = services.cancel_rotation
    heading = "中期監査計画の取消し"
    explanation = "各課の割当てがなくなります。登録済みの監査は、そのまま残ります。"
    submit_label = "取消し"
    success_url = "rotation_list"


class RestoreRotationView(RotationFormView):
    service = services.restore_rotation
    heading = "中期監査計画の復元"
    submit_label = "復元"
