"""自治体の事実 from the database, and how an 実施機関 signs."""

from datetime import date
from typing import Any

from nerima_core.common import municipality
from nerima_core.common.municipality import Municipality
from nerima_core.common.request_cache import request_cached
from nerima_core.organization.models import Department, OrganHead, Ward
from nerima_core.organization.municipality_changes import with_name


def read() -> Municipality:
    """One query; others call `common.municipality.current`."""
    ward = Ward.objects.first()
    return ward.facts if ward else Municipality()


def note_written(sender: Any, rows: list[Ward], **kwargs: Any) -> None:
    """The rest of the request that changed the facts already speaks in the new words."""
    municipality.remember(rows[0].facts)


def organ_name(department: Department | None = None) -> str:
    """「札幌市長」「札幌市教育委員会」: the 実施機関 above `department`; without one, the municipality's head."""
    ours = municipality.current()
    return ours.qualified(_title(department.lineage[-1]) if department else ours.head)


@request_cached
def signature(department: Department | None, day: date) -> str:
    """「札幌市長　○○ ○○」: as `organ_name`, with the title and name of who heads it on `day`; one query."""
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
    """An earlier paper's sender for a paper of `day`: under a former name, the municipality signs as it does now."""
    ours = municipality.current()
    former = {entry.instance.facts for entry in Ward.history.exclude(name=ours.name)}
    heads = tuple(one.qualified(one.head) for one in former)
    if text.startswith(heads) and not text.startswith(ours.qualified(ours.head)):
        return signature(None, day)
    return with_name(text, [one.name for one in former], ours.name)


def _title(organ: Department) -> str:
    """Charts call the head's 実施機関 市長部局."""
    return organ.name.removesuffix("部局")
