"""Reads a request's related rows, either on demand or prefetched for many requests.

The steps of a request read their rows through this module. The home page can therefore compute the same steps as the
case page without queries for each request.
"""

from collections.abc import Callable, Hashable, Sequence
from copy import copy
from functools import cache
from typing import Any, cast

from django.db.models import Exists, ForeignKey, Model, OuterRef, Prefetch, QuerySet, prefetch_related_objects

from disclosures.deadlines.renewals import renewal_count
from disclosures.models import DisclosureRequest, Letter
from disclosures.models.requests import AboutRequest
from nerima_core.common.request_cache import remember, request_cached
from nerima_core.dispatches.models import Status
from nerima_core.dispatches.papers import PaperStatus

# Maps each relation's name to its select_related() paths.
RELATIONS = {
    "appeals": ["outcome", "organ"],
    "corrections": [],
    "documents": [],
    "executions": [],
    "handovers": ["execution"],
    "letters": ["organ"],
    "notes": [],
    "outcomes": [],
    "proofs": ["kind"],
    "referrals": ["department__parent__parent__parent"],
    "third_parties": ["document"],
    "withholdings": ["ground"],
}
_OF_THE_PAGE = RELATIONS | {
    "appeal_events": [], "appeal_parties": ["third_party"], "copies": [], "new_withholdings": ["document", "ground"],
    "originals": [], "recipient_notices": [], "applications": [], "payments": [],
}  # fmt: skip
# The primary key of a row that is only previewed. No stored row has it, and it is safe to use in a query.
UNSAVED = -1


def prefetch(cases: Sequence[DisclosureRequest], *names: str) -> None:
    """Prefetch the named relations of the requests, or all of RELATIONS, with one query each.

    Use this only for reading: later writes are not reflected.
    """
    lookups = [Prefetch(one, _joined(_all(one), one), to_attr=f"prefetched_{one}") for one in names or RELATIONS]
    prefetch_related_objects(cases, *lookups)
    for case in () if names else cases:
        case.read_once = _case_cache(case)
        for name in RELATIONS:
            remember(_stored, all_rows(case, name), case, name)


def prefetch_decided(cases: Sequence[DisclosureRequest]) -> None:
    """Prefetch every relation that the steps after a decision read. A relation without rows needs no query."""
    if not cases:
        return
    rows = for_page(DisclosureRequest.objects.filter(pk__in=[case.pk for case in cases]))
    flags = list(rows.values(*(f"has_{name}" for name in _OF_THE_PAGE)))
    for name in _OF_THE_PAGE:
        if any(row[f"has_{name}"] for row in flags):
            prefetch(cases, name)
            continue
        for case in cases:
            setattr(case, f"prefetched_{name}", [])
    for case in cases:
        _link_rows(case)


def for_page(cases: QuerySet[DisclosureRequest]) -> QuerySet[DisclosureRequest]:
    """Annotate each request with a `has_<relation>` flag for each relation, so that `prefetch_page` can skip empty
    ones.
    """
    return cases.annotate(**_relation_flags())


@cache
def _relation_flags() -> dict[str, Exists]:
    return {f"has_{name}": Exists(_all(name).filter(case=OuterRef("pk"))) for name in _OF_THE_PAGE}


def prefetch_page(case: DisclosureRequest) -> None:
    """Load all related rows of a request fetched through `for_page`, and link them to each other to avoid queries."""
    for name in _OF_THE_PAGE:
        found = _stored(case, name) if getattr(case, f"has_{name}") else []
        setattr(case, f"prefetched_{name}", found)
        remember(_stored, found, case, name)
    _link_rows(case)


def _link_rows(case: DisclosureRequest) -> None:
    case.read_once = _case_cache(case)
    rows = {(type(row), row.pk): row for name in _OF_THE_PAGE for row in all_rows(case, name)}
    for row in rows.values():
        for field in row._meta.concrete_fields:
            if field.is_relation and (other := rows.get((field.related_model, getattr(row, field.attname)))):
                setattr(row, field.name, other)


def cached_read[T](case: DisclosureRequest, key: Hashable, read: Callable[[], T]) -> T:
    """Return `read()`, cached under `key` for this disclosure request.

    The result is cached only if all of the request's rows were prefetched, or while one page is rendered.
    """
    kept = _case_cache(case) if case.read_once is None else case.read_once
    if key not in kept:
        kept[key] = read()
    return cast(T, kept[key])


@request_cached
def _case_cache(case: DisclosureRequest) -> dict[object, object]:
    """Return a cache dict shared by all instances of the disclosure request within one page; a new dict elsewhere."""
    return {}


@request_cached
def _stored(case: DisclosureRequest, name: str) -> list[Any]:
    return list(_joined(getattr(case, name).all(), name))


def all_rows(case: DisclosureRequest, name: str) -> list[Any]:
    """Return all of the request's rows in the relation `name`, including removed ones. Uses prefetched rows if any."""
    found: list[Any] | None = getattr(case, f"prefetched_{name}", None)
    return _stored(case, name) if found is None else found


def has_none(case: DisclosureRequest, model: type[Model]) -> bool:
    """Return whether the request's rows of `model` were prefetched and there were none."""
    name = cast(ForeignKey, model._meta.get_field("case")).remote_field.related_name
    return getattr(case, f"prefetched_{name}", None) == []


def active_rows(case: DisclosureRequest, name: str) -> list[Any]:
    """Return the request's rows in the relation `name`, without removed rows and draft decisions."""
    return [row for row in all_rows(case, name) if not (row.is_removed or (name == "outcomes" and row.is_draft))]


def of(parent: Any, name: str) -> list[Any]:
    """Return the request's active rows in the relation `name` that belong to `parent`, such as an appeal's parties."""
    field = parent._meta.model_name
    rows = [row for row in active_rows(parent.case, name) if getattr(row, f"{field}_id") == parent.pk]
    for row in rows:  # the parent may have unsaved changes
        setattr(row, field, parent)
    return rows


def issued(case: DisclosureRequest, kind: str, **about: Model | None) -> list[Letter]:
    """Return the request's issued, uncancelled letters of `kind`, latest first, filtered by the foreign keys in
    `about`.
    """
    found = [one for one in all_rows(case, "letters") if one.kind == kind and one.status == PaperStatus.ISSUED]
    keys = {f"{name}_id": row and row.pk for name, row in about.items()}
    found = [one for one in found if all(getattr(one, name) == key for name, key in keys.items())]
    return [one for one in reversed(found) if one.stage != Status.CANCELLED]


def last_issued(case: DisclosureRequest, kind: str, **about: Model | None) -> Letter | None:
    """Return the request's latest issued, uncancelled letter of `kind` that matches `about`, or None."""
    return next(iter(issued(case, kind, **about)), None)


def with_rows(case: DisclosureRequest, **rows: list[Any]) -> DisclosureRequest:
    """Return a copy of the request for a preview, with the given rows, keyed by relation, in place of
    the stored ones.
    """
    preview = copy(case)
    for name, own in rows.items():
        setattr(preview, f"prefetched_{name}", own)
    return preview


def copied[Row: AboutRequest](row: Row, case: DisclosureRequest) -> Row:
    """Return a copy of the row, attached to `case`, that can be changed without affecting the prefetched row."""
    row = copy(row)
    row.case = case  # type: ignore[attr-defined]
    return row


def _all(name: str) -> QuerySet:
    return cast(type[Model], DisclosureRequest._meta.get_field(name).related_model)._default_manager.all()


def _joined(rows: Any, name: str) -> Any:
    rows = rows.with_dispatch() if name == "letters" else rows
    if name == "corrections":
        rows = rows.annotate(renewals=renewal_count())
    return rows.select_related(*_OF_THE_PAGE[name]) if _OF_THE_PAGE[name] else rows
