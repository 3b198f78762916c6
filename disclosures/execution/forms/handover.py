"""The form that records a disclosure (開示の実施) at the counter, by post or online. Known values are collapsed."""

from datetime import date
from typing import Any, NamedTuple, cast

from django import forms
from django.core import signing
from django.core.exceptions import ValidationError
from django.forms.boundfield import BoundField
from django.http import QueryDict

from disclosures.appeals.stays import is_contested
from disclosures.cases.forms.parts import amount_box
from disclosures.execution.copy_prices import Quantity
from disclosures.execution.forms.documents import DocumentsMixin
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.execution.services.executing import CONTESTED, EXECUTION_FIELDS, NEEDS_IDENTITY
from disclosures.models import AT_THE_COUNTER, IdentityProof, Method, Outcome, PaymentKind
from disclosures.redaction.check_forms import RedactionForm
from disclosures.redaction.copies import FitCopy, UnfitCopy, fit_copy
from disclosures.redaction.withheld_parts import basis_of
from nerima_core.common.explicit_answers import question
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import POSTAL_WAYS
from nerima_core.files.errors import FileRefused
from nerima_core.files.redaction.findings import Finding
from nerima_core.organization.models import User
from nerima_core.web.forms import TwoColumnForm, date_field

MOST_PAGES = 100  # page limit for a PDF that is examined while the requester waits
ACTS: dict[str, str] = dict(Method.choices) | {Method.COPY: "写しの交付", Method.BOTH: "閲覧と写しの交付"}
_PAYMENTS = [(PaymentKind.RECEIVED, "受け取った"), (PaymentKind.WAIVED, "免除した"), ("unpaid", "まだ受け取っていない")]
_COPIES_WITH_READING = "写しも交付したときは「閲覧と写しの交付」を選択し、閲覧のみのときは枚数を空欄にしてください。"
_FIGURES = ("documents", "is_repeated", "prepared", "sheets", "colour_sheets", "discs", "fee")


def method_field() -> forms.ChoiceField:
    cards = forms.RadioSelect(attrs={"class": "boxes choice-cards"})
    return forms.ChoiceField(label="実施の方法", choices=Method, widget=cards)


def early_day_field() -> forms.BooleanField:
    return forms.BooleanField(label="通知書で案内した日より前であることを確認した", required=False)


class KnownValue(NamedTuple):
    """A collapsible line of the form: a prefilled value, its source, and the fields that change it."""

    label: str
    value: str
    source: str
    fields: list[BoundField]
    is_open: bool


class ExecuteDisclosureForm(DocumentsMixin, RedactionForm, TwoColumnForm):
    """Form that records carrying out a disclosure (開示の実施): the method, the copies and the payment.

    An uploaded PDF copy is examined before anything is saved. The upload is optional for paper copies.
    A browser does not resend a file, so the hidden field `examined` carries the signed digest of a copy that passed.
    The user then need not choose the file again when another field is invalid.
    """

    method = method_field()
    identity_proof = question("本人確認の書類", IdentityProof.choices, required=False)
    way = question("送付の方法", POSTAL_WAYS, required=False)
    tracking_number = forms.CharField(label="追跡番号", required=False, max_length=40)
    payment = question("費用", _PAYMENTS, required=False)
    executed_on = date_field("実施した日")
    is_early_confirmed = early_day_field()
    sheets = amount_box("写しの枚数", 99_999, required=False)
    colour_sheets = amount_box("うちカラーの枚数", 99_999, required=False)
    discs = amount_box("光ディスクの枚数", 99_999, required=False)
    fee = amount_box("費用（円）", required=False)
    waived = amount_box("一部を減免した額（円）", required=False, help_text="「費用」は、減免後の額にします。")
    paid_on = date_field("費用の受領日", required=False)
    examined = forms.CharField(required=False, widget=forms.HiddenInput)
    despite_appeal = forms.BooleanField(
        label="執行停止はないことを確認し、審理中に実施する", required=False, help_text=CONTESTED
    )
    applied_on = date_field("申出のあった日", required=False)
    is_late_excused = forms.BooleanField(label="申出が期限後となったことに正当な理由がある", required=False)

    SECTIONS = (("PDFの検査、一部の減免など", ("file", "waived", "paid_on", "applied_on", "is_late_excused")),)
    needed = frozenset({"identity_proof", "way"})
    optional_notes = {
        "file": "電子データの提供のときは必須（録音等を除く）。紙で交付するときも検査できます",
        "fee": "ないときは0",
        "sheets": "紙の写しがあるとき",
        "payment": "費用があるときは必須",
        "despite_appeal": "実施するときは必須",
        "paid_on": "実施した日と異なるとき",
        "applied_on": "申出を登録していないとき",
    }

    def __init__(
        self, *args: Any, outcome: Outcome, on: date, actor: User | None = None, method: str = "", **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        self.plan = HandoverPlan(outcome, on)
        method = method or self.plan.method
        self.offer_copies(outcome, actor)
        self.offer_documents(method)
        self._salt = f"disclosures.examined-copy.{outcome.pk}"
        self.findings: list[Finding] = []
        self.fields["file"].required = False
        self.fields["executed_on"].initial = on
        self.fields["method"].initial = method
        self.fields["is_early_confirmed"].help_text = self.plan.why_early(on)
        self.opens_all = method == Method.ONLINE and not self.offers
        if not is_contested(outcome):
            del self.fields["despite_appeal"]

    def _shown_number(self, name: str) -> int | None:
        try:
            number: int | None = self.fields[name].clean(self[name].value())
        except ValidationError:
            return None
        return number

    def _shown_quantity(self) -> Quantity:
        return Quantity(*(self._shown_number(name) or 0 for name in ("sheets", "colour_sheets", "discs")))

    @property
    def first_fields(self) -> list[BoundField]:
        """Return the fields shown at the top of the form. CSS hides those that the chosen method does not need."""
        names = ["despite_appeal", "identity_proof", "way", "tracking_number"]
        if not self.fields["method"].initial:
            names.insert(1, "method")
        if self.asks_payment:
            names.append("payment")
            self._label_payment()
        early = self["is_early_confirmed"]
        if early.help_text or early.errors or early.value():
            names.append(early.name)
        return [self[name] for name in names if name in self.fields]

    @property
    def withheld_parts(self) -> list[str]:
        """The parts that must be blacked out in the documents due for disclosure, one line each."""
        due = self.plan.due_documents
        return [f"{row.name}　{part.text}" for row in due for part in basis_of(row.document).parts]

    @property
    def asks_payment(self) -> bool:
        fee = self._shown_number("fee")
        return fee is None or fee > self.plan.account.credit

    def _label_payment(self) -> None:
        if fee := self._shown_number("fee"):
            credit = self.plan.account.credit
            detail = f"{fee:,}円の残額" if credit else str(self._shown_quantity())
            self["payment"].label = f"費用 {fee - credit:,}円" + (f"（{detail}）" if detail else "")
            self.needed = self.needed | {"payment"}

    @property
    def known_values(self) -> list[KnownValue]:
        lines = []
        if method := self.fields["method"].initial:
            lines.append(self._line("実施の方法", str(Method(method).label), "", "method"))
        lines.append(self._line("文書と費用", self._figures_text(), "対象文書から", *_FIGURES))
        lines.append(self._line("実施した日", format_date(self.plan.today, "weekday"), "本日", "executed_on"))
        if "retention_years" in self.fields:
            years = self.fields["retention_years"].initial
            lines.append(self._line("保存年限", f"{years}年" if years else "", "前回と同じ", "retention_years"))
        return lines

    def _figures_text(self) -> str:
        fee = self._shown_number("fee")
        if fee is None or self.leaves_some or self.plan.is_for_some_sheets:
            return ""
        cost = f"{fee:,}円" if fee else "費用なし"
        if fee and not self.asks_payment:
            cost += self._settled_text(fee)
        elif self.plan.returned and not fee:
            cost = "追加の費用なし"
        names = "、".join(row.name for row in self.plan.due_documents)
        return "　".join(filter(None, [names, str(self._shown_quantity()), cost]))

    def _settled_text(self, fee: int) -> str:
        account = self.plan.account
        if not account.refundable:
            return "（減免済み）"
        surplus = min(account.credit - fee, account.refundable)
        return f"（{account.refundable:,}円を受領済み。{surplus:,}円を還付します）" if surplus else "（受領済み）"

    def _line(self, label: str, value: str, source: str, *names: str) -> KnownValue:
        fields = [self[name] for name in names if name in self.fields]
        is_touched = self.is_bound and any(field.errors or field.name in self.changed_data for field in fields)
        return KnownValue(label, "" if is_touched else value, source, fields, is_open=is_touched or not value)

    def clean_file(self) -> FitCopy | None:
        """Examine the uploaded PDF and return it as a FitCopy. The problems of a rejected file are put in `findings`.

        Without an upload, return the copy that passed in an earlier submission, or None.
        """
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
        self.data = cast(QueryDict, self.data).copy()
        self.data["examined"] = signing.dumps(copy.digest, salt=self._salt)
        self._show_examined_note()
        return copy

    def _examined_before(self) -> FitCopy | None:
        try:
            copy = FitCopy(signing.loads(self.data.get("examined", ""), salt=self._salt))
        except signing.BadSignature:
            return None
        self._show_examined_note()
        return copy

    def _show_examined_note(self) -> None:
        self["file"].help_text = "検査済みのPDFがあります。差し替える場合のみ選択してください。"

    def clean(self) -> dict[str, Any]:
        given = self.cleaned_data
        if self.errors:
            return given
        if (given["colour_sheets"] or 0) > (given["sheets"] or 0):
            raise ValidationError({"colour_sheets": "カラーの枚数は、写しの枚数以下にしてください。"})
        is_on_paper = given["method"] in (Method.COPY, Method.BOTH, Method.SENDING)
        if is_on_paper and not (given["sheets"] or given["discs"]) and self.plan.is_for_some_sheets:
            raise ValidationError({"sheets": "一部の写しの申出です。交付する枚数を入力してください。"})
        self.recount()
        self._clean_delivery()
        self._clean_money()
        return given

    def _clean_delivery(self) -> None:
        given = self.cleaned_data
        if given["method"] == Method.READING and (given["sheets"] or given["discs"]):
            self.add_error("method", _COPIES_WITH_READING)
            return
        if given["method"] != Method.SENDING:
            given.update(way="", tracking_number="")
        elif not given["way"]:
            self.add_error("way", "送付の方法を選択してください。")
        if given["method"] not in AT_THE_COUNTER:
            given["identity_proof"] = ""
            return
        if not given["identity_proof"]:
            self.add_error("identity_proof", NEEDS_IDENTITY)
        if (why := self.plan.why_early(given["executed_on"])) and not given["is_early_confirmed"]:
            self.add_error("is_early_confirmed", f"{why}日付を改めるか、チェックを入れてください。")

    def _clean_money(self) -> None:
        given = self.cleaned_data
        if given["fee"] is None:
            self.add_error("fee", "費用を入力してください。ないときは0にします。")
        elif given["fee"] > self.plan.account.credit and not given["payment"]:
            self.add_error("payment", "費用を受け取ったかどうかを選択してください。")
        elif given["paid_on"] and given["payment"] != PaymentKind.RECEIVED:
            self.add_error("paid_on", "受領日は、ここで「受け取った」を選択した場合のみ入力します。")

    def arguments(self) -> dict[str, Any]:
        given = self.cleaned_data | {"fee": self.cleaned_data["fee"] or 0} | self.prepared_values()
        values = {name: given[name] for name in (*EXECUTION_FIELDS, "colour_sheets", "discs", "identity_proof")}
        arguments = {name: given[name] for name in ("is_late_excused", "way", "tracking_number")}
        arguments["despite_appeal"] = given.get("despite_appeal", False)
        if given["payment"] in PaymentKind.values:
            arguments["payment"] = (given["payment"], given["paid_on"] or given["executed_on"])
        return arguments | {"values": values, "copy": given["file"]} | self.chosen_documents()
