"""Initial values for an activity registration (業務登録), taken from the records of the proposal that starts it."""

from collections.abc import Sequence

from django.core.exceptions import ValidationError

from nerima_core.common.text import name_key
from registry.activities.models import ActivityVersion
from registry.records.models import Proposal, RecordVersion
from registry.records.models.grounds import SensitiveData
from registry.records.sheets.handled_items import all_items


def values_from_sheets(proposal: Proposal, name: str) -> dict[str, object]:
    """Return initial values for registering the activity `name`, taken from the proposal's unlinked records.

    If `name` is blank, use the activity of the first unlinked record.
    """
    unlinked = [sheet for sheet in proposal.records() if sheet.activity_id is None]
    sheets = [
        sheet for sheet in unlinked if name_key(sheet.activity_name) == name_key(name or unlinked[0].activity_name)
    ]
    if not sheets:
        return {}
    values: dict[str, object] = {
        "name": sheets[0].activity_name,
        "responsible": sheets[0].responsible,
        "items": all_items(sheets),
        "persons": _persons(sheets),
    }
    # A record covers only part of the activity's data, so its "not included" (含まない) says nothing about the whole.
    if any(sheet.sensitive_data == SensitiveData.YES for sheet in sheets):
        values["has_sensitive"] = True
    return values


def _persons(sheets: Sequence[RecordVersion]) -> str:
    """Return the number of persons that the records state, or "" if they differ or count households or cases."""
    volumes = {getattr(sheet, "volume", "") for sheet in sheets} - {""}
    if len(volumes) != 1:
        return ""
    try:
        return str(ActivityVersion._meta.get_field("persons").clean(volumes.pop(), None))
    except ValidationError:
        return ""
