"""Formats an activity registration's fields for display, and lists the differences between two versions."""

from dataclasses import dataclass

from nerima_core.common.wareki import format_date
from nerima_core.history.conflicts import Difference
from registry.activities.custom_fields import values as custom_values
from registry.activities.models import ActivityVersion, FiledVersion

_YES_NO: dict[object, str] = {None: "", True: "あり", False: "なし"}


@dataclass(frozen=True)
class FieldDisplay:
    """One field of the registration form, as a label and display text."""

    label: str
    text: str


def lines(version: ActivityVersion) -> list[FieldDisplay]:
    """Return the version's fields for display, in the order of the form (domain §1.4).

    An unfilled field has "", but a missing change date is omitted. `version` must be loaded with its
    `first_registered_on`.
    """
    first = version.first_registered_on
    changed = version.changed_on
    days = [FieldDisplay("登録年月日", format_date(first) if first else "")]
    if changed:
        days.append(FieldDisplay("変更年月日", format_date(changed)))
    return [*_standard_lines(version), *custom_lines(version), *days]


def custom_lines(version: FiledVersion) -> list[FieldDisplay]:
    found = []
    for field in custom_values.fields_of(version):
        mark = "" if field.is_public else custom_values.INTERNAL_MARK
        found.append(FieldDisplay(field.label + mark, field.text_in(version.custom_values)))
    return found


def _standard_lines(version: ActivityVersion) -> list[FieldDisplay]:
    collected = "、".join(version.collected_from_labels)
    note = version.collection_note
    return [
        FieldDisplay("業務登録番号", version.number_as_printed or version.activity.number or ""),
        FieldDisplay("業務の名称", version.name),
        FieldDisplay("業務の目的", version.purpose),
        FieldDisplay("所管課", version.department.full_name),
        FieldDisplay("個人情報保護管理責任者", version.responsible),
        FieldDisplay("対象者（個人の範囲）", version.subjects),
        FieldDisplay("対象者の人数", version.persons),
        FieldDisplay("記録項目の種別", "、".join(version.item_kind_labels)),
        FieldDisplay("記録項目", version.items),
        FieldDisplay("収集の方法", f"{collected}（{note}）" if collected and note else collected or note),
        FieldDisplay("収集に用いる帳票", "\n".join(form.line for form in version.forms_in_use)),
        FieldDisplay("利用目的の明示", "\n".join(form.notice_line for form in version.forms_in_use)),
        FieldDisplay("記録の媒体", version.media),
        FieldDisplay(version.sensitive_label, _YES_NO[version.has_sensitive]),
        FieldDisplay("死者に関する情報", _YES_NO[version.has_deceased]),
        FieldDisplay("業務の開始年月日", version.started_on.told()),
    ]


def differences(before: ActivityVersion, after: ActivityVersion) -> list[Difference]:
    """Return the fields whose display text differs between two versions, except the registration and change dates."""
    pairs = zip(_standard_lines(before), _standard_lines(after), strict=True)
    found = [Difference(new.label, old.text, new.text) for old, new in pairs if old.text != new.text]
    return found + custom_values.differences(before, after)


def shown(name: str, value: object) -> str:
    """Return the display text for the value of the activity field `name`."""
    if (words := ActivityVersion.CODE_LISTS.get(name)) and isinstance(value, list):
        return "、".join(words[code] for code in value)
    return _YES_NO[value] if name.startswith("has_") else str(value)
