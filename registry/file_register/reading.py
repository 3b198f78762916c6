"""項目の読みかた: the fields of a registration as a person reads them, and what differs between two."""

from typing import Any

from django.utils import timezone

from nerima_core.history.conflicts import Difference
from nerima_core.history.conflicts import conflicts as fields_in_conflict
from registry.activities.custom_fields import values as custom_values
from registry.activities.custom_fields.forms import custom_conflicts
from registry.activities.field_display import FieldDisplay, custom_lines
from registry.file_register.activity_lines import as_lines
from registry.file_register.kinds import EXCLUSIONS, FileKind, WithheldPart
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.drafting import EDITABLE
from registry.filing.states import FilingStatus

# What the register holds beside the 単票.
_BESIDE = ["held_from", "exclusions", "is_withheld", "withheld_parts", "published_items", "withholding_reason"]
_OLD_LABELS = {
    "name": "個人情報ファイルの名称",
    "purpose": "利用目的",
    "items": "記録項目",
    "scope": "記録される個人の範囲",
}
_ANSWERS: dict[str, dict[Any, str]] = {
    "has_sensitive": {None: "", True: "含む", False: "含まない"},
    "has_ordinance_sensitive": {True: "含む", False: "含まない"},
    "has_manual_twin": {None: "", True: "有", False: "無"},
    "invites_proposals": {None: "", True: "該当", False: "非該当"},
    "is_withheld": {True: "掲載しない", False: ""},
    "kind": {"": "", **dict(FileKind.choices)},
}
_CODES = {
    "exclusions": {code: item.words for code, item in EXCLUSIONS.items()},
    "withheld_parts": dict(WithheldPart.choices),
}


def shown(name: str, value: Any) -> str:
    """The value of a field as a person reads it."""
    if name in _CODES:
        return "\n".join(_CODES[name].get(code, code) for code in value)
    if name in _ANSWERS:
        return _ANSWERS[name][value]
    return value.told() if hasattr(value, "told") else str(value)


def old_lines(version: PersonalFileVersion) -> list[FieldDisplay]:
    """The four items of the ordinance's registration (domain §1.9)."""
    return [FieldDisplay(label, getattr(version, name)) for name, label in _OLD_LABELS.items()]


def lines_beside(version: PersonalFileVersion) -> list[FieldDisplay]:
    """Return what is filled in beside the standard items of the 単票."""
    labels = {name: str(_field(name).verbose_name) for name in _BESIDE}
    if version.status == FilingStatus.WITHDRAWN:
        labels["held_from"] = "届け出た保有開始日"
    found = [FieldDisplay(label, shown(name, getattr(version, name))) for name, label in labels.items()]
    found += custom_lines(version)
    return [line for line in found if line.text]


def withheld_lines(version: PersonalFileVersion) -> list[FieldDisplay]:
    """記載しない事項 with what stands in the register: no sheet and no public page shows it."""
    return [
        FieldDisplay(f"{_field(part.value).verbose_name}（{part.partly}）", getattr(version, part.value))
        for part in WithheldPart
        if part in version.withheld_parts
    ]


def differences(before: PersonalFileVersion, after: PersonalFileVersion) -> list[Difference]:
    """What a change changes, in the order of the form; the businesses of the file last."""
    pairs = [
        (str(_field(name).verbose_name), shown(name, getattr(before, name)), shown(name, getattr(after, name)))
        for name in EDITABLE
    ]
    pairs.append(("ファイルを利用する業務", _businesses(before), _businesses(after)))
    if coming := after.coming_count:
        counted = after.file.counts.as_of(after.starts_on or timezone.localdate()).first()
        pairs.append(("本人の数", counted.text if counted else "", coming))
    return [Difference(*pair) for pair in pairs if pair[1] != pair[2]] + custom_values.differences(before, after)


def conflicts(form: Any, current: PersonalFileVersion) -> list[Difference]:
    """編集の競合: the fields in which the valid `form` (after) differs from the row as it stands saved (before)."""
    found = fields_in_conflict(form, current, form._meta.fields, shown) + custom_conflicts(form, current)
    chosen = form.cleaned_data["activities"]
    if {row.pk for row in chosen} != {row.pk for row in current.activities}:
        found.append(Difference(str(form["activities"].label), _businesses(current), "、".join(as_lines(chosen))))
    return found


def _field(name: str) -> Any:
    return PersonalFileVersion._meta.get_field(name)


def _businesses(version: PersonalFileVersion) -> str:
    return "、".join(as_lines(version.activities))


def step_lines(version: PersonalFileVersion) -> list[FieldDisplay]:
    """What stands beside a step: the four items that identify a file, and what is kept out of the register."""
    department = FieldDisplay("所管課", version.department.full_name)
    return [department, *old_lines(version), *lines_beside(version)]
