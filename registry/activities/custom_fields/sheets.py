"""Prints custom fields on a sheet. A registered sheet keeps the labels of its time, read from the audit trail."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime
from typing import NamedTuple

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery

from nerima_core.printing.cells import Filler, PrintedRow
from registry.activities.custom_fields.values import INTERNAL_MARK
from registry.activities.models import CustomField, FiledVersion
from registry.activities.models.custom_fields import Values, defined_fields
from registry.filing.states import FilingStatus

KEY = "custom"  # the key of the custom fields in a sheet's values

Trail = list[tuple[datetime, CustomField]]


class CustomBox(NamedTuple):
    name: str
    label: str
    text: str
    is_public: bool


def boxes(fields: Iterable[CustomField], values: Values) -> list[CustomBox]:
    printed = [field for field in fields if field.applies_to(values)]
    return [CustomBox(field.name, field.label, field.text_in(values), field.is_public) for field in printed]


def with_internal_mark(box: CustomBox) -> CustomBox:
    """Return the printed custom field with "internal use" (庁内用) added to its label, unless it is public."""
    if box.is_public:
        return box
    return box._replace(label=f"{box.label}\n{INTERNAL_MARK}")


def rows(custom_boxes: Sequence[CustomBox], blank: str = "") -> list[PrintedRow]:
    wording = {"labels": {box.name: box.label for box in custom_boxes}, "blanks": {}}
    filler = Filler({box.name: box.text or blank for box in custom_boxes}, {"wording": wording})
    return [filler.text_row(box.name) for box in custom_boxes]


def sheet_values(version: FiledVersion) -> dict[str, list[CustomBox]]:
    """Return the custom field values to print on the staff's form of an activity or file; `{}` if there are none."""
    fields = version.printed_fields
    if fields is None:
        fields = _printed_fields([version])[version.pk]
    found = boxes(fields, version.custom_values)
    return {KEY: found} if found else {}


def complete(versions: Sequence[FiledVersion], today: date) -> None:
    """Set `printed_fields` on each version, reading the custom field definitions for all of them at once."""
    if versions:
        fields = _printed_fields(versions)
        for version in versions:
            version.printed_fields = fields[version.pk]


def with_registration_time(versions: QuerySet) -> QuerySet:
    """Annotate the versions with `registered_at`: when each last changed its status or its custom values."""
    history = versions.model.history
    same = Q(status=OuterRef(OuterRef("status")), custom_values=OuterRef(OuterRef("custom_values")))
    other_since = history.filter(~same, id=OuterRef("id"), history_id__gte=OuterRef("history_id"))
    unchanged = history.filter(~Exists(other_since), id=OuterRef("pk")).order_by("history_id")
    annotated: QuerySet = versions.annotate(registered_at=Subquery(unchanged.values("history_date")[:1]))
    return annotated


def _printed_fields(versions: Sequence[FiledVersion]) -> dict[int, list[CustomField]]:
    register = versions[0].REGISTER
    if not getattr(versions[0], "has_custom_fields", True):  # annotated by `registry.activities.sheets.printable`
        return {version.pk: [] for version in versions}
    registered = [version for version in versions if version.status == FilingStatus.REGISTERED]
    is_timed = bool(registered) and hasattr(registered[0], "registered_at")
    if not is_timed and not (registered and defined_fields(register)):
        return {version.pk: defined_fields(register) for version in versions}
    entries = CustomField.history.filter(register=register).order_by("history_id")
    columns = [field.attname for field in CustomField._meta.concrete_fields]
    trail = [(entry.pop("history_date"), CustomField(**entry)) for entry in entries.values("history_date", *columns)]
    present = sorted({field.pk: field for _, field in trail}.values(), key=_place)
    found = {version.pk: present for version in versions}
    moments = _moments(registered)
    for version in registered:
        if moment := moments.get(version.pk):
            found[version.pk] = _fields_at(moment, trail, present, version.custom_values)
    return found


def _moments(versions: Sequence[FiledVersion]) -> dict[int, datetime | None]:
    if hasattr(versions[0], "registered_at"):
        return {version.pk: vars(version)["registered_at"] for version in versions}
    rows = type(versions[0])._default_manager.filter(pk__in=[version.pk for version in versions])
    return dict(with_registration_time(rows).order_by().values_list("pk", "registered_at"))


def _place(field: CustomField) -> tuple[int, int]:
    return field.position, field.pk


def _fields_at(moment: datetime, trail: Trail, present: Sequence[CustomField], values: Values) -> list[CustomField]:
    earlier = {field.pk: field for written_at, field in trail if written_at <= moment}
    fields = []
    for field in present:
        old = earlier.get(field.pk)
        if old and set(field.codes_in(values)) <= old.option_labels.keys():
            old.is_public = field.is_public  # the current setting decides what may be published
            fields.append(old)
        elif field.name in values:  # a clock that was set back must not hide a value
            fields.append(field)
    return sorted(fields, key=_place)
