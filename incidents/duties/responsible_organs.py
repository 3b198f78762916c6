"""Finds who holds an incident's data: the organ (実施機関) that reports, and its kind of body, which
decides the law.
"""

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
    """A department that holds an incident's data, with its kind of body and its organ (実施機関).

    `department` is None, and `organ` is empty, if no registered department is known.
    """

    department: int | None
    body: Body
    organ: str


def holders_of(incidents: Collection[int]) -> dict[int, list[Holder]]:
    """Return a dict from incident ID to the holders of its data, at least one, in the order of its departments (所管).

    A department that only supervises is left out, unless no other is named. An unregistered department is treated as
    the reporting department. Takes one query.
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
    """Return a cached base queryset with a row for each department (所管) of every incident. Callers must filter it.

    It is cached because its joins take longer to build than to run.
    """
    shares = FilteredRelation("departments", condition=Q(departments__is_removed=False))
    rows = Incident.objects.annotate(share=shares).order_by("share__position", "share__pk")
    named = ("share__department", body_of("share__department"), _organ_name("share__department"))
    reporting = ("department", body_of("department"), _organ_name("department"))
    return rows.values_list("pk", "share__part", *named, *reporting)


def organ_key(name: str) -> str:
    """Return the normalized name of an organ (実施機関), so that 区長, 区長部局 and 練馬区長 compare equal.

    Organization charts of different years use these names for the same organ.
    """
    return municipality.last_read().qualified(name.removesuffix("部局"))


def _organ_name(path: str) -> Coalesce:
    """Return an expression for the name of the top-level ancestor, at most three levels up, of the department at
    `path`.
    """
    return Coalesce(*(f"{path}{'__parent' * levels}__name" for levels in (3, 2, 1, 0)))
