"""年度の表: 個人情報に係る事務処理ミス of a fiscal year, as the 運用状況 prints them (表6; domain §5.1, §6.10)."""

from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet

from incidents.models import (
    AccountVersion,
    Incident,
    Publication,
    YearlyTable,
)
from incidents.public_explanation.versions import PublicExplanation
from nerima_core.common import fiscal_year
from nerima_core.common.municipality import current
from nerima_core.common.request_cache import request_cached


@dataclass(frozen=True)
class Line:
    """表の行: its number through the whole table, the case, and its last confirmed account."""

    number: int
    incident: Incident
    account: PublicExplanation | None = None


_READ = ("kind__name", "status", "publication")  # the columns that decide whether and where it is listed


@request_cached
def lines(year: int) -> list[Line]:
    """The slips that occurred in the year: by kind in the ward's order, in each by when they occurred.

    Two statements. The parts are found by the year, not by the keys of its cases, which a prefetch would send back.
    """
    cases = Incident.objects.in_fiscal_year(year).slips()
    versions = {row.incident_id: row for row in AccountVersion.objects.filter(incident__in=cases)}
    accounts = {key: PublicExplanation.of(row) for key, row in versions.items() if row.number}
    rows = cases.select_related("kind").only(*_READ).order_by("kind__position", "kind", "occurred_on__start", "pk")
    return [Line(number, row, accounts.get(row.pk)) for number, row in enumerate(rows, start=1)]


def worded(year: int) -> QuerySet[Incident]:
    """The cases whose rows have words, in the order of the table."""
    cases = Incident.objects.in_fiscal_year(year).slips().exclude(publication=Publication.WITHHELD)
    return cases.order_by("kind__position", "kind", "occurred_on__start", "pk")


def issues(year: int) -> list[Any]:
    """公表した版: each table of the year that went out and said something else than the one before it, newest first.

    They are rows of the trail, which keeps every table as it was printed.
    """
    found: list[Any] = []
    for row in YearlyTable.history.filter(fiscal_year=year, printed__isnull=False).order_by("history_id"):
        if row.printed and (not found or found[-1].printed["rows"] != row.printed["rows"]):
            found.append(row)
    return found[::-1]


def is_unknown(year: int) -> bool:
    """Whether the year ended before the municipality began here, and none of its cases was entered since."""
    is_earlier = current().began_after(fiscal_year.last_day(year))
    return is_earlier and not Incident.objects.in_fiscal_year(year).exists()


def first_year() -> int | None:
    """The fiscal year of the oldest case; None where there is none."""
    dated = Incident.objects.standing().exclude(occurred_on__start="").order_by("occurred_on__start")
    oldest = dated.values_list("occurred_on", flat=True).first()
    return fiscal_year.of(oldest.start) if oldest else None
