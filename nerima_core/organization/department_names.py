"""A department's name, its 部 and its 実施機関 as expressions, for whatever expression gives its primary key."""

from typing import Any

from django.db.models import CharField, Func
from django.db.models.lookups import In

from nerima_core.organization.models import Department, DepartmentKind
from nerima_core.organization.models.departments import NAMED_WITH_SECTION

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
    table = f'"{Department._meta.db_table}"'  # quoted, so that `history.memo` sees it
    joins = (f"LEFT JOIN {table} d{level} ON d{level}.id = d{level - 1}.parent_id" for level in range(1, levels))
    return _Name(department, name=name, tables=f"{table} d0 {' '.join(joins)}", output_field=CharField())


class _Name(Func):
    template = "(SELECT %(name)s FROM %(tables)s WHERE d0.id = %(expressions)s)"

    def get_lookup(self, lookup: str) -> Any:
        return _AmongNames if lookup == "in" else super().get_lookup(lookup)


class _AmongNames(In):
    """Finds the departments once. Asked for each row, the name misleads PostgreSQL into plans that take seconds."""

    def as_sql(self, compiler: Any, connection: Any) -> Any:
        department, params = compiler.compile(self.lhs.get_source_expressions()[0])
        names, values = self.process_rhs(compiler, connection)
        named = "SELECT d0.id FROM {tables} WHERE {name} IN ".format(**self.lhs.extra)  # noqa: S608
        return f"{department} IN ({named}{names})", (*params, *values)
