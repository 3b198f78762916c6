"""決定のあとの入力らん: third parties, the execution with its fee, and who is told of a correction."""

from datetime import date
from typing import Any

from django import forms
from django.core import signing
from django.core.exceptions import ValidationError
from django.utils import timezone

from common.validators import long_text
from disclosures.appeals.stays import is_contested
from disclosures.cases.forms.parts import amount_box, suggest_due
from disclosures.deadlines.forms.terms import sending_field
from disclosures.decisions.services.documents import undecided
from disclosures.execution.forms.documents import DocumentsMixin
from disclosures.execution.recipients import Recipient, recipients_of
from disclosures.execution.services.executing import CONTESTED, EXECUTION_FIELDS
from disclosures.models import DisclosureRequest, Method, Outcome, SpecialBasis
from disclosures.redaction.check_forms import RedactionForm
from disclosures.redaction.copies import FitCopy, UnfitCopy, fit_copy
from dispatches.models import POSTAL_WAYS
from files.errors import FileRefused
from files.redaction.findings import Finding
from web.forms import CaseForm, day_box, text_box

MOST_PAGES = 100  # what can be examined while somebody waits
POSTING = ("写しを送付したとき", ("way", "tracking_number"))
_DAYS_TO_OBJECT = 14
_LONGEST_NAME = 200
_NAMES_HELP = "1行に1件ずつ入力します。個人の氏名は入力しないでください。"


class AskThirdPartyForm(CaseForm):
    """第三者への意見照会."""

    document = forms.ChoiceField(label="対象文書", required=False, choices=[])
    name = forms.CharField(label="氏名または名称", max_length=200)
    address = forms.CharField(label="住所または所在地", max_length=400, required=False)
    sends_later = sending_field()
    asked_on = day_box("照会した日")
    due_on = day_box("意見書の提出期限")
    basis = forms.ChoiceField(
        label="開示しようとする根拠",
        required=False,
        choices=[("", "該当しない（任意の照会、法第86条第1項）"), *SpecialBasis.choices],
        help_text="これらの根拠で開示するときは、意見照会が必須です（法第86条第2項）。",
    )
    basis_reason = text_box("その根拠に該当する理由", 2, required=False)
    needed = frozenset({"sends_later"})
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


class AddressForm(CaseForm):
    """住所の訂正 of a third party or of a party to an appeal."""

    address = forms.CharField(label="住所または所在地", max_length=400)


class RemedyForm(CaseForm):
    """訂正・利用停止の実施."""

    day = day_box("実施した日", required=False, help_text="誤って登録したときは、空欄にして保存します。")


class AnswerThirdPartyForm(CaseForm):
    """第三者の意見."""

    answered_on = day_box("意見書の届いた日", initial=timezone.localdate)
    opposes = forms.TypedChoiceField(
        label="反対の有無",
        choices=[("no", "反対しない"), ("yes", "反対する")],
        coerce=lambda value: value == "yes",
        widget=forms.RadioSelect,
    )
    opinion = text_box("意見", required=False)


class ExecuteDisclosureForm(DocumentsMixin, RedactionForm, CaseForm):
    """開示の実施; a copy that leaves as a file is examined before anything is saved, one on paper if it is chosen.

    A browser sends no file twice by itself: of a copy found fit `examined` carries the signed digest, so that nobody
    has to choose it again when another box is refused.
    """

    method = forms.ChoiceField(label="実施の方法", choices=Method, widget=forms.RadioSelect)
    applied_on = day_box("申出のあった日", required=False)
    is_late_excused = forms.BooleanField(label="申出が期限後となったことに正当な理由がある", required=False)
    executed_on = day_box("実施した日")
    sheets = amount_box("写しの枚数", 99_999, required=False)
    fee = amount_box("費用（円）", required=False)
    waived = amount_box("減免した額（円）", required=False)
    paid_on = day_box("費用の受領日", required=False)
    way = forms.ChoiceField(label="送付の方法", required=False, choices={"": "選択しない", **POSTAL_WAYS})
    tracking_number = forms.CharField(label="追跡番号", required=False, max_length=40)
    examined = forms.CharField(required=False, widget=forms.HiddenInput)
    despite_appeal = forms.BooleanField(
        label="執行停止はないことを確認し、審理中に実施する", required=False, help_text=CONTESTED
    )
    is_asked = forms.BooleanField(widget=forms.HiddenInput, required=False, initial=True)  # a released POST lacks it
    SECTIONS = (
        POSTING,
        ("申出が期限後のとき", ("is_late_excused",)),
        ("減免したとき（「費用」は減免後の額）", ("waived",)),
    )
    field_order = ("method", "applied_on", "executed_on", "is_late_excused", "sheets", "fee", "paid_on", "file")
    optional_notes = {
        "file": "電子データの提供のときは必須。紙で交付するときも検査できます",
        "fee": "ないときは空欄",
        "despite_appeal": "実施するときは必須",
        "paid_on": "後で登録できます",
    }

    def __init__(self, *args: Any, outcome: Outcome, on: date, actor: Any = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.offer_copies(outcome, actor)
        self.offer_documents(outcome, on)
        self._salt = f"disclosures.examined-copy.{outcome.pk}"
        self.findings: list[Finding] = []
        self.fields["file"].required = False
        self.fields["executed_on"].initial = on
        self.fields["method"].initial = outcome.case.wished_method
        if is_contested(outcome):
            self.order_fields(["despite_appeal"])
        else:
            del self.fields["despite_appeal"]

    def clean_file(self) -> FitCopy | None:
        """The copy once it has been found fit; what was found stands in `findings`."""
        upload = super().clean_file() if self.cleaned_data["file"] else None
        if upload is None:
            return self._examined_before()
        try:
            copy = fit_copy(upload.name, upload.read(), MOST_PAGES)
        except UnfitCopy as refusal:
            self.findings = list(refusal.findings)
            raise ValidationError(str(refusal)) from refusal
        except FileRefused as refusal:
            raise ValidationError(str(refusal)) from refusal
        self.data = self.data.copy()
        self.data["examined"] = signing.dumps(copy.digest, salt=self._salt)
        self._tell_examined()
        return copy

    def _examined_before(self) -> FitCopy | None:
        try:
            copy = FitCopy(signing.loads(self.data.get("examined", ""), salt=self._salt))
        except signing.BadSignature:
            return None
        self._tell_examined()
        return copy

    def _tell_examined(self) -> None:
        self["file"].help_text = "検査済みのPDFがあります。差し替える場合のみ選択してください。"

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data | {"fee": self.cleaned_data["fee"] or 0} | self.prepared_values()
        values = {name: given[name] for name in EXECUTION_FIELDS}
        arguments = {"values": values, "copy": given["file"], "is_late_excused": given["is_late_excused"]}
        arguments["despite_appeal"] = given.get("despite_appeal", False) if given["is_asked"] else None
        return arguments | {name: given[name] for name in POSTING[1]} | self.chosen_documents()


class ListRecipientsForm(CaseForm):
    """訂正した情報の提供先: those that the registers name, and others by hand."""

    chosen = forms.MultipleChoiceField(
        label="外部提供と電算結合の相手方", required=False, widget=forms.CheckboxSelectMultiple, choices=[]
    )
    names = text_box("その他の提供先", required=False, validators=[long_text], help_text=_NAMES_HELP)
    none_reason = text_box(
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


class TellRecipientForm(CaseForm):
    """提供先への通知: the day, or why none is needed."""

    notified_on = day_box("通知した日", required=False)
    needless_reason = text_box("通知しない理由", required=False, help_text="通知しない場合のみ入力します。")
    optional_notes = {"notified_on": "いずれか一方", "needless_reason": "いずれか一方"}
