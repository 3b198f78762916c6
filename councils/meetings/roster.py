"""Finds a meeting's roster: the members appointed on its date, whether or not the meeting names a term (期)."""

from datetime import date

from django.db.models import Q

from councils.models import Appointment, Attendance, Body, Meeting, Term
from nerima_core.common.request_cache import request_cached
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError


class AmbiguousTermError(DomainError):
    """Raised when a date could belong to several terms of office (期), because their dates are unknown."""

    def __init__(self, day: date, terms: list[Term]) -> None:
        names = "、".join(map(str, terms))
        super().__init__(
            f"{format_date(day)}の委員がどの期の委員か決められません（{names}）。"
            "期の期間、または各委員の委嘱の日と解嘱の日を登録してください。"
        )


def roster_of(body: Body, day: date, term: Term | None = None) -> list[Appointment]:
    """Return one appointment for each member of the body on `day`.

    Includes the appointments of `term` (by default the current term) and those with no term. Raises AmbiguousTermError.
    """
    rows = Appointment.objects.as_of(day).filter(member__body=body).select_related("member", "term")
    if term is not None:
        rows = rows.filter(Q(term=term) | Q(term=None))
    seats = list(rows.order_by("position", "pk"))
    if term is None:
        seats = _of_current_term(seats, day)
    return list({seat.member_id: seat for seat in seats}.values())


def _of_current_term(seats: list[Appointment], day: date) -> list[Appointment]:
    """Filter the appointments to the term of office that is current on `day`. Raises AmbiguousTermError.

    Unknown dates do not limit an appointment, so consecutive terms can all appear current. Appointments with no term,
    or with both dates known, are always included.
    """
    terms = sorted({seat.term for seat in seats if seat.term}, key=lambda term: term.number)
    if len(terms) <= 1:
        return seats
    dated = [seat for seat in seats if seat.first_day and seat.last_day]
    if any(seat.term == terms[-1] and seat.first_day for seat in seats):
        current = {terms[-1]}
    elif not (current := {seat.term for seat in dated if seat.term}):
        raise AmbiguousTermError(day, terms)
    return [seat for seat in seats if seat.term is None or seat.term in current or seat in dated]


@request_cached
def listed_attendances(meeting: Meeting) -> list[Attendance]:
    """Return the meeting's attendance rows with their members, whether or not they came."""
    return list(meeting.attendances.select_related("appointment__member"))
