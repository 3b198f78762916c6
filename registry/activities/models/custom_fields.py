"""A municipality's custom fields (独自項目): a row defines each, and one JSON column of a version holds the values."""

from collections.abc import Iterator, Mapping
from contextvars import ContextVar
from dataclasses import dataclass
from typing import TypedDict

from django.db import models

from nerima_core.history.models import TrackedModel

KEY_PREFIX = "custom_"
LONGEST_LABEL = 60

# A text, the code of a choice, or the codes of several. An empty value is not stored.
type Value = str | list[str]
type Values = Mapping[str, Value]


class Option(TypedDict):
    """One choice of a custom field. Versions store its code, so its label can change."""

    code: str
    label: str
    is_retired: bool


class OptionsField(models.JSONField):
    @staticmethod
    def in_words(options: list[Option]) -> str:
        labels = []
        for option in options:
            suffix = "（使用終了）" if option["is_retired"] else ""
            labels.append(option["label"] + suffix)
        return "、".join(labels)


class CustomField(TrackedModel):
    """A custom field (独自項目) that the municipality has added to its activities, its files or a kind of record."""

    class Register(models.TextChoices):
        ACTIVITY = "activity", "業務登録"
        FILE = "file", "個人情報ファイル"
        # These values are the codes of the kinds of record.
        OUTSOURCING = "outsourcing", "外部委託記録票"
        OUT_OF_PURPOSE = "out-of-purpose", "目的外利用記録票"
        PROVISION = "provision", "外部提供記録票"
        LINKAGE = "linkage", "電算結合記録票"

    class Kind(models.TextChoices):
        TEXT = "text", "文字を入力"
        SINGLE = "single", "1つを選択"
        MULTIPLE = "multiple", "複数を選択"

    register = models.CharField("台帳", max_length=16, choices=Register)
    label = models.CharField("項目名", max_length=LONGEST_LABEL)
    kind = models.CharField("入力方法", max_length=12, choices=Kind)
    options = OptionsField("選択肢", default=list, blank=True)
    hint = models.CharField("入力の説明", max_length=200, blank=True)
    is_required = models.BooleanField("新規の登録で必須", default=False)
    is_public = models.BooleanField("公表する", default=False)
    is_retired = models.BooleanField("使用終了", default=False)
    position = models.PositiveSmallIntegerField("表示順", default=0)

    class Meta:
        verbose_name = "独自項目"
        verbose_name_plural = "独自項目"
        ordering = ["register", "position", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="customfield_label_once",
                fields=["register", "label"],
                violation_error_message="この台帳には、同じ名称の独自項目があります。別の項目名にしてください。",
            )
        ]

    def __str__(self) -> str:
        return self.label

    @property
    def name(self) -> str:
        """Return the custom field's key in the JSON column, in forms, in a service's `values` and in open data."""
        return f"{KEY_PREFIX}{self.pk}"

    @property
    def option_labels(self) -> dict[str, str]:
        return {option["code"]: option["label"] for option in self.options}

    def value_in(self, values: Values) -> Value:
        if self.kind == self.Kind.MULTIPLE:
            return values.get(self.name, [])
        return values.get(self.name, "")

    def codes_in(self, values: Values) -> list[str]:
        value = values.get(self.name)
        if not value or self.kind == self.Kind.TEXT:
            return []
        return [value] if isinstance(value, str) else value

    def text_in(self, values: Values) -> str:
        if self.kind == self.Kind.TEXT:
            return str(self.value_in(values))
        codes = self.codes_in(values)
        return "、".join(label for code, label in self.option_labels.items() if code in codes)

    def applies_to(self, values: Values) -> bool:
        """Return whether the custom field is in use, or is retired but still has a value in `values`."""
        return not self.is_retired or self.name in values


@dataclass
class DefinitionCache:
    fields: list[CustomField] | None = None


# Set only during an HTTP request, by RegistryMiddleware.
REQUEST_CACHE: ContextVar[DefinitionCache] = ContextVar("custom_fields")


def defined_fields(register: str = "") -> list[CustomField]:
    """Return the custom fields of activities or of files, as `register` says, or of both by default.

    Retired ones are included. Cached per request.
    """
    cache = REQUEST_CACHE.get(DefinitionCache())
    if cache.fields is None:
        cache.fields = list(CustomField.objects.all())
    return [field for field in cache.fields if register in ("", field.register)]


def clear_cache(**signal: object) -> None:
    """Clear the request's cache of custom fields, so that the rest of the request sees a definition just saved."""
    REQUEST_CACHE.get(DefinitionCache()).fields = None


class CustomValuesField(models.JSONField):
    """The JSON column for a version's custom field values. The audit trail shows each value under its own label."""

    def in_words(self, values: Values) -> str:
        return "\n".join(f"{label}：{text}" for label, _, text in self.changed_parts({}, values))

    @staticmethod
    def changed_parts(before: Values, after: Values) -> Iterator[tuple[str, str, str]]:
        """Yield (label, old text, new text) for each custom field whose value differs."""
        if before == after:
            return
        for field in defined_fields():
            if field.value_in(before) != field.value_in(after):
                yield field.label, field.text_in(before), field.text_in(after)
