"""Reads the municipality's name and settings from the database, and builds the signature of an organ (実施機関)."""

from datetime import date
from typing import Any

from nerima_core.common import municipality
from nerima_core.common.municipality import Municipality
from nerima_core.common.request_cache import request_cached
from nerima_core.organization.models import Department, OrganHead, Ward
from nerima_core.organization.municipality_changes import with_name


def read() -> Municipality:
    """Load the municipality's name and settings in one query. Other code should call `common.municipality.current`."""
    ward = Ward.objects.first()
    return ward.facts if ward else Municipality()


def refresh_cached_municipality(sender: Any, rows: list[Ward], **kwargs: Any) -> None:
    """Update the cached municipality after its row is saved, so that the rest of the request uses the new values."""
    municipality.remember(rows[0].facts)


def organ_name(department: Department | None = None) -> str:
    """Return the full title of the organ (実施機関) above `department`, such as 札幌市長 or 札幌市教育委員会.

    Without a department, return that of the municipality's head.
    """
    ours = municipality.current()
    return ours.qualified(_title(department.lineage[-1]) if department else ours.head)


@request_cached
def signature(department: Department | None, day: date) -> str:
    """Return the sender line of the department's organ (実施機関): its head's title and name on `day`.

    An example is 「札幌市長　○○ ○○」. None means the municipality's head. If no head is recorded, only the organ's
    title is returned.
    """
    ours = municipality.current()
    heads = OrganHead.objects.as_of(day)
    if department:
        organ = department.lineage[-1]
        head, title = heads.filter(organ=organ).first(), _title(organ)
    else:
        names = [ours.head, f"{ours.head}部局", ours.qualified(ours.head)]
        head, title = heads.filter(organ__name__in=names).first(), ours.head
    if head is None:
        return ours.qualified(title)
    return f"{ours.qualified(head.title)}　{head.name}".strip()


def renewed_signature(text: str, day: date) -> str:
    """Return an earlier document's sender line, updated for a document of `day` if the municipality has
    been renamed.
    """
    ours = municipality.current()
    former = {entry.instance.facts for entry in Ward.history.exclude(name=ours.name)}
    heads = tuple(one.qualified(one.head) for one in former)
    if text.startswith(heads) and not text.startswith(ours.qualified(ours.head)):
        return signature(None, day)
    return with_name(text, [one.name for one in former], ours.name)


def _title(organ: Department) -> str:
    """Return the organ's name without the suffix 部局, since organization charts call the mayor's organ 市長部局."""
    return organ.name.removesuffix("部局")
