"""The part of a department's incident report that records whether the affected persons were contacted."""

from typing import Any

from django import forms

from incidents.cases.forms.counts import CountField
from incidents.cases.responsible_parties import possible_notifiers
from incidents.models import Audience, Certainty, Means, Quantity, Reach
from incidents.models.quantities import total_persons
from incidents.models.tellings import MAKERS
from nerima_core.common.explicit_answers import question
from nerima_core.common.fields import PartialDateFormField
from nerima_core.web.conditional_forms import AskingSelect
from nerima_core.web.forms import ECHO, TwoColumnForm

_APOLOGISED = "apologised"
_EXPLAINED = "explained"
_ANSWERS = [
    ("", "（未連絡・未確認）"),
    (_APOLOGISED, "連絡した（謝罪や一報のみ）"),
    (_EXPLAINED, "概要、項目、原因、二次被害などを説明した"),
]
_MEANS = (Means.PHONE, Means.VISIT, Means.LETTER, Means.MAIL, Means.OTHER)


class FirstContactForm(TwoColumnForm):
    """A form for whether, how and when the persons affected by an incident were first contacted.

    CSS shows the details only if they were contacted, and `told_by` only if the incident originated (発生元) outside
    the municipality.
    """

    persons_told = forms.ChoiceField(label="本人への連絡", choices=_ANSWERS, required=False, widget=AskingSelect)
    told_means = forms.ChoiceField(
        label="連絡の方法",
        choices=[("", "選択してください"), *((means.value, means.label) for means in _MEANS)],
        required=False,
    )
    told_on = PartialDateFormField(label="連絡した日", required=False, widget=forms.TextInput(attrs=ECHO))
    told_persons = CountField("連絡した人数")
    told_by = question("連絡の実施主体", MAKERS, required=False)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.needed = self.needed | {"told_means", "told_on", "told_by"}
        self.optional_notes = self.optional_notes | {"told_persons": "空欄は対象の全員"}

    def clean(self) -> dict[str, Any]:
        super().clean()
        given = self.cleaned_data
        if not given.get("persons_told"):
            if given.get("told_on") or given.get("told_persons"):
                self.add_error("persons_told", "本人への連絡を選択するか、連絡した日と人数を空欄にしてください。")
            return given
        if given.get("told_means") == "":
            self.add_error("told_means", "連絡の方法を選択してください。")
        if "told_on" in given and not given["told_on"]:
            self.add_error("told_on", "連絡した日を入力してください。")
        if "told_persons" in given and "quantities" in given:
            self._resolve_told_persons()
        if "told_by" in given:
            self._validate_told_by()
        return given

    def _validate_told_by(self) -> None:
        given = self.cleaned_data
        makers = possible_notifiers(given.get("actor", ""))
        if not makers:
            given["told_by"] = ""  # the field is hidden on the page
        elif given["told_by"] not in makers:
            names = "、".join(str(MAKERS[kind]) for kind in makers)
            self.add_error("told_by", f"連絡の実施主体（{names}）を選択してください。")

    def _resolve_told_persons(self) -> None:
        told = self.cleaned_data["told_persons"]
        total = total_persons(Quantity(**figure._asdict()) for figure in self.cleaned_data["quantities"])
        if total is None or total.value is None or total.certainty != Certainty.EXACT:
            if told is None and self.cleaned_data["persons_told"] == _EXPLAINED:
                self.add_error("told_persons", "対象の人数が確定していないため、連絡した人数を入力してください。")
        elif told is None:
            self.cleaned_data["told_persons"] = total.value
        elif told > total.value:
            self.add_error("told_persons", f"連絡した人数は、対象の人数（{total.words}）以下にしてください。")

    def telling(self) -> dict[str, Any] | None:
        """Return the values for a `Telling` row, which logs the contact with the affected persons; None if there was
        none.

        Only an explanation, not a mere apology, counts as the notice that the law may require.
        """
        given = self.cleaned_data
        if not given["persons_told"]:
            return None
        return {
            "audience": Audience.PERSONS,
            "means": given["told_means"],
            "told_on": given["told_on"],
            "made_by": given["told_by"],
            "persons": given["told_persons"],
            "reach": Reach.OWED if given["persons_told"] == _EXPLAINED else "",
        }
