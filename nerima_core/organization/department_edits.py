"""Decides which fields of a department in use can be edited or imported, and which need a reorganization (組織改正)."""

from datetime import date

from django.core.exceptions import ValidationError
from django.utils import timezone

from nerima_core.organization.edit_effects import changed_fields, uses_of
from nerima_core.organization.models import Department, Succession

BY_REORGANISATION = "業務や担当のある組織の{}は、「組織改正」の画面で変更してください。"
# Correcting these applies to all dates: they determine who owns an entry, and under which rules.
CORRECTABLE = {"name", "parent", "valid_from", "valid_to", "is_assembly", "is_medical"}


def edit_errors(stored: Department, row: Department) -> dict[str, str]:
    """Return a dict from field name to error for each change to a department in use that cannot be made by editing.

    Such a change to its kind, start date or end date needs a reorganization (組織改正).
    """
    changed = changed_fields(stored, row)
    refused = []
    if "kind" in changed:
        refused.append("kind")
    if "valid_from" in changed and (
        (row.valid_from or date.min) > timezone.localdate() or stored.predecessions.exists()
    ):
        refused.append("valid_from")
    # An end date without a successor may be cleared, so that a reorganization can then hand the work over.
    if "valid_to" in changed and (row.valid_to or stored.successions.exists()):
        refused.append("valid_to")
    fields = [field for field in Department._meta.fields if field.name in refused]
    return {field.name: BY_REORGANISATION.format(field.verbose_name) for field in fields}


def department_effects(stored: Department | None, row: Department) -> list[str]:
    if stored is None or changed_fields(stored, row).isdisjoint({"kind", *CORRECTABLE}):
        return []
    uses = uses_of(stored)
    if uses and (refused := edit_errors(stored, row)):
        raise ValidationError(refused)
    return uses


def succession_effects(stored: Succession | None, row: Succession) -> list[str]:
    """Return a description of the records affected by editing a succession between departments, for confirmation.

    A successor can read and continue all of its predecessor's records. Raises ValidationError if the predecessor still
    exists on the day.
    """
    if stored and not changed_fields(stored, row):
        return []
    if row.before.valid_to is None or row.before.valid_to > row.on:
        message = f"「{row.before}」は、承継日に存続しています。事務の引継ぎは、「組織改正」の画面で行ってください。"
        raise ValidationError({"before": message})
    departments = dict.fromkeys(one.before for one in (stored, row) if one)
    return [f"「{department}」の記録の引継先" for department in departments]
