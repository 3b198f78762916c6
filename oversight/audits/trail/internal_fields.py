"""Leaves out of the auditor's pages and evidence the fields that only the application reads."""

from collections.abc import Sequence
from functools import cache
from typing import Any

from django.apps import apps
from django.db import models

from oversight.audits.trail import registers

# By field name. These count, cache or steer the layout; `chain.jsonl` and 保存値 still have them.
_INTERNAL = {
    "asked", "batch", "count_labels", "facts", "follows_record", "has_particulars", "is_converted", "is_from_filing",
    "item_additions", "item_removals", "key", "lists_changes", "lists_pages", "made_from", "marks_closed_pages",
    "marks_moves", "matter_keys", "matter_kind", "matter_row", "may_name_partner", "members", "only", "partner_turn",
    "period_began", "persons_highest", "persons_lowest", "predates_accounts", "prints_partner_start", "seed_digest",
    "source_digest", "supersedes", "wording_edition",
}  # fmt: skip
_UNSET = ("いいえ", "0")


def is_internal(register: str, label: str, before: str, after: str) -> bool:
    """Return whether a change to the field `label` of the model `register` means nothing to an auditor.

    So does the unset first value of a field that nobody enters, and the place of a new row in its list.
    """
    field = indexed_fields(register).get(label)
    if field is None:
        return False
    model: Any = field.model
    is_listed = field.name in _INTERNAL and not field.editable
    if is_listed or field.name in model.BOOKKEEPING or field.name.endswith("_lock"):
        return True
    return not before and (field.name == "position" or (not field.editable and after in _UNSET))


def without_internal(register: str, changes: Sequence[Sequence[str]]) -> list[Sequence[str]]:
    """Return the (label, before, after) changes of the model `register` that are not internal."""
    return [change for change in changes if not is_internal(register, *change)]


@cache
def indexed_fields(register: str) -> dict[str, models.Field]:
    """Return a tracked model's fields as a dict by the label that the change index uses; {} for a retired model."""
    if register not in registers.tracked_models():
        return {}
    model = apps.get_model(register)
    return {str(model.TRAIL_LABELS.get(field.name, field.verbose_name)): field for field in model._meta.concrete_fields}
