"""Finds closed or cancelled incidents that have outstanding duties again, and published yearly tables that are
outdated.
"""

from collections.abc import Iterator
from datetime import date
from functools import partial
from itertools import batched

from django.db.models import Model, Q, QuerySet

from incidents.duties.standing import duties_of_all, may_owe
from incidents.follow_up_notices.sent_notices import logs_of
from incidents.follow_up_notices.updates import possibly_needing_updates, updates_of
from incidents.models import (
    AccountVersion,
    DutyAnswer,
    FactRecord,
    Incident,
    IncidentDepartment,
    IncidentStatus,
    JointIncident,
    Measure,
    Quantity,
    ReleasePosting,
    Statement,
    StatementSection,
    Telling,
    TimelineEvent,
    YearlyTable,
)
from incidents.public_explanation.facts import COURSE, MEASURES
from incidents.public_explanation.status import explanation_statuses
from incidents.publication import yearly
from incidents.publication.sheets import as_it_stands
from nerima_core.common import fiscal_year, municipality
from nerima_core.dispatches.models import Dispatch
from nerima_core.history.rechecks.comparisons import NO_ROW, Reach, Recheck, through

_UNDER_WAY = Q(status__in=[IncidentStatus.REPORTED, IncidentStatus.OPEN])
_CASES_AT_ONCE = 200


def needing_duty_check() -> Q:
    """Return a filter for the incidents whose duties must be evaluated.

    It skips only closed or cancelled incidents that had no duty at the nightly check and have not changed since.
    """
    return _UNDER_WAY | ENDED_INCIDENTS.doubtful()


def outdated_yearly_tables(tables: QuerySet[YearlyTable]) -> list[YearlyTable]:
    """Return the published yearly tables whose rows would now read differently, or whose incidents'
    facts have changed.
    """
    return [
        table
        for table in tables
        if table.printed and (yearly.differs(table.printed, as_it_stands(table)) or _has_changed_facts(table))
    ]


def _has_changed_facts(table: YearlyTable) -> bool:
    standings = explanation_statuses(list(yearly.worded(table.fiscal_year).select_related("kind")))
    changed = {change.label for standing in standings.values() for change in standing.changes}
    return bool(changed - {COURSE, MEASURES})


def _owing_incidents(day: date) -> Iterator[Incident]:
    municipality.current()  # query the settings, so that the recheck notices when they change
    ended = Incident.objects.exclude(_UNDER_WAY)
    for cases in batched(may_owe(ended) | possibly_needing_updates(ended), _CASES_AT_ONCE):
        logs = logs_of(tuple(case.pk for case in cases))
        standings = explanation_statuses(cases)
        for case, duties in zip(cases, duties_of_all(cases, day), strict=True):
            updates = updates_of(case, duties, logs[case.pk], standings[case.pk])
            if duties.open_points or any(update.is_task for update in updates):
                yield case


def _outdated_tables(day: date) -> list[YearlyTable]:
    municipality.current()  # query the settings, because the table prints terms from them
    return outdated_yearly_tables(YearlyTable.objects.all())


def _of_papers(keys: QuerySet) -> Q:
    own = Statement.objects.filter(pk__in=keys).values("incident")
    joint = JointIncident.objects.filter(statement__in=keys).values("incident")
    return Q(id__in=own) | Q(id__in=joint)


def _years_since_occurrence(reach: Reach, written: QuerySet) -> Q:
    """Return a filter for the fiscal years whose incident figures the new history rows `written` may affect.

    That is the year of the earliest incident that `reach` selects, and all later years: an incident counts in the year
    it occurred, and its reports in that year or a later one.
    """
    states = Incident.history.filter(reach(written))
    days = [occurred_on.start or date.min for occurred_on in states.values_list("occurred_on", flat=True)]
    if not days:
        return NO_ROW
    return Q(fiscal_year__gte=fiscal_year.of(min(days)))


_REACHES: dict[type[Model], Reach] = {
    Incident: through("id"),
    IncidentDepartment: through("incident"),
    Quantity: through("incident"),
    AccountVersion: through("incident"),
    DutyAnswer: through("incident"),
    TimelineEvent: through("incident"),
    Measure: through("incident"),
    Telling: through("incident"),
    JointIncident: through("incident"),
    FactRecord: through("incident"),
    ReleasePosting: lambda written: _of_papers(written.values("statement")),
    Statement: lambda written: _of_papers(written.values("id")),
    StatementSection: lambda written: _of_papers(written.values("statement")),
    Dispatch: lambda written: _of_papers(written.filter(kind=Statement.PAPER_KIND).values("row")),
}
# The same mapping for rechecks of rows that have a `fiscal_year`.
YEAR_REACHES: dict[type[Model], Reach] = {
    model: partial(_years_since_occurrence, reach) for model, reach in _REACHES.items()
}
ENDED_INCIDENTS = Recheck("ended_incidents", _owing_incidents, _REACHES)
PUBLISHED_TABLES = Recheck("published_tables", _outdated_tables, YEAR_REACHES)
