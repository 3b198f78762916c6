"""Services that fill in the gaps of a report. Facts entered there are also stored on the incident."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import takewhile

from django.core.exceptions import ValidationError
from django.db import transaction

from incidents.cases.figure_type import Figure
from incidents.cases.services.measures import edit_measures
from incidents.cases.services.reporting import edit_incident
from incidents.models import Counted, Incident, IncidentStatus, Measure, Statement, StatementSection
from incidents.models.statements import UNKNOWN_YET
from incidents.rereading.services import confirmed_section_keys, reread_statement
from incidents.statements import completeness
from incidents.statements.checks import drafted_now, known_day, require_known, sections_to_edit, wording_of
from incidents.statements.facts import facts_of
from incidents.statements.services import (
    Words,
    draft_statement,
    edit_statement,
    refresh_statement,
    save_section,
)
from incidents.timeline.chronicle import last_day
from incidents.timeline.chronicle_reading import Line, read, starts_with_date
from incidents.timeline.services import edit_timeline
from nerima_core.common.formfields import WholeDateField
from nerima_core.common.wareki import BLANK, PartialDate, format_date
from nerima_core.history import side_effects
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.printing.prose.paste_cleanup import BAR
from nerima_core.printing.prose.placeholders import alphanumerics, has_blank

# Maps a section key to the incident field that the section prints.
COLUMNS = {"cause": "cause", "data_items": "data_items", "finder": "finder", "media": "media", "other": "remarks"}


@dataclass(frozen=True)
class Counts:
    """The quantities entered in a draft incident report: how many were affected, and how many were handled.

    For example, 36 persons were affected when 276 sheets were handled.
    """

    affected: Sequence[Figure]
    handled: Sequence[Figure]


def unknown_facts(statement: Statement) -> set[str]:
    """Return the keys of an incident report's sections for which the incident has no data yet.

    What a user enters in these sections is then stored on the incident. A cancelled incident gives an empty set.
    """
    incident = statement.incident
    if incident.status == IncidentStatus.CANCELLED:  # a cancelled incident takes no new facts
        return set()
    facts = facts_of(incident, statement.paper_day)
    is_unknown = {
        **{key: not getattr(incident, column) for key, column in COLUMNS.items()},
        "events": not facts.events,
        "measures": not facts.measures,
        "discovered": not incident.first_known_on,
        "persons": not facts.figures[Counted.AFFECTED],
        "secondary_damage": not incident.secondary_damage and not incident.secondary_damage_note,
    }
    return {spec["key"] for spec in wording_of(statement)["sections"] if is_unknown.get(spec["key"])}


def answered_since(statement: Statement, sections: Sequence[StatementSection]) -> set[str]:
    """Return the keys of a saved draft's incomplete sections that the incident's facts can now fill.

    Saving the draft fills them.
    """
    gaps = {row.key for row in sections if row.pk and row.text == row.drafted and _is_gap(row.text)}
    if not gaps:
        return set()
    return {section.key for section in drafted_now(statement) if section.key in gaps and not _is_gap(section.text)}


def _is_gap(text: str) -> bool:
    return not text or has_blank(text) or UNKNOWN_YET in text


def entered_facts(statement: Statement, texts: Mapping[str, str], secondary_damage: str = "") -> dict[str, str]:
    """Return the entries of `texts`, by section key, that state a fact which the incident still lacks.

    A choice in `secondary_damage` counts as such a fact, even if that section's text is empty.
    """
    told = {key: text for key, text in texts.items() if completeness.states_a_fact(text)}
    if secondary_damage:
        told["secondary_damage"] = texts.get("secondary_damage", "")
    return {key: told[key] for key in sorted(unknown_facts(statement) & told.keys())}


def columns_of(facts: Mapping[str, str], secondary_damage: str) -> dict[str, object]:
    """Convert facts entered in a draft report, keyed by section, into a dict of incident field values.

    `secondary_damage` is the selected choice for that field; the section's text becomes its note.
    """
    values: dict[str, object] = {name: facts[key] for key, name in COLUMNS.items() if key in facts}
    if "secondary_damage" in facts:
        values |= {"secondary_damage": secondary_damage, "secondary_damage_note": facts["secondary_damage"]}
    return values


def event_lines(text: str, incident: Incident) -> list[Line]:
    """Parse entered text into timeline lines. Lines above the first date are kept undated. Raises ValidationError."""
    lines = [line.replace(BAR, " ").strip().removeprefix("・") for line in text.splitlines() if line.strip()]
    if not lines:
        return []
    after = last_day(incident, known_day(incident))
    undated = list(takewhile(lambda line: not starts_with_date(line, after), lines))
    told = read("\n" * len(undated) + "\n".join(lines[len(undated) :]), after, since=incident.occurred_on)
    if told.faults:
        raise ValidationError(list(told.faults))
    return [*(Line(BLANK, "", line) for line in undated), *told.lines]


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
    title: str = "",
    number: str | None = None,
    seal: str | None = None,
    secondary_damage: str = "",
    values: Mapping[str, object] | None = None,
    events: Sequence[Line] = (),
    measures_due_on: date | None = None,
    follow_ups: Mapping[str, date | None] | None = None,
    counts: Counts | None = None,
    item_change: str = "",
    measures_done_on: date | None = None,
    investigated: str | None = None,
    reread: Collection[str] = (),
    is_rewording: bool = False,
) -> Statement:
    """Save `texts` into a draft report by section key, store any new facts on the incident, and refresh the draft.

    `secondary_damage` and `values` are field values for the incident, and `events` are added to its timeline. `counts`
    are the numbers affected and handled that it lacked. `item_change` is the kind of change to its personal data items.
    `reread` contains the hash of the outdated-text warnings that the user confirmed. `is_rewording` says that the
    texts in `values` changed only in wording.
    """
    rules.require(actor, "complete_statement", statement.incident)
    ticked = confirmed_section_keys(statement, reread)
    headings = {section.key: section.heading for section in sections_to_edit(statement)}
    words = {key: Words(headings[key], text) for key, text in texts.items() if key in headings}
    row = edit_statement(
        statement,
        title=title or statement.title,
        issuer=issuer,
        paper_day=paper_day,
        words=words,
        lock=lock,
        actor=actor,
        number=number,
        seal=seal,
        follow_ups=follow_ups,
    )
    row = store_facts(
        row,
        texts,
        on=on,
        actor=actor,
        secondary_damage=secondary_damage,
        values=values,
        due_on=measures_due_on,
        counts=counts,
        item_change=item_change,
        done_on=measures_done_on,
        is_rewording=is_rewording,
    )
    row.incident.refresh_from_db()
    if investigated not in (None, row.incident.investigated):
        row.incident.store_as(actor, action="edit_incident", investigated=investigated)
    if events:
        edit_timeline(row.incident, lines=events, actor=actor)
    row = refresh_statement(row, on=on, actor=actor)
    if ticked:
        reread_statement(row, keys=ticked, actor=actor)
    return row


@transaction.atomic
def write_statement(unsaved: Statement, *, on: date, actor: Actor, **typed: object) -> Statement:
    """Create a draft report and complete it with the entered values in one transaction, so that an error leaves no
    draft.
    """
    row = draft_statement(unsaved.incident, kind=unsaved.kind, law=unsaved.law, paper_day=on, actor=actor)
    return complete_statement(row, on=on, actor=actor, **typed | {"lock": row.lock})  # type: ignore[arg-type]


def store_facts(
    row: Statement,
    texts: Mapping[str, str],
    *,
    on: date,
    actor: Actor,
    secondary_damage: str,
    values: Mapping[str, object] | None,
    due_on: date | None,
    counts: Counts | None,
    item_change: str,
    done_on: date | None,
    is_rewording: bool,
) -> Statement:
    """Copy the facts that an incident lacks from a draft report's `texts` to it, and regenerate those sections.

    Sections marked as still unknown are skipped. `values` and `counts` are stored too. Call this in the transaction
    that saved `texts` into the draft.
    """
    incident = row.incident = Incident.objects.select_for_update().get(pk=row.incident_id)
    left_open = set(row.sections.exclude(follow_up_on=None).values_list("key", flat=True))
    facts = {key: text for key, text in entered_facts(row, texts, secondary_damage).items() if key not in left_open}
    columns = {**(values or {}), **columns_of(facts, secondary_damage)}
    if "discovered" in facts:
        columns["noticed_on"] = _noticed_on(incident, facts["discovered"], on)
    if columns or counts:
        try:
            incident = edit_incident(
                incident,
                values=columns,
                figures=counts.affected if counts else None,
                handled=counts.handled if counts else None,
                item_change=item_change,
                is_rewording=is_rewording,
                lock=incident.lock,
                on=on,
                actor=actor,
            )
        except ValidationError as refusal:
            if "noticed_on" in getattr(refusal, "error_dict", {}):
                raise ValidationError({"text_discovered": refusal.messages}) from refusal
            raise
        require_known(incident, row.paper_day)
    if "events" in facts:
        edit_timeline(incident, lines=event_lines(facts["events"], incident), actor=actor)
    for line in measure_lines(facts.get("measures", "")):
        edit_measures(incident, values={"text": line, "due_on": due_on, "done_on": done_on}, on=on, actor=actor)
    redraft(row, [*facts, "persons"] if counts else list(facts), actor)
    if facts or columns or counts:
        side_effects.report(f"事故「{incident}」")
    return row


def redraft(report: Statement, keys: Sequence[str], actor: Actor) -> None:
    """Replace the text of the report's sections in `keys` with text generated from the incident, and save them."""
    now = {section.key: section.text for section in drafted_now(report)} if keys else {}
    for section in report.sections.filter(is_removed=False, key__in=keys):
        section.text = section.drafted = now[section.key]
        save_section(section, actor, "redraft_section")


def measure_lines(text: str) -> list[str]:
    """Split entered text into one line per measure, removing bullets and numbers because the layout adds its own."""
    lines = filter(None, map(str.strip, text.splitlines()))
    return [re.sub(r"^(・|[（(]\d+[）)])\s*", "", line) for line in lines]


def unlisted_measures(sections: Iterable[StatementSection]) -> list[str]:
    """Return the lines entered in the sections on preventive measures that match none of the incident's measures.

    Sections marked as still unknown and placeholder lines are skipped. Only a person can tell whether such a line is a
    new measure or a rewording.
    """
    found = []
    for row in sections:
        if row.is_removed or row.follow_up_on or row.key != "measures":
            continue
        if typed := [line for line in measure_lines(row.text) if line not in measure_lines(row.drafted)]:
            known = {
                alphanumerics(measure.text) for measure in Measure.objects.filter(incident=row.statement.incident_id)
            }
            found += [line for line in typed if completeness.states_a_fact(line) and alphanumerics(line) not in known]
    return list(dict.fromkeys(found))


def _noticed_on(incident: Incident, text: str, on: date) -> PartialDate:
    day, last = PartialDate.of(WholeDateField().clean(text)), incident.filed_on or on
    if day.start and day.start > last:
        words = f"発覚日は、事故を報告した日（{format_date(last)}）までの日にしてください。"
        raise ValidationError({"text_discovered": words})
    return day
