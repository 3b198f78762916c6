"""Forms that show the ordinary case, and further groups of fields after the choices that need them."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import cast

from django.forms.boundfield import BoundField

from common.follow_ups import (
    MOST_FOLLOW_UPS,
    AskingRadios,
    AskingSelect,
    AskingWidget,
    drop_answers,
    is_typed,
    keep_in_view_once_typed,
)
from web.forms import CaseForm

__all__ = ["AskingRadios", "AskingSelect", "ConditionalForm", "Group"]


@dataclass(frozen=True)
class Group:
    """The fields and the hint that some choices reveal. `after` names the field behind which they stand, if any."""

    key: str
    number: int
    heading: str
    fields: list[BoundField]
    hint: str
    after: str
    is_folded: bool
    marker: str  # the name by which its page says that it showed the group only on demand

    @property
    def has_errors(self) -> bool:
        return any(field.errors for field in self.fields)


class ConditionalForm(CaseForm):
    """A group with an error or a typed text is always shown. The choices of a group that was hidden are dropped.

    GROUPS       the key, the heading and the fields of each group
    GROUP_HINTS  by key, a sentence that the group shows; such a group needs no field
    GROUP_AFTER  by key, the field that the group follows; the others follow all the fields
    """

    GROUPS: tuple[tuple[str, str, tuple[str, ...]], ...] = ()
    GROUP_HINTS: Mapping[str, str] = {}
    GROUP_AFTER: Mapping[str, str] = {}

    def reveal(self, question: str, key: str, values: Iterable[object]) -> None:
        """Show the group `key` while the field `question`, which has an `AskingWidget`, holds one of `values`.

        A subclass may lack the group, and then shows its fields at all times.
        """
        keys = [group[0] for group in self.GROUPS]
        if key not in keys:
            return
        number = keys.index(key) + 1
        if number > MOST_FOLLOW_UPS:
            raise ValueError(f"The stylesheet reveals {MOST_FOLLOW_UPS} groups at most.")
        widget = cast(AskingWidget, self.fields[question].widget)
        asks = dict(widget.asks)
        for value in map(str, values):
            asks[value] = f"{asks.get(value, '')} {number}".strip()
        widget.asks = asks

    def full_clean(self) -> None:
        if self.is_bound:
            for number, (key, _, names) in enumerate(self.GROUPS, start=1):
                fields = self._fields_of_group(names)
                if self._marker(key) in self.data and not self._is_asked(number) and not any(map(is_typed, fields)):
                    drop_answers(self, fields)
        super().full_clean()

    def _marker(self, key: str) -> str:
        return self.add_prefix(f"{key}-group")

    def _fields_of_group(self, names: Iterable[str]) -> list[BoundField]:
        return [self[name] for name in names if name in self.fields and not self[name].is_hidden]

    def _is_asked(self, number: int) -> bool:
        questions = (field for field in self if isinstance(field.field.widget, AskingWidget))
        return any(str(number) in field.field.widget.asks.get(str(field.data), "").split() for field in questions)

    def is_folded(self, key: str) -> bool:
        """Return whether the group is rare even after its choice, so that only its heading is shown."""
        return False

    @property
    def asked_groups(self) -> list[Group]:
        """Return the groups, as far as the form has their fields."""
        in_view = {field.name for field in self.first_fields}
        groups = []
        for number, (key, heading, names) in enumerate(self.GROUPS, start=1):
            fields = self._fields_of_group(names)
            for field in fields:
                keep_in_view_once_typed(field.field)
            hint = self.GROUP_HINTS.get(key, "")
            after = self.GROUP_AFTER.get(key, "")
            if after not in in_view:
                after = ""
            if fields or hint:
                groups.append(Group(key, number, heading, fields, hint, after, self.is_folded(key), self._marker(key)))
        return groups

    @property
    def first_fields(self) -> list[BoundField]:
        """Return the fields that are in no group and no section."""
        grouped = {name for _, _, names in self.GROUPS for name in names}
        return [field for field in super().first_fields if field.name not in grouped]
