"""Finds how editing a council, its rule, a term, a member or an appointment would change finished meetings."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from functools import cached_property
from typing import Any

from django.db.models import Model, Q

from councils.meetings.quorum import needed_of
from councils.models import Appointment, Attendance, Body, BodyRule, Meeting, MeetingStatus, Member, Term
from councils.models.members import overlap
from nerima_core.common.wareki import format_date
from nerima_core.organization.edit_effects import on_referring_rows

_NAMED = 5  # The maximum number of meetings named in one message.


def effects_on_closed_meetings(stored: Model | None, row: Model) -> list[str]:
    """Describe the finished council meetings whose record would change if the master-data row `row` were saved.

    If there are none, return the counts of the rows that refer to it, or `[]` if it is new or its meaning is unchanged.
    `stored` is the row before the edit.
    """
    return ClosedMeetings().changes_by([row]) or on_referring_rows(stored, row)


def joined_rosters(seat: Appointment, stored: Appointment | None = None) -> list[str]:
    """Describe the finished meetings on whose date `seat` would newly be held, although they did not call its member.

    `stored` is the seat before an edit.
    """
    meetings = Meeting.objects.filter(
        body=seat.member.body_id,
        status=MeetingStatus.CLOSED,
        held_on__range=(seat.first_day or date.min, seat.last_day or date.max),
    ).exclude(attendances__appointment=seat)
    if seat.term_id:
        meetings = meetings.filter(Q(term=seat.term_id) | Q(term=None))
    if stored is not None:
        meetings = meetings.exclude(held_on__range=(stored.first_day or date.min, stored.last_day or date.max))
    return [f"{meeting}の開催日の名簿（{format_date(meeting.held_on)}）" for meeting in meetings[:_NAMED]]


class ClosedMeetings:
    """Compares finished council meetings before and after edits to master data, loading them only once."""

    @cached_property
    def _meetings(self) -> list[Meeting]:
        closed = Meeting.objects.filter(status=MeetingStatus.CLOSED).select_related("body")
        return list(closed.prefetch_related("attendances"))

    @cached_property
    def _stored(self) -> list[Model]:
        return [row for model in (Body, BodyRule, Term, Member, Appointment) for row in model._default_manager.all()]

    def changes_by(self, edited: Iterable[Model]) -> list[str]:
        """Describe the finished council meetings whose record would change if `edited` were saved, newest first.

        Meetings after the first `_NAMED` are only counted, in a last entry. Call this before saving the rows.
        """
        if not self._meetings:
            return []
        before = _Masters(self._stored)
        after = _Masters([*edited, *self._stored])
        found = []
        for meeting in self._meetings:
            rule = after.rule_of(meeting)
            # When a rule changes from a given date, the previous rule has already been ended by the time the new one is
            # compared.
            former = before.rule_of(meeting) or (rule and before.last_begun_rule(meeting))
            pairs = zip(before.figures(meeting, former), after.figures(meeting, rule), strict=True)
            if changes := [f"{label} {old} → {new}" for (label, old), (_, new) in pairs if old != new]:
                found.append(f"{format_date(meeting.held_on)}の{meeting}の記録（{'、'.join(changes)}）")
        if len(found) > _NAMED:
            return [*found[:_NAMED], f"ほか{len(found) - _NAMED}回の会議の記録"]
        return found


class _Masters:
    """An in-memory index of council master data by model and id. Of two rows with the same id, the first wins."""

    def __init__(self, rows: Iterable[Model]) -> None:
        self.rows: dict[type[Model], dict[int | None, Any]] = defaultdict(dict)
        for place, row in enumerate(rows, 1):
            self.rows[type(row)].setdefault(row.pk or -place, row)

    def figures(self, meeting: Meeting, rule: BodyRule | None) -> list[tuple[str, str]]:
        """Return the (label, value) pairs that the meeting derives from the master data, such as its quorum."""
        body = self.rows[Body][meeting.body_id]
        roll = list(meeting.attendances.all())
        seated = [row for row in roll if self._is_seated(row, meeting.held_on)]
        needed = rule and needed_of(rule.quorum, len(seated))
        return [
            ("審議体の名称", body.name),
            ("略称", body.short_name),
            ("期", str(self.rows[Term].get(meeting.term_id))),
            ("委員", f"{len(seated)}人"),
            ("出席", f"{sum(bool(row.came or row.replied_on) for row in seated)}人"),
            ("欠席", f"{sum(row.came is False for row in seated)}人"),
            ("定足数", f"{needed}人" if needed else "定めなし"),
            ("承認の用語", rule.approval_word if rule else "定めなし"),
            *(("委員の姓", self._surname(row, meeting.held_on)) for row in roll),
        ]

    def rule_of(self, meeting: Meeting) -> BodyRule | None:
        rule = self.last_begun_rule(meeting)
        return rule if rule and meeting.held_on < (rule.valid_to or date.max) else None

    def last_begun_rule(self, meeting: Meeting) -> BodyRule | None:
        rules: list[BodyRule] = [rule for rule in self.rows[BodyRule].values() if rule.body_id == meeting.body_id]
        begun = [rule for rule in rules if (rule.valid_from or date.min) <= meeting.held_on]
        return max(begun, key=lambda rule: rule.valid_from or date.min, default=None)

    def _is_seated(self, attendance: Attendance, day: date) -> bool:
        seat = self.rows[Appointment][attendance.appointment_id]
        term = self.rows[Term].get(seat.term_id) or Term()
        return overlap((day, day), (seat.starts_on or term.starts_on, seat.ends_on or term.ends_on))

    def _surname(self, attendance: Attendance, day: date) -> str:
        seat = self.rows[Appointment][attendance.appointment_id]
        return str(self.rows[Member][seat.member_id].named_on(day).surname)
