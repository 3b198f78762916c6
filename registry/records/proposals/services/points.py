"""Notes on reported records that the council was consulted (諮問) on a point of theirs. Their validity is unchanged."""

from datetime import date

from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.history.write_context import Actor
from registry.records.models import Proposal
from registry.records.proposals.services.settling import bracket_of, fill_bracket
from registry.records.states import Status


def note_consultation(proposal: Proposal, *, day: date, number: int, actor: Actor) -> None:
    """Write the meeting date and consultation number (諮問番号) on the proposal's records reported to the council.

    Records that have a number keep it. Called when the council's decision on one specific question about the proposal
    is recorded.
    """
    for record in proposal.records():
        _, number_field = bracket_of(record)
        if record.status == Status.REPORTED and not getattr(record, number_field):
            fill_bracket(record, PartialDate.of(day), str(number))
            record.store_as(actor, action="record_outcome")


def clear_consultation(proposal: Proposal, *, number: int, actor: Actor, action: str, reason: str) -> None:
    """Clear the council date and consultation number on the proposal's records that cite consultation `number`.

    Records that the council decided keep them. Called when the result of the council's agenda item is undone.
    """
    for record in proposal.records():
        _, number_field = bracket_of(record)
        if record.status != Status.DECIDED and getattr(record, number_field) == str(number):
            fill_bracket(record, BLANK, "")
            record.store_as(actor, action=action, reason=reason)
