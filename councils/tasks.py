"""What waits of the 審議会."""

from collections.abc import Iterator
from typing import Any

from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet, Subquery

from common.countdown import Countdown
from common.wareki import format_date
from councils.agenda.candidates import candidates
from councils.meetings.discrepancies import discrepancies
from councils.models import (
    Attendance,
    BlockKind,
    FollowUp,
    FollowUpStatus,
    Meeting,
    MeetingPaper,
    MeetingStatus,
    MinutesStatus,
    Outcome,
)
from councils.models.votes import NO_DECISION
from councils.papers import readiness
from organization.models import Role
from records.states import Status
from records.tasks import Proposals, proposals_in
from web.tasks import Calendar, Due, Task, TaskSource, register

# What comes next for the minutes in each state; "": they were not begun.
_NEXT = {
    "": "会議要録を作成してください",
    MinutesStatus.DRAFT: "発言を入力し、確認を依頼してください",
    MinutesStatus.CHECKING: "内容を確認し、確定してください",
    MinutesStatus.SETTLED: "公開してください",
}


@register
class MeetingsAhead(TaskSource):
    """Also those that should have been opened, closed or cancelled."""

    code, title, order = "meetings", "開催予定の会議", 50
    verb, button = "会議を準備する", "準備"
    actions, roles, counted_in = ("arrange_agenda",), [Role.SECRETARIAT], "meeting_list"
    due = "held_on"
    calendar = Calendar("meetings", "会議", 40, actions=("view_meeting",))
    related = ["body"]
    queryset = Meeting.objects.filter(status__in=[MeetingStatus.PREPARING, MeetingStatus.CONVENED, MeetingStatus.OPEN])

    def read(self, rows: QuerySet) -> QuerySet:
        paper = MeetingPaper.objects.filter(item=OuterRef("items__pk"), is_removed=False)
        kept, is_asked = Q(items__is_removed=False), Q(items__block__kind=BlockKind.CONSULTATION)
        counted = rows.annotate(
            reply_by=F("convocation__reply_by"),
            asked=Count("items", filter=kept & is_asked),
            told=Count("items", filter=kept & ~is_asked),
            bare=Count("items", filter=kept & Q(~Exists(paper))),
        )
        return super().read(counted)

    def task(self, row: Any) -> Task:
        missing = f"　資料のない議題 {row.bare}件" if row.bare else ""
        late = "　開催日を過ぎています" if row.held_on < self.day else ""
        detail = f"諮問 {row.asked}件　報告 {row.told}件{missing}{late}"
        # A meeting is held on its day, also on a closed one.
        return self.line(row, detail=detail, countdown=Countdown((row.held_on - self.day).days))

    def dates(self, row: Any) -> Iterator[Due]:
        """Never late here: whether papers or answers are still missing, the meeting's own page says."""
        yield from self.entry(row, is_event=True)
        days = {
            "資料の提出期限": row.papers_due_on,
            "出欠の回答期限": row.reply_by,
            "書面の回答期限": row.replies_due_on,
        }
        for words, day in days.items():
            yield from self.entry(row, day=day, title=f"{words}：{row}", is_event=True, part=words)


@register
class Candidates(Proposals):
    """Accepted proposals that are on no agenda yet."""

    code, title, order = "candidates", "付議待ちの案件", 51
    verb, button = "案件を会議に付議する", "確認"
    actions, roles, counted_in = ("decide_proposal",), [Role.SECRETARIAT], "meeting_list"
    queryset = candidates(BlockKind.CONSULTATION) | candidates(BlockKind.REPORT)


@register
class MinutesToWrite(TaskSource):
    """Meetings that are over and whose minutes are not out; those of a closed session are done once settled."""

    code, title, order = "minutes", "会議要録", 52
    verb, button = "会議要録を作成する", "編集"
    actions, roles, counted_in = ("begin_minutes",), [Role.SECRETARIAT], "meeting_list"
    due = "held_on"
    related, page = ["body", "minutes"], "meeting_minutes"

    def rows(self) -> QuerySet:
        unsettled = Q(minutes=None) | Q(minutes__status__in=[MinutesStatus.DRAFT, MinutesStatus.CHECKING])
        unpublished = Q(minutes__status=MinutesStatus.SETTLED, is_public=True)
        settled = Outcome.objects.filter(is_undone=False).exclude(result__in=NO_DECISION).values("item__meeting")
        is_void = Q(lacked_quorum=True, minutes=None) & ~Q(pk__in=settled)
        return Meeting.objects.filter(unsettled | unpublished, ~is_void, status=MeetingStatus.CLOSED)

    def task(self, row: Meeting) -> Task:
        minutes = getattr(row, "minutes", None)
        look = "scheduled" if minutes and minutes.status == MinutesStatus.SETTLED else "draft"
        state = look, minutes.status_words if minutes else "未作成"
        return self.line(row, detail=_NEXT[minutes.status if minutes else ""], state=state, countdown=None)


@register
class MeetingsToCorrect(TaskSource):
    """Closed meetings whose outcomes or attendance were changed, until results, quorum and minutes fit again."""

    code, title, order = "meetings_to_correct", "訂正が必要な会議の記録", 49
    verb, button, assumed_days = "会議の記録を訂正する", "確認", 7
    actions, counted_in = ("undo_outcome",), "meeting_list"
    is_computed = True

    def rows(self) -> QuerySet:
        undone = Outcome.history.filter(is_undone=True).order_by().values("item__meeting")
        closed = Meeting.history.filter(
            id=OuterRef("meeting"),
            action__in=["close_meeting", "abandon_meeting"],
            history_date__lt=OuterRef("history_date"),
        )
        mended = Attendance.history.filter(Exists(closed)).order_by().values("meeting")
        return Meeting.objects.filter(Q(pk__in=undone) | Q(pk__in=mended), status=MeetingStatus.CLOSED)

    def read(self, rows: QuerySet) -> list[Meeting]:
        return [meeting for meeting in rows.select_related("body") if discrepancies(meeting)]

    def task(self, row: Meeting) -> Task:
        return self.line(row, detail="".join(discrepancies(row)))


@register
class ProposalsToAccept(Proposals):
    """A proposal has no term of its own: its days are those until the papers of the next meeting are due."""

    code, title, order = "to_accept", "審査待ちの案件", 64
    verb, button, form, assumed_days = "案件を審査する", "審査", "accept_proposal", 14
    actions, list_url = ("accept_proposal",), proposals_in(Status.SUBMITTED)
    can_return = True

    def read(self, rows: QuerySet) -> QuerySet:
        meetings = Meeting.objects.filter(status__in=readiness.UNDER_WAY, papers_due_on__gte=self.day)
        first = meetings.order_by("papers_due_on").values("papers_due_on")[:1]
        return super().read(rows.annotate(papers_due_on=Subquery(first)))

    def task(self, row: Any) -> Task:
        if (due := row.papers_due_on) is None:
            return self.line(row)
        detail = f"{row.department.full_name}　会議資料の期限 {format_date(due, 'short')}"
        return self.line(row, detail=detail, day=due, countdown=Countdown.to(due, self.day))


@register
class FollowUps(TaskSource):
    """In the calendar only."""

    code, order, actions, counted_in = "follow_ups", 53, (), None
    name, due, related = "{row.task}", "due_on", ["department__parent"]
    calendar = Calendar("follow_ups", "要対応事項", 60, actions=("view_followup",))
    queryset = FollowUp.objects.filter(status=FollowUpStatus.OPEN)
