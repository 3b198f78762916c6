"""Computes a plan's submission deadline (提出期限) from the stored lead times and meetings, with no defaults."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cached_property
from typing import NamedTuple

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.common.working_days import is_closed
from registry.records.models import LeadTime
from registry.records.proposals.services.routes import offered_routes
from registry.records.sheets.kinds import RecordKind
from registry.records.states import Route

_ASK = "会議の事務局に確認してください。"


class PlannedMeeting(NamedTuple):
    """A scheduled meeting that takes proposals. `is_consulted`: it handles consultations (諮問), not only reports."""

    name: str
    held_on: date
    papers_due_on: date | None
    is_consulted: bool

    def __str__(self) -> str:
        return f"{self.name}（{format_date(self.held_on)}）"


# Takes a start date and an exclusive end date, and returns the meetings between them in order.
Schedule = Callable[[date, date], list[PlannedMeeting]]
SCHEDULES: list[Schedule] = []  # filled by the councils app, which this app may not import


@dataclass(frozen=True)
class Deadline:
    """A submission deadline with the sentences that explain it.

    `day` is None if the stored data do not determine it, or if the start date is missing or has passed.
    """

    day: date | None
    reasons: list[str]
    is_missed: bool = False


class Deadlines:
    """A calculator of submission deadlines as of `today`.

    It loads lead times and meetings once for any number of plans.
    """

    def __init__(self, today: date) -> None:
        self.today = today
        self._consulted: dict[str, bool] = {}

    @cached_property
    def _lead_times(self) -> list[LeadTime]:
        return list(LeadTime.objects.as_of(self.today).order_by("-days"))

    @cached_property
    def _meetings(self) -> list[PlannedMeeting]:
        return [meeting for schedule in SCHEDULES for meeting in schedule(self.today, date.max)]

    def _is_consulted(self, kind: RecordKind) -> bool:
        if kind.code not in self._consulted:
            self._consulted[kind.code] = Route.CONSULTATION in offered_routes(kind.model(), self.today)
        return self._consulted[kind.code]

    def of(self, kinds: Sequence[RecordKind], start: PartialDate) -> Deadline:
        """Return the submission deadline for records of these kinds that begin on `start`.

        It is the date that the lead time gives or, if a consultation (諮問) is possible, the meeting's paper deadline,
        whichever is earlier.
        """
        today = self.today
        first = start.start
        if first is None:
            return Deadline(None, ["開始予定日が未入力です。「回答を修正」から入力すると、提出期限を計算します。"])
        if (start.end or first) < today:
            late = "開始予定日を過ぎているため、事後届出になります。理由を添えて提出してください。"
            return Deadline(None, [late], True)
        is_consulted = any(map(self._is_consulted, kinds))
        meetings = [meeting for meeting in self._meetings if meeting.held_on < first]
        meetings = [meeting for meeting in meetings if meeting.is_consulted == is_consulted]
        # Ignore meetings whose paper deadline has passed, unless there are no others.
        meetings = [meeting for meeting in meetings if (meeting.papers_due_on or today) >= today] or meetings
        codes = {"", *(kind.code for kind in kinds)}
        rule = next((rule for rule in self._lead_times if rule.kind in codes), None)
        found = [_by_lead_time(rule, first), (_by_consultation if is_consulted else _by_report)(meetings)]
        reasons = [reason for _, reason in found if reason]
        day = min((day for day, _ in found if day), default=None)
        if day and start.end not in (None, first):
            reasons.append(f"開始予定日は、最も早い{format_date(first)}として計算しました。")
        return Deadline(day, reasons, day is not None and day < today)


def _by_lead_time(rule: LeadTime | None, first: date) -> tuple[date | None, str]:
    if rule is None:
        return None, localize(
            "開始日の何日前までに提出するかの定めは、登録されていません。情報公開課に確認してください。"
            "開始日より後に提出すると、事後届出になります。"
        )
    counted = day = first - timedelta(days=rule.days)
    while is_closed(day):
        day -= timedelta(days=1)
    moved = f"{format_date(counted)}は休日のため、その前の開庁日としました。" if day != counted else ""
    return day, f"{rule}に提出します（{rule.basis}）。{moved}"


def _by_consultation(meetings: Sequence[PlannedMeeting]) -> tuple[date | None, str]:
    if not meetings:
        return None, "諮問する場合は、開始前に会議の承認が必要ですが、開始前の会議は登録されていません。" + _ASK
    return meetings[-1].papers_due_on, f"諮問する場合は、開始前に会議の承認が必要です。{_last_meeting_text(meetings)}"


def _by_report(meetings: Sequence[PlannedMeeting]) -> tuple[None, str]:
    """Return no deadline and a note on reporting to the council, since a record takes effect without that report.

    The note is "" if there are no `meetings`.
    """
    return (
        None,
        f"審議会に報告する場合も、報告を待たずに開始できます。{_last_meeting_text(meetings)}" if meetings else "",
    )


def _last_meeting_text(meetings: Sequence[PlannedMeeting]) -> str:
    meeting = meetings[-1]
    due = f"{format_date(meeting.papers_due_on)}です。" if meeting.papers_due_on else f"登録されていません。{_ASK}"
    return f"登録されている開始前の最後の会議は{meeting}で、資料の提出期限は{due}"
