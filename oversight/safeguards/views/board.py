"""Views for the safeguards board, a department's page, the year's plan, reminders, the draft report and the PDFs."""

from collections import Counter
from datetime import timedelta
from functools import partial
from html import escape
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.safestring import SafeString
from django.views import generic

from nerima_core.common import fiscal_year
from nerima_core.common.paging import ListPage
from nerima_core.common.templatetags.ui import icon
from nerima_core.common.wareki import format_date
from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.organization import features, rules
from nerima_core.printing.responses import pdf_response
from nerima_core.web.columns import DATE, Column, ColumnKind
from nerima_core.web.filters import ChipFilter, ParameterFilter
from nerima_core.web.forms import ReasonForm
from nerima_core.web.linked_counts import DONE, NOT_APPLICABLE, OPEN, OVERDUE, SHOWN, STATE_LABELS
from nerima_core.web.steps import StepLink
from oversight.safeguards.board import evidence, papers
from oversight.safeguards.board.deadlines import last_deadline
from oversight.safeguards.board.report import draft_answers
from oversight.safeguards.board.rows import Board, BoardRow, board_of
from oversight.safeguards.board.scopes import permitted_department_ids
from oversight.safeguards.board.steps import steps_of
from oversight.safeguards.forms.plans import PlanForm, RemindForm
from oversight.safeguards.models import Duty, SafeguardPlan
from oversight.safeguards.services import plans, reminders
from oversight.safeguards.views.base import YEAR, SafeguardFormView, YearListView, YearMixin

_ICONS = {DONE: "check", OPEN: "clock", OVERDUE: "alert", NOT_APPLICABLE: "dash"}
_SHOWN = {"due": "対象", OVERDUE: "遅れあり", OPEN: "実施中", DONE: "完了"}


def _cell(duty: str, row: BoardRow) -> SafeString:
    """Return the HTML of one board cell. It is built without a template, because a page has about three hundred."""
    cell = row.cells[duty]
    note = f'<span class="two">{escape(cell.note)}</span>' if cell.note else ""
    state = f'<span class="vh">（{STATE_LABELS[cell.state]}）</span>' if cell.state in (OPEN, OVERDUE) else ""
    look = f"st st-{'office' if cell.is_flagged or (cell.is_offices and cell.state == OPEN) else cell.state}"
    content = f"{icon(_ICONS[cell.state])}<span>{escape(cell.text)}</span>{note}{state}"
    if not cell.listed.url:
        return SafeString(f'<span class="{look}">{content}</span>')
    return SafeString(f'<a class="{look}" href="{escape(cell.listed.url)}" title="{escape(cell.words)}">{content}</a>')


def _duty_column(duty: Duty) -> Column:
    return Column(
        str(duty.label),
        lambda row: row.cells[duty].words,
        html=partial(_cell, duty),
        kind=ColumnKind.CHOICE,
        plain=lambda row: STATE_LABELS[row.cells[duty].state],
    )


def _division(row: BoardRow) -> str:
    return row.department.parent.name if row.department.parent else ""


class BoardView(YearListView):
    """The page that lists each section's status on each data security duty (安全管理措置), such as training.

    With `?duty=`, the `?show=` filter applies to that duty's cell instead of the whole row.
    """

    template_name = "safeguards/board.html"
    title, unit = "安全管理措置", "課"
    caption = "{view.year_label}の安全管理措置の課別の実施状況。遅れの多い順。"
    columns = [
        Column(
            "所管課",
            "department.name",
            link="url",
            below=lambda row: f'<span class="two">{escape(_division(row))}</span>',
            kind=ColumnKind.TEXT,
        ),
        *map(_duty_column, Duty),
        Column("督促した日", "reminded_on", DATE, kind=ColumnKind.DATE),
        Column("部", _division, kind=ColumnKind.CHOICE, is_extra=True),
    ]
    filters = [YEAR, ParameterFilter("duty", "措置", Duty.choices), ChipFilter("show", choices=_SHOWN.items())]

    @cached_property
    def board(self) -> Board:
        return board_of(self.year, self.today)

    @cached_property
    def visible(self) -> list[BoardRow]:
        only = permitted_department_ids(self.user, self.url_name)
        return [row for row in self.board.rows if only is None or row.department.pk in only]

    def get_queryset(self) -> list[BoardRow]:
        return self.visible

    def get_columns(self) -> list[Column]:
        off = {duty.label for duty in Duty if not features.is_on(duty)}
        return [column for column in self.columns if column.label not in off]

    def _state(self, row: BoardRow) -> str:
        return row.cells[self.values["duty"]].state if "duty" in self.values else row.state

    def filter_duty(self, rows: list[BoardRow], duty: str) -> list[BoardRow]:
        return rows

    def filter_show(self, rows: list[BoardRow], show: str) -> list[BoardRow]:
        return [row for row in rows if self._state(row) in SHOWN[show]]

    def get_chips(self) -> list[dict[str, Any]]:
        """Return the filter chips without the year, which is shown elsewhere.

        The "applicable" (対象) chip is omitted too unless a duty is selected, because it would mean nothing.
        """
        left_out = {self.year_label, *([] if "duty" in self.values else [self.get_chip_label("show", "due", "対象")])}
        return [chip for chip in super().get_chips() if chip["label"] not in left_out]

    def get_chip_label(self, name: str, value: str, label: str) -> str:
        return label if self.query.conditions else f"{label} {len(self.filter_show(self.visible, value)):,}課"

    def is_filtered(self) -> bool:
        return bool(self.values.keys() - {"year"})

    def get_export_title(self) -> str:
        return f"{self.title}_{self.year_label}"

    def page_context(self, page: ListPage) -> dict[str, Any]:
        present, is_whole = fiscal_year.of(self.today), rules.may_on_all(self.user, self.url_name)
        stored = SafeguardPlan.objects.values_list("fiscal_year", flat=True)
        years = sorted({present, present - 1, self.year, *stored}, reverse=True)
        totals = {Duty(duty).label: total for duty, total in self.board.totals.items()}
        return {
            "plan": self.board.scope.plan,
            "day": self.board.scope.day,
            "years": [(year, fiscal_year.label(year), year == self.year) for year in years],
            "totals": [(one, totals.get(one.label)) for one in self.query.shown] if is_whole and totals else [],
            "count": len(self.visible),
            "primary": self._primary(),
        }

    def _primary(self) -> StepLink | None:
        """Return the link for the page's primary button, which is the user's next step, or None if there is none."""
        plan, training = self.board.scope.plan, self.board.totals.get(Duty.TRAINING)
        if not rules.may(self.user, "plan_safeguards"):
            own = [row for row in self.visible if row.owed and not rules.may_on_all(self.user, self.url_name)]
            return StepLink(f"{own[0].department.name}の手順", own[0].url) if own else None
        if plan.pk is None:
            return StepLink(f"{self.year_label}を開始", reverse("plan_safeguards", args=[self.year]))
        if not plan.closed_on:
            if behind := sum(row.is_behind for row in self.visible):
                return StepLink(f"遅れのある{behind}課に督促", reverse("remind_safeguards", args=[self.year]))
            if training and not self.board.has_courses:
                return StepLink("研修を計画", reverse("plan_course", args=[self.year]))
            if training and training.open.count:
                return StepLink("受講記録を取り込む", f"{reverse('trainee_list')}?year={self.year}")
        return StepLink("実施記録をPDF出力", reverse("print_safeguard_evidence", args=[self.year]))


class DepartmentView(YearMixin, generic.TemplateView):
    """The page that lists one section's safeguards steps for a fiscal year."""

    template_name = "safeguards/department.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        scope = self.section_scope
        row = next(one for one in board_of(self.year, self.today).rows if one.department == self.section)
        manager = (
            scope.plan.manager_title,
            papers.manager_names(self.section, evidence.roster(scope).filter(kind="manager")),
        )
        context = {
            "row": row,
            "steps": steps_of(row, scope, self.user),
            "posts": [manager, *papers.municipality_posts(scope)],
        }
        return super().get_context_data(**context, plan=scope.plan)


class ReportView(YearMixin, generic.TemplateView):
    """The page with the draft of the periodic report to the Commission (定期報告)."""

    template_name = "safeguards/report.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        board = board_of(self.year, self.today)
        return super().get_context_data(
            answers=draft_answers(board), day=board.scope.day, late_note=board.scope.late_note
        )


class PaperView(YearMixin, generic.View):
    """A view that returns the designation letters (指定書) or the year's evidence as a PDF, depending on the URL name.

    It covers the sections that the user may see, or only the one in `?section=`.
    """

    def get(self, request: HttpRequest, year: int) -> HttpResponse:
        if not self.scope.lines:
            raise Http404
        if self.url_name == "print_designations":
            printed, name = partial(papers.designations_pdf, self.scope), "designations"
        else:
            printed, name = partial(papers.evidence_pdf, board_of(year, self.today), self.scope), "safeguards"
        return pdf_response(request, printed, name=f"{name}-{year}", record=self.scope.plan, back=self.board_url)


class PlanFormView(YearMixin, SafeguardFormView):
    """The base view for a form that acts on the safeguards plan of the year in the URL path."""

    list_page = None

    def get_object(self) -> SafeguardPlan:
        return get_object_or_404(SafeguardPlan, fiscal_year=self.year)


class PlanView(PlanFormView):
    form_class = PlanForm
    service = plans.plan_safeguards
    heading = "{object.year_label}の計画と期限"
    explanation = "選択した措置だけを、実施状況と各課の要対応に表示します。選択を外しても、登録した内容は残ります。"
    template_name = "safeguards/plan.html"

    def get_object(self) -> SafeguardPlan:
        return SafeguardPlan.objects.filter(fiscal_year=self.year).first() or SafeguardPlan(fiscal_year=self.year)

    def get_initial(self) -> dict[str, Any]:
        """Return the initial values, suggesting dates for the duties that were never enabled in this plan.

        A new plan also copies the previous plan's duties and titles. In the current year, suggested deadlines are in
        the future.
        """
        initial, last_day = super().get_initial(), fiscal_year.last_day(self.year)
        earlier = SafeguardPlan.objects.filter(fiscal_year__lt=self.year).first()
        if earlier and self.object.pk is None:
            initial |= {name: getattr(earlier, name) for name in (*Duty.values, *plans.TITLES, "log_due_day")}
        goes_on = (earlier and earlier.log_review) or self.today > last_day
        proposed = {
            "handlers_due_on": working_day_on_or_after(min(self.today, last_day) + timedelta(days=30)),
            "self_check_due_on": working_day_on_or_after(min(self.today, last_day) + timedelta(days=60)),
            "logs_from": fiscal_year.first_day(self.year) if goes_on else self.today.replace(day=1),
        }
        duties = {"handlers_due_on": "handlers", "self_check_due_on": "self_check", "logs_from": "log_review"}
        # A duty that is disabled and enabled again keeps its dates, so what was overdue stays overdue.
        saved = list(self.object.history.values(*duties.values())) if self.object.pk else []
        return initial | {name: day for name, day in proposed.items() if not any(one[duties[name]] for one in saved)}


class RemindView(PlanFormView):
    form_class = RemindForm
    service = reminders.remind_safeguards
    heading, submit_label = "{object.year_label}の督促", "督促"
    explanation = (
        "各課の担当と課長に、「{object}に、未完了のものがあります。」に続けて、その課の内容と添える文をお知らせします。"
    )
    success_message = "{result}"
    template_name = "safeguards/wide_form.html"

    def form_options(self) -> dict[str, Any]:
        return {"rows": [row for row in board_of(self.year, self.today).rows if row.owed]}


class CloseView(PlanFormView):
    service = plans.close_safeguards
    heading, submit_label = "{object.year_label}の締切り", "締め切る"
    explanation = (
        "自己点検と受講の登録を終了し、未完了のものを各課の要対応から外します。「否」の改善は、引き続き管理します。"
    )

    @cached_property
    def warning(self) -> str:
        sentences = []
        last_day = last_deadline(self.object)
        if last_day >= self.today:
            sentences.append(
                f"各課の最後の期限（{format_date(last_day)}）の後に締め切ってください。"
                "本日締め切ると、期限前のものも各課の要対応から外れます。"
            )
        rows = board_of(self.year, self.today).rows
        owed = Counter(duty for row in rows for duty, cell in row.cells.items() if cell.state in (OPEN, OVERDUE))
        if owed:
            counts = "、".join(f"{duty.label} {owed[duty]:,}課" for duty in Duty if owed[duty])
            sentences.append(f"未完了の課があります（{counts}）。")
        return "".join(sentences)


class ReopenView(PlanFormView):
    form_class = ReasonForm
    service = plans.reopen_safeguards
    heading, submit_label = "{object.year_label}の締切りの取消し", "取消し"
