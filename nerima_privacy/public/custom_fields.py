"""Gives the public pages the custom fields (独自項目) that are public. No other custom value or label reaches them."""

from collections.abc import Iterable

from nerima_privacy.public.fields import PublicField
from registry.activities.models import CustomField, FiledVersion
from registry.activities.models.custom_fields import defined_fields


def public_fields(fields: Iterable[CustomField]) -> tuple[PublicField, ...]:
    return tuple(PublicField(field.name, field.label) for field in fields)


def texts(version: FiledVersion, fields: Iterable[CustomField]) -> dict[str, str]:
    return {field.name: field.text_in(version.custom_values) for field in fields}


def fields_to_index(versions: Iterable[FiledVersion]) -> list[CustomField]:
    """Return the public custom fields of the versions' register, or [] if no version has a custom value to search."""
    for version in versions:
        if version.custom_values:
            return [field for field in defined_fields(version.REGISTER) if field.is_public]
    return []
