"""Forms for publishing and withdrawing an annual report's errata (正誤表)."""

from collections.abc import Sequence
from hashlib import sha256
from typing import Any

from django import forms

from nerima_core.common.validators import reason_text
from nerima_core.history.conflicts import Difference
from nerima_core.web.forms import ReasonForm, StepForm, textarea_field, textarea_widget
from nerima_privacy.reports.models import Erratum

_TYPED = ("place", "wrong", "right")


def _choices(label: str, lines: dict[str, Difference], *, required: bool) -> forms.MultipleChoiceField:
    return forms.MultipleChoiceField(
        label=label,
        required=required,
        choices=[(key, f"{one.label}　誤：{one.before}　正：{one.after}") for key, one in lines.items()],
        widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"}),
    )


class PublishErrataForm(StepForm):
    chosen = forms.Field()
    place = forms.CharField(
        label="箇所", required=False, max_length=200, help_text="本文の誤記など、記録との相違にない誤りを入力します。"
    )
    wrong = forms.CharField(label="誤", required=False, widget=textarea_widget(2), validators=[reason_text])
    right = forms.CharField(label="正", required=False, widget=textarea_widget(2), validators=[reason_text])
    note = textarea_field("説明", rows=2, required=False, help_text="今回の各行に掲載します。")

    def __init__(self, *args: Any, differences: Sequence[Difference], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # Each key is a hash of the exact text, so that nothing is published that the user has not seen.
        self.lines = {sha256(repr(one).encode()).hexdigest()[:16]: one for one in differences}
        self.fields["chosen"] = _choices("掲載する相違", self.lines, required=False)
        if not self.lines and not self["chosen"].data:
            del self.fields["chosen"]

    def clean(self) -> None:
        if any(self.cleaned_data.get(name) for name in _TYPED):
            for name in _TYPED:
                if self.cleaned_data.get(name) == "":
                    self.add_error(name, "箇所、誤および正は、すべて入力してください。ない場合は「（なし）」とします。")

    def arguments(self) -> dict[str, Any]:
        given = self.cleaned_data
        typed = [Difference(*("\n".join(given[name].splitlines()) for name in _TYPED))] if given["place"] else []
        return {"chosen": [self.lines[key] for key in given.get("chosen", ())], "typed": typed, "note": given["note"]}


class WithdrawErrataForm(StepForm):
    rows = forms.Field()
    reason = ReasonForm.base_fields["reason"]

    def __init__(self, *args: Any, standing: Sequence[Erratum], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.standing = {str(row.pk): row for row in standing}
        lines = {key: row.difference for key, row in self.standing.items()}
        self.fields["rows"] = _choices("取り消す行", lines, required=True)

    def arguments(self) -> dict[str, Any]:
        return self.cleaned_data | {"rows": [self.standing[key] for key in self.cleaned_data["rows"]]}
