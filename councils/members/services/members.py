"""委員と役職: a member, the seat in a term, and who is 会長 or 副会長 from when to when."""

from collections.abc import Iterable, Mapping, Sequence
from copy import copy
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max

from councils.meetings.services.attendance import extend_rolls
from councils.members.past_meeting_effects import ClosedMeetings, joined_rosters
from councils.models import Appointment, Body, Member, OfficeHolding, Term
from councils.models.members import NAME, overlap
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.edit_effects import require_confirmed


class SameSurname(DomainError):
    """同姓の委員: lists tell them apart by 中村（三）, 中村（弘）."""

    def __init__(self, surname: str, mark: str, within: str = "この期") -> None:
        words = f"「（{mark}）」以外の区別" if mark else "区別"
        super().__init__(
            f"{within}には、「{surname}」委員が既にいます。名簿で区別できるよう、名か{words}を入力してください。"
        )


class CameOutside(DomainError):
    """出席した会議が委嘱の外: the seat would no longer cover a meeting to which its member came."""

    def __init__(self, appointment: Appointment, days: list[date]) -> None:
        words = "、".join(format_date(day) for day in days)
        super().__init__(
            f"{appointment}は{words}の会議に出席しています。委嘱の期間から、その日を除くことはできません。"
            "出席が誤りであれば、先にその会議の「出欠」を修正してください。"
        )


@transaction.atomic
def begin_term(
    body: Body, *, number: int, actor: Actor, starts_on: date | None = None, ends_on: date | None = None
) -> Term:
    """期の登録. Raises ValidationError (a number twice, days in the wrong order)."""
    rules.require_action(actor, "begin_term")
    Body.objects.select_for_update().get(pk=body.pk)  # of two who were offered one number, the second is told so
    row = Term(body=body, number=number, starts_on=starts_on, ends_on=ends_on)
    return row.store_as(actor, action="begin_term")


@transaction.atomic
def appoint(
    term: Term | None,
    *,
    surname: str,
    actor: Actor,
    body: Body | None = None,
    given_name: str = "",
    distinction: str = "",
    category: str = "",
    starts_on: date | None = None,
    ends_on: date | None = None,
    source_note: str = "",
    office: str = "",
    position: int | None = None,
) -> Appointment:
    """委嘱: the member of the body by that name, or a new one, sits in `term`; without a term, `body` says where.

    Raises SameSurname, ValidationError (the member has the seat already, days in the wrong order).
    """
    rules.require_action(actor, "appoint_member")
    body = term.body if term else body
    if body is None:
        raise ValidationError({"body": "審議体か期を選択してください。"})
    lock_members(body.pk)
    row = Appointment(term=term, category=category, starts_on=starts_on, ends_on=ends_on, source_note=source_note)
    _tell_apart(row, body.pk, surname, distinction or given_name[:1])
    name = {"surname": surname, "given_name": given_name, "distinction": distinction}
    member = Member.objects.filter(body=body, **name).first()
    if member is None:
        member = Member(body=body, source_note=source_note, **name)
        member.store_as(actor, action="appoint_member")
    if position is None:
        last = Appointment.objects.filter(term=term, member__body=body).aggregate(last=Max("position"))["last"]
        position = 0 if last is None else last + 1
    row.store_as(actor, action="appoint_member", member=member, position=position)
    if office:
        hold_office(row, office=office, actor=actor)
    extend_rolls(row, actor)
    return row


@transaction.atomic
def appoint_members(
    term: Term | None, *, seats: Iterable[Mapping[str, str]], actor: Actor, confirmed: str = "", **shared: Any
) -> list[Appointment]:
    """名簿の委嘱: everybody of `seats` (arguments of `appoint`) in this order, or nobody.

    `shared` are the arguments that all have in common. Raises ValidationError with every row that cannot stand,
    and Unconfirmed if the seats reach back to a closed meeting.
    """
    appointed, faults = [], []
    for number, seat in enumerate(seats, start=1):
        try:
            appointed.append(appoint(term, **shared | dict(seat), actor=actor))
        except ValidationError as refusal:
            faults += [f"{number}行目：{words}" for words in refusal.messages]
        except SameSurname as refusal:
            faults.append(f"{number}行目：{refusal}")
    if faults:
        raise ValidationError(faults)
    if appointed:  # all have the same days
        require_confirmed(joined_rosters(appointed[0]), confirmed)
    return appointed


@transaction.atomic
def edit_appointment(
    appointment: Appointment,
    *,
    given_name: str,
    distinction: str,
    category: str,
    starts_on: date | None,
    ends_on: date | None,
    lock: int,
    member_lock: int,
    actor: Actor,
    surname: str = "",
    renamed_on: date | None = None,
    former_names: Sequence[Mapping[str, str]] | None = None,
    confirmed: str = "",
) -> Appointment:
    """委嘱の編集: what became known of the member and the seat.

    Two locks, for the member's name is that of the seats in all terms. A new name holds from `renamed_on`; without
    that day it is a correction.
    Raises StaleEdit, SameSurname, CameOutside, Unconfirmed, ValidationError.
    """
    rules.require_action(actor, "edit_appointment")
    appointment = locked_seat(appointment)
    member = appointment.member
    if member_lock != member.lock:
        raise StaleEdit(appointment)
    appointment.check_lock(lock)
    before = copy(appointment)
    appointment.category, appointment.starts_on, appointment.ends_on = category, starts_on, ends_on
    stored = {field: getattr(member, field) for field in NAME}
    name = {"surname": surname or member.surname, "given_name": given_name, "distinction": distinction}
    _tell_apart(appointment, member.body_id, name["surname"], distinction or given_name[:1])
    former = list(member.former_names if former_names is None else former_names)
    if renamed_on and name == stored:
        raise ValidationError({"renamed_on": "氏名が変わっていません。新しい氏名を入力するか、空欄にしてください。"})
    if renamed_on:
        former.append(stored | {"changed_on": format_date(renamed_on, "short")})
    is_renamed = (name, former) != (stored, member.former_names)
    member.surname, member.given_name, member.distinction = name.values()
    member.former_names = former
    member.full_clean()
    appointment.full_clean()
    came = appointment.attendances.filter(came=True).values_list("meeting__held_on", flat=True)
    require_seat_on(appointment, came)
    effects = ClosedMeetings().changes_by([appointment, member]) + joined_rosters(appointment, before)
    require_confirmed(effects, confirmed)
    if is_renamed:
        member.check_lock(member_lock)
        member.store_as(actor, action="edit_appointment")
    appointment.store_as(actor, action="edit_appointment")
    extend_rolls(appointment, actor)
    return appointment


def require_seat_on(seat: Appointment, attended: Iterable[date]) -> None:
    """Raise CameOutside unless the seat covers the days of the meetings to which its member came."""
    if days := [day for day in attended if not overlap((day, day), (seat.first_day, seat.last_day))]:
        raise CameOutside(seat, sorted(days))


@transaction.atomic
def hold_office(
    appointment: Appointment, *, office: str, actor: Actor, starts_on: date | None = None, ends_on: date | None = None
) -> OfficeHolding:
    """役職の就任: the member is 会長 or 副会長 from a day on.

    Raises ValidationError (days in the wrong order or outside the seat, somebody else holds the office then).
    """
    rules.require_action(actor, "hold_office")
    appointment = locked_seat(appointment)
    row = OfficeHolding(appointment=appointment, office=office, starts_on=starts_on, ends_on=ends_on)
    return row.store_as(actor, action="hold_office")


@transaction.atomic
def edit_office(
    holding: OfficeHolding, *, office: str, starts_on: date | None, ends_on: date | None, lock: int, actor: Actor
) -> OfficeHolding:
    """役職の編集: most often the day of leaving it. Raises StaleEdit, ValidationError."""
    rules.require_action(actor, "edit_office")
    holding = _standing(holding)
    holding.check_lock(lock)
    return holding.store_as(actor, action="edit_office", office=office, starts_on=starts_on, ends_on=ends_on)


@transaction.atomic
def remove_office(holding: OfficeHolding, *, actor: Actor) -> OfficeHolding:
    """役職の取消し: what was entered by mistake; the trail keeps it."""
    rules.require_action(actor, "remove_office")
    holding = _standing(holding)
    holding.is_removed = True
    return holding.save_as(actor, action="remove_office")


def lock_members(body: int) -> None:
    """Whoever writes about the members of a body waits for the others, until the transaction ends."""
    Body.objects.select_for_update(no_key=True).get(pk=body)


def locked_seat(appointment: Appointment) -> Appointment:
    """The seat as it stands, with the members of its body locked."""
    lock_members(appointment.member.body_id)
    return Appointment.objects.select_related("member", "term").get(pk=appointment.pk)


def _standing(holding: OfficeHolding) -> OfficeHolding:
    appointment = locked_seat(holding.appointment)
    row = OfficeHolding.objects.get(pk=holding.pk)
    row.appointment = appointment
    return row


def _tell_apart(seat: Appointment, body: int, surname: str, mark: str) -> None:
    """Raise SameSurname where another member of the roster has the surname and nothing tells the two apart."""
    others = Appointment.objects.filter(member__body=body, member__surname=surname).exclude(pk=seat.pk)
    require_distinct(seat, surname, mark, others.select_related("member", "term"))


def require_distinct(seat: Appointment, surname: str, mark: str, namesakes: Iterable[Appointment]) -> None:
    """Raise SameSurname unless `mark` tells `seat` from those `namesakes` that are on one roster with it."""
    marks = {
        other.member.distinction or other.member.given_name[:1] for other in namesakes if sit_together(seat, other)
    }
    if marks and (not mark or mark in marks):
        raise SameSurname(surname, mark, "この期" if seat.term else "この期間")


def sit_together(one: Appointment, other: Appointment) -> bool:
    """Whether two seats of one body are on the same roster: of one term, or without a term at the same time."""
    if one.term and other.term:
        return one.term.number == other.term.number
    return overlap((one.first_day, one.last_day), (other.first_day, other.last_day))
