"""Builds a preview of an incident report from its form's input, without saving anything."""

from collections.abc import Mapping
from copy import copy
from dataclasses import replace
from typing import Any

from incidents.models import Counted, Measure, Quantity, Statement, StatementSection
from incidents.models.quantities import count_words
from incidents.statements.checks import drafted_from, sections_to_edit, wording_of
from incidents.statements.facts import Facts, facts_of
from incidents.statements.missing_facts import (
    columns_of,
    entered_facts,
    event_lines,
    measure_lines,
)
from incidents.statements.text_merge import refreshed_text
from incidents.timeline.printed_rows import Entry, in_order


def preview_with_input(statement: Statement, typed: Mapping[str, Any]) -> tuple[Statement, list[StatementSection]]:
    """Return unsaved copies of the report and its sections with the form input `typed` applied.

    The result is close to what `complete_statement` would save, but the document keeps its stored date.
    """
    texts = typed.get("texts", {})
    damage = typed.get("secondary_damage", "")
    days = typed.get("follow_ups", {})
    told = {key: text for key, text in entered_facts(statement, texts, damage).items() if not days.get(key)}
    row = copy(statement)
    for name in typed.keys() & {"number", "seal", "issuer", "title"}:
        setattr(row, name, typed[name])
    row.incident = copy(statement.incident)
    for name, value in {**typed.get("values", {}), **columns_of(told, damage)}.items():
        setattr(row.incident, name, value)
    row.incident.investigated = typed.get("investigated", row.incident.investigated)
    facts = _with_rows(replace(facts_of(statement.incident, row.paper_day), incident=row.incident), told, typed)
    now = {section.key: section.text for section in drafted_from(facts, row, wording_of(row))}
    sections = [copy(section) for section in sections_to_edit(statement)]
    for section in sections:
        key = section.key
        follow_up_on = days.get(key, section.follow_up_on)
        section.text = section.text_with(texts.get(key, section.text), follow_up_on)
        section.follow_up_on = follow_up_on
        if now.get(key, section.drafted) != section.drafted:
            is_typed_fact = key in told or (key == "persons" and typed.get("counts"))
            section.text = now[key] if is_typed_fact else refreshed_text(section, now[key])
    return row, sections


def _with_rows(facts: Facts, told: Mapping[str, str], typed: Mapping[str, Any]) -> Facts:
    """Return an incident report's `facts` plus the unsaved timeline entries and measures from its form.

    Counts entered in the form replace the stored ones. `typed` is the form's input, and `told` has the free texts
    "events" and "measures".
    """
    lines = [*typed.get("events", ()), *event_lines(told.get("events", ""), facts.incident)]
    days = {"due_on": typed.get("measures_due_on"), "done_on": typed.get("measures_done_on")}
    measures = [Measure(text=line, **days) for line in measure_lines(told.get("measures", ""))]
    events = in_order([*facts.events, *(Entry(*line) for line in lines)])
    facts = replace(facts, events=events, measures=[*facts.measures, *measures])
    if counts := typed.get("counts"):
        affected = [Quantity(**figure._asdict()) for figure in counts.affected]
        handled = [Quantity(**figure._asdict()) for figure in counts.handled]
        figures: dict[str, list[str]] = {Counted.AFFECTED: count_words(affected), Counted.HANDLED: count_words(handled)}
        return replace(facts, counts=affected, figures=figures)
    return facts
