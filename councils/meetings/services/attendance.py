"""出欠: who is asked, who was there from when to when, and who took the chair."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass

from django.db import transaction
from django.utils import timezone

from councils.meetings.locks import locked_meeting
from councils.meetings.roster import AmbiguousTermError, listed_attendances, roster_of
from councils.meetings.stretches import Stretch
from councils.meetings.stretches import format_stretches as written
from councils.models import (
    AgendaItem,
    Answer,
    Appointment,
    Attendance,
    Chairing,
    Meeting,
    OfficeHolding,
    Presence,
    WardAttendee,
)
from councils.papers.readiness import UNDER_WAY
from nerima_core.common.wareki import format_date
from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules


class OutsideAppointment(DomainError):
    """委嘱期間の外: nobody sits in a meeting without a seat on that day."""

    def __init__(self, attendance: Attendance, meeting: Meeting) -> None:
        super().__init__(
            f"{attendance}は、{format_date(meeting.held_on)}には委嘱されていません。出欠か委嘱の期間を修正してください。"
        )


class StaleAttendance(DomainError):
    """出欠の競合: somebody else wrote about the same members since the page was opened. `rows`: as they stand now."""

    def __init__(self, rows: Sequence[Attendance]) -> None:
        self.rows = rows
        words = "、".join(f"{row}＝{_in_words(saved_row(row))}" for row in rows)
        super().__init__(
            f"別の画面で先に同じ委員の出欠が保存されました（現在の内容：{words}）。"
            "入力した内容で上書きするには、再度保存してください。"
        )


@dataclass(frozen=True)
class Row:
    """出欠の行: what stands, or was typed, for one member. `stretches`: none unless the member came."""

    answer: str
    answer_note: str
    came: bool | None
    stretches: tuple[Stretch, ...] = ()


@dataclass(frozen=True)
class Entry:
    """出欠の記入: what was typed for one member, and what the page had shown before."""

    attendance: int
    typed: Row
    shown: Row


@transaction.atomic
def call_members(meeting: Meeting, *, actor: Actor) -> list[Attendance]:
    """名簿の読込み: everybody appointed on the day of the meeting who is not on its list yet.

    Raises AmbiguousTermError.
    """
    meeting = locked_meeting(meeting, actor, "call_members")
    here = set(meeting.attendances.values_list("appointment", flat=True))
    roster = [seat for seat in roster_of(meeting.body, meeting.held_on, meeting.term) if seat.pk not in here]
    return [
        Attendance(meeting=meeting, appointment=appointment, position=len(here) + place).save_as(
            actor, action="call_members"
        )
        for place, appointment in enumerate(roster)
    ]


def extend_rolls(seat: Appointment, actor: Actor) -> None:
    """Put a member on the rolls that were called before the appointment, unless their meeting is over."""
    meetings = Meeting.objects.filter(body=seat.member.body_id, status__in=UNDER_WAY)
    for meeting in meetings.filter(pk__in=Attendance.objects.values("meeting")):
        with suppress(AmbiguousTermError):  # 名簿を読み込む names it
            call_members(meeting, actor=actor)


@transaction.atomic
def record_presence(
    attendance: Attendance,
    *,
    came: bool | None,
    actor: Actor,
    stretches: Sequence[Stretch] = ((None, None),),
) -> Attendance:
    """出席の記入: `came` (None: not known yet), and when; replaces what was entered before.

    Each stretch is (arrived, left); None: from the opening, to the close.
    Raises DomainError (before the meeting's day, outside its times), OutsideAppointment, ValidationError.
    """
    meeting = attendance.meeting
    rules.require(actor, "record_presence", meeting)
    if came is not None and meeting.is_written:
        raise DomainError(
            "書面開催の会議には、出席を記録できません。「出欠」のページで、書面の回答を記録してください。"
        )
    if came is not None and timezone.localdate() < meeting.held_on:
        raise DomainError(
            f"開催日（{format_date(meeting.held_on)}）より前には、出席を記録できません。予定は「回答」に入力してください。"
        )
    if came and not Appointment.objects.as_of(meeting.held_on).filter(pk=attendance.appointment_id).exists():
        raise OutsideAppointment(attendance, meeting)
    require_within(attendance, stretches if came else (), meeting)
    for presence in attendance.presences.filter(is_removed=False):
        presence.is_removed = True
        presence.save_as(actor, action="record_presence")
    attendance.store_as(actor, action="record_presence", came=came)
    for arrived_at, left_at in stretches if came else ():
        presence = Presence(attendance=attendance, arrived_at=arrived_at, left_at=left_at)
        presence.store_as(actor, action="record_presence")
    return attendance


def clear_presences(meeting: Meeting, actor: Actor) -> None:
    """Nobody came to a meeting that is put off or cancelled."""
    for row in meeting.attendances.filter(came__isnull=False):
        record_presence(row, came=None, actor=actor)
        side_effects.report("出欠（未入力に変更）")


@transaction.atomic
def record_presences(meeting: Meeting, entries: Sequence[Entry], *, actor: Actor) -> int:
    """出欠の記入 for the whole roster: only who was changed on the page is written; answers how many members that were.

    Two secretaries at the door may write at once: a member whom only the other changed stays as the other wrote.
    Raises StaleAttendance (both changed the same member), and what `record_presence` raises; then nothing is written.
    """
    meeting = locked_meeting(meeting, actor, "record_presence")
    rows = meeting.attendances.select_related("appointment__member", "meeting").prefetch_related("presences")
    by_pk = {row.pk: row for row in rows}
    changed = [one for one in entries if one.typed not in (one.shown, saved_row(by_pk[one.attendance]))]
    if stale := [by_pk[one.attendance] for one in changed if one.shown != saved_row(by_pk[one.attendance])]:
        raise StaleAttendance(stale)
    for entry in changed:
        row, typed, saved = by_pk[entry.attendance], entry.typed, saved_row(by_pk[entry.attendance])
        row.answer, row.answer_note = typed.answer, typed.answer_note
        if (typed.came, typed.stretches) != (saved.came, saved.stretches):
            record_presence(row, came=typed.came, stretches=typed.stretches, actor=actor)
        else:
            row.store_as(actor, action="record_presence")
    return len(changed)


@transaction.atomic
def record_all_present(meeting: Meeting, *, actor: Actor) -> list[Attendance]:
    """全員出席: everybody on the roster of whom nothing is recorded yet; returns those members.

    Who answered 欠席 is absent; who answered 遅れて出席 stays unrecorded, since nobody knows the time yet.
    Raises DomainError, AmbiguousTermError.
    """
    meeting = locked_meeting(meeting, actor, "record_all_present")
    if not meeting.attendances.exists():
        call_members(meeting, actor=actor)
    elif meeting.status in UNDER_WAY:
        with suppress(AmbiguousTermError):
            call_members(meeting, actor=actor)
    seated = list(meeting.attendances.seated().select_related("appointment__member"))
    if not seated:
        raise DomainError("開催日に委嘱されている委員がいません。「委員」で委嘱を登録してください。")
    rows = [row for row in seated if row.came is None]
    for row in rows:
        if row.answer != Answer.LATE:
            record_presence(row, came=row.answer != Answer.ABSENT, actor=actor)
    return rows


def saved_row(attendance: Attendance) -> Row:
    """出欠の行, as it stands."""
    came = attendance.came
    return Row(attendance.answer, attendance.answer_note, came, tuple(stretches_of(attendance) if came else ()))


def require_within(attendance: Attendance, stretches: Sequence[Stretch], meeting: Meeting) -> None:
    """Raise DomainError where a stretch lies before the opening or behind the close that `meeting` knows."""
    for arrived_at, left_at in stretches:
        if arrived_at and meeting.ends_at and arrived_at >= meeting.ends_at:
            words = f"来場{arrived_at:%H:%M}、閉会{meeting.ends_at:%H:%M}"
        elif left_at and meeting.starts_at and left_at <= meeting.starts_at:
            words = f"退場{left_at:%H:%M}、開会{meeting.starts_at:%H:%M}"
        else:
            continue
        raise DomainError(
            f"{attendance}の在席時間が、会議の時間外です（{words}）。在席時間か会議の時刻を修正してください。"
        )


def require_all_within(meeting: Meeting) -> None:
    """Raise DomainError where somebody's presence does not fit the meeting's day and times."""
    came = meeting.attendances.filter(came=True).select_related("appointment__member").prefetch_related("presences")
    seated = set(Appointment.objects.as_of(meeting.held_on).values_list("pk", flat=True))
    for attendance in came:
        if attendance.appointment_id not in seated:
            raise OutsideAppointment(attendance, meeting)
        require_within(attendance, stretches_of(attendance), meeting)


def stretches_of(attendance: Attendance) -> list[Stretch]:
    """在席時間, as it stands; nothing for who did not come."""
    return [(one.arrived_at, one.left_at) for one in attendance.presences.all() if not one.is_removed]


def _in_words(row: Row) -> str:
    came = {None: "出欠は未入力", True: "出席", False: "欠席"}[row.came]
    return "・".join(filter(None, [f"回答{Answer(row.answer).label}", row.answer_note, came, written(row.stretches)]))


@transaction.atomic
def remove_chairing(chairing: Chairing, *, actor: Actor) -> Chairing:
    """議長の記入の取消し."""
    rules.require(actor, "remove_chairing", chairing.meeting)
    chairing.is_removed = True
    return chairing.save_as(actor, action="remove_chairing")


def office_holders(meeting: Meeting) -> dict[str, Attendance]:
    """会長・副会長 on the day of the meeting, by their office, among the members on its list."""
    holdings = OfficeHolding.objects.as_of(meeting.held_on)
    rows = listed_attendances(meeting)
    holdings = holdings.filter(appointment__in=[row.appointment_id for row in rows])
    held = {one.appointment_id: one.office for one in holdings}
    return {held[row.appointment_id]: row for row in rows if row.appointment_id in held}


@transaction.atomic
def take_chair(
    meeting: Meeting,
    *,
    actor: Actor,
    office: str = "",
    attendance: Attendance | None = None,
    from_item: AgendaItem | None = None,
) -> Chairing:
    """議長: from an item of the agenda on, else from the opening; the holder of the office, where one is known."""
    rules.require(actor, "take_chair", meeting)
    attendance = attendance or office_holders(meeting).get(office)
    chairing = Chairing(
        meeting=meeting,
        office=office,
        attendance=attendance,
        from_item=from_item,
        position=meeting.chairings.filter(is_removed=False).count(),
    )
    return chairing.store_as(actor, action="take_chair")


@transaction.atomic
def name_ward_side(meeting: Meeting, titles: Sequence[str], *, actor: Actor) -> None:
    """区側の出席者: exactly these titles, in this order."""
    rules.require(actor, "name_ward_side", meeting)
    before = {row.title: row for row in meeting.ward_attendees.filter(is_removed=False)}
    for row in before.values():
        if row.title not in titles:
            row.is_removed = True
            row.save_as(actor, action="name_ward_side")
    for place, title in enumerate(titles):
        row = before.get(title) or WardAttendee(meeting=meeting, title=title)
        if row.pk is None or row.position != place:
            row.store_as(actor, action="name_ward_side", position=place)
