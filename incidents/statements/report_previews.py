"""A report as it would be saved with what its form holds. Nothing here is stored."""

from collections.abc import Mapping
from copy import copy
from dataclasses import replace
from typing import Any

from incidents.models import Counted, Quantity, Statement, StatementSection, Strand
from incidents.models.quantities import count_words
from incidents.statements.checks import drafted_from, sections_to_edit, wording_of
from incidents.statements.choices import Choices
from incidents.statements.completion import (
    EVENTS,
    MEASURES,
    columns_of,
    event_lines,
    measure_lines,
    typed_facts,
)
from incidents.statements.facts import facts_of
from incidents.statements.merging import refreshed
from incidents.timeline.printed_rows import Entry, in_order


def completed(statement: Statement, typed: Mapping[str, Any]) -> tuple[Statement, list[StatementSection]]:
    """Unsaved copies of the paper and its sections, as `complete_statement` would leave them with `typed`."""
    row, texts, damage = copy(statement), typed.get("texts", {}), typed.get("secondary_damage", "")
    for name in typed.keys() & {"number", "seal", "issuer"}:
        setattr(row, name, typed[name])
    days, incident = typed.get("follow_ups", {}), copy(statement.incident)
    told = {key: text for key, text in typed_facts(statement, texts, damage).items() if not days.get(key)}
    for name, value in {**typed.get("values", {}), **columns_of(told, damage)}.items():
        setattr(incident, name, value)
    row.incident = incident
    choices = typed.get("choices", Choices())
    incident.investigated = choices.marks_of(incident)
    row.change_rows = choices.ticks_of(row)
    facts = facts_of(statement.incident, row.paper_day)
    lines = [*typed.get("events", ()), *(one for key in EVENTS for one in event_lines(told.get(key, ""), incident))]
    course = in_order([*facts.strands[Strand.COURSE], *(Entry(*line) for line in lines)])
    typed_measures = [line for key in MEASURES for line in measure_lines(told.get(key, ""))]
    measures = [*facts.measures, *typed_measures]
    facts = replace(facts, incident=incident, strands=facts.strands | {Strand.COURSE: course}, measures=measures)
    if typed.get("measures_done_on"):
        facts = replace(facts, done_measures=[*facts.done_measures, *typed_measures])
    if due_on := typed.get("measures_due_on"):
        facts = replace(facts, measure_days={**facts.measure_days, **dict.fromkeys(typed_measures, due_on)})
    if counts := typed.get("counts"):
        affected = [Quantity(**figure._asdict()) for figure in counts.affected]
        handled = [Quantity(**figure._asdict()) for figure in counts.handled]
        figures: dict[str, list[str]] = {Counted.AFFECTED: count_words(affected), Counted.HANDLED: count_words(handled)}
        facts = replace(facts, counts=affected, figures=figures)
        told["persons"] = ""
    now = {section.key: section.text for section in drafted_from(facts, row, wording_of(row))}
    sections = [copy(one) for one in sections_to_edit(statement)]
    for section in sections:
        key = section.key
        follow_up_on = days.get(key, section.follow_up_on)
        section.text = section.text_with(texts.get(key, section.text), follow_up_on)
        section.follow_up_on = follow_up_on
        if now.get(key, section.drafted) != section.drafted:
            section.text = now[key] if key in told else refreshed(section, now[key])
    return row, sections
