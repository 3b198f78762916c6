"""横展開の入力らん: whom the office asks what until when, and an answer."""

from datetime import timedelta
from typing import Any

from django import forms
from django.utils import timezone

from incidents.models import Incident, SpreadReply
from incidents.spreading.addressees import Whom, others_at_company, others_on, partners_on, units_of
from incidents.spreading.spread_drafts import draft
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text
from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.organization import features
from nerima_core.organization.models import User
from nerima_core.web.forms import TwoColumnForm, TwoColumnLockForm, date_field, textarea_field

DAYS_TO_ANSWER = 14
_LONGEST = 200  # characters of a name


class OpenSpreadForm(TwoColumnForm):
    """横展開の照会."""

    title = forms.CharField(label="件名", max_length=200)
    text = textarea_field(
        "本文",
        12,
        validators=[long_text],
        help_text="すべての照会先に表示されます。個人の氏名、学校や施設の名称は入力しないでください。",
    )
    due_on = date_field("回答期限")
    departments = forms.MultipleChoiceField(required=False, widget=forms.CheckboxSelectMultiple, choices=[])
    all_departments = forms.BooleanField(
        label="すべての課", required=False, help_text="事故を報告した課と、照会する課は除きます。"
    )
    units = forms.MultipleChoiceField(
        label="部単位で選択", required=False, widget=forms.CheckboxSelectMultiple, choices=[]
    )
    all_partners = forms.BooleanField(label="外部委託の相手方すべて", required=False)
    names = textarea_field(
        "その他の照会先",
        4,
        required=False,
        validators=[long_text],
        help_text=localize_lazy(
            "学校、相手方などを1行に1つ。課と相手方は、台帳と同じ名称で入力すると関連付けられます。"
            "課以外の回答は、情報公開課が入力します。"
        ),
    )

    def __init__(self, *args: Any, incident: Incident, user: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        today = timezone.localdate()
        sections = others_on(incident, today)
        self.fields["all_departments"].label = f"すべての課（{len(sections):,}課）"
        self.fields["all_partners"].label = f"効力のある外部委託の相手方すべて（{len(partners_on(today)):,}者）"
        company, at_stake = others_at_company(incident, user, today)
        self.fields["departments"].label = f"{company}に個人情報の取扱いがある課"
        self.fields["departments"].choices = [(str(department.pk), department.full_name) for department in at_stake]
        if not at_stake:
            del self.fields["departments"]
        if not features.is_on("outsourcings"):
            del self.fields["all_partners"]
        self.fields["units"].choices = [(str(unit.pk), words) for unit, words in units_of(sections)]
        self.fields["due_on"].initial = working_day_on_or_after(today + timedelta(days=DAYS_TO_ANSWER))
        if not self.is_bound:
            self.fields["title"].initial, self.fields["text"].initial = draft(incident)

    def clean_names(self) -> list[str]:
        """The names, each once."""
        lines = [" ".join(line.split()) for line in self.cleaned_data["names"].splitlines()]
        if too_long := [line for line in lines if len(line) > _LONGEST]:
            raise forms.ValidationError(f"名称は{_LONGEST}文字以内で入力してください（「{too_long[0][:20]}…」）。")
        return list(dict.fromkeys(filter(None, lines)))

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        whom = Whom(
            all_departments=given["all_departments"],
            units={int(unit) for unit in given["units"]},
            departments={int(key) for key in given.get("departments", ())},
            all_partners=given.get("all_partners", False),
            names=given["names"],
        )
        return {name: given[name] for name in ("title", "text", "due_on")} | {"whom": whom}


class AnswerSpreadForm(TwoColumnLockForm):
    """横展開への回答 by a department."""

    reply = forms.ChoiceField(label="同様の事態", choices=SpreadReply, widget=forms.RadioSelect)
    note = textarea_field(
        "確認内容",
        5,
        required=False,
        help_text="「あり」のときは、いつ、どの業務で、何件・何人分かを入力します。氏名は入力しないでください。",
    )
    optional_notes = {"note": "「あり」のときは必須"}

    def clean(self) -> dict[str, Any]:
        """「あり」 needs a word."""
        given = self.cleaned_data
        if given.get("reply") == SpreadReply.FOUND and given.get("note") == "":
            self.add_error("note", "「あり」のときは、確認内容を入力してください。")
        return given


class EnterSpreadAnswerForm(AnswerSpreadForm):
    """回答の入力 by the office; an answer that was entered by mistake can be taken back."""

    reply = forms.ChoiceField(
        label="同様の事態",
        choices=[*SpreadReply.choices, ("", "未回答")],
        required=False,
        widget=forms.RadioSelect,
    )
    answered_on = date_field("回答日", required=False)
    field_order = ("reply", "note", "answered_on")
    optional_notes = AnswerSpreadForm.optional_notes | {"reply": "", "answered_on": "空欄の場合は本日"}
