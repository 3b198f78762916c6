"""Validates a row's constraints as Django does, but gives each condition only the fields that it reads.

Django builds a query for every condition, and annotates it with all the row's fields. For a wide table with a dozen
constraints, that took most of the time of a write.
"""

from collections.abc import Collection, Sequence
from functools import cache

from django.core.exceptions import NON_FIELD_ERRORS, ValidationError
from django.db import models, router
from django.db.models import BaseConstraint, CheckConstraint, Q, UniqueConstraint


def validate_constraints(row: models.Model, exclude: Collection[str]) -> None:
    """Raise a ValidationError with every constraint that `row` violates, except those on a field in `exclude`."""
    using = router.db_for_write(type(row), instance=row)
    errors: dict[str, list[ValidationError]] = {}
    for model, constraint, unread in constraints_of(type(row)):
        try:
            constraint.validate(model, row, exclude={*exclude, *unread}, using=using)
        except ValidationError as error:
            fields: Sequence[str] = getattr(constraint, "fields", ())
            is_of_one_field = error.code == "unique" and len(fields) == 1
            errors.setdefault(fields[0] if is_of_one_field else NON_FIELD_ERRORS, []).append(error)
    if errors:
        raise ValidationError(errors)


@cache
def constraints_of(model: type[models.Model]) -> list[tuple[type[models.Model], BaseConstraint, set[str]]]:
    """Return the constraints of `model` and its parents, each with its model and the fields that it does not read."""
    return [
        (owner, constraint, _unread_fields(owner, constraint))
        for owner in (model, *model._meta.get_parent_list())
        for constraint in owner._meta.constraints
    ]


def _unread_fields(model: type[models.Model], constraint: BaseConstraint) -> set[str]:
    """Return the names of the fields that the constraint certainly does not read."""
    if isinstance(constraint, CheckConstraint):
        names = Q(constraint.condition).referenced_base_fields
    elif isinstance(constraint, UniqueConstraint) and constraint.fields and constraint.condition:
        names = {*constraint.fields, *constraint.condition.referenced_base_fields}
    else:
        return set()
    read = [field for field in model._meta.fields if field.primary_key or {field.name, field.attname} & names]
    if any(field.generated for field in read):  # it reads further fields
        return set()
    return {field.name for field in model._meta.fields if field not in read}
