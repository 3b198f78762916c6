"""A department's name, its 部 and its 実施機関 as expressions, for whatever expression gives its primary key."""

from typing import Any

from django.db.models import CharField, Func

from organization.models import Department, DepartmentKind
from organization.models.departments import NAMED_WITH_SECTION

_LEVELS = 4  # 課, 部, 局, 実施機関


def full_name_of(department: Any) -> Func:
    """As `Department.full_name`."""
    parents = ", ".join(f"'{kind.value}'" for kind in NAMED_WITH_SECTION)
    has_both = f"d0.kind = '{DepartmentKind.SECTION.value}' AND d1.kind IN ({parents})"
    return _select(f"CASE WHEN {has_both} THEN d1.name || ' ' || d0.name ELSE d0.name END", department, levels=2)


def division_of(department: Any) -> Func:
    """The name of its 部, else of its 局; NULL for a 課 right below an 実施機関."""
    return _select(_nearest(DepartmentKind.DIVISION, DepartmentKind.BUREAU), department)


def organ_of(department: Any) -> Func:
    """The name of its 実施機関."""
    return _select(_nearest(DepartmentKind.ORGAN), department)


def _nearest(*kinds: DepartmentKind) -> str:
    cases = (f"WHEN d{level}.kind = '{kind.value}' THEN d{level}.name" for kind in kinds for level in range(_LEVELS))
    return f"CASE {' '.join(cases)} END"


def _select(name: str, department: Any, levels: int = _LEVELS) -> Func:
    """Written out, because a Subquery cannot be correlated by another subquery's result, only by a field."""
    table = Department._meta.db_table
    joins = (f"LEFT JOIN {table} d{level} ON d{level}.id = d{level - 1}.parent_id" for level in range(1, levels))
    template = f"(SELECT {name} FROM {table} d0 {' '.join(joins)} WHERE d0.id = %(expressions)s)"  # noqa: S608
    return Func(department, template=template, output_field=CharField())
