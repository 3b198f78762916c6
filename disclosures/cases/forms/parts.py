"""入力らんの部品 that the forms of several steps share."""

from datetime import date, timedelta
from typing import Any

from django import forms

from disclosures.cases import prefetches
from disclosures.deadlines.office_days import OfficeDays
from disclosures.decisions.services.documents import grounds_of
from disclosures.models import DisclosureRequest, Phrase
from nerima_core.common.wareki import format_date
from nerima_core.web.forms import TwoColumnForm, date_field, textarea_field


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
    return prefetches.cached_read(case, "phrases", lambda: list(rows.order_by("ground__position", "position", "pk")))


def amount_box(label: str, most: int = 9_999_999, **options: Any) -> forms.IntegerField:
    """A short box for yen or sheets, beside others."""
    box = forms.NumberInput(attrs={"class": "w-date"})
    return forms.IntegerField(label=label, min_value=0, max_value=most, widget=box, **options)


class DayForm(TwoColumnForm):
    """一つの日付: a step of which only the day is asked, under the name that its service takes."""

    def __init__(self, *args: Any, name: str, label: str, on: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields[name] = date_field(label, initial=on)


class RemovalForm(TwoColumnForm):
    """取消しの理由; auditors read it in the trail."""

    reason = textarea_field(
        "取消しの理由", help_text="変更履歴に残ります。氏名、住所、文書の件名は入力しないでください。"
    )


class RemoveActForm(RemovalForm):
    """Ask whether an act that counts as notified is a mistake."""

    is_false_entry = forms.BooleanField(label="この手続は、誤って登録または通知したものである", required=False)
    field_order = ("is_false_entry",)
    optional_notes = {"is_false_entry": "通知済みのため、取り消すときは必須"}
    refusal = "通知済みの手続は、誤りのときのみ取り消せます。相手方には、取消しは通知されません。"

    def __init__(self, *args: Any, is_unsent: bool | None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if is_unsent:
            del self.fields["is_false_entry"]

    def clean_is_false_entry(self) -> bool:
        if not self.cleaned_data["is_false_entry"]:
            raise forms.ValidationError(self.refusal)
        return True

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {"reason": self.cleaned_data["reason"]}
