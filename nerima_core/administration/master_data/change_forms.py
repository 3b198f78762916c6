"""The form that changes a dated setting from a given date onward."""

from copy import copy
from datetime import date

from django import forms

from nerima_core.administration.master_data.forms import REASON, MasterForm
from nerima_core.administration.master_data.registry import Occasion
from nerima_core.administration.master_data.timelines import Timeline
from nerima_core.common.explicit_answers import question, yes_or_no
from nerima_core.common.formfields import WholeDateField
from nerima_core.organization.edit_effects import CONFIRMED
from nerima_core.web.forms import ECHO, Section

_CHANGE_FIELDS = ("effective_on", "later_periods", REASON, CONFIRMED)
_CARRIES_ON = {"change": True, "keep": False}


class ChangeForm(MasterForm):
    """The form that changes a dated setting from a given date, prefilled with the current values.

    If it is opened for an `Occasion`, an event such as a new mayor taking office, the unrelated fields are collapsed.
    """

    def __init__(self, *, timeline: Timeline, occasion: Occasion | None, **kwargs: object) -> None:
        super().__init__(instance=copy(timeline.shown), **kwargs)
        self.timeline = timeline
        self.is_first = timeline.shown.pk is None
        self.initial.update(self.fallbacks, lock=timeline.lock(), row=timeline.shown.pk)
        del self.fields["valid_from"]
        del self.fields["valid_to"]
        for name in self.master.series or ():
            self.fields[name].disabled = True
        self.folded: set[str] = set()
        if self.is_first and not self.master.may_stay_undecided:
            self._ask_every_question()
        elif occasion and occasion.fields:
            self.folded = self.fields.keys() - {*occasion.fields, *_CHANGE_FIELDS}
        self._add_own_fields()

    def explain_fallbacks(self) -> None:
        """Add no help text about fallback values, because this form prefills the fields with them."""

    def _ask_every_question(self) -> None:
        """Replace each unchecked checkbox with a required yes/no question.

        A setting's first row decides all its questions, and an unchecked checkbox would answer "no" unnoticed.
        """
        for name, field in self.fields.items():
            if isinstance(field.widget, forms.CheckboxInput) and not self.initial.get(name):
                self.fields[name] = yes_or_no(str(field.label), yes="はい", no="いいえ")
                self.initial[name] = None

    def _add_own_fields(self) -> None:
        self.fields["row"] = forms.IntegerField(required=False, widget=forms.HiddenInput)
        self.fields["effective_on"] = WholeDateField(
            label="変更日",
            widget=forms.TextInput(attrs=ECHO),
            help_text="この日から、変更後の内容を適用します。",
        )
        if self.timeline.rows_after(self.timeline.shown.valid_from or date.min):
            choices = [("change", "同じ項目を変更する"), ("keep", "登録済みの内容のままにする")]
            self.fields["later_periods"] = question("変更日より後に始まる期間", choices, required=False)
            self.optional_notes = self.optional_notes | {"later_periods": "該当する期間があるときは必須"}
        self.fields.pop(REASON, None)
        self.fields[REASON] = forms.CharField(label="変更の理由", help_text="変更履歴に記録されます。")
        self.fields[CONFIRMED] = self.fields.pop(CONFIRMED)

    @property
    def first_fields(self) -> list[forms.BoundField]:
        return [field for field in self.visible_fields() if field.name not in self.folded]

    @property
    def sections(self) -> list[Section]:
        fields = [field for field in self.visible_fields() if field.name in self.folded]
        if not fields:
            return []
        return [Section("その他の項目", fields, any(field.errors for field in fields))]

    def clean(self) -> dict[str, object] | None:
        """Point the instance at the period that starts on the change date, so that the model validates
        for that period.
        """
        if day := self.cleaned_data.get("effective_on"):
            self.instance = self.timeline.rest_from(day)
        elif self.is_first and self.timeline.rows:
            self.instance = copy(self.timeline.rows[0])  # a row without a period would overlap the existing row
        return super().clean()

    def arguments(self) -> dict[str, object]:
        return {
            "changes": self._changes(),
            "on": self.cleaned_data["effective_on"],
            "carries_on": _CARRIES_ON.get(self.cleaned_data.get("later_periods", "")),
            "lock": self.cleaned_data["lock"],
            "reason": self.cleaned_data[REASON],
            "confirmed": self.cleaned_data[CONFIRMED],
        }

    def _changes(self) -> dict[str, object]:
        """Return the new values of the model fields that differ from the row shown, by field name.

        A prefilled fallback value that the user left alone is omitted, so that it continues to be derived from its
        source.
        """
        names = set(self.changed_data)
        if self.is_first:
            names |= self.fields.keys() - self.fallbacks.keys()
        names &= {field.name for field in self.instance._meta.fields}
        values = {name: getattr(self.instance, name) for name in names}
        return {name: value for name, value in values.items() if value != getattr(self.timeline.shown, name)}
