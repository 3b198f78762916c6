"""Filling the gaps of a draft. What is typed there and is a fact of the case is stored in the case too."""

from collections.abc import Mapping
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from common.formfields import WholeDateField
from common.wareki import PartialDate, format_date
from history.writing import Actor
from incidents.cases import figures
from incidents.cases.services.measures import edit_measures
from incidents.cases.services.reporting import edit_incident
from incidents.models import LEAK_REPORTS, Counted, Incident, IncidentStatus, Statement
from incidents.publication.publishing import PUBLISHING, names_in
from incidents.publication.services.publishing import is_published
from incidents.statements import completeness
from incidents.statements.checks import require_known, sections_to_edit
from incidents.statements.composition import DETAILS
from incidents.statements.services import Words, edit_statement, redraft_section
from organization import rules


def unknown_facts(statement: Statement) -> set[str]:
    """The keys of the sections whose fact the case still lacks and takes from the draft."""
    incident = statement.incident
    if incident.status == IncidentStatus.CANCELLED:  # it takes no more facts
        return set()
    # What everybody has read is corrected only with a reason.
    is_unpublished = not is_published(incident)
    is_unknown = {
        "cause": not incident.cause and is_unpublished,
        "data_items": not incident.data_items,
        "discovered": not incident.first_known_on,
        "persons": is_unpublished and not _affected(incident),
        "secondary_damage": not incident.secondary_damage and not incident.secondary_damage_note,
        "measures": not incident.measures.in_use().exists(),
    }
    asked = [*completeness.ITEMS.get(statement.kind, ()), *(DETAILS if statement.kind in LEAK_REPORTS else ())]
    return {key for key, is_so in is_unknown.items() if is_so and key in asked}


def _affected(incident: Incident) -> list[figures.Figure]:
    return [figures.of(row) for row in incident.quantities.filter(is_removed=False, counted=Counted.AFFECTED)]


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
    told = {key: text for key, text in texts.items() if completeness.states_a_fact(text)}
    if secondary_damage:
        told["secondary_damage"] = texts.get("secondary_damage", "")
    facts = {key: told[key] for key in sorted(unknown_facts(row) & told.keys())}
    if row.incident.publication in PUBLISHING:  # a name for the public is confirmed on the case's own form
        facts = {key: text for key, text in facts.items() if key not in ("cause", "persons") or not names_in(text)}
    _store(row.incident, facts, secondary_damage, on, actor)
    if "discovered" in facts:
        require_known(Incident.objects.get(pk=row.incident_id), paper_day)
    for key in facts:
        row = redraft_section(row, key=key, actor=actor)
    return row


def _store(incident: Incident, facts: Mapping[str, str], secondary_damage: str, on: date, actor: Actor) -> None:
    values: dict[str, object] = {key: facts[key] for key in ("cause", "data_items") if key in facts}
    if "secondary_damage" in facts:
        values |= {"secondary_damage": secondary_damage, "secondary_damage_note": facts["secondary_damage"]}
    if "discovered" in facts:
        values["noticed_on"] = _noticed_on(incident, facts["discovered"], on)
    if values or "persons" in facts:
        counted = _figures(facts["persons"]) if "persons" in facts else _affected(incident)
        try:
            edit_incident(
                incident,
                values=values,
                figures=counted,
                departments=None,
                lock=incident.lock,
                on=on,
                actor=actor,
                names_checked=True,  # what looks like a name was left out of `facts`
            )
        except ValidationError as refusal:
            if "noticed_on" in getattr(refusal, "error_dict", {}):
                raise ValidationError({"text_discovered": refusal.messages}) from refusal
            raise
    for line in filter(str.strip, facts.get("measures", "").splitlines()):
        edit_measures(incident, values={"text": line.strip()}, on=on, actor=actor)


def _noticed_on(incident: Incident, text: str, on: date) -> PartialDate:
    day, last = PartialDate.of(WholeDateField().clean(text)), incident.filed_on or on
    if day.start and day.start > last:
        words = f"発覚日は、事故を報告した日（{format_date(last)}）までの日にしてください。"
        raise ValidationError({"text_discovered": words})
    return day


def _figures(text: str) -> list[figures.Figure]:
    try:
        return figures.read_whole(text)
    except ValueError as refusal:
        raise ValidationError({"text_persons": str(refusal)}) from None
