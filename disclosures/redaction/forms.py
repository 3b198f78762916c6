"""The forms of 写しの作成. Those of the editor are sent by buttons and by its script, so most fields are hidden."""

import unicodedata
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from disclosures.cases.responsible_organs import is_outside_the_act
from disclosures.decisions.forms.withholding import GroundChoices
from disclosures.decisions.services.documents import Held
from disclosures.letters.refusal_reasons import worded
from disclosures.models import Document, Outcome, Tone
from disclosures.redaction import handover
from disclosures.redaction.check_forms import ConfirmPagesForm
from disclosures.redaction.marks import MM
from disclosures.redaction.requirements import needs_redaction
from disclosures.redaction.storage import MOST_BYTES, MOST_PAGES
from nerima_core.files.errors import TooLarge
from nerima_core.files.kinds import MEGABYTE
from nerima_core.files.redaction_engine.geometry import TURNS, Box
from nerima_core.printing.prose.placeholders import TO_FILL
from nerima_core.web.forms import StepForm, textarea_field

_GARBLED = "送信された内容を読み取れません。ページを再読込みして、もう一度操作してください。"
_MOST = 2**62
_PAGE_CHANGES: dict[str, dict[str, Any]] = {
    "check": {"is_checked": True},
    "uncheck": {"is_checked": False},
    "exclude": {"is_excluded": True},
    "include": {"is_excluded": False},
    **{f"turn-{turn}": {"turn": turn} for turn in TURNS},
    **{f"tone-{tone}": {"tone": tone} for tone in Tone.values},
}


def _key(*, required: bool = True) -> forms.IntegerField:
    messages = dict.fromkeys(("required", "invalid", "min_value", "max_value"), _GARBLED)
    return forms.IntegerField(
        required=required, min_value=0, max_value=_MOST, widget=forms.HiddenInput, error_messages=messages
    )


def _choice(values: Any) -> forms.ChoiceField:
    messages = dict.fromkeys(("required", "invalid_choice"), _GARBLED)
    return forms.ChoiceField(choices=[(one, one) for one in values], widget=forms.HiddenInput, error_messages=messages)


class MillimetreField(forms.FloatField):
    """A length on the paper, also in full-width digits; cleaned to points."""

    def __init__(self, label: str, least: float) -> None:
        widget = forms.TextInput(attrs={"inputmode": "decimal", "class": "in-d"})
        words = f"「{label}」は、{least:g}以上の数（mm）で入力してください。"
        messages = dict.fromkeys(("required", "invalid", "min_value"), words)
        super().__init__(label=label, min_value=least, widget=widget, error_messages=messages)

    def clean(self, value: Any) -> float:
        return float(super().clean(unicodedata.normalize("NFKC", value or "").removesuffix("mm")) * MM)


class OriginalForm(StepForm):
    """原本の添付."""

    file = forms.FileField(
        label="原本のファイル",
        widget=forms.FileInput(attrs={"accept": ".pdf,.jpg,.jpeg,.tif,.tiff", "data-limit": MOST_BYTES}),
        help_text=(
            f"墨塗りをしていないPDF、JPEGまたはTIFFを、ページの順に1件ずつ添付します。1件{MOST_BYTES // MEGABYTE}MB、"
            f"請求全体で{MOST_PAGES}ページまで。"
        ),
        error_messages={"empty": "ファイルが空です。"},
    )

    def arguments(self) -> dict[str, Any]:
        """Refused by its size before it is read."""
        upload = self.cleaned_data["file"]
        if upload.size > MOST_BYTES:
            raise TooLarge(upload.name, upload.size, MOST_BYTES)
        return {"name": upload.name, "content": upload.read()}


class PartForm(StepForm):
    """不開示部分: as the letter will print it."""

    part = textarea_field(
        "開示しない部分", 2, help_text="例：開示請求者以外の個人の氏名。墨塗りする語句は入力しません。"
    )
    ground = forms.ChoiceField(label="条文・文例")
    reason = textarea_field(
        "理由", required=False, help_text="文例を選択したときは、この請求の具体的な事実を入力します。"
    )
    optional_notes = {"reason": "文例を選択しないときは必須"}

    def __init__(self, *args: Any, document: Document, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.choices = GroundChoices(document.case)
        department = document.referral.department if document.referral else None
        if not self.choices.grounds or is_outside_the_act(document.case, department):
            del self.fields["ground"]
            return
        self.fields["ground"].choices = [("", "選択してください"), *self.choices.labels.items()]  # type: ignore[attr-defined]

    def arguments(self) -> dict[str, Any]:
        """A phrase brings its ground, and its words where it asks for facts or none were typed."""
        given = self.cleaned_data
        phrase = self.choices.phrases.get(given.get("ground", ""))
        ground = phrase.ground if phrase else self.choices.grounds.get(given.get("ground", ""))
        reason = given["reason"]
        if phrase and (TO_FILL in phrase.text or not reason):
            reason = "".join(worded(phrase.text, reason))
        if not reason:
            raise ValidationError({"reason": "理由を入力するか、文例を選択してください。"})
        return {"held": Held(given["part"], reason, ground)}


class EditPartForm(PartForm):
    """The same of a part that is there."""

    seen = _key()

    def arguments(self) -> dict[str, Any]:
        return super().arguments() | {"seen": self.cleaned_data["seen"]}


class PageForm(StepForm):
    """A step on one page, as it was shown."""

    page = _key()
    lock = _key()


class BoxForm(StepForm):
    """A box by its position on the page as it is shown."""

    page = _key()
    left = MillimetreField("左から", 0)
    top = MillimetreField("上から", 0)
    width = MillimetreField("幅", 0.5)
    height = MillimetreField("高さ", 0.5)

    def arguments(self) -> dict[str, Any]:
        given = dict(self.cleaned_data)
        left, top, width, height = (given.pop(name) for name in ("left", "top", "width", "height"))
        return given | {"box": Box(left, top, left + width, top + height)}


class AddMarkForm(BoxForm):
    """墨塗りの追加."""

    turn = _choice(TURNS)
    part = _key(required=False)

    def arguments(self) -> dict[str, Any]:
        return super().arguments() | {"turn": int(self.cleaned_data["turn"])}


class MoveMarkForm(BoxForm):
    """墨塗りの位置の変更."""

    lock = _key()
    mark = _key()


class WholePageForm(StepForm):
    """ページ全体の墨塗り."""

    page = _key()
    part = _key(required=False)


class CharactersForm(WholePageForm):
    """文字の選択."""

    first = _key()
    last = _key()
    reading = _key()


class RejectMarksForm(PageForm):
    """Each value of `marks` is one key, or several with commas."""

    marks = forms.Field(required=False, widget=forms.MultipleHiddenInput)
    former = _key(required=False)

    def clean_marks(self) -> list[int]:
        """The keys."""
        return [_key().clean(pk) for value in self.cleaned_data["marks"] or () for pk in value.split(",")]


class AcceptMarksForm(RejectMarksForm):
    """採用."""

    part = _key(required=False)


class PageChangeForm(PageForm):
    """回転、対象外、色、確認."""

    change = _choice(_PAGE_CHANGES)

    def arguments(self) -> dict[str, Any]:
        given = dict(self.cleaned_data)
        values = _PAGE_CHANGES[given.pop("change")]
        return given | {"values": values}


class UndoForm(StepForm):
    """元に戻す."""

    edit = _key()


class ReadForm(StepForm):
    """文字の再読取り."""

    page = _key(required=False)


class WordsForm(StepForm):
    """The words are posted: a URL would keep them in the browser's history."""

    words = forms.CharField(label="語句", max_length=60, help_text="空白、改行、全角と半角の違いは区別しません。")
    part = _key(required=False)


class MarkWordsForm(WordsForm):
    """The places that were ticked."""

    hits = forms.Field(
        widget=forms.MultipleHiddenInput, error_messages={"required": "墨塗りする箇所にチェックを入れてください。"}
    )


class PreparedCopyMixin(forms.Form):
    """For 開示の実施: a copy that is here already, in place of an upload."""

    def offer_copies(self, outcome: Outcome, user: Any) -> None:
        """Add the field `prepared` where there is any. An approved copy is chosen; a flattened one may be another's."""
        drafts = handover.drafts_of(outcome)
        self.drafts = [draft for draft in drafts if needs_redaction(draft.document) or draft.is_begun]
        self.offers = {one.copy.digest: one for one in reversed(list(handover.offers(self.drafts, user)))}
        if not self.offers and not self.data.get("prepared"):
            return
        rows = [(digest, one.label) for digest, one in reversed(self.offers.items())]
        self.fields["prepared"] = forms.ChoiceField(
            label="交付する写し",
            required=False,
            choices=[*rows, ("", "使用しない（紙で作成した写し、または下で選択するPDF）")],
            error_messages={"invalid_choice": "選択した写しは、変更されたため使用できません。選択し直してください。"},
        )
        self.order_fields(["method", "prepared"])
        self.optional_notes = getattr(self, "optional_notes", {}) | {"file": "上の写しを使用しないとき"}
        if approved := next((one for one in self.offers.values() if one.copy.is_approved), None):
            self.fields["prepared"].initial = approved.copy.digest

    def prepared_values(self) -> dict[str, Any]:
        """What the chosen copy gives in place of `file` and of empty `sheets`. Raises ValidationError."""
        offer = self.offers.get(self.cleaned_data.get("prepared", ""))
        if offer is None:
            return {}
        if self.files:
            raise ValidationError({"prepared": "PDFを選択したときは、「使用しない」を選択してください。"})
        sheets = self.cleaned_data["sheets"]
        return {"file": offer.copy, "sheets": offer.sheets if sheets is None else sheets}


class ApproveCopyForm(ConfirmPagesForm):
    """写しの承認: every page of the file with this digest was looked at."""

    digest = forms.CharField(widget=forms.HiddenInput, error_messages={"required": _GARBLED})
    reasons = _key()


class ConfirmFindingsForm(StepForm):
    """照合結果の確認. Each value of `codes` is one code, or several with commas."""

    digest = forms.CharField(widget=forms.HiddenInput, error_messages={"required": _GARBLED})
    codes = forms.Field(
        widget=forms.MultipleHiddenInput, error_messages={"required": "対象の指摘にチェックを入れてください。"}
    )
    reason = textarea_field(
        "このまま交付する理由", 2, required=False, help_text="例：請求者本人の氏名のため。暗号化して保存します。"
    )
    adds_page = forms.BooleanField(required=False, widget=forms.HiddenInput)
    optional_notes = {"reason": "確認済にするときは必須"}

    def clean_codes(self) -> list[str]:
        """One by one."""
        return ",".join(self.cleaned_data["codes"]).split(",")


class MarkFindingsForm(StepForm):
    """指摘箇所の墨塗り. `cover` is the value of a button: one code, or several with commas."""

    digest = forms.CharField(widget=forms.HiddenInput, error_messages={"required": _GARBLED})
    cover = forms.CharField(widget=forms.HiddenInput, error_messages={"required": _GARBLED})
    part = _key(required=False)

    def clean_cover(self) -> list[str]:
        """One by one."""
        return str(self.cleaned_data["cover"]).split(",")


class ReturnCopyForm(StepForm):
    """写しの差戻し."""

    digest = forms.CharField(widget=forms.HiddenInput, error_messages={"required": _GARBLED})
    reason = textarea_field("差戻しの理由", help_text="修正が必要なページと箇所を入力します。暗号化して保存します。")
