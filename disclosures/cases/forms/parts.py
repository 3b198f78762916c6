"""入力らんの部品 that the forms of several steps share."""

from datetime import date, timedelta
from typing import Any

from django import forms

from common.formfields import WholeDateField
from common.validators import reason_text
from common.wareki import format_date
from disclosures.deadlines.office_days import OfficeDays
from disclosures.decisions.services.documents import grounds_of
from disclosures.models import DisclosureRequest, Phrase
from web.forms import ECHO, CaseForm, area


def day_box(label: str, **given: Any) -> WholeDateField:
    """A day that says what was understood."""
    return WholeDateField(label=label, widget=forms.TextInput(attrs=ECHO), **given)


def text_box(label: str, rows: int = 3, **given: Any) -> forms.CharField:
    """A text of several lines that is kept encrypted."""
    return forms.CharField(label=label, widget=area(rows), validators=[reason_text], **given)


def suggest_due(field: forms.Field, days: int, *, on: date, decide_by: date | None) -> None:
    """Default a reply's due date to `days` from now, but leave half the time to the decision for the decision."""
    office = OfficeDays()
    day = office.open_day(on + timedelta(days=days))
    if decide_by is not None:
        field.help_text = f"決定の期限は{format_date(decide_by, 'weekday')}です。"
        day = max(on, min(day, on + (decide_by - on) // 2))
        while day > on and office.is_closed(day):
            day -= timedelta(days=1)
    field.initial = day


def phrases_of(case: DisclosureRequest) -> list[Phrase]:
    """理由の文例 for the grounds of a request, in the order of the grounds."""
    rows = Phrase.objects.as_of(case.received_on).filter(ground__in=grounds_of(case)).select_related("ground")
    return list(rows.order_by("ground__position", "position", "pk"))


class DayForm(CaseForm):
    """一つの日付: a step of which only the day is asked, under the name that its service takes."""

    def __init__(self, *args: Any, name: str, label: str, on: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields[name] = day_box(label, initial=on)


class RemovalForm(CaseForm):
    """取消しの理由; it stays in the trail as it is."""

    reason = forms.CharField(
        label="取消しの理由",
        widget=area(3),
        validators=[reason_text],
        help_text="変更履歴に残ります。氏名、住所、文書の件名は入力しないでください。",
    )
