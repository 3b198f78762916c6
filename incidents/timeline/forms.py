"""経緯の入力らん."""

from typing import Any

from django import forms

from incidents.cases.forms.facts import IS_REPORTED, day_box
from incidents.models import Incident, TimelineEvent
from incidents.public_explanation.rewording_field import add_rewording_checkbox
from incidents.timeline.chronicle import last_day
from incidents.timeline.chronicle_reading import LONGEST_TIME, Line, Told, is_time, read
from incidents.timeline.services import EVENT_FIELDS
from nerima_core.common.validators import long_text
from nerima_core.web.forms import TwoColumnForm, textarea_field


class EnterLinesForm(TwoColumnForm):
    """経緯を追加: 「日付 時刻 内容」, a line each."""

    lines = textarea_field(
        "経緯",
        5,
        validators=[long_text],
        help_text="1行に「日付 時刻 内容」。例：R3.11.30 午後4時40分 保護者から連絡。"
        "日付のない行は上の行と同じ日、年のない日付は事故に最も近い日になります。"
        f"{IS_REPORTED}職員は「保育士Ａ」のように入力します。",
    )
    told: Told

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.incident = incident

    def clean_lines(self) -> list[Line]:
        """The lines as read; what is wrong with each of them."""
        since = self.incident.occurred_on
        self.told = read(self.cleaned_data["lines"], last_day(self.incident, since), since=since)
        if self.told.faults:
            raise forms.ValidationError(list(self.told.faults))
        return list(self.told.lines)


class EditEventForm(TwoColumnForm):
    """経緯の編集."""

    VALUES = EVENT_FIELDS

    day = day_box("年月日", required=True)
    time = forms.CharField(
        label="時刻",
        required=False,
        max_length=LONGEST_TIME,
        help_text="例：午後4時40分～午後6時、午後7時30分頃から翌日",
    )
    text = textarea_field("内容", 4, help_text=f"{IS_REPORTED}職員は「保育士Ａ」のように入力します。")
    is_key = forms.BooleanField(label="重要", required=False)

    def __init__(self, *args: Any, event: TimelineEvent, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        add_rewording_checkbox(self, event.incident, "内容", after="text")

    def clean_time(self) -> str:
        """A time of a day."""
        time: str = self.cleaned_data["time"]
        if not is_time(time):
            raise forms.ValidationError(f"「{time}」という時刻はありません。")
        return time

    @classmethod
    def of(cls, event: TimelineEvent) -> dict[str, Any]:
        """What the boxes show."""
        return {name: getattr(event, name) for name in EVENT_FIELDS}
