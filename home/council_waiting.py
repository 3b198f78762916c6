"""はじめの画面のうち、審議会: the next meetings, the files that wait for one, and the 要録 on their way."""

from datetime import date

from django.db.models import Count, Exists, OuterRef, Q
from django.urls import reverse

from common.wareki import format_date
from councils.candidates import candidates
from councils.models import BlockKind, Meeting, MeetingPaper, MeetingStatus, MinutesStatus
from home.waiting import SHOWN, Group, Row, group_of, proposal_row
from organization import rules
from organization.models import Role, User

_AHEAD = [MeetingStatus.PREPARING, MeetingStatus.CONVENED, MeetingStatus.OPEN]
# What comes next for a 要録 in each state; "": it was not begun.
_NEXT = {
    "": "会議要録を作成してください",
    MinutesStatus.DRAFT: "発言を入力し、確認を依頼してください",
    MinutesStatus.CHECKING: "内容を確認し、確定してください",
    MinutesStatus.SETTLED: "公開してください",
}


def groups(user: User, today: date) -> list[Group]:
    """これからの会議, 付議を待つ案件 and 会議要録; one statement each, none for others than the secretariat."""
    if Role.SECRETARIAT not in user.roles_today:
        return []
    return [group for group in (_meetings(user, today), _candidates(user), _minutes(user)) if group.total]


def _meetings(user: User, today: date) -> Group:
    """Those ahead, and those that should have been opened, closed or cancelled."""
    paper = MeetingPaper.objects.filter(item=OuterRef("items__pk"), is_removed=False)
    kept = Q(items__is_removed=False)
    rows = (
        rules.permitted(Meeting.objects.filter(status__in=_AHEAD), user, "arrange_agenda")
        .select_related("body")
        .annotate(
            asked=Count("items", filter=kept & Q(items__block__kind=BlockKind.CONSULTATION)),
            told=Count("items", filter=kept & ~Q(items__block__kind=BlockKind.CONSULTATION)),
            bare=Count("items", filter=kept & ~Exists(paper)),
        )
        .order_by("held_on", "pk")
    )
    meetings = list(rows)
    found = [_meeting(meeting, today) for meeting in meetings[:SHOWN]]
    return Group("meetings", "開催予定の会議", "開催日", "準備", found, len(meetings))


def _meeting(meeting: Meeting, today: date) -> Row:
    missing = f"　資料のない議題 {meeting.bare}件" if meeting.bare else ""
    late = "　開催日を過ぎています" if meeting.held_on < today else ""
    return Row(
        title=str(meeting),
        url=meeting.get_absolute_url(),
        detail=f"諮問 {meeting.asked}件　報告 {meeting.told}件{missing}{late}",
        state=meeting.shown_state.code,
        state_words=meeting.shown_state.label,
        day=format_date(meeting.held_on, "short"),
        days_left=(meeting.held_on - today).days,
    )


def _candidates(user: User) -> Group:
    """付議を待つ案件: those that stand on no agenda yet."""
    rows = candidates(BlockKind.CONSULTATION) | candidates(BlockKind.REPORT)
    seen = rules.permitted(rows, user, "view_proposal")
    return group_of("candidates", "付議待ちの案件", "提出日", "確認", seen, proposal_row)


def _minutes(user: User) -> Group:
    """Meetings that are over and whose 要録 is not out; that of a closed meeting is done once it is settled."""
    written = Q(minutes=None) | Q(minutes__status__in=[MinutesStatus.DRAFT, MinutesStatus.CHECKING])
    rows = (
        rules.permitted(Meeting.objects.filter(status=MeetingStatus.CLOSED), user, "begin_minutes")
        .filter(written | Q(minutes__status=MinutesStatus.SETTLED, is_public=True))
        .select_related("body", "minutes")
        .order_by("held_on", "pk")
    )
    meetings = list(rows)
    found = [_of_minutes(meeting) for meeting in meetings[:SHOWN]]
    return Group("minutes", "会議要録", "開催日", "編集", found, len(meetings))


def _of_minutes(meeting: Meeting) -> Row:
    minutes = getattr(meeting, "minutes", None)
    return Row(
        title=str(meeting),
        url=reverse("meeting_minutes", args=[meeting.pk]),
        detail=_NEXT[minutes.status if minutes else ""],
        state="scheduled" if minutes and minutes.status == MinutesStatus.SETTLED else "draft",
        state_words=minutes.get_status_display() if minutes else "未作成",
        day=format_date(meeting.held_on, "short"),
    )
