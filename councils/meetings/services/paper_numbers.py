"""Renumbers a meeting's papers in agenda order, as long as nothing already sent cites their numbers."""

from collections.abc import Sequence

from django.db import transaction

from councils.agenda import agenda
from councils.agenda.agenda import Part
from councils.meetings.locks import locked_meeting
from councils.models import Meeting, MeetingStatus
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

_ACTION = "number_file_papers"


def new_numbers(meeting: Meeting, parts: Sequence[Part]) -> dict[int, int]:
    """Return a dict from old to new number for the meeting papers that are out of agenda order.

    The numbers of removed papers are reused.
    """
    in_order = list(dict.fromkeys(paper.number for part in parts for line in part.lines for paper in line.papers))
    numbers = set(in_order)
    if max(numbers, default=0) > len(numbers):
        numbers |= set(meeting.papers.filter(is_removed=True).values_list("number", flat=True))
    return {old: new for old, new in zip(in_order, sorted(numbers), strict=False) if old != new}


def are_numbers_cited(meeting: Meeting) -> bool:
    is_ahead = meeting.status in (MeetingStatus.PREPARING, MeetingStatus.CONVENED)
    return not is_ahead or meeting.distributions.exclude(distributed_on=None).exists()


@transaction.atomic
def renumber_papers(meeting: Meeting, *, actor: Actor) -> Meeting:
    """Renumber the meeting's papers in agenda order.

    A packet that was generated but not sent becomes outdated. Raises DomainError.
    """
    meeting = locked_meeting(meeting, actor, _ACTION)
    if are_numbers_cited(meeting):
        raise DomainError("資料の送付後や開会後は、振り直せません。必要な場合は、資料の編集で番号を変更してください。")
    pending = new_numbers(meeting, agenda.read(meeting))
    while pending:
        old = next((old for old, new in pending.items() if new not in pending), None)
        if old is not None:
            _move(meeting, old, pending.pop(old), actor)
            continue
        # Two papers may not share a number, so break the cycle with a temporary one.
        old = min(pending)
        spare = max(meeting.papers.values_list("number", flat=True)) + 1
        _move(meeting, old, spare, actor)
        pending[spare] = pending.pop(old)
    return meeting


def _move(meeting: Meeting, old: int, new: int, actor: Actor) -> None:
    for paper in meeting.papers.filter(number=old, is_removed=False):
        paper.check_lock(paper.lock)  # Increment the version, so that open edit forms become stale.
        paper.store_as(actor, action=_ACTION, number=new)
