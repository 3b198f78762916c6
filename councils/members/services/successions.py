"""The service that replaces a member with a successor in the middle of a term (交代)."""

from datetime import date, timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q

from councils.members.past_meeting_effects import ClosedMeetings, joined_rosters
from councils.members.services.members import appoint, locked_seat, require_seat_on
from councils.models import Appointment
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.edit_effects import require_confirmed

_ACTION = "replace_member"


@transaction.atomic
def replace_member(
    seat: Appointment, *, starts_on: date, lock: int, actor: Actor, confirmed: str = "", **successor: str
) -> Appointment:
    """End `seat` on the day before `starts_on`, and appoint the successor for the rest of it, at its place in the list.

    `successor` has the name, category and office, as arguments of `appoint`. An office is not inherited.
    Raises StaleEdit, CameOutside, SameSurname, Unconfirmed, ValidationError.
    """
    rules.require_action(actor, _ACTION)
    seat = locked_seat(seat)
    seat.check_lock(lock)
    _require_within(seat, starts_on)
    ends_on = seat.ends_on
    seat.ends_on = starts_on - timedelta(days=1)
    took_part = seat.attendances.filter(Q(came=True) | Q(replied_on__isnull=False))
    require_seat_on(seat, took_part.values_list("meeting__held_on", flat=True))
    effects = ClosedMeetings().changes_by([seat])
    seat.store_as(actor, action=_ACTION)
    _end_offices(seat, actor)
    new_seat = appoint(
        seat.term,
        body=seat.member.body,
        starts_on=starts_on,
        ends_on=ends_on,
        position=seat.position,
        actor=actor,
        **successor,
    )
    require_confirmed(effects or joined_rosters(new_seat), confirmed)
    return new_seat


def _require_within(seat: Appointment, day: date) -> None:
    if day <= (seat.first_day or date.min):
        limit = f"前任の委嘱の日（{format_date(seat.first_day or day)}）より後の日"
    elif seat.last_day and day > seat.last_day:
        limit = f"前任の委嘱の最終日（{format_date(seat.last_day)}）までの日"
    else:
        return
    raise ValidationError({"starts_on": f"交代の日は、{limit}にしてください。"})


def _end_offices(seat: Appointment, actor: Actor) -> None:
    """Shorten the offices that would outlast the seat, so that another member can take them."""
    offices = seat.offices.filter(is_removed=False)
    for holding in offices.filter(Q(starts_on__gt=seat.ends_on) | Q(ends_on__gt=seat.ends_on)):
        if holding.starts_on and seat.ends_on and holding.starts_on > seat.ends_on:
            holding.is_removed = True
        else:
            holding.ends_on = seat.ends_on
        holding.save_as(actor, action=_ACTION)
