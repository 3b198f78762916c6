"""Forms whose fields are the arguments of one service, and the widgets that all apps use."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.urls import reverse_lazy

from common.formfields import WholeDateField
from common.forms import WardForm
from common.tables.characters import lost_in_cp932
from common.validators import reason_text

ECHO = {"data-date-echo": reverse_lazy("date_echo"), "class": "w-date"}


def area(rows: int) -> forms.Textarea:
    """A box for several lines."""
    return forms.Textarea(attrs={"rows": rows, "class": "in-t"})


class StepForm(WardForm):
    """A form for one service; by itself that of a step which asks nothing."""

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return dict(self.cleaned_data)


class MoveDueForm(StepForm):
    """回答期限の変更, also when what was closed goes on."""

    due_on = WholeDateField(label="新しい回答期限", widget=forms.TextInput(attrs=ECHO))
    reason = forms.CharField(label="理由", widget=area(3), validators=[reason_text])


@dataclass(frozen=True)
class Section:
    """入力らんの節: boxes under a heading that can be folded away."""

    heading: str
    fields: list[BoundField]
    is_open: bool


class CaseForm(StepForm):
    """A form in two columns, with sections that fold away and a note on characters that CP932 lacks."""

    # Heading and boxes of what is folded away; the other boxes stand above.
    SECTIONS: tuple[tuple[str, tuple[str, ...]], ...] = ()
    opens_all = False

    @property
    def lost_characters(self) -> list[str]:
        """CP932にない文字 of what the boxes hold: they are kept here, a CP932 file shows 〓 in their place."""
        values = [self[name].value() for name in self.fields]
        return lost_in_cp932(value for value in values if isinstance(value, str))

    @property
    def first_fields(self) -> list[BoundField]:
        """The boxes that are always in view."""
        folded = {name for _, names in self.SECTIONS for name in names}
        return [field for field in self.visible_fields() if field.name not in folded]

    @property
    def sections(self) -> list[Section]:
        """What is folded away; open where something is wrong."""
        found = []
        for heading, names in self.SECTIONS:
            fields = [self[name] for name in names if name in self.fields]
            if fields:
                found.append(Section(heading, fields, self.opens_all or any(field.errors for field in fields)))
        return found


class ReasonForm(CaseForm):
    """理由を書く操作."""

    reason = forms.CharField(label="理由", widget=area(3), validators=[reason_text])
