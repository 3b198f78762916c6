"""記入: how the rows of a request are written, found again after a second click, and taken back."""

from collections.abc import Mapping
from typing import Any

from django.db import transaction

from disclosures.cases.services.rows import locked_row
from disclosures.models import DisclosureRequest
from nerima_core.history.encrypted_texts import keyed_columns
from nerima_core.history.write_context import Actor


def write(row: Any, actor: Actor, action: str, values: Mapping[str, Any], texts: Mapping[str, str]) -> Any:
    """Put `values` and, encrypted, `texts` into a row of a request; what says the same already is not written again.

    Raises ValidationError.
    """
    names = [*values, *texts]
    before = [getattr(row, name) for name in names] if row.pk else None
    for name, value in values.items():
        setattr(row, name, value)
    row.seal(**texts)
    if before == [getattr(row, name) for name in names]:
        return row
    return row.store_as(actor, action=action)


def enter(row: Any, actor: Actor, action: str, values: Mapping[str, Any], texts: Mapping[str, str]) -> tuple[Any, bool]:
    """A new row of a request, and whether it is new: the same again (two clicks) gives the first one back.

    Raises ValidationError.
    """
    keyed = values.keys() & keyed_columns(type(row))
    plain = {name: value for name, value in values.items() if name not in keyed}
    for there in type(row).objects.standing().filter(case=row.case, **plain):
        there.case = row.case
        is_same = all(getattr(there, name) == values[name] for name in keyed)
        if is_same and all(there.opened(name) == text.strip() for name, text in texts.items()):
            return there, False
    return write(row, actor, action, values, texts), True


def take_back(row: Any, actor: Actor, action: str, reason: str) -> Any:
    """取消し of a row that the caller has locked; it stays in the trail. Raises ReasonRequired."""
    return row.store_as(actor, action=action, reason=reason, is_removed=True)


def drop_draft(case: DisclosureRequest, actor: Actor, action: str) -> None:
    """The draft of a decision ends when the locked request goes another way."""
    for draft in case.outcomes.drafts():
        take_back(draft, actor, action, "決定案が不要になったため")


@transaction.atomic
def remove_row(row: Any, *, action: str, reason: str, actor: Actor) -> Any:
    """取消し of a row on which nothing else stands. Raises NotPermitted, RowTakenBack, ReasonRequired."""
    return take_back(locked_row(row, actor, action), actor, action, reason)
