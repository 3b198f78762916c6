"""Builds the string keys that identify cases and tasks."""

from typing import cast

from django.db.models import Model


def case_key(model: type[Model], pk: object) -> str:
    """Return the key of a stored case, such as "incidents.incident:45"."""
    return f"{model._meta.label_lower}:{pk}"


def case_key_of(row: Model, field: str = "pk") -> str:
    """Return a string such as "incidents.incident:45" that identifies `row`, or the row that its `field` points to."""
    if field == "pk":
        return case_key(type(row), row.pk)
    model = cast(type[Model], row._meta.get_field(field).related_model)
    return case_key(model, row.serializable_value(field))


def paper_key(dispatch: int) -> str:
    """Return the key of the task to issue or send a document. The task source of its case may use the same key."""
    return f"paper:{dispatch}"


def approval_key(dispatch: int) -> str:
    """Return the key of the task to approve a document."""
    return f"approval:{dispatch}"
