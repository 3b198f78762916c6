"""The input for a system's name (システムの名称), which suggests the names in use so that each has one spelling."""

from django import forms
from django.forms.renderers import BaseRenderer
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from registry.records.models import LinkageVersion, OutsourcingVersion


def names_in_use() -> list[str]:
    """Return the system names of accepted linkages and contracts, which all staff may read."""
    linkages, contracts = (
        model.objects.filter(valid_from__isnull=False).exclude(system_name="").order_by().values_list("system_name")
        for model in (LinkageVersion, OutsourcingVersion)
    )
    return sorted(name for (name,) in linkages.union(contracts).order_by())


class SystemNameInput(forms.TextInput):
    def render(
        self, name: str, value: object, attrs: dict[str, object] | None = None, renderer: BaseRenderer | None = None
    ) -> SafeString:
        list_id = f"{name}-in-use"
        field = super().render(name, value, (attrs or {}) | {"list": list_id}, renderer)
        options = format_html_join("", '<option value="{}"></option>', ([system] for system in names_in_use()))
        return format_html('{}<datalist id="{}">{}</datalist>', field, list_id, options)
