"""Notes on reported sheets that the council was asked about a point of theirs. Their force does not change."""

from datetime import date

from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.history.write_context import Actor
from registry.records.models import Proposal
from registry.records.proposals.services.settling import bracket_of, fill_bracket
from registry.records.states import Status


def note_consultation(proposal: Proposal, *, day: date, number: int, actor: Actor) -> None:
    """Fill each bracket that names no other 諮問; part of the step that records the result."""
    for record in proposal.records():
        _, number_field = bracket_of(record)
        if record.status == Status.REPORTED and not getattr(record, number_field):
            fill_bracket(record, PartialDate.of(day), str(number))
            record.store_as(actor, action="record_outcome")


def clear_consultation(proposal: Proposal, *, number: int, actor: Actor, action: str, reason: str) -> None:
    """Empty the brackets that name this 諮問; part of the step that undoes the result."""
    for record in proposal.records():
        _, number_field = bracket_of(record)
        if record.status != Status.DECIDED and getattr(record, number_field) == str(number):
            fill_bracket(record, BLANK, "")
            record.store_as(actor, action=action, reason=reason)
