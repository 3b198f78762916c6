"""The forms with which a person decides on a file's findings."""

from django import forms

from nerima_core.common.forms import ProjectForm
from nerima_core.common.validators import reason_text
from nerima_core.files.gate.models import Clearance
from nerima_core.files.models import FileInspection

_HOLD = "hold"
_TEXT_AREA = forms.Textarea(attrs={"rows": 3, "class": "in-t"})


class ClearanceForm(ProjectForm):
    """A form for deciding how a file with hidden content may be used.

    Nothing is preselected, as a person must decide.
    """

    clearance = forms.ChoiceField(label="取扱い", widget=forms.RadioSelect)
    reason = forms.CharField(label="理由", required=False, widget=_TEXT_AREA, validators=[reason_text])

    def offer(self, inspection: FileInspection) -> None:
        """Limit `clearance`, the choice of how the file may be used, to what its hidden-content check allows.

        If a decision or a provisional handling is in force, withholding the file is offered too.
        """
        choices = [(choice.value, choice.label) for choice in inspection.possible_clearances]
        if inspection.handling:
            choices.append((_HOLD, "配布・公表を保留"))
        if Clearance.AS_IS in inspection.possible_clearances:
            self.optional_notes = {"reason": "そのまま使用するときは必須"}
        field = self.fields["clearance"]
        assert isinstance(field, forms.ChoiceField)  # noqa: S101
        field.choices = choices

    def clean_clearance(self) -> str:
        """Return the chosen way to use the file, or "" for withholding it, which is what the service expects."""
        chosen: str = self.cleaned_data["clearance"]
        return "" if chosen == _HOLD else chosen


class ConclusionForm(ProjectForm):
    """A form for the privacy office's conclusion on files that were sent out with hidden content."""

    conclusion = forms.CharField(
        label="確認の結果",
        widget=_TEXT_AREA,
        validators=[reason_text],
        help_text="ファイルごとに、漏えいに当たるかどうかと対応を入力します。氏名は入力しないでください。",
    )
