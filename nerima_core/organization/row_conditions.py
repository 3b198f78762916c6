"""Evaluates a condition of the permission table on a loaded row, as far as that needs no query."""

from collections.abc import Iterator

from django.core.exceptions import FieldDoesNotExist
from django.db.models import CharField, Field, ForeignKey, IntegerField, Model, Q

_UNKNOWN = object()
_COLLECTIONS = (set, frozenset, list, tuple)


def evaluate_in_memory(condition: Q, row: Model) -> bool | None:
    """Return whether the row satisfies the Q condition, evaluated in memory.

    Returns None if that cannot be decided without a query, as for a subquery or a relation that was not loaded.
    """
    answers = set(_answers(condition, row))
    deciding = condition.connector == Q.OR
    if not answers or condition.connector == Q.XOR:
        return None
    if deciding in answers:
        return deciding != condition.negated
    if None in answers:
        return None
    return deciding == condition.negated


def _answers(condition: Q, row: Model) -> Iterator[bool | None]:
    for child in condition.children:
        if isinstance(child, Q):
            yield evaluate_in_memory(child, row)
        elif isinstance(child, tuple):
            lookup, wanted = child
            yield _lookup_holds(lookup, wanted, row)
        else:
            yield None


def _lookup_holds(lookup: str, wanted: object, row: Model) -> bool | None:
    path, _, operator = lookup.rpartition("__")
    if operator not in ("in", "isnull"):
        path = lookup
    value = _loaded_value(row, path)
    if value is _UNKNOWN:
        return None
    if operator == "isnull":
        return (value is None) == wanted
    if operator != "in":
        wanted = [wanted]
    if not isinstance(wanted, _COLLECTIONS) or not all(isinstance(item, str | int | None) for item in wanted):
        return None
    return value in wanted


def _loaded_value(row: Model, path: str) -> object:
    name, _, rest = path.partition("__")
    try:
        field = row._meta.pk if name == "pk" else row._meta.get_field(name)
    except FieldDoesNotExist:
        return _UNKNOWN
    if not isinstance(field, Field) or field.attname not in vars(row):
        return _UNKNOWN
    value = vars(row)[field.attname]
    if not rest:
        is_plain = value is None or isinstance(field, CharField | ForeignKey | IntegerField)
        return value if is_plain else _UNKNOWN
    if isinstance(field, ForeignKey) and value is not None and field.is_cached(row):
        return _loaded_value(getattr(row, name), rest)
    return _UNKNOWN
