"""当日: the view during the meeting: who is there, what is dealt with, how it was voted, what came of it."""

from dataclasses import dataclass
from operator import attrgetter
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_POST

from councils.agenda import agenda
from councils.letters import queries as letters
from councils.meetings.chairs import chair_context
from councils.meetings.forms.meetings import CloseMeetingForm, ExceptionForm
from councils.meetings.forms.running import BeginForm, SettleForm
from councils.meetings.quorum import counts_since, members_present, quorum_shown
from councils.meetings.sections import DAY
from councils.meetings.services import outcomes
from councils.meetings.services.attendance import record_presence, stretches_of
from councils.meetings.stretches import format_stretches
from councils.meetings.views.page_context import MeetingPage, Roster
from councils.meetings.views.steps import MeetingFormView, find_meeting
from councils.models import AgendaItem, Attendance, BlockKind, Meeting, MeetingStatus, Method, Minutes, Outcome, Result
from councils.models.votes import APPROVALS
from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.organization import rules
from nerima_core.web.error_handling import errors_to_form
from nerima_core.web.forms import ReasonForm
from registry.records.states import Status

_ACTIONS = [
    "open_meeting", "record_all_present", "record_exception", "number_consultation", "begin_items", "record_outcome",
    "undo_outcome", "close_meeting", "name_ward_side",
]  # fmt: skip


@dataclass(frozen=True)
class Row:
    """議題の行: an item with what came of it, or that it is being dealt with."""

    line: agenda.Line
    outcome: Outcome | None

    @property
    def is_current(self) -> bool:
        """審議中."""
        return self.line.item.begun_at is not None and self.outcome is None

    @property
    def look(self) -> str:
        """The kind of the result's chip."""
        return "ok" if self.outcome and self.outcome.result in (*APPROVALS, Result.REPORTED) else ""

    @property
    def icon(self) -> str:
        """The icon of the result's chip."""
        return "okc" if self.look else ""


def run_meeting(request: HttpRequest, pk: int) -> HttpResponse:
    """会議の進行: the items chosen get their vote and outcome together."""
    meeting = find_meeting(request, "run_meeting", pk)
    form = _settle_form(request, meeting)
    if form.is_bound and form.is_valid():
        rules.require(request.user, "record_outcome", meeting)
        with errors_to_form(form):
            try:
                outcomes.settle_items(meeting, form.chosen(), actor=request.user, **form.arguments())
            except outcomes.TimeNeeded as refusal:
                raise ValidationError({"taken_at": str(refusal)}) from refusal
            messages.success(request, "結果を記録しました。")
            return htmx_redirect(request, "run_meeting", pk=meeting.pk)
    return day_page(request, meeting, settle=form)


def begin_items(request: HttpRequest, pk: int) -> HttpResponse:
    """審議に入る."""
    meeting = find_meeting(request, "begin_items", pk)
    form = BeginForm(request.POST or None, parts=_open_parts(meeting))
    if form.is_valid():
        moment = _clock() if _is_on(meeting) else meeting.starts_at  # of one that is entered later, its opening
        if (at := form.cleaned_data["at"] or moment) is None:
            form.add_error("at", "審議開始の時刻を入力してください。")
        else:
            with errors_to_form(form):
                outcomes.begin_items(meeting, form.chosen(), at=at, actor=request.user)
                return htmx_redirect(request, "run_meeting", pk=meeting.pk)
    return day_page(request, meeting, begin=form)


@require_POST
def record_exception(request: HttpRequest, pk: int) -> HttpResponse:
    """One member's absence, late arrival or early leave, from the board of the day."""
    meeting = find_meeting(request, "record_exception", pk)
    form = ExceptionForm(request.POST, meeting=meeting)
    if form.is_valid():
        with errors_to_form(form):
            row = record_presence(actor=request.user, **form.arguments())
            messages.success(request, f"{row}の出欠を記録しました。")
            return htmx_redirect(request, "run_meeting", pk=meeting.pk)
    return day_page(request, meeting, exception=form)


class UndoOutcomeView(MeetingFormView):
    section = "run_meeting"
    template_name = "councils/undo_outcome.html"
    queryset = Outcome.objects.select_related("item__meeting__body", "item__consultation")
    form_class = ReasonForm
    service = outcomes.undo_outcome
    heading = "結果の訂正"
    submit_label = "取消し"
    is_destructive = True
    success_message = "結果を取り消しました。正しい結果を記録してください。"

    @property
    def meeting(self) -> Meeting:
        return self.object.item.meeting

    def get_explanation(self) -> str:
        outcome, of_proposal = self.object, ""
        if outcome.item.proposal_id and outcome.result == Result.WITHDRAWN:
            of_proposal = "案件の取下げは、案件のページの「取下げの取消し」で取り消します。"
        elif outcome.item.proposal_id and outcome.result == Result.CONTINUED:
            of_proposal = "案件が後の会議の次第にある場合は、その議題と資料を削除します。所管課に通知します。"
        elif outcome.item.proposal_id:
            of_proposal = "案件の結果と、記録票に記載した日付、諮問番号および条件も取り消し、所管課に通知します。"
        return (
            f"「{outcome.item}」の結果「{outcome.phrase}」を取り消します。{of_proposal}"
            "つぎの画面に現在の内容が入るので、誤りを修正して記録してください。取消しとその理由は、変更履歴に残ります。"
        )

    @property
    def warning(self) -> str:
        if not letters.published().filter(item=self.object.item).exists():
            return ""
        return "公開中の答申書は、取り消すと公表ページから外れます。内容を変更したら、答申書も訂正してください。"

    def get_next_url(self, result: Any) -> str:
        return reverse("run_meeting", args=[self.meeting.pk], query={"again": self.object.item_id})

    def get_breadcrumbs(self) -> list[str]:
        return [str(self.meeting), self.get_back_url()]

    def succeed(self, result: Any) -> HttpResponse:
        response = super().succeed(result)
        if Minutes.objects.filter(meeting=self.meeting).exists():
            messages.warning(
                self.request, "この会議には会議要録があります。会議要録の採決と結果の記載も修正してください。"
            )
        return response


def day_page(request: HttpRequest, meeting: Meeting, *, roster: Roster | None = None, **sent: Any) -> HttpResponse:
    """`sent`: the form of this request, in the place of a fresh one."""
    page = MeetingPage(meeting, request.user, DAY, _ACTIONS)
    roll = list(meeting.attendances.seated().select_related("appointment__member").prefetch_related("presences"))
    parts = page.parts
    rows = [(part, [Row(line, line.outcome) for line in part.lines]) for part in parts]
    moment = _clock() if _is_on(meeting) else None
    present = members_present(meeting, moment)
    needed, quorum_words = quorum_shown(meeting)
    may = page.may
    settle = sent.get("settle") or _settle_form(request, meeting, bound=False)
    is_unrecorded = all(row.came is None for row in roll) and not meeting.is_written
    fewest = present if _is_on(meeting) else min(counts_since(meeting, None))
    # Where no quorum is laid down, results can be recorded without any roster.
    only_absences = {row.came for row in roll} == {None, False}
    is_incomplete = only_absences or (is_unrecorded and bool(roll or needed))
    is_uncounted = is_unrecorded or (only_absences and not meeting.is_written)
    needs_attendance = "close_meeting" in may and is_incomplete and not settle.is_bound
    may_settle = "record_outcome" in may and bool(settle.lines)
    context: dict[str, Any] = {
        **page.context(),
        "opening": page.steps.opening(),
        "packet": page.steps.packet_card(),
        "papers": sorted((paper for line in page.lines for paper in line.papers), key=attrgetter("number", "branch")),
        "ward_form": page.ward_form(),
        "parts": rows,
        "settle": settle,
        "needs_attendance": needs_attendance,
        "can_settle": settle.is_bound or (may_settle and not needs_attendance and not roster),
        "begin": sent.get("begin") or BeginForm(parts=[]),
        "exception": sent.get("exception") or ExceptionForm(meeting=meeting),
        "close": CloseMeetingForm(
            initial=CloseMeetingForm.of(meeting),
            auto_id="close_%s",
            is_written=meeting.is_written,
            has_open_items=False,
        ),
        "has_open_items": any(line.outcome is None for line in page.lines),
        "open_items": sum(line.outcome is None for line in page.lines),
        "open_reports": _open_reports(parts),
        "lacks_quorum": fewest < (needed or 0) and not is_uncounted,
        "is_uncounted": is_uncounted,
        "is_unrecorded": is_unrecorded,
        "members": len(roll),
        "present": present,
        "present_note": "" if moment or meeting.is_written else "（開会時）",
        "needed": needed,
        "quorum_words": quorum_words,
        "enough": needed is None or present >= needed,
        "absent": [row.member for row in roll if row.came is False],
        "away": _late_or_early(roll),
        "unrecorded": [row.member for row in roll if row.came is None and not meeting.is_written],
        **chair_context(meeting),
        "ward_side": meeting.ward_attendees.filter(is_removed=False).count(),
        **(roster or {}),
    }
    return render_form(
        request, "councils/meeting/day.html", context, invalid=any(form.is_bound for form in sent.values())
    )


def _open_reports(parts: list[agenda.Part]) -> list[AgendaItem]:
    """Return the 報告 without a result, but those of withdrawn proposals, which cannot be heard."""
    lines = [line for part in parts if part.block.kind == BlockKind.REPORT for line in part.lines]
    items = [line.item for line in lines if line.outcome is None]
    return [item for item in items if item.proposal is None or item.proposal.status != Status.WITHDRAWN]


def _late_or_early(roll: list[Attendance]) -> list[str]:
    """Name each member who was there for part of the meeting, with the times."""
    times = [(row.member, format_stretches(stretches_of(row))) for row in roll if row.came]
    return [f"{member}（{words}）" for member, words in times if words]


def _settle_form(request: HttpRequest, meeting: Meeting, *, bound: bool = True) -> SettleForm:
    """The form of the open items; a sent one knows all, so that one settled meanwhile is named and nothing is lost."""
    data = (request.POST or None) if bound else None
    parts = agenda.read(meeting) if data is not None else _open_parts(meeting)
    waiting = [line.item for part in parts for line in part.lines if line.outcome is None]
    undone = [item for item in waiting if hasattr(item, "outcome")]
    named = [item for item in undone if str(item.pk) == request.GET.get("again")]
    current = named or [item for item in waiting if item.begun_at] or waiting[:1]
    initial: dict[str, object] = {"items": [item.pk for item in current]}
    if len(current) == 1 and current[0] in undone:
        initial |= _undone_values(current[0].outcome)
        if named:  # only the page that follows 訂正 has the verdict chosen
            initial["result"] = current[0].outcome.result
    return SettleForm(data, parts=parts, meeting=meeting, initial=initial)


def _undone_values(outcome: Outcome) -> dict[str, object]:
    """Return what was entered for an undone result, so that only the mistake is typed again."""
    values: dict[str, object] = {name: getattr(outcome, name) for name in ("conditions", "opinion", "dissent")}
    values |= {"is_repeated": True, "taken_at": outcome.taken_at, "method": Method.NONE}
    # A phrase that the application gave would contradict another result.
    if outcome.result != Result.CONTINUED and outcome.phrase not in (outcome.get_result_display(), outcome.label):
        values["phrase"] = outcome.phrase
    if outcome.vote is not None:
        values |= {name: getattr(outcome.vote, name) for name in ("method", "extent", "in_favour", "against")}
        values["taken_at"] = outcome.taken_at or outcome.vote.taken_at
    return values


def _open_parts(meeting: Meeting) -> list[agenda.Part]:
    """The agenda without the items that have their outcome."""
    return [
        agenda.Part(part.block, part.numeral, [line for line in part.lines if line.outcome is None])
        for part in agenda.read(meeting)
    ]


def _is_on(meeting: Meeting) -> bool:
    return meeting.status == MeetingStatus.OPEN and meeting.held_on == timezone.localdate()


def _clock() -> Any:
    return timezone.localtime().time().replace(second=0, microsecond=0)
