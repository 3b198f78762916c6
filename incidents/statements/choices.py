"""What the office ticks or marks while it writes a paper, because no stored value proves it."""

from collections.abc import Mapping, Sequence
from copy import copy
from dataclasses import dataclass, field, replace

from incidents.audiences import sequels
from incidents.models import Incident, Statement, StatementKind, Strand, Telling, TimelineEvent
from incidents.models.incidents import INVESTIGABLE
from incidents.statements.facts import Facts, facts_of
from incidents.statements.joint_releases import incidents_of
from incidents.statements.joint_sections import layout_key
from incidents.timeline.chronicle_reading import Line
from incidents.timeline.printed_rows import Entry, in_order
from incidents.timeline.services import edit_timeline
from nerima_core.history.writing import Actor

RESPONSE = "response"  # the key of the section 対応


@dataclass(frozen=True)
class Choices:
    """What is not named here stays as it is. `lines` and `tellings` are public texts by primary key; "" prints none."""

    investigated: Mapping[str, bool] = field(default_factory=dict)
    change_rows: Mapping[str, bool] = field(default_factory=dict)
    lines: Mapping[int, str] = field(default_factory=dict)
    tellings: Mapping[int, str] = field(default_factory=dict)
    responses: Sequence[Line] = ()


def offered_tellings(statement: Statement) -> list[Telling]:
    return [row for incident in incidents_of(statement) for row in facts_of(incident, statement.paper_day).tellings]


def offered_events(statement: Statement) -> list[TimelineEvent]:
    """A release has its timeline worded before it is written. The lines of a published table need no tick."""
    if statement.kind == StatementKind.PRESS_RELEASE or not statement.incident.has_private_note:
        return []
    return list(statement.incident.events.in_use().filter(strand=Strand.RESPONSE))


def offered_changes(statement: Statement, keys: set[str]) -> list[sequels.ChangeRow]:
    if sequels.SECTION not in keys:
        return []
    is_correction = "replaces" in keys
    return [
        row
        for incident in incidents_of(statement)
        for row in sequels.change_rows(statement, incident, is_correction=is_correction)
    ]


def has_unseen_choices(draft: Statement) -> bool:
    """Return whether a saved draft leaves out a line that the office has never been offered."""
    keys = {layout_key(section.key) for section in draft.sections.all()}
    if draft.law:
        return False
    if any(row.key not in (draft.change_rows or {}) for row in offered_changes(draft, keys)):
        return True
    if RESPONSE not in keys:
        return False
    rows: list[Telling | TimelineEvent] = [*offered_tellings(draft), *offered_events(draft)]
    return any(not (row.is_worded or row.public_text) for row in rows)


def store_choices(draft: Statement, choices: Choices, actor: Actor) -> None:
    """Write them, in the transaction that has locked the draft and its incident."""
    incident = draft.incident
    if (marks := _marks(incident, choices)) != incident.investigated:
        incident.store_as(actor, action="edit_incident", investigated=marks)
    if choices.change_rows:
        draft.store_as(actor, action="edit_statement", change_rows=_ticks(draft, choices))
    for told_of in incidents_of(draft):
        store_public_lines(told_of, choices.lines, choices.tellings, actor, "edit_statement")
    if choices.responses:
        edit_timeline(incident, lines=choices.responses, actor=actor, strand=Strand.RESPONSE, is_public=True)


def store_public_lines(
    incident: Incident, lines: Mapping[int, str], tellings: Mapping[int, str], actor: Actor, action: str
) -> None:
    """A form sends all its lines back, so only those that are new or changed are written."""
    for rows, texts in ((incident.events, lines), (incident.tellings, tellings)):
        for row in rows.in_use().filter(pk__in=texts):
            if not row.is_worded or row.public_text != texts[row.pk]:
                row.store_as(actor, action=action, public_text=texts[row.pk], is_worded=True)


def previewed(draft: Statement, all_facts: Sequence[Facts], choices: Choices) -> list[Facts]:
    """Return the facts as `store_choices` would leave them. It changes `draft` and its incident, which are copies."""
    draft.change_rows = _ticks(draft, choices)
    first, *others = (replace(facts, tellings=_worded(facts.tellings, choices)) for facts in all_facts)
    first.incident.investigated = _marks(first.incident, choices)
    events = offered_events(draft) if choices.lines else []
    texts = {event.text: choices.lines[event.pk] for event in events if event.pk in choices.lines}
    lines = [line._replace(public_text=texts.get(line.text, line.public_text)) for line in first.strands[RESPONSE]]
    lines += [Entry(*line) for line in choices.responses]
    return [replace(first, strands=first.strands | {RESPONSE: in_order(lines)}), *others]


def _worded(tellings: Sequence[Telling], choices: Choices) -> list[Telling]:
    rows = [copy(telling) for telling in tellings]
    for row in rows:
        row.public_text = choices.tellings.get(row.pk, row.public_text)
    return rows


def _marks(incident: Incident, choices: Choices) -> str:
    return ",".join(key for key in INVESTIGABLE if choices.investigated.get(key, incident.is_investigated(key)))


def _ticks(draft: Statement, choices: Choices) -> dict[str, bool]:
    return {**(draft.change_rows or {}), **choices.change_rows}
