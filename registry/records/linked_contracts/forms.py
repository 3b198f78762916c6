"""Form fields that ask whether an action also applies to the paired contract or linkage."""

from collections.abc import Collection, Sequence
from datetime import date

from django import forms
from django.utils import timezone

from nerima_core.web.interview import CHIPS
from registry.records.linked_contracts.changes import end_together
from registry.records.linked_contracts.sheets import PairSheet, nearest_paired_sheet, paired_among
from registry.records.models import LinkageVersion, RecordVersion
from registry.records.sheets.forms.records import RecordForm
from registry.records.sheets.kinds import kind_of

FIELD = "with_pair"
_PARTNER = {"partner_name", "partner_address"}
_LAST_DAYS = {"period_to", "linked_until", "contract_to", "continuing_clause"}
_ITEMS = ("items", "provided_items", "received_items")


def offer_pair(form: forms.BaseForm, other: PairSheet | None, verb: str) -> None:
    if other is not None:
        form.fields[FIELD] = forms.BooleanField(label=f"{_name_of(other)}も併せて{verb}", required=False, initial=True)


def _name_of(other: PairSheet) -> str:
    if isinstance(other, LinkageVersion):
        return "この委託の電算結合記録票"
    return f"この電算結合の外部委託記録票「{other.shown_title}」"


def _items_of(sheet: RecordVersion) -> list[str]:
    kind = kind_of(sheet)
    return [f"{kind.label_of(name)}：{getattr(sheet, name)}" for name in _ITEMS if name in kind.editable]


class PairQuestion:
    """A question added to the form that changes a record: whether the record paired with it changes too.

    A pair is the outsourcing contract and the computer linkage (電算結合) for one service. `names` are the fields being
    edited.
    """

    def __init__(
        self, form: RecordForm, record: RecordVersion, names: Collection[str], records: Sequence[RecordVersion]
    ) -> None:
        self.form = form
        self.is_about_items = not set(_ITEMS).isdisjoint(names)
        self.items: list[str] = []
        self.is_wanted = False
        base = record if record.valid_from else record.replaces
        if not isinstance(base, PairSheet) or {*_PARTNER, *_LAST_DAYS, *_ITEMS}.isdisjoint(names):
            return
        if filed := paired_among(record, records):
            former = filed.replaces
            if self.is_about_items and isinstance(former, PairSheet) and _items_of(filed) == _items_of(former):
                self._ask_items(filed)
        elif other := _running_beside(base):
            if self.is_about_items:
                self._ask_items(other)
            elif "partner_name" in names or end_together(base, other):
                offer_pair(form, other, "変更する")

    def _ask_items(self, other: PairSheet) -> None:
        self.title = f"{_name_of(other)}の現在の項目"
        self.items = _items_of(other)
        self.form.fields[FIELD] = forms.TypedChoiceField(
            label=f"{_name_of(other)}の項目も変わりますか",
            choices=[("yes", "変わる（続けて入力）"), ("no", "変わらない")],
            coerce=lambda answer: answer == "yes",
            empty_value=None,
            required=False,
            widget=forms.RadioSelect(CHIPS),
        )
        self.form.optional_notes = self.form.optional_notes | {FIELD: "項目を変更した場合は必須"}

    @property
    def field(self) -> forms.BoundField | None:
        return self.form[FIELD] if FIELD in self.form.fields else None

    def read(self, changed: Collection[str]) -> None:
        """Set `is_wanted` to the user's answer on whether the paired record changes too; add an error if it is missing.

        Does nothing unless `changed` includes the partner, last day or data items. The form must be valid.
        """
        if self.field is None or {*_PARTNER, *_LAST_DAYS, *_ITEMS}.isdisjoint(changed):
            return
        answer = self.form.cleaned_data[FIELD]
        if answer is None:
            self.form.add_error(FIELD, "どちらかを選択してください。")
        self.is_wanted = bool(answer)


def _running_beside(record: PairSheet) -> PairSheet | None:
    today = timezone.localdate()
    other = nearest_paired_sheet(record, today)
    if other is None or ((other.valid_to or date.max) <= today and not end_together(record, other)):
        return None
    return other
