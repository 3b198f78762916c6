"""ある行のつぎから: the rows behind one of them in a list's order, found by its values and not by counting.

The libraries for this take names of fields alone; the lists also order by expressions, and by what may be missing.
"""

from typing import Any

from django.db import connection
from django.db.models import F, OrderBy, Q, QuerySet


def behind(rows: QuerySet, pk: int) -> QuerySet:
    """Those of `rows` that follow the row `pk`; none when it is not among them. One statement, for its values.

    `rows` has an order, perhaps reversed, that leaves no two rows equal and names no relation.
    """
    order = {f"key_{place}": term for place, term in enumerate(_order(rows))}
    keys = {name: term.expression for name, term in order.items()}
    edge = rows.filter(pk=pk).values(**keys).first()
    if edge is None:
        return rows.none()
    follows, alike = Q(pk__in=[]), Q()
    for name, term in order.items():
        follows |= alike & _later(name, term, edge[name])
        alike &= Q((name, edge[name]))
    return rows.alias(**keys).filter(follows)


def _order(rows: QuerySet) -> list[OrderBy]:
    given: Any = rows.query.order_by or rows.model._meta.ordering
    terms: list[Any] = [
        term.copy() if isinstance(term, OrderBy) else OrderBy(F(term.lstrip("-")), descending=term.startswith("-"))
        for term in given
    ]
    return terms if rows.query.standard_ordering else [term.reverse_ordering() for term in terms]


def _later(name: str, term: OrderBy, value: object) -> Q:
    """What stands behind `value` by this term alone. Where it does not say, each engine has its own place for NULL."""
    by_engine = connection.features.nulls_order_largest != term.descending
    nulls_last = term.nulls_last or (by_engine and not term.nulls_first)
    if value is None:
        return Q(pk__in=[]) if nulls_last else Q((f"{name}__isnull", False))
    later = Q((f"{name}__{'lt' if term.descending else 'gt'}", value))
    # Asked whether a primary key is missing, no engine goes to the place in its index.
    return later | Q((name, None)) if nulls_last and term.expression != F("pk") else later
