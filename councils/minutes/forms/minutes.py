"""会議要録の入力らん."""

from typing import Any

from django import forms

from councils.keeping import LIMIT
from councils.minutes.closed_item_warnings import misplaced_speech_warning
from councils.minutes.drafting import ward_side_of
from councils.minutes.forms.attending_officials import SpeakerFieldsForm
from councils.minutes.services.minutes import lacks_ward_side, needs_reason
from councils.models import AgendaItem, Minutes
from nerima_core.common.explicit_answers import question
from nerima_core.common.forms import ProjectForm
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text, reason_text
from nerima_core.files.kinds import MEGABYTE
from nerima_core.web.forms import OptimisticLockForm, textarea_field, textarea_widget

SPEAKERS = ["委員", "会長", "副会長"]
_NOWHERE = "nowhere"
_ELSEWHERE = "elsewhere"


class AddUtteranceForm(OptimisticLockForm):
    """発言の追加: by whom, what, about which item."""

    lock = None  # type: ignore[assignment]
    speaker = forms.CharField(
        label="発言者",
        max_length=60,
        widget=forms.TextInput(attrs={"list": "speakers", "autocomplete": "off"}),
        help_text=localize_lazy("委員は「委員」、区側は職名を入力します。"),
    )
    text = forms.CharField(label="発言", widget=textarea_widget(12), validators=[long_text])
    item = forms.ModelChoiceField(
        label="議題", queryset=AgendaItem.objects.none(), required=False, empty_label="議題なし"
    )
    remark = forms.CharField(
        label="注記（印刷しない）", required=False, max_length=300, help_text="言い間違いなど、本文を修正せずに残す事項"
    )

    def __init__(self, *args: Any, minutes: Minutes, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["item"].queryset = minutes.meeting.items.filter(is_removed=False)
        self.speakers = [*SPEAKERS, *ward_side_of(minutes.meeting)]


class SettleMinutesForm(SpeakerFieldsForm):
    """確定: the 区側 where it is missing, a reason where open marks stay, and the check of a silent closed item."""

    def __init__(self, *args: Any, minutes: Minutes, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if warning := misplaced_speech_warning(minutes):
            choices = [(_NOWHERE, "他の箇所に入っていない"), (_ELSEWHERE, "他の箇所に入っている")]
            self.fields["closed_speech"] = question("非公開の議題の発言", choices, help_text=warning)
        if lacks_ward_side(minutes):
            self.fields["titles"] = textarea_field(
                localize_lazy("区側の出席者"), rows=2, required=False, help_text="職名を「、」で区切ります。"
            )
            if not minutes.imported_from_id:
                self.add_attendee_suggestions(minutes.meeting, list(minutes.meeting.items.filter(is_removed=False)), [])
                if not self.offered:
                    del self.fields["attending"]
        if needs_reason(minutes) or "reason" in self.data:  # what was typed stays if the marks have gone meanwhile
            self.fields["reason"] = textarea_field("このまま確定する理由", required=False)
            self.needed |= {"reason"}

    def clean(self) -> dict[str, Any]:
        if self.cleaned_data.get("closed_speech") == _ELSEWHERE:
            self.add_error(
                "closed_speech", "このままでは公開されます。会議要録に戻り、その発言の議題を選択し直してください。"
            )
        self.clean_speakers("titles")
        return self.cleaned_data

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {
            "reason": self.cleaned_data.get("reason", ""),
            "ward_side": self.titles,
            "closed_speech_checked": self.cleaned_data.get("closed_speech") == _NOWHERE,
        }


class ReturnMinutesForm(ProjectForm):
    """差戻しの理由."""

    reason = forms.CharField(label="差戻しの理由", widget=textarea_widget(3), validators=[reason_text])


class MinutesFileForm(ProjectForm):
    """取り込む会議要録."""

    file = forms.FileField(
        label="会議要録のファイル",
        widget=forms.FileInput(attrs={"accept": ".docx,.txt", "data-limit": LIMIT}),
        help_text=f"Word文書（.docx）またはテキスト（.txt）。1回の会議ごとに、{LIMIT // MEGABYTE}MBまで。",
        error_messages={"empty": "ファイルが空です。"},
    )
