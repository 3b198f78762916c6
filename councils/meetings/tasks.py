"""To-dos for preparing, holding and correcting a meeting, and the base class for the secretariat's to-dos."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING, TypedDict

from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.urls import reverse

from councils.agenda.changes import agenda_changes
from councils.announcements.contents import announcement_of, describe_unannounced, items_of
from councils.letters import queries as letters
from councils.meetings import deadlines
from councils.meetings.convocation_changes import NEW_MEMBER, agenda_difference, has_new_member
from councils.meetings.deadlines import AgendaDeadline
from councils.meetings.discrepancies import discrepancies
from councils.meetings.services.convening import PAPER_KIND as NOTICE_KIND
from councils.models import (
    Attendance,
    BlockKind,
    CouncilLetter,
    Distribution,
    Meeting,
    MeetingStatus,
    Outcome,
)
from councils.papers.missing_papers import items_without_paper
from councils.papers.packet_digest import OUTDATED, is_outdated
from nerima_core.common.countdown import Countdown
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.models import Status as DispatchStatus
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import Assignment, Role
from nerima_core.organization.models.users import in_service
from nerima_core.web.tasks import Calendar, Due, Task, TaskSource, register
from nerima_core.web.tasks.start_dates import last_of, last_written, local_day

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

_PREPARATION = timedelta(days=14)  # The lead time for a meeting with no deadline for papers (資料の期限).


class _Preparation(TypedDict):
    reply_by: date | None
    changed_at: datetime
    has_packet: bool
    has_new_member: bool
    packet_sent_on: date | None
    asked: int
    told: int
    bare: int


def active_assignments(day: date, roles: Sequence[Role] = (Role.SECRETARIAT,)) -> QuerySet:
    return Assignment.objects.as_of(day).filter(in_service("user__"), role__in=roles)


class SecretariatTaskSource(TaskSource):
    """Base class for the council secretariat's to-dos.

    They count as the privacy office's own only while no secretariat user can handle them.
    """

    roles: Collection[str] = [Role.SECRETARIAT, Role.OFFICE]
    is_personal = False

    def own_rows(self) -> QuerySet:
        rows = super().own_rows()
        return rows if Role.SECRETARIAT in self.user.roles_today else rows.filter(~Exists(self.staff()))

    def staff(self) -> QuerySet:
        """Return the role assignments that let a user act on these to-dos: by default, the council secretariat's."""
        return active_assignments(self.day)

    def meetings_ahead(self) -> list[Meeting]:
        return self.shared("councils.meetings_ahead", lambda: list(deadlines.meetings_ahead()))

    def due_with_papers(self, task: Task, deadline: AgendaDeadline | None, key: str) -> Task:
        """Return the to-do with a link for the council meeting of `deadline`, due when papers must be in (資料の期限).

        If `deadline` is None, the to-do is unchanged. If it has no day, only the link is set.
        """
        if deadline is None:
            return task
        task = replace(task, step_url=deadline.url(key))
        if deadline.day is None:
            return task
        detail = f"{task.detail}　{deadline.meeting}の資料の期限".strip()
        return replace(task, detail=detail, day=deadline.day, countdown=Countdown.to(deadline.day, self.day))


@register
class MeetingsAhead(SecretariatTaskSource):
    """To-dos for upcoming meetings, and for past ones that still need to be opened, closed or cancelled."""

    code = "meetings"
    title = "開催予定の会議"
    order = 50
    verb = "会議を準備する"
    button = "準備"
    actions = ("arrange_agenda",)
    counted_in = "meeting_list"
    due = "held_on"
    calendar = Calendar("meetings", "会議", 40, actions=("view_meeting",))
    related = ["body", "convocation", "announcement"]
    queryset = Meeting.objects.filter(status__in=[MeetingStatus.PREPARING, MeetingStatus.CONVENED, MeetingStatus.OPEN])
    has_further_steps = True

    def read(self, rows: QuerySet) -> QuerySet:
        kept = Q(items__is_removed=False)
        is_asked = Q(items__block__kind=BlockKind.CONSULTATION)
        packets = Distribution.objects.filter(meeting=OuterRef("pk"), paper=None)
        counted = rows.annotate(
            reply_by=F("convocation__reply_by"),
            changed_at=last_written(Meeting),
            has_packet=Exists(packets),
            has_new_member=has_new_member(),
            packet_sent_on=Subquery(packets.values("distributed_on")[:1]),
            asked=Count("items", filter=kept & is_asked),
            told=Count("items", filter=kept & ~is_asked),
            bare=items_without_paper(),
        )
        return super().read(counted)

    def task(self, row: WithAnnotations[Meeting, _Preparation]) -> Task:
        missing = f"　資料のない議題 {row.bare}件" if row.bare else ""
        late = "　開催日を過ぎています" if row.held_on < self.day else ""
        detail = f"諮問 {row.asked}件　報告 {row.told}件{missing}{late}"
        is_due = row.status == MeetingStatus.OPEN or row.held_on <= self.day
        step = {}
        if is_due:
            step = {"verb": "会議の結果を記録する", "button": "記録", "step_url": reverse("run_meeting", args=[row.pk])}
            if row.held_on == self.day and row.status != MeetingStatus.OPEN and not row.is_written:
                step |= {"verb": "会議を開会する", "button": "開会"}
                if row.has_packet and row.packet_sent_on is None:
                    detail += "　資料一式は未送付です"
        elif reissue := self._reissue_task(row):
            return reissue
        elif row.has_new_member and not self._awaits_approval(row):
            detail = NEW_MEMBER
            step = {"verb": "開催通知を再発出する", "button": "再発出"}
        elif unannounced := self._unannounced(row):
            detail = unannounced
            url = reverse("announce_meeting", args=[row.pk])
            step = {"verb": "開催案内を更新する", "button": "更新", "step_url": url}
        elif row.has_packet and is_outdated(row.distributions.filter(paper=None)[0]):
            detail = OUTDATED
            step = {"verb": "資料一式を再作成する", "button": "再作成"}
        elif row.has_packet and row.packet_sent_on is None:
            step = {"verb": "資料一式を送付する", "button": "送付"}
        elif row.has_packet and self._has_sent_all(row):
            task = self.line(row, verb="会議の開催を待つ", detail=detail, is_awaited=True)
            return replace(task, countdown=Countdown((row.held_on - self.day).days))
        begins_on = self.day if step else row.papers_due_on or row.held_on - _PREPARATION
        # Count calendar days: a meeting takes place on its date even if that is a holiday.
        countdown = Countdown((row.held_on - self.day).days)
        return self.line(row, detail=detail, countdown=countdown, begins_on=begins_on, **step)

    def _reissue_task(self, row: WithAnnotations[Meeting, _Preparation]) -> Task | None:
        """Return a to-do to reissue a council meeting's notice (開催通知) if its date, time or place changed, else
        None.

        It is due immediately, since members still rely on the old notice. Once approval of the new one is requested
        (決裁依頼), this returns None, because the document's approval has a to-do of its own.
        """
        is_moved = row.status == MeetingStatus.CONVENED and hasattr(row, "convocation") and row.convocation.is_outdated
        if not is_moved or self._awaits_approval(row):
            return None
        detail = "開催通知の発出後に、日時または場所が変更されました。再発出してください。"
        task = self.line(row, verb="開催通知を再発出する", button="再発出", detail=detail, countdown=None)
        return replace(task, target=local_day(row.changed_at))

    def _awaits_approval(self, meeting: Meeting) -> bool:
        return Dispatch.objects.of(NOTICE_KIND, meeting.pk).submitted().exists()

    def _unannounced(self, meeting: Meeting) -> str:
        if announcement_of(meeting) is None or not self.may(["announce_meeting"]):
            return ""
        return describe_unannounced(meeting, items_of(meeting))

    def _has_sent_all(self, meeting: Meeting) -> bool:
        if not Dispatch.objects.of(NOTICE_KIND, meeting.pk).filter(status=DispatchStatus.SENT).exists():
            return False
        items = meeting.items.filter(is_removed=False, block__kind=BlockKind.CONSULTATION)
        unwritten = items.exclude(consultation__in=CouncilLetter.objects.in_force().values("consultation"))
        if any(
            item.consultation is None or letters.has_letters(item) for item in unwritten.select_related("consultation")
        ):
            return False
        return not agenda_difference(meeting) and not agenda_changes(meeting)

    def cancelled_items(self) -> QuerySet:
        cancelled = Meeting.objects.filter(status=MeetingStatus.CANCELLED, held_on__gte=self.day)
        return self.read(self.permitted(cancelled, ("view_meeting",)))

    def dates(self, row: WithAnnotations[Meeting, _Preparation]) -> Iterator[Due]:
        """Yield calendar entries for the meeting and its deadlines for papers and replies.

        They are never marked overdue; the meeting's page shows what is still missing.
        """
        yield from self.entry(row, is_event=True, starts_at=row.starts_at, ends_at=row.ends_at, place=row.place)
        days = {
            "資料の提出期限": row.papers_due_on,
            "出欠の回答期限": row.reply_by,
            "書面の回答期限": row.replies_due_on,
        }
        for words, day in days.items():
            title = f"{words}：{row}"
            yield from self.entry(row, day=day, title=title, outside_title=title, is_event=True, part=words)


@register
class MeetingsToCorrect(TaskSource):
    """To-dos for closed meetings whose results, quorum and minutes are inconsistent after a later change."""

    code = "meetings_to_correct"
    title = "訂正が必要な会議の記録"
    order = 49
    verb = "会議の記録を訂正する"
    button = "記録を訂正"
    assumed_days = 7
    actions = ("undo_outcome",)
    counted_in = "meeting_list"
    is_computed = True
    is_personal = False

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

    def arrival(self, model: type[TrackedModel]) -> Coalesce:
        undone = Outcome.history.filter(is_undone=True, item__meeting=OuterRef("pk"))
        mended = Attendance.history.filter(meeting=OuterRef("pk"))
        return Coalesce(last_of(undone), last_of(mended))
