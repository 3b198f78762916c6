"""What a new paper takes from the sheets (記録票) of its proposal."""

from collections.abc import Sequence

from records.models import RecordVersion
from records.sheets.kinds import kind_of

_START = ("changed_on", "linked_on", "period_from", "continues_from")
# By the key of a section: the fields that may hold its text. The first that a sheet has filled in counts.
_FIELDS = {
    "name": ("subject", "activity_name"),
    "purpose": ("purpose",),
    "content": ("work",),
    "partner": ("partner_name",),
    "providing": ("providing_department_name",),
    "form": ("linkage_form",),
    "media": ("media",),
    "items": ("items",),
    "start": _START,
    "period": _START,
    "applied_on": ("applied_on", *_START),
}


def text_from_sheets(key: str, starter: str, layout_code: str, records: Sequence[RecordVersion]) -> str:
    """Under the headings of the section's `starter`; empty where the sheets say nothing that fits them."""
    kinds = ("out-of-purpose", "provision") if "criterion" in layout_code else layout_code
    sheets = [one for one in records if kind_of(one).code in kinds]
    headings = [line for line in starter.splitlines() if line.strip() not in ("", "(1)")]
    parts = [_said(sheets, _FIELDS.get(key, ()))]
    if key == "items" and "linkage" in layout_code:
        parts = [_said(sheets, ["provided_items"]), _said(sheets, ["received_items"])]
        headings = headings or ["【送信する項目】", "【受信する項目】"]
    elif key == "period" and parts[0] and (last := _said(sheets, ["linked_until", "period_to"])):
        parts = [f"{parts[0]}から{last}まで"]
    if not any(parts) or len(headings) not in (0, len(parts)):
        return ""
    return "\n".join(f"{heading}\n{part}" for heading, part in zip(headings, parts, strict=False)) or parts[0]


def _said(sheets: Sequence[RecordVersion], fields: Sequence[str]) -> str:
    values = (next(filter(None, (getattr(sheet, name, "") for name in fields)), "") for sheet in sheets)
    return "\n".join(dict.fromkeys(one if isinstance(one, str) else one.text for one in values if one))
