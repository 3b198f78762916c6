"""Database expressions for a department's name, division (部) and organ (実施機関), given one for its primary key."""

from datetime import date
from typing import Any

from django.db.models import BigIntegerField, CharField, Expression, Func
from django.db.models.lookups import In

from nerima_core.organization.models import Department, DepartmentKind, Succession
from nerima_core.organization.models.departments import NAMED_WITH_SECTION

_LEVELS = 4  # section (課), division (部), bureau (局), organ (実施機関)


def full_name_of(department: Any, *, as_on_sheet: bool = False) -> Func:
    """Return a database expression for the department's `full_name`, or for its `sheet_name` with `as_on_sheet`."""
    blank = "\u3000" if as_on_sheet else " "
    parents = ", ".join(f"'{kind.value}'" for kind in NAMED_WITH_SECTION)
    has_both = f"d0.kind = '{DepartmentKind.SECTION.value}' AND d1.kind IN ({parents})"
    return _select(f"CASE WHEN {has_both} THEN d1.name || '{blank}' || d0.name ELSE d0.name END", department, levels=2)


def name_of(department: Expression) -> Func:
    return _select("d0.name", department, levels=1)


def successor_of(department: Expression | str, day: date) -> Func:
    """Return a database expression for the primary key of the department that does this one's work on `day`.

    It is the department's own key if it still exists, was split, or was abolished without a successor.
    """
    units = f'"{Department._meta.db_table}"'
    ties = f'"{Succession._meta.db_table}"'
    on = f"'{day.isoformat()}'"
    line = (
        f"SELECT u0.id UNION SELECT tie.after_id FROM {ties} tie JOIN line ON tie.before_id = line.id"  # noqa: S608
        f' WHERE tie."on" <= {on} AND NOT tie.is_cancelled'
    )
    heir = (
        f"WITH RECURSIVE line(id) AS ({line}) SELECT CASE WHEN COUNT(*) = 1 THEN MIN(u1.id) END"  # noqa: S608
        f" FROM line JOIN {units} u1 ON u1.id = line.id WHERE u1.valid_to IS NULL OR u1.valid_to > {on}"
    )
    template = (
        f"(SELECT COALESCE(CASE WHEN u0.valid_to <= {on} THEN ({heir}) END, u0.id)"  # noqa: S608
        f" FROM {units} u0 WHERE u0.id = %(expressions)s)"
    )
    return Func(department, template=template, output_field=BigIntegerField())


def division_of(department: Any) -> Func:
    """Return a database expression for the name of the department's division (部), or else of its bureau (局).

    It is NULL for a section directly below an organ (実施機関).
    """
    return _select(_nearest(DepartmentKind.DIVISION, DepartmentKind.BUREAU), department)


def organ_of(department: Any) -> Func:
    """Return a database expression for the name of the organ (実施機関) that the department belongs to."""
    return _select(_nearest(DepartmentKind.ORGAN), department)


def _nearest(*kinds: DepartmentKind) -> str:
    cases = (f"WHEN d{level}.kind = '{kind.value}' THEN d{level}.name" for kind in kinds for level in range(_LEVELS))
    return f"CASE {' '.join(cases)} END"


def _select(name: str, department: Any, levels: int = _LEVELS) -> Func:
    """Return a raw subquery that selects the SQL `name` from the department (d0) joined to its ancestors (d1, d2…).

    It is raw because a Django Subquery can be correlated only by a field, not by another subquery's result.
    """
    table = f'"{Department._meta.db_table}"'  # quoted, so that `history.result_cache` sees it
    joins = (f"LEFT JOIN {table} d{level} ON d{level}.id = d{level - 1}.parent_id" for level in range(1, levels))
    return _Name(department, name=name, tables=f"{table} d0 {' '.join(joins)}", output_field=CharField())


class _Name(Func):
    template = "(SELECT %(name)s FROM %(tables)s WHERE d0.id = %(expressions)s)"

    def get_lookup(self, lookup: str) -> Any:
        return _AmongNames if lookup == "in" else super().get_lookup(lookup)


class _AmongNames(In):
    """An `in` lookup on a department's name that finds the matching departments once.

    Computing the name for each row misleads PostgreSQL into plans that take seconds.
    """

    def as_sql(self, compiler: Any, connection: Any) -> Any:
        department, params = compiler.compile(self.lhs.get_source_expressions()[0])
        names, values = self.process_rhs(compiler, connection)
        named = "SELECT d0.id FROM {tables} WHERE {name} IN ".format(**self.lhs.extra)  # noqa: S608
        return f"{department} IN ({named}{names})", (*params, *values)
