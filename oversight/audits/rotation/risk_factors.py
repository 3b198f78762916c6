"""Counts the risk factors that give a section priority for audit: incidents, and sources that other apps register."""

from collections import defaultdict
from collections.abc import Callable, Mapping
from datetime import date

from django.db.models import Count

from incidents.models import Incident, IncidentDepartment
from nerima_core.common import fiscal_year
from nerima_core.organization.lineage import Lineage

Source = Callable[[int, date], Mapping[int, int]]


def _incidents(year: int, day: date) -> dict[int, int]:
    cases = (Incident.objects.in_fiscal_year(year - 1) | Incident.objects.in_fiscal_year(year)).occurred_by(day)
    shares = IncidentDepartment.objects.filter(incident__in=cases, is_removed=False, department__isnull=False)
    return dict(shares.order_by().values_list("department").annotate(count=Count("incident", distinct=True)))


_SOURCES: dict[str, Source] = {"事故": _incidents}


def register(label: str, source: Source) -> None:
    """Register a source of risk factors, whose counts are shown as 「{label} 2件」.

    `source(year, day)` must return counts by department id for that fiscal year and the one before, in a fixed number
    of queries. A department that has ended is counted under its successors.
    """
    _SOURCES[label] = source


def risk_factor_counts(day: date, lineage: Lineage) -> dict[int, dict[str, int]]:
    """Return a dict from department id to its risk factor counts by label, as of `day`.

    Departments without any are omitted, and one that has ended is counted under its successors.
    """
    found: dict[int, dict[str, int]] = defaultdict(dict)
    for label, source in _SOURCES.items():
        for department, count in source(fiscal_year.of(day), day).items():
            for heir in lineage.heirs(department) if count else ():
                found[heir][label] = found[heir].get(label, 0) + count
    return dict(found)
