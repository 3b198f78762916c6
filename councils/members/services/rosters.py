"""Writes an imported roster in bulk, with its history."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.db.models import Max

from councils.models import Appointment, Category, Member, MemberCategory, OfficeHolding
from nerima_core.history.bulk import create_all_as, save_all_as
from nerima_core.history.write_context import Actor


@dataclass
class RosterRow:
    """A validated appointment from an imported roster.

    Its member, term, category and offices may be unsaved, and may be shared with other rows.
    """

    seat: Appointment
    category: MemberCategory | None
    offices: list[OfficeHolding]
    revoked: list[OfficeHolding]


@transaction.atomic
def write_roster(rows: Sequence[RosterRow], *, actor: Actor, action: str, reason: str) -> None:
    """Bulk-save the new and corrected appointments in `rows`, with their related objects.

    New appointments are appended to their roster in the given order.
    """
    write: dict[str, Any] = {"actor": actor, "action": action, "reason": reason}
    seats = [row.seat for row in rows]
    corrected = [seat for seat in seats if seat.pk]
    renamed = _renamed(seat.member for seat in corrected)
    counted: list[Member | Appointment] = [*renamed, *corrected]
    for entry in counted:
        entry.lock += 1  # Make open edit forms for this row stale.
    save_all_as(renamed, **write)
    save_all_as(corrected, **write)
    own = (row.category for row in rows if row.category and row.category.code not in Category.values)
    for entries in (own, (seat.term for seat in seats), (seat.member for seat in seats)):
        create_all_as(_unsaved(entries), **write)
    create_all_as(_placed(_unsaved(seats)), **write)
    for row in rows:
        for office in row.offices:
            office.appointment = row.seat
        for office in row.revoked:
            office.is_removed = True
    save_all_as([office for row in rows for office in row.revoked], **write)
    create_all_as(_unsaved(office for row in rows for office in row.offices), **write)


def _unsaved(entries: Iterable[Any]) -> list[Any]:
    return list({id(entry): entry for entry in entries if entry is not None and entry.pk is None}.values())


def _renamed(members: Iterable[Member]) -> list[Member]:
    """Return the distinct members whose name differs from the one in the database."""
    stored = set(Member.objects.values_list("pk", "surname", "given_name", "distinction"))
    changed = [one for one in members if (one.pk, one.surname, one.given_name, one.distinction) not in stored]
    return list({member.pk: member for member in changed}.values())


def _placed(seats: list[Appointment]) -> list[Appointment]:
    ends = Appointment.objects.order_by().values_list("member__body", "term").annotate(Max("position"))
    last = {(body, term): position for body, term, position in ends}
    for seat in seats:
        roster = (seat.member.body_id, seat.term.pk if seat.term else None)
        seat.position = last[roster] = last.get(roster, -1) + 1
    return seats
