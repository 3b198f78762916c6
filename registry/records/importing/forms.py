"""Forms for migrated records: the form of the record's kind, with fewer fields required."""

from collections.abc import Iterable
from functools import cache
from typing import Any

from django import forms
from django.utils import timezone

from nerima_core.common.fields import PartialDateFormField
from nerima_core.common.formfields import WholeDateField
from nerima_core.organization.models import Department
from nerima_core.web.forms import ECHO, date_field
from registry.records.importing.activity_lookup import ActivityLookup
from registry.records.importing.record_keys import content_fields
from registry.records.importing.services import completion, legacy_import
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.forms.records import RecordForm
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING, RecordKind, kind_of

# The migration form has `business`, `department`, `start` and `end` instead of these fields.
_REPLACED = (
    "lock", "activity_number", "activity_name", "department_name", "providing_number", "providing_activity_name",
    "providing_department", "providing_department_name", "period_from", "period_to", "continues_from", "linked_on",
    "linked_until",
)  # fmt: skip


def _date(label: str, help_text: str = "", *, required: bool = False) -> PartialDateFormField:
    widget = forms.TextInput(attrs=ECHO)
    return PartialDateFormField(label=label, required=required, help_text=help_text, widget=widget)


class _PartialRecordForm(RecordForm):
    """Base form for migrated records: part of the kind's fields, plus the council date and the consultation number."""

    copies_paper = True

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["council_date"] = _date("審議会年月日")
        self.fields["consultation_number"] = forms.CharField(
            label="諮問番号", required=False, max_length=20, help_text="例：21"
        )

    def keep_only(self, names: Iterable[str]) -> None:
        """Remove all form fields except `names`, and put these in the given order."""
        self.fields = {name: self.fields[name] for name in names if name in self.fields}

    def clean_consultation_number(self) -> str:
        """Return the consultation number without the surrounding 諮問第 and 号."""
        return legacy_import.bare_consultation_number(self.cleaned_data["consultation_number"])

    def values(self) -> dict[str, Any]:
        """Return the cleaned data as the service's `values`, with a chosen criterion (類型) replaced by its printed
        numbers.
        """
        values = {name: value for name, value in self.cleaned_data.items() if name != "lock"}
        if criterion := values.pop("criterion", None):
            values |= {"criterion_article": criterion.article, "criterion_type": criterion.number}
        return values


class MigrateRecordForm(_PartialRecordForm):
    """The form in which the office enters one record from the former register."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        kind, self.book = kind_of(self.instance), ActivityLookup()
        departments = Department.objects.sections().as_of(timezone.localdate()).select_related("parent")
        self.fields |= {
            "business": self._business_field("目的外利用する業務" if kind is OUT_OF_PURPOSE else "業務"),
            "department": forms.ModelChoiceField(departments, label="所管課", empty_label="選択してください"),
            "start": _date("開始年月日", "例：R3.4.1、平成12年4月", required=True),
            "end": _date("終了年月日（最終日）", "継続している場合は空欄にします。"),
            "registered_on": WholeDateField(
                label="登録年月日",
                required=False,
                help_text="空欄の場合は、開始年月日と同じになります。",
                widget=forms.TextInput(attrs=ECHO),
            ),
        }
        if kind is OUT_OF_PURPOSE:
            self.fields["providing_business"] = self._business_field("目的外利用させる業務")
        if kind is OUTSOURCING:
            self.fields["last_inspected_on"] = date_field(
                "前回の実地検査日", required=False, help_text="空欄の場合は、次回の実地検査の期限を本日から数えます。"
            )
        content = content_fields(kind)
        other = legacy_import.other_party_field(kind)
        self.needed = frozenset([other] if kind is OUTSOURCING else [other, *content])
        self.optional_notes = self.optional_notes | dict.fromkeys(content, "件名、委託内容、委託理由のいずれかは必須")
        first = ["business", "department", other, *content, "start", "end", "registered_on", *completion.COUNCIL_FIELDS]
        self.keep_only([*first, *(name for name in self.fields if name not in _REPLACED)])

    def _business_field(self, label: str) -> forms.TypedChoiceField:
        ordered = sorted(self.book.by_id.items(), key=lambda item: (not item[1].number, item[1].number, item[1].name))
        choices = [(pk, f"{one.number}　{one.name}" if one.number else self.book.label(one)) for pk, one in ordered]
        return forms.TypedChoiceField(
            label=label, choices=[("", "選択してください"), *choices], coerce=lambda pk: self.book.by_id[int(pk)]
        )

    def values(self) -> dict[str, Any]:
        """Return the service's `values`, adding the providing activity's department if there is such an activity."""
        values = super().values()
        if provider := values.get("providing_business"):
            values["providing_department"] = Department.objects.get(pk=provider.department_id)
        return values


class CompleteRecordForm(_PartialRecordForm):
    """The form for filling in a migrated record's empty fields, with the required ones first."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        missing = completion.missing_fields(self.instance)
        self.needed = frozenset()
        self.optional_notes = self.optional_notes | dict.fromkeys(missing, "要記入")
        asked = [
            "criterion" if name == "criterion_type" else name for name in completion.completable_fields(self.instance)
        ]
        self.keep_only(["lock", *missing, *asked])


@cache
def form_for(base: type[RecordForm], kind: RecordKind) -> type[RecordForm]:
    """Return a form class that combines `base` with the record form of `kind`."""
    own = FORMS[kind.code]
    return type(base.__name__, (base, own), {"Meta": own.Meta, "__module__": __name__})  # type: ignore[attr-defined]
