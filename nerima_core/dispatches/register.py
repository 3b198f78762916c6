"""Queries on the register of issued documents (発出簿)."""

import unicodedata
from collections.abc import Iterable
from typing import Any

from django.db.models import Q

from nerima_core.common import fiscal_year
from nerima_core.dispatches import kinds
from nerima_core.dispatches.kinds import Options, PaperKind
from nerima_core.dispatches.models import ISSUED_STATUSES, Dispatch, Status

HOLDS_NUMBER = Q(status__in=ISSUED_STATUSES) | Q(status=Status.DRAFT, key__erased_at=None)


def normalize_document_number(number: str) -> str:
    """Normalize a document number's character width and spaces, so that 「６総第 1号」 equals 「6総第1号」."""
    return "".join(unicodedata.normalize("NFKC", number).split())


def with_same_number(kind: PaperKind, row: Any, options: Options, *, with_drafts: bool = False) -> Dispatch | None:
    """Return the Dispatch of an issued document that has this draft's document number (文書番号), or None.

    Documents of every kind are compared, within the draft's organ (実施機関) and fiscal year. `with_drafts` also
    compares the other drafts.
    """
    about = kind.describe(row, options)
    if not (number := normalize_document_number(about.number)):
        return None
    year = fiscal_year.of(about.day)
    days = fiscal_year.first_day(year), fiscal_year.last_day(year)
    rows = Dispatch.objects.filter(HOLDS_NUMBER, organ=about.organ, paper_day__range=days)
    if not with_drafts:
        rows = rows.exclude(status=Status.DRAFT)
    elif row.pk:
        rows = rows.exclude(status=Status.DRAFT, kind=kind.code, row=kind.key_of(row))
    rows = rows.exclude(Q(number="") & Q(private_number="")).select_related("key").order_by("pk")
    return next((one for one in rows if normalize_document_number(one.shown_number) == number), None)


def reused_numbers(dispatches: Iterable[Dispatch]) -> set[int]:
    """Return the primary keys of issued dispatches that share a document number within one organ and fiscal year.

    One query covers all the fiscal years of `dispatches`, so the result may include other dispatches too.
    """
    listed = [one for one in dispatches if one.status in ISSUED_STATUSES and one.shown_number]
    if not listed:
        return set()
    years = [fiscal_year.of(one.paper_day) for one in listed]
    days = fiscal_year.first_day(min(years)), fiscal_year.last_day(max(years))
    users: dict[tuple[str, int, str], list[int]] = {}
    for one in Dispatch.objects.filter(status__in=ISSUED_STATUSES, paper_day__range=days).select_related("key"):
        if one.number or (one.private_number and not (one.key and one.key.erased_at)):
            series = one.organ, fiscal_year.of(one.paper_day), normalize_document_number(one.shown_number)
            users.setdefault(series, []).append(one.pk)
    return {pk for pks in users.values() if len(pks) > 1 for pk in pks}


def cancellation_labels(dispatches: Iterable[Dispatch]) -> dict[int, str]:
    """Return a warning label, by Dispatch pk, for each document whose basis was cancelled or has changed.

    Such a basis is a decision, an incident or a meeting. Calls `PaperKind.marks` once per document kind.
    """
    listed = list(dispatches)
    marks = {
        code: kinds.get(code).marks([one.row for one in listed if one.kind == code])
        for code in {one.kind for one in listed}
    }
    return {one.pk: marks[one.kind][one.row] for one in listed if one.row in marks[one.kind]}
