"""決定のあとの入力らん: third parties, the execution with its fee, and who is told of a correction."""

from datetime import date
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from disclosures.cases.forms.parts import suggest_due
from disclosures.deadlines.forms.terms import sending_field
from disclosures.decisions.services.documents import undecided
from disclosures.execution.recipients import Recipient, recipients_of
from disclosures.models import DisclosureRequest, SpecialBasis
from nerima_core.common.validators import long_text
from nerima_core.web.forms import TwoColumnForm, date_field, textarea_field

_DAYS_TO_OBJECT = 14
_LONGEST_NAME = 200
_NAMES_HELP = "1行に1件ずつ入力します。個人の氏名は入力しないでください。"


class AskThirdPartyForm(TwoColumnForm):
    """第三者への意見照会."""

    document = forms.ChoiceField(label="対象文書", required=False, choices=[])
    name = forms.CharField(label="氏名または名称", max_length=200)
    address = forms.CharField(label="住所または所在地", max_length=400, required=False)
    sends_later = sending_field()
    asked_on = date_field("照会した日")
    due_on = date_field("意見書の提出期限")
    basis = forms.ChoiceField(
        label="開示しようとする根拠",
        required=False,
        choices=[("", "該当しない（任意の照会、法第86条第1項）"), *SpecialBasis.choices],
        help_text="これらの根拠で開示するときは、意見照会が必須です（法第86条第2項）。",
    )
    basis_reason = textarea_field("その根拠に該当する理由", 2, required=False)
    optional_notes = {"basis_reason": "根拠を選択したときは必須"}

    def __init__(self, *args: Any, case: DisclosureRequest, on: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.documents = {str(row.pk): row for row in undecided(case)}
        titles = [(key, row.opened("title")) for key, row in self.documents.items()]
        self.fields["document"].choices = [("", "すべての文書"), *titles]
        self.fields["asked_on"].initial = on
        suggest_due(self.fields["due_on"], _DAYS_TO_OBJECT, on=on, decide_by=case.due_on)

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return self.cleaned_data | {"document": self.documents.get(self.cleaned_data["document"])}


class AddressForm(TwoColumnForm):
    """住所の訂正 of a third party or of a party to an appeal."""

    address = forms.CharField(label="住所または所在地", max_length=400)


class RemedyForm(TwoColumnForm):
    """訂正・利用停止の実施."""

    day = date_field("実施した日", required=False, help_text="誤って登録したときは、空欄にして登録します。")


class AnswerThirdPartyForm(TwoColumnForm):
    """第三者の意見."""

    answered_on = date_field("意見書の届いた日", initial=timezone.localdate)
    opposes = forms.TypedChoiceField(
        label="反対の有無",
        choices=[("no", "反対しない"), ("yes", "反対する")],
        coerce=lambda value: value == "yes",
        widget=forms.RadioSelect,
    )
    opinion = textarea_field("意見", required=False)


class ListRecipientsForm(TwoColumnForm):
    """訂正した情報の提供先: those that the registers name, and others by hand."""

    chosen = forms.MultipleChoiceField(
        label="外部提供と電算結合の相手方", required=False, widget=forms.CheckboxSelectMultiple, choices=[]
    )
    names = textarea_field("その他の提供先", required=False, validators=[long_text], help_text=_NAMES_HELP)
    none_reason = textarea_field(
        "提供先がない場合の理由", required=False, help_text="例：外部に提供していない業務の記録のため。"
    )

    def __init__(self, *args: Any, case: DisclosureRequest, day: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.known = {one.key: one for one in recipients_of(case, day)}
        if self.known:
            self.fields["chosen"].choices = [(key, one.words) for key, one in self.known.items()]
            self.fields[
                "chosen"
            ].help_text = "保有する課の記録にある相手方です。訂正した情報を実際に提供した先のみ選択します。"
        else:
            del self.fields["chosen"]
            self.fields["names"].label = "提供先"
            self.fields["names"].help_text = f"外部提供と電算結合の記録に、相手方はありません。{_NAMES_HELP}"

    def clean_names(self) -> list[str]:
        """The names, each once."""
        lines = [" ".join(line.split()) for line in self.cleaned_data["names"].splitlines()]
        if any(len(line) > _LONGEST_NAME for line in lines):
            raise ValidationError(f"名称は{_LONGEST_NAME}文字以内で入力してください。")
        return list(dict.fromkeys(filter(None, lines)))

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        chosen = [self.known[key] for key in self.cleaned_data.get("chosen", [])]
        named = map(Recipient, self.cleaned_data["names"])
        return {"recipients": [*chosen, *named], "none_reason": self.cleaned_data["none_reason"]}


class TellRecipientForm(TwoColumnForm):
    """提供先への通知: the day, or why none is needed."""

    notified_on = date_field("通知した日", required=False)
    needless_reason = textarea_field("通知しない理由", required=False, help_text="通知しない場合のみ入力します。")
    optional_notes = {"notified_on": "いずれか一方", "needless_reason": "いずれか一方"}
