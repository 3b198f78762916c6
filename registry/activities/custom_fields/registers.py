"""Adds the custom fields to the version values that the filing procedure reads and writes."""

from collections.abc import Mapping

from nerima_core.history.write_context import WriteContext
from registry.activities.custom_fields import values as custom_values
from registry.activities.models import FiledVersion
from registry.filing.procedure.register_interface import Register


class CustomFieldRegister(Register):
    """A register whose versions have custom fields, each treated like a column of its own."""

    def label(self, name: str) -> str:
        return custom_values.field_named(name).label if custom_values.is_custom(name) else super().label(name)

    def field_values(self, version: FiledVersion) -> dict[str, object]:
        return {**super().field_values(version), **custom_values.by_name(version)}

    def missing_labels(self, version: FiledVersion) -> list[str]:
        return super().missing_labels(version) + custom_values.missing_labels(version)

    def fill(self, version: FiledVersion, values: Mapping[str, object], write: WriteContext) -> None:
        custom_values.fill(version, values)
        columns = {name: value for name, value in values.items() if not custom_values.is_custom(name)}
        super().fill(version, columns, write)
