"""書類の事実: what a report to the Commission is drafted from, read once for all its sections."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date

from django.db.models import OuterRef, Subquery

from incidents.cases.active_rows import rows_of
from incidents.duties import found_heads
from incidents.models import (
    Audience,
    Counted,
    Incident,
    Measure,
    Quantity,
    Statement,
    StatementKind,
    Telling,
    TimelineEvent,
)
from incidents.models.quantities import count_words
from incidents.models.statements import SEQUEL_MARK
from incidents.statements.joint_releases import statements_about
from incidents.timeline.printed_rows import Entry, in_order
from nerima_core.common.breach_rules import ReportCriterion
from nerima_core.common.request_cache import request_cached
from nerima_core.dispatches.models import Dispatch


@dataclass(frozen=True)
class Facts:
    """事実: the case, its timeline, its figures, measures, tellings and heads of the law."""

    incident: Incident
    day: date
    events: Sequence[Entry]
    figures: dict[str, list[str]]
    measures: Sequence[Measure]
    tellings: Sequence[Telling]  # the contacts with the persons
    heads: Sequence[ReportCriterion]
    released_on: Sequence[date]  # the days of its press releases
    releases: Sequence[tuple[date, bool]] = ()  # each day, and whether it is that of a 続報
    notices: Sequence[Statement] = ()  # its sent letters, each with the `options` and the `way` of its dispatch
    # Of the paper that is drafted: the law of a report, and `incidents.statements.form_items.details_of`.
    law: str = ""
    details: Mapping[str, str] = field(default_factory=dict)
    is_substitute_done: bool = False  # the measure that takes the place of a notice
    counts: Sequence[Quantity] = ()  # the affected figures


def quantities_of(incident: Incident) -> list[Quantity]:
    """Its figures as they stand."""
    return rows_of(Quantity, (incident.pk,))


@request_cached
def facts_of(incident: Incident, day: date) -> Facts:
    """The facts of a case for a paper of `day`, in six statements; what was yet to come on that day is not in it."""
    quantities = quantities_of(incident)
    figures = {counted: count_words(row for row in quantities if row.counted == counted) for counted in Counted.values}
    papers = _sent_papers(incident, day)
    releases = [paper for paper in papers if paper.kind == StatementKind.PRESS_RELEASE]
    standing = rows_of(Measure, (incident.pk,))
    return Facts(
        incident=incident,
        day=day,
        events=_events(incident, day),
        figures=figures,
        counts=[quantity for quantity in quantities if quantity.counted == Counted.AFFECTED],
        measures=[measure for measure in standing if not measure.is_substitute],
        is_substitute_done=any(row.is_substitute and row.done_on and row.done_on <= day for row in standing),
        tellings=list(incident.tellings.as_of(day).filter(audience=Audience.PERSONS)),
        heads=found_heads(incident),
        released_on=sorted({row.sent_on for row in releases if row.sent_on}),
        releases=sorted({(row.sent_on, SEQUEL_MARK in row.title) for row in releases if row.sent_on}),
        notices=[paper for paper in papers if paper.kind == StatementKind.NOTICE],
    )


def _sent_papers(incident: Incident, day: date) -> list[Statement]:
    dispatch = Dispatch.objects.filter(kind=Statement.PAPER_KIND, row=OuterRef("pk"))
    papers = statements_about(incident).as_of(day).filter(kind__in=(StatementKind.PRESS_RELEASE, StatementKind.NOTICE))
    return list(papers.annotate(**{name: Subquery(dispatch.values(name)[:1]) for name in ("options", "way")}))


def _events(incident: Incident, day: date) -> list[Entry]:
    lines = in_order(Entry(event.day, event.time, event.text) for event in rows_of(TimelineEvent, (incident.pk,)))
    begun, found = True, []
    for line in lines:  # a line without a day belongs to the one above it
        begun = line.day.start <= day if line.day.start else begun
        if begun:
            found.append(line)
    return found
