"""Who holds the data of an incident: the 実施機関 that reports, and the kind of body, which decides the law."""

from collections.abc import Collection
from functools import cache
from typing import NamedTuple

from django.db.models import FilteredRelation, Q, QuerySet
from django.db.models.functions import Coalesce

from incidents.models import Incident, Part
from nerima_core.common import municipality
from nerima_core.common.regime import Body
from nerima_core.common.request_cache import request_cached
from nerima_core.organization.models.departments import body_of


class Holder(NamedTuple):
    """`department` is None, and `organ` empty, where no department of the register is known."""

    department: int | None
    body: Body
    organ: str


def holders_of(incidents: Collection[int]) -> dict[int, list[Holder]]:
    """By incident, at least one holder, in the order of its 所管; one query.

    A department that only supervises holds nothing, unless no other is named. A 所管 that is not in the register is
    taken to belong where the reporting department does.
    """
    holding: dict[int, list[Holder]] = {}
    supervising: dict[int, list[Holder]] = {}
    for pk, part, *columns in _holder_rows(tuple(incidents)):
        department, body, organ = columns[:3] if columns[0] else columns[3:]
        found = supervising if part == Part.SUPERVISES else holding
        found.setdefault(pk, []).append(Holder(department, Body(body), organ_key(organ) if organ else ""))
    return supervising | holding


@request_cached
def _holder_rows(incidents: tuple[int, ...]) -> list[tuple]:
    return list(_shares().filter(pk__in=incidents))


@cache
def _shares() -> QuerySet:
    """Of every incident, a row for each 所管; only to be narrowed. Its joins take longer to build than to run."""
    shares = FilteredRelation("departments", condition=Q(departments__is_removed=False))
    rows = Incident.objects.annotate(share=shares).order_by("share__position", "share__pk")
    named = ("share__department", body_of("share__department"), _organ_name("share__department"))
    reporting = ("department", body_of("department"), _organ_name("department"))
    return rows.values_list("pk", "share__part", *named, *reporting)


def organ_key(name: str) -> str:
    """One name for 区長, 区長部局 and 練馬区長, which charts of different years use for the same 実施機関."""
    return municipality.last_read().qualified(name.removesuffix("部局"))


def _organ_name(path: str) -> Coalesce:
    """The name of the topmost of the four levels above and including the department at `path`."""
    return Coalesce(*(f"{path}{'__parent' * levels}__name" for levels in (3, 2, 1, 0)))
