"""The custom fields as columns of a list, and in the Django admin."""

from collections.abc import Callable, Sequence
from functools import cache, partial
from operator import attrgetter
from typing import cast

from django.db.models import Model, Q, QuerySet, TextField
from django.db.models.fields.json import KT
from django.db.models.functions import Cast
from django.db.models.lookups import Regex
from django.http import HttpRequest
from django.utils.text import smart_split

from nerima_core.common.word_search import contains_words, has_words
from nerima_core.organization.admin_base import MOST_WORDS, joined_phrase, text_cell
from nerima_core.web.columns import Column, ColumnKind
from nerima_core.web.list_admin import ListAdmin
from registry.activities.custom_fields.values import Version, fields_of
from registry.activities.models import CustomField
from registry.activities.models.custom_fields import defined_fields

GROUP = "独自項目"


def with_custom_columns(columns: Sequence[Column], register: str, path: str = "custom_values") -> list[Column]:
    """Return the list's columns plus an on-request column for each of the register's custom fields.

    `path` is the attribute path from a row to its custom values, so that the cells need no query.
    """
    taken = {column.name for column in columns}
    found = list(columns)
    past_labels = cache(lambda: list(CustomField.history.values_list("id", "label")))
    for field in defined_fields(register):
        label = field.label
        if label in taken:
            label += f"（{GROUP}）"
        column = Column(
            label,
            partial(_text, field, path),
            expression=_stored_text(field),
            kind=ColumnKind.CHOICE if field.options else ColumnKind.TEXT,
            choices=field.option_labels,
            is_multiple=field.kind == CustomField.Kind.MULTIPLE,
            has_only_choices=bool(field.options),
            former_names=partial(_former_names, field, past_labels),
            is_extra=True,
            group=GROUP,
        )
        found.append(column)
    return found


def _former_names(field: CustomField, past_labels: Callable[[], list[tuple[int, str]]]) -> list[str]:
    labels = [label for key, label in past_labels() if key == field.pk]
    return [*labels, *(f"{label}（{GROUP}）" for label in labels)]


def _text(field: CustomField, path: str, row: object) -> str:
    return field.text_in(attrgetter(path)(row))


def _stored_text(field: CustomField) -> Cast:
    """Return an expression for the custom field's stored value as text.

    Without the cast, a lookup would interpret its own argument as JSON.
    """
    return Cast(KT(f"custom_values__{field.name}"), TextField())


class CustomFieldsAdmin(ListAdmin):
    """An admin for a register's versions that also shows and searches their custom field values."""

    def get_fieldsets(self, request: HttpRequest, obj: Model | None = None) -> list:
        fieldsets = super().get_fieldsets(request, obj)
        if obj is not None and (fields := fields_of(cast(Version, obj))):
            cells = [text_cell(field.label, partial(_text, field, "custom_values"), None) for field in fields]
            fieldsets.insert(-1, (GROUP, {"fields": cells}))
        return fieldsets

    def get_search_results(self, request: HttpRequest, queryset: QuerySet, search_term: str) -> tuple[QuerySet, bool]:
        found, has_duplicates = super().get_search_results(request, queryset, search_term)
        fields = defined_fields(self.model.REGISTER)
        words = list(smart_split(search_term))
        if not (fields and 0 < len(words) <= MOST_WORDS):
            return found, has_duplicates
        # As in Django's own search, each word may match a different field.
        every_word = Q()
        for word in words:
            standard, _ = super().get_search_results(request, queryset, word)
            anywhere = Q(pk__in=standard.values("pk"))
            for field in fields:
                anywhere |= _containing(field, joined_phrase(word))
            every_word &= anywhere
        return found | queryset.filter(every_word), has_duplicates


def _containing(field: CustomField, words: str) -> Q:
    stored = _stored_text(field)
    if field.kind == CustomField.Kind.TEXT:
        return contains_words(words, lambda pattern: Q(Regex(stored, pattern)))
    codes = [code for code, label in field.option_labels.items() if has_words(words, label)]
    # One condition for a field, not for each choice: SQLite limits the depth of an expression.
    return Q(Regex(stored, f'(^|")({"|".join(codes)})("|$)')) if codes else Q()
