"""The rows that belong to a request, read for one request or prefetched for many.

The steps of a request read them from here, so the dashboard takes the very steps of the request's page without a query
for each request.
"""

from collections.abc import Callable, Hashable, Sequence
from copy import copy
from typing import Any, TypeVar, cast

from django.db.models import Prefetch, prefetch_related_objects

from common.repeated_reads import read_once, remember
from disclosures.models import DisclosureRequest
from disclosures.models.requests import AboutRequest

# By the name of the relation, what is joined to its rows.
RELATIONS = {
    "appeals": ["outcome"],
    "corrections": [],
    "documents": [],
    "executions": [],
    "handovers": ["execution"],
    "letters": [],
    "notes": [],
    "outcomes": [],
    "proofs": ["kind"],
    "referrals": ["department__parent__parent__parent"],
    "third_parties": ["document"],
    "withholdings": ["ground"],
}
# The key of a row that is only previewed: no stored row has it, and a query may ask for it.
UNSAVED = -1
T = TypeVar("T")
Row = TypeVar("Row", bound=AboutRequest)


def prefetch(cases: Sequence[DisclosureRequest], *names: str) -> None:
    """One query for each relation; all of them unless named. For reading only: a later write is not seen."""
    lookups = []
    for name in names or RELATIONS:
        model: Any = DisclosureRequest._meta.get_field(name).related_model
        lookups.append(Prefetch(name, _joined(model.objects.all(), name), to_attr=f"prefetched_{name}"))
    prefetch_related_objects(cases, *lookups)
    for case in () if names else cases:
        case.read_once = _kept(case)
        for name in RELATIONS:
            remember(_stored, every(case, name), case, name)


def once(case: DisclosureRequest, key: Hashable, read: Callable[[], T]) -> T:
    """Something else that is read for a request; only once where all its rows were prefetched, or by a page."""
    kept = _kept(case) if case.read_once is None else case.read_once
    if key not in kept:
        kept[key] = read()
    return cast(T, kept[key])


@read_once
def _kept(case: DisclosureRequest) -> dict[object, object]:
    """Shared by all instances of the request that one page loads; elsewhere new each time."""
    return {}


@read_once
def _stored(case: DisclosureRequest, name: str) -> list[Any]:
    return list(_joined(getattr(case, name).all(), name))


def every(case: DisclosureRequest, name: str) -> list[Any]:
    """Revoked rows too."""
    found: list[Any] | None = getattr(case, f"prefetched_{name}", None)
    return _stored(case, name) if found is None else found


def standing(case: DisclosureRequest, name: str) -> list[Any]:
    """Without the revoked rows, and without a decision's draft."""
    return [row for row in every(case, name) if not (row.is_removed or (name == "outcomes" and row.is_draft))]


def with_rows(case: DisclosureRequest, **rows: list[Any]) -> DisclosureRequest:
    """For a preview: a copy of the request that has these rows, by relation, in place of the stored ones."""
    preview = copy(case)
    for name, own in rows.items():
        setattr(preview, f"prefetched_{name}", own)
    return preview


def copied(row: Row, case: DisclosureRequest) -> Row:
    """A row of `case` that can be changed without changing the one that was prefetched."""
    row = copy(row)
    row.case = case  # type: ignore[attr-defined]
    return row


def _joined(rows: Any, name: str) -> Any:
    if name == "letters":
        return rows.with_dispatch()
    return rows.select_related(*RELATIONS[name]) if RELATIONS[name] else rows
