"""Reads and sets a version's custom field values. Services receive them in `values`, keyed by field name."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Protocol

from django.core.exceptions import ValidationError
from django.db.models import Model

from nerima_core.history.conflicts import Difference
from registry.activities.models import CustomField
from registry.activities.models.custom_fields import KEY_PREFIX, CustomValuesField, Value, Values, defined_fields

INTERNAL_MARK = "（庁内用）"  # appended to the label of a field that is not public


class Version(Protocol):
    """A version of an activity, a file or a record, as far as its custom fields need it."""

    custom_values: Values

    @property
    def REGISTER(self) -> str: ...  # noqa: N802

    @property
    def pk(self) -> int: ...

    def serializable_value(self, field_name: str) -> object: ...


def is_custom(name: str) -> bool:
    return name.startswith(KEY_PREFIX) and name.removeprefix(KEY_PREFIX).isdecimal()


def fields_of(version: Version) -> list[CustomField]:
    return [field for field in defined_fields(version.REGISTER) if field.applies_to(version.custom_values)]


def by_name(version: Version) -> dict[str, Value]:
    """Return a dict from each custom field's name to the version's value.

    Empty fields are included, so that any two versions can be compared key by key.
    """
    return {field.name: field.value_in(version.custom_values) for field in defined_fields(version.REGISTER)}


def field_named(name: str) -> CustomField:
    return next(field for field in defined_fields() if field.name == name)


def fill(version: Version, values: Mapping[str, object]) -> None:
    """Set the custom fields that `values` names, and keep the others. Raises ValidationError."""
    names = [name for name in values if is_custom(name)]
    if not names:
        return
    fields = [field for field in defined_fields(version.REGISTER) if field.name in names]
    if len(fields) < len(names):
        raise ValidationError("この台帳にない独自項目が指定されています。マスタ管理で確認してください。")
    version.custom_values = merged(version.custom_values, fields, values)


def merged(stored: Values, fields: Iterable[CustomField], values: Mapping[str, object]) -> Values:
    """Return the stored custom values updated with the validated `values` of `fields`, without the empty ones.

    The result is a new dict, because copies of a version share the stored one.
    """
    found = dict(stored) | {field.name: _cleaned(field, values[field.name]) for field in fields}
    return {name: value for name, value in found.items() if value}


def _cleaned(field: CustomField, value: object) -> Value:
    if not value:
        return ""
    codes = list(field.option_labels)
    if field.kind == CustomField.Kind.TEXT:
        return str(value).strip()
    if field.kind == CustomField.Kind.SINGLE and value in codes:
        return str(value)
    if field.kind == CustomField.Kind.MULTIPLE and isinstance(value, list) and all(code in codes for code in value):
        return sorted(set(value))
    raise ValidationError({field.name: f"{field.label}は、選択肢の中から選択してください。"})


def required_fields(version: Version) -> list[CustomField]:
    """Return the custom fields that must be filled in on this version of an activity, a file or a record.

    Only a first version that is not yet registered has any, so that a required field never blocks a change to an older
    entry.
    """
    if version.serializable_value("replaces") or version.serializable_value("valid_from"):
        return []
    return [field for field in defined_fields(version.REGISTER) if field.is_required and not field.is_retired]


def missing_labels(version: Version) -> list[str]:
    return [field.label for field in required_fields(version) if field.name not in version.custom_values]


def public_values(version: Version) -> dict[str, Value]:
    if not version.custom_values:
        return {}
    public_names = {field.name for field in defined_fields(version.REGISTER) if field.is_public}
    return {name: value for name, value in version.custom_values.items() if name in public_names}


def with_internal_values(version: Version, source: Version) -> dict[str, Value]:
    """Return the public custom values of `version`, combined with the non-public ones of `source`."""
    public = public_values(source)
    internal = {name: value for name, value in source.custom_values.items() if name not in public}
    return public_values(version) | internal


def differences(before: Version, after: Version) -> list[Difference]:
    return [Difference(*part) for part in CustomValuesField.changed_parts(before.custom_values, after.custom_values)]


def search_texts(versions: Sequence[Version]) -> dict[int, dict[str, str]]:
    """Return a dict from version pk to its custom field texts by label, for the search index.

    Versions without custom values are left out.
    """
    filled = [version for version in versions if version.custom_values]
    if not filled:
        return {}
    fields = defined_fields(filled[0].REGISTER)
    return {version.pk: {field.label: field.text_in(version.custom_values) for field in fields} for version in filled}


def entries_using(model: type[Model], fields: Iterable[CustomField]) -> set[int]:
    """Return the pks of the register's entries with a version that has a value in one of the custom fields."""
    identity = getattr(model, "IDENTITY", "") or str(getattr(model, "REGISTER", ""))
    versions = model._default_manager.filter(custom_values__has_any_keys=[field.name for field in fields])
    return set(versions.values_list(identity, flat=True))
