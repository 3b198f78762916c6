"""What the office ticks or marks while it writes a report, because no stored value proves it."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from incidents.models import Incident, Statement
from incidents.models.incidents import INVESTIGABLE
from nerima_core.history.writing import Actor


@dataclass(frozen=True)
class Choices:
    """What is not named here stays as it is."""

    investigated: Mapping[str, bool] = field(default_factory=dict)
    change_rows: Mapping[str, bool] = field(default_factory=dict)

    def marks_of(self, incident: Incident) -> str:
        return ",".join(key for key in INVESTIGABLE if self.investigated.get(key, incident.is_investigated(key)))

    def ticks_of(self, draft: Statement) -> dict[str, bool]:
        return {**(draft.change_rows or {}), **self.change_rows}


def store_choices(draft: Statement, choices: Choices, actor: Actor) -> None:
    """Write them, in the transaction that has locked the draft and its incident."""
    incident = draft.incident
    if (marks := choices.marks_of(incident)) != incident.investigated:
        incident.store_as(actor, action="edit_incident", investigated=marks)
    if choices.change_rows:
        draft.store_as(actor, action="edit_statement", change_rows=choices.ticks_of(draft))
