"""年度の表: 個人情報に係る事務処理ミス of a fiscal year, as the 運用状況 prints them (表6; domain §5.1, §6.10)."""

from collections import Counter
from collections.abc import Mapping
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
from incidents.publication.left_out import KEY as LEFT_OUT
from incidents.publication.left_out import LeftOut
from nerima_core.common import fiscal_year
from nerima_core.common.municipality import current
from nerima_core.common.request_cache import request_cached


@dataclass(frozen=True)
class Line:
    """表の行: its number through the whole table, the case, and its last confirmed account."""

    number: int
    incident: Incident
    account: PublicExplanation | None = None


# The columns that decide whether and where an incident is listed.
_READ = ("kind__name", "kind__is_attack", "channel", "status", "publication")


@request_cached
def _incidents(year: int) -> list[Incident]:
    cases = Incident.objects.in_fiscal_year(year).select_related("kind").only(*_READ)
    return list(cases.order_by("kind__position", "kind", "occurred_on__start", "pk"))


def left_out(year: int) -> list[LeftOut]:
    """Count the year's attacks, which the table does not list, by their kind or else by their channel."""
    attacks = (row for row in _incidents(year) if row.is_attack)
    counts = Counter(str(row.kind.name if row.kind.is_attack else row.get_channel_display()) for row in attacks)
    return [{"kind": kind, "count": counts[kind]} for kind in sorted(counts, key=lambda kind: (-counts[kind], kind))]


@request_cached
def lines(year: int) -> list[Line]:
    """The slips that occurred in the year: by kind in the ward's order, in each by when they occurred.

    Two statements. The parts are found by the year, not by the keys of its cases, which a prefetch would send back.
    """
    cases = Incident.objects.in_fiscal_year(year).slips()
    versions = {row.incident_id: row for row in AccountVersion.objects.filter(incident__in=cases)}
    accounts = {key: PublicExplanation.of(row) for key, row in versions.items() if row.number}
    rows = (row for row in _incidents(year) if not row.is_attack)
    return [Line(number, row, accounts.get(row.pk)) for number, row in enumerate(rows, start=1)]


def differs(printed: Mapping[str, Any], now: Mapping[str, Any]) -> bool:
    """Return whether a published table states other facts than the table `now`.

    A table of an earlier release says nothing about what it leaves out, so only its rows are compared.
    """
    return any(printed[key] != now.get(key) for key in ("rows", LEFT_OUT) if key in printed)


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
        if row.printed and (not found or differs(found[-1].printed, row.printed)):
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
