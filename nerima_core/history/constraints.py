"""制約の確認: whether a row keeps the constraints of its table, asked in as few statements as that takes.

Django asks once for each CHECK, and once or twice for each unique constraint. Here one statement, whose text is made
once, answers for all CHECKs and says which unique constraints speak of such a row at all.
"""

from collections.abc import Sequence
from functools import cache
from typing import Any, NamedTuple

from django.core.exceptions import ValidationError
from django.db import connections, models
from django.db.models.constraints import BaseConstraint
from django.db.models.sql import Query


class _Question(NamedTuple):
    """`sql` gives one column for all CHECKs, then one for the condition of each of `conditional`."""

    sql: str
    parameters: tuple[Any, ...]
    fields: tuple[models.Field, ...]
    conditional: tuple[models.UniqueConstraint, ...]
    others: tuple[BaseConstraint, ...]


def all_hold(row: models.Model, using: str) -> bool:
    """Whether `row`, as it stands in memory, keeps them all; False also where only Django can tell (expressions)."""
    return all(_holds(row, model, using) for model, constraints in row.get_constraints() if constraints)


def _holds(row: models.Model, model: type[models.Model], using: str) -> bool:
    question = _question(model, using)
    keeps_checks, *speaks = _answer(row, question, using)
    if not keeps_checks:
        return False
    spoken = (one for one, speaks_of_it in zip(question.conditional, speaks, strict=True) if speaks_of_it)
    return not any(_is_taken(row, model, one, using) for one in spoken) and _are_valid(row, model, question, using)


def _answer(row: models.Model, question: _Question, using: str) -> Sequence[bool]:
    if not question.fields:
        return [True]
    values = [field.get_db_prep_save(getattr(row, field.attname), connections[using]) for field in question.fields]
    if any(hasattr(value, "resolve_expression") for value in values):
        return [False]
    with connections[using].cursor() as cursor:
        cursor.execute(question.sql, [*question.parameters, *values])
        return cursor.fetchone()


def _is_taken(row: models.Model, model: type[models.Model], constraint: models.UniqueConstraint, using: str) -> bool:
    """Whether another row, of which the constraint speaks too, has the values of this one."""
    values = {name: model._meta.get_field(name).value_from_object(row) for name in constraint.fields}  # type: ignore[union-attr]
    if None in values.values():
        return False  # nothing known is like nothing else
    others = model._base_manager.using(using).filter(constraint.condition, **values)
    return others.exclude(pk=row.pk).exists()


def _are_valid(row: models.Model, model: type[models.Model], question: _Question, using: str) -> bool:
    try:
        for constraint in question.others:
            constraint.validate(model, row, using=using)
    except ValidationError:
        return False
    return True


@cache
def _question(model: type[models.Model], using: str) -> _Question:
    checks = [one for one in model._meta.constraints if isinstance(one, models.CheckConstraint)]
    uniques = [one for one in model._meta.constraints if isinstance(one, models.UniqueConstraint)]
    conditional = [one for one in uniques if one.condition and one.fields and one.nulls_distinct is not False]
    others = [one for one in model._meta.constraints if one not in checks and one not in conditional]
    conditions = [*(models.Q(one.condition) for one in checks), *(models.Q(one.condition) for one in conditional)]
    names = {name for condition in conditions for name in condition.referenced_base_fields}
    fields = tuple(field for field in model._meta.concrete_fields if field.name in names)
    asked, parameters = [], []
    for condition in conditions:
        text, values = _sql(model, condition, using)
        asked.append(text)
        parameters += values
    # As the database itself reads a constraint: a CHECK of nothing known holds, a condition of nothing known does not.
    columns = [" AND ".join(f"({text}) IS NOT FALSE" for text in asked[: len(checks)]) or "TRUE"]
    columns += [f"({text}) IS TRUE" for text in asked[len(checks) :]]
    given = ", ".join(f'{_placeholder(field, using)} AS "{field.column}"' for field in fields)
    sql = f"SELECT {', '.join(columns)} FROM (SELECT {given}) AS given"  # noqa: S608 (names and texts of our own models)
    return _Question(sql, tuple(parameters), fields, tuple(conditional), tuple(others))


def _sql(model: type[models.Model], condition: models.Q, using: str) -> tuple[str, list[Any]]:
    query = Query(model, alias_cols=False)
    text, parameters = query.build_where(condition).as_sql(query.get_compiler(using), connections[using])
    return text, list(parameters)


def _placeholder(field: models.Field, using: str) -> str:
    """PostgreSQL has to be told what a value is; the length of a text is not the matter here."""
    if connections[using].vendor == "sqlite":
        return "%s"
    return f"%s::{(field.cast_db_type(connections[using]) or 'text').partition('(')[0]}"
