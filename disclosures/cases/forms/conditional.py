"""Fields that are shown only after a choice that needs them; static/css/request.css does it, without a script."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django import forms
from django.forms.boundfield import BoundField

from web.forms import CaseForm


class _Asking(forms.widgets.ChoiceWidget):
    """`asks`: for a choice's value, the key of the group that it shows."""

    asks: Mapping[str, str] = {}

    def create_option(self, name: str, value: Any, *args: Any, **kwargs: Any) -> dict[str, Any]:
        option = super().create_option(name, value, *args, **kwargs)
        if str(value) in self.asks:
            option["attrs"]["data-asks"] = self.asks[str(value)]
        return option


class AskingSelect(_Asking, forms.Select):
    """A select whose choices show groups of fields."""


class AskingRadios(_Asking, forms.RadioSelect):
    """The same as radio buttons; `barred` choices cannot be chosen."""

    barred: frozenset[str] = frozenset()

    def create_option(self, name: str, value: Any, *args: Any, **kwargs: Any) -> dict[str, Any]:
        """Django's option, disabled where it is barred."""
        option = super().create_option(name, value, *args, **kwargs)
        option["attrs"]["disabled"] = str(value) in self.barred
        return option


@dataclass(frozen=True)
class Group:
    """Fields that the choices with `key` need."""

    key: str
    heading: str
    fields: list[BoundField]


class ConditionalForm(CaseForm):
    """Drawn by disclosures/conditional_form.html. A group with an error or a typed text is always shown."""

    GROUPS: tuple[tuple[str, str, tuple[str, ...]], ...] = ()

    @property
    def groups(self) -> list[Group]:
        """GROUPS, as far as the form has their fields."""
        found = []
        for key, heading, names in self.GROUPS:
            fields = [self[name] for name in names if name in self.fields]
            for field in fields:
                if isinstance(field.field.widget, forms.TextInput | forms.Textarea):
                    field.field.widget.attrs["placeholder"] = " "  # for :placeholder-shown
            if fields:
                found.append(Group(key, heading, fields))
        return found

    @property
    def first_fields(self) -> list[BoundField]:
        """Those in no group and no section."""
        grouped = {name for _, _, names in self.GROUPS for name in names}
        return [field for field in super().first_fields if field.name not in grouped]
