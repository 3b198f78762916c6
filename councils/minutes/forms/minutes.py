"""会議要録の入力らん."""

from typing import Any

from django import forms

from common.forms import WardForm, WardModelForm
from common.municipality import localize_lazy
from common.validators import long_text, reason_text
from councils.keeping import LIMIT
from councils.minutes.forms.ward_side import SpeakerFieldsForm
from councils.minutes.services.minutes import HEADINGS, lacks_ward_side, needs_reason
from councils.models import AgendaItem, Minutes
from files.kinds import MEGABYTE
from web.forms import RowForm, area, text_box, token_field

SPEAKERS = ["委員", "会長", "副会長"]


class HeadingsForm(WardModelForm):
    """会議要録の見出し."""

    lock = forms.IntegerField(widget=forms.HiddenInput)

    class Meta:
        model = Minutes
        fields = [*HEADINGS]
        widgets = {"members": area(4), "ward_side": area(3)}

    @classmethod
    def of(cls, minutes: Minutes) -> dict[str, Any]:
        """What the boxes show."""
        return {name: getattr(minutes, name) for name in (*HEADINGS, "lock")}

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data.copy()
        return {"lock": given.pop("lock"), "values": given}


class UtteranceForm(RowForm):
    """発言: by whom, what, about which item."""

    speaker = forms.CharField(
        label="発言者",
        max_length=60,
        widget=forms.TextInput(attrs={"list": "speakers", "autocomplete": "off"}),
        help_text=localize_lazy("委員は「委員」、区側は職名を入力します。"),
    )
    text = forms.CharField(label="発言", widget=area(12), validators=[long_text])
    item = forms.ModelChoiceField(
        label="議題", queryset=AgendaItem.objects.none(), required=False, empty_label="議題なし"
    )
    remark = forms.CharField(
        label="注記（印刷しない）", required=False, max_length=300, help_text="言い間違いなど、本文を修正せずに残す事項"
    )

    def __init__(self, *args: Any, minutes: Minutes, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["item"].queryset = minutes.meeting.items.filter(is_removed=False)
        titles = minutes.meeting.ward_attendees.filter(is_removed=False).values_list("title", flat=True)
        self.speakers = [*SPEAKERS, *titles]


class AddUtteranceForm(UtteranceForm):
    """発言の追加."""

    lock = None  # type: ignore[assignment]
    token = token_field()


class SettleMinutesForm(SpeakerFieldsForm):
    """確定: the 区側 where it is missing, and a reason where open marks stay."""

    def __init__(self, *args: Any, minutes: Minutes, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if lacks_ward_side(minutes):
            self.fields["titles"] = text_box(
                localize_lazy("区側の出席者"), rows=2, required=False, help_text="職名を「、」で区切ります。"
            )
            if not minutes.imported_from_id:
                self.add_offers(minutes.meeting, list(minutes.meeting.items.filter(is_removed=False)), [])
                if not self.offered:
                    del self.fields["attending"]
        if needs_reason(minutes) or "reason" in self.data:
            self.fields["reason"] = text_box("このまま確定する理由", required=False)
            self.needed |= {"reason"}

    def clean(self) -> dict[str, Any]:
        self.clean_speakers("titles")
        return self.cleaned_data

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {"reason": self.cleaned_data.get("reason", ""), "ward_side": self.titles}


class ReturnMinutesForm(WardForm):
    """差戻しの理由."""

    reason = forms.CharField(label="差戻しの理由", widget=area(3), validators=[reason_text])


class MinutesFileForm(WardForm):
    """取り込む会議要録."""

    file = forms.FileField(
        label="会議要録のファイル",
        widget=forms.FileInput(attrs={"accept": ".docx,.txt", "data-limit": LIMIT}),
        help_text=f"Word文書（.docx）またはテキスト（.txt）。1回の会議ごとに、{LIMIT // MEGABYTE}MBまで。",
        error_messages={"empty": "ファイルが空です。"},
    )
