"""Forms that reveal further groups of fields only when the user's choices require them."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import cast

from django.core.exceptions import ValidationError
from django.forms.boundfield import BoundField

from nerima_core.common.conditional_fields import (
    MOST_FOLLOW_UPS,
    AskingRadios,
    AskingSelect,
    AskingWidget,
    drop_answers,
    has_entered_text,
    keep_in_view_once_typed,
)
from nerima_core.web.forms import TwoColumnForm

__all__ = ["AskingRadios", "AskingSelect", "ConditionalForm", "Group"]
_MOST_NAMED = 2
_LEFT_OVER = "left_over"


@dataclass(frozen=True)
class Group:
    """A group of fields and a hint that certain choices reveal. `after` names the field that it follows, if any."""

    key: str
    number: int
    heading: str
    fields: list[BoundField]
    hint: str
    after: str
    is_folded: bool
    marker: str  # name of the hidden input that the page sends when the group `needs_answer`

    @property
    def needs_answer(self) -> bool:
        """Whether one of the group's fields has an error, other than for text left in a group that no choice reveals.

        The group is then shown and its input is accepted, whatever is chosen.
        """
        errors = [error for field in self.fields for error in field.errors.as_data()]
        return any(error.code != _LEFT_OVER for error in errors)


class ConditionalForm(TwoColumnForm):
    """A form with groups of fields that certain choices reveal.

    A group with an error or with entered text is always shown. If no choice reveals a group, text left in it is an
    error once that text or the choice has been changed. If the group has no text, its selections are discarded.

    GROUPS       the key, the heading and the field names of each group
    GROUP_HINTS  by key, a sentence that the group shows; such a group needs no field
    GROUP_AFTER  by key, the field that the group follows; the other groups follow all the fields
    """

    GROUPS: tuple[tuple[str, str, tuple[str, ...]], ...] = ()
    GROUP_HINTS: Mapping[str, str] = {}
    GROUP_AFTER: Mapping[str, str] = {}

    def reveal(self, question: str, key: str, values: Iterable[object]) -> None:
        """Show the group `key` while the field `question`, which has an `AskingWidget`, has one of `values`.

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
        left_over = []
        for number, (key, _, names) in enumerate(self.GROUPS, start=1):
            if not self._is_revealed(number) and self._marker(key) not in self.data:
                fields = self._fields_of_group(names)
                if typed := list(filter(has_entered_text, fields)):
                    left_over += [(number, field) for field in typed]
                else:
                    drop_answers(self, fields)
        super().full_clean()
        for number, field in left_over:
            self._add_left_over_error(number, field)

    def _add_left_over_error(self, number: int, field: BoundField) -> None:
        """Add an error for text left in a field whose group the current choices do not reveal.

        No error is added if neither the text nor the choices were changed, since an earlier release may have stored
        them.
        """
        questions = self._questions_of(number)
        names = {field.name, *(question.name for question in questions)}
        if questions and not names.isdisjoint(self.changed_data):
            self.errors.pop(field.name, None)
            cause = f"「{field.label}」は、「{questions[0].label}」で選択した内容には使わない欄です。"
            message = f"{cause}空欄にするか、{_choice_advice(questions[0], number)}ください。"
            self.add_error(field.name, ValidationError(message, code=_LEFT_OVER))

    def _marker(self, key: str) -> str:
        return self.add_prefix(f"{key}-group")

    def _fields_of_group(self, names: Iterable[str]) -> list[BoundField]:
        return [self[name] for name in names if name in self.fields and not self[name].is_hidden]

    def _questions_of(self, number: int) -> list[BoundField]:
        asking = (field for field in self if isinstance(field.field.widget, AskingWidget))
        return [field for field in asking if str(number) in " ".join(field.field.widget.asks.values()).split()]

    def _is_revealed(self, number: int) -> bool:
        questions = self._questions_of(number)
        return any(str(number) in field.field.widget.asks.get(str(field.data), "").split() for field in questions)

    def is_folded(self, key: str) -> bool:
        """Return whether the field group `key` is so rarely needed that it starts collapsed even when revealed."""
        return False

    @property
    def asked_groups(self) -> list[Group]:
        """The conditional groups to render: every group that has a visible field in this form, or a hint."""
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


def _choice_advice(question: BoundField, number: int) -> str:
    """Return the error message's advice on which choices reveal group `number`; generic advice if there are many."""
    widget = question.field.widget
    asking = [label for value, label in widget.choices if str(number) in widget.asks.get(str(value), "").split()]
    if not 0 < len(asking) <= _MOST_NAMED:
        return "選択を見直して"
    return "または".join(f"「{label}」" for label in asking) + "を選択して"
