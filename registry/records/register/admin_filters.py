"""The admin's filters for the four kinds of record: by partner, and by each answer that the kind declares."""

from django.contrib import admin
from django.db.models import Q, QuerySet
from django.http import HttpRequest

from nerima_core.common.word_search import contains_words
from nerima_core.organization.admin_filters import ConditionFilter, TextFilter
from registry.records.interview import answer_columns
from registry.records.sheets.kinds import RecordKind

_TOKENS = {True: "1", False: "0", None: answer_columns.UNKNOWN}


class _NameFilter(TextFilter):
    """A filter by the words of a name in `fields`."""

    example = "名称の一部"
    fields: tuple[str, ...]

    def queryset(self, request: HttpRequest, queryset: QuerySet) -> QuerySet:
        return queryset.filter(contains_words(self.value() or "", *self.fields))


class _PartnerFilter(_NameFilter):
    """The filter by the partner's name on the sheet or today. A drop-down would miss the unlinked names."""

    title = "相手方"
    parameter_name = "partner"
    fields = ("partner_name", "partner__name")


class _SystemFilter(_NameFilter):
    title = answer_columns.FIELDS[answer_columns.SYSTEM_NAME]
    parameter_name = "system"
    fields = (answer_columns.SYSTEM_NAME,)


class _AnswerFilter(ConditionFilter):
    """The filter by the answer `key`, with the heading and the choices of its list column."""

    template = "admin/select_filter.html"
    kind: RecordKind
    key: str

    def conditions(self, request: HttpRequest, model_admin: admin.ModelAdmin) -> dict[str, tuple[str, Q]]:
        column = answer_columns.column(self.kind, self.key)
        self.title = column.label
        found = {}
        for value, label in column.choices.items():
            token = _TOKENS.get(value, value)
            # Only the chosen condition is built, because each is a long expression.
            found[token] = (label, answer_columns.matches(self.kind, self.key, value) if token == self.value() else Q())
        return found


def filters_of(kind: RecordKind) -> list[type[admin.SimpleListFilter]]:
    """Return the filters by the partner, if the kind has one, and by all that it is asked."""
    found: list[type[admin.SimpleListFilter]] = [_PartnerFilter] if "partner_name" in kind.editable else []
    for key in answer_columns.keys_of(kind):
        attributes = {"kind": kind, "key": key, "title": key, "parameter_name": f"answer_{key}"}
        found.append(_SystemFilter if key == answer_columns.SYSTEM_NAME else type(key, (_AnswerFilter,), attributes))
    return found
