"""Filling the gaps of a draft. What is typed there and is a fact of the case is stored in the case too."""

from collections.abc import Mapping
from datetime import date

from django.db import transaction

from history.writing import Actor
from incidents import issuing
from incidents.models import Incident, Statement
from incidents.publishing import PUBLISHING
from incidents.services.measures import edit_measures
from incidents.services.statement_checks import sections_to_edit
from incidents.services.statements import Words, edit_statement, redraft_section
from organization import rules


def unknown_facts(statement: Statement) -> set[str]:
    """The keys of the sections whose fact the case still lacks and takes from the draft."""
    incident = statement.incident
    is_unknown = {
        # What is published, or about to be, is changed only where it is looked through for names.
        "cause": not incident.cause and incident.publication not in PUBLISHING,
        "data_items": not incident.data_items,
        "secondary_damage": not incident.secondary_damage and not incident.secondary_damage_note,
        "measures": not incident.measures.in_use().exists(),
    }
    return {key for key, is_so in is_unknown.items() if is_so and key in issuing.ITEMS.get(statement.kind, ())}


@transaction.atomic
def complete_statement(
    statement: Statement,
    *,
    texts: Mapping[str, str],
    issuer: str,
    paper_day: date,
    lock: int,
    on: date,
    actor: Actor,
    number: str | None = None,
    seal: str | None = None,
    secondary_damage: str = "",
) -> Statement:
    """`edit_statement` for the sections in `texts`, by key; `secondary_damage` is the case's choice."""
    rules.require(actor, "complete_statement", statement.incident)
    headings = {section.key: section.heading for section in sections_to_edit(statement)}
    words = {key: Words(headings[key], text) for key, text in texts.items() if key in headings}
    row = edit_statement(
        statement,
        title=statement.title,
        issuer=issuer,
        paper_day=paper_day,
        words=words,
        lock=lock,
        actor=actor,
        number=number,
        seal=seal,
    )
    row.incident = Incident.objects.select_for_update().get(pk=row.incident_id)
    told = {key: text for key, text in texts.items() if issuing.states_a_fact(text)}
    if secondary_damage:
        told["secondary_damage"] = texts.get("secondary_damage", "")
    facts = {key: told[key] for key in sorted(unknown_facts(row) & told.keys())}
    _store(row.incident, facts, secondary_damage, on, actor)
    for key in facts:
        row = redraft_section(row, key=key, actor=actor)
    return row


def _store(incident: Incident, facts: Mapping[str, str], secondary_damage: str, on: date, actor: Actor) -> None:
    values = {key: facts[key] for key in ("cause", "data_items") if key in facts}
    if "secondary_damage" in facts:
        values |= {"secondary_damage": secondary_damage, "secondary_damage_note": facts["secondary_damage"]}
    if values:
        rules.require(actor, "edit_incident", incident)
        incident.check_lock(incident.lock)  # whoever has the case open sees that it changed
        for name, value in values.items():
            setattr(incident, name, value)
        incident.full_clean()
        incident.save_as(actor, action="edit_incident")
    for line in filter(str.strip, facts.get("measures", "").splitlines()):
        edit_measures(incident, values={"text": line.strip()}, on=on, actor=actor)
