"""The custom rows of a sheet. A registered sheet keeps the labels of its time, which the audit trail holds."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime
from typing import NamedTuple

from printing.cells import Filler, Row
from registry.custom_fields.values import INTERNAL_MARK
from registry.models import ActivityStatus, CustomField, FiledVersion
from registry.models.custom_fields import Values, defined_fields

KEY = "custom"  # among a sheet's values

Trail = list[tuple[datetime, CustomField]]


class CustomBox(NamedTuple):
    name: str
    label: str
    text: str
    is_public: bool


def boxes(fields: Iterable[CustomField], values: Values) -> list[CustomBox]:
    printed = [field for field in fields if field.applies_to(values)]
    return [CustomBox(field.name, field.label, field.text_in(values), field.is_public) for field in printed]


def marked(box: CustomBox) -> CustomBox:
    """Among public boxes, an internal one must say that it is not for residents."""
    if box.is_public:
        return box
    return box._replace(label=f"{box.label}\n{INTERNAL_MARK}")


def rows(custom_boxes: Sequence[CustomBox], blank: str = "") -> list[Row]:
    wording = {"labels": {box.name: box.label for box in custom_boxes}, "blanks": {}}
    filler = Filler({box.name: box.text or blank for box in custom_boxes}, {"wording": wording})
    return [filler.text_row(box.name) for box in custom_boxes]


def sheet_values(version: FiledVersion) -> dict[str, list[CustomBox]]:
    """Return what the staff's sheet prints beside the standard values."""
    fields = version.printed_fields
    if fields is None:
        fields = _printed_fields([version])[version.pk]
    found = boxes(fields, version.custom_values)
    return {KEY: found} if found else {}


def complete(versions: Sequence[FiledVersion], today: date) -> None:
    """Read the definitions for many sheets at once."""
    if versions:
        fields = _printed_fields(versions)
        for version in versions:
            version.printed_fields = fields[version.pk]


def _printed_fields(versions: Sequence[FiledVersion]) -> dict[int, list[CustomField]]:
    if not getattr(versions[0], "has_custom_fields", True):  # as `registry.sheets.printable` has read it
        return {version.pk: [] for version in versions}
    present = defined_fields(versions[0].REGISTER)
    found = {version.pk: present for version in versions}
    registered = [version for version in versions if version.status == ActivityStatus.REGISTERED]
    if present and registered:
        trail = [(entry.history_date, entry.instance) for entry in CustomField.history.order_by("history_id")]
        moments = _moments(registered)
        for version in registered:
            if version.pk in moments:
                found[version.pk] = _fields_at(moments[version.pk], trail, present, version.custom_values)
    return found


def _moments(versions: Sequence[FiledVersion]) -> dict[int, datetime]:
    """Return when each was registered, or last had a custom value corrected."""
    entries = type(versions[0]).history.filter(id__in=[version.pk for version in versions]).order_by("history_id")
    states: dict[int, list[object]] = {}
    moments = {}
    for key, moment, *state in entries.values_list("id", "history_date", "status", "custom_values"):
        if states.get(key) != state:
            states[key] = state
            moments[key] = moment
    return moments


def _fields_at(moment: datetime, trail: Trail, present: Sequence[CustomField], values: Values) -> list[CustomField]:
    earlier = {field.pk: field for written_at, field in trail if written_at <= moment}
    fields = []
    for field in present:
        old = earlier.get(field.pk)
        if old and set(field.codes_in(values)) <= old.option_labels.keys():
            old.is_public = field.is_public  # what may be handed out is decided today
            fields.append(old)
        elif field.name in values:  # a clock that was set back must not hide a value
            fields.append(field)
    return sorted(fields, key=lambda field: (field.position, field.pk))
