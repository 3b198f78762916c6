"""Forms for redaction (写しの作成). The editor's are submitted by buttons and scripts, so most fields are hidden."""

import unicodedata
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from disclosures.cases.responsible_organs import is_outside_the_act
from disclosures.decisions.forms.withholding import GroundChoices
from disclosures.decisions.services.documents import Held
from disclosures.letters.refusal_reasons import phrase_for, reason_lines
from disclosures.models import Document, Outcome, Tone
from disclosures.redaction import handover
from disclosures.redaction.check_forms import ConfirmPagesForm
from disclosures.redaction.marks import MM
from disclosures.redaction.requirements import needs_copy, needs_redaction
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


def _hidden_integer(*, required: bool = True) -> forms.IntegerField:
    messages = dict.fromkeys(("required", "invalid", "min_value", "max_value"), _GARBLED)
    return forms.IntegerField(
        required=required, min_value=0, max_value=_MOST, widget=forms.HiddenInput, error_messages=messages
    )


def _choice(values: Any) -> forms.ChoiceField:
    messages = dict.fromkeys(("required", "invalid_choice"), _GARBLED)
    return forms.ChoiceField(choices=[(one, one) for one in values], widget=forms.HiddenInput, error_messages=messages)


class MillimetreField(forms.FloatField):
    """A field for a length in mm, which accepts full-width digits. The cleaned value is in points."""

    def __init__(self, label: str, least: float) -> None:
        widget = forms.TextInput(attrs={"inputmode": "decimal", "class": "in-d"})
        words = f"「{label}」は、{least:g}以上の数（mm）で入力してください。"
        messages = dict.fromkeys(("required", "invalid", "min_value"), words)
        super().__init__(label=label, min_value=least, widget=widget, error_messages=messages)

    def clean(self, value: Any) -> float:
        return float(super().clean(unicodedata.normalize("NFKC", value or "").removesuffix("mm")) * MM)


class OriginalForm(StepForm):
    """Form for uploading a document's original file (原本の添付)."""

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
        """Return the upload's name and content. Raises TooLarge before reading an oversized file."""
        upload = self.cleaned_data["file"]
        if upload.size > MOST_BYTES:
            raise TooLarge(upload.name, upload.size, MOST_BYTES)
        return {"name": upload.name, "content": upload.read()}


class PartForm(StepForm):
    """Form for a withheld part (不開示部分): its description, ground and reason as the letter will print them."""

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
        """Return the information to withhold, with its reason and legal ground, as the service's `held` argument.

        If the user chose a stock wording for the reason, it supplies the ground. It also supplies the reason if it has
        a blank for facts, or if no reason was entered.
        """
        given = self.cleaned_data
        phrase = self.choices.phrases.get(given.get("ground", ""))
        ground = phrase.ground if phrase else self.choices.grounds.get(given.get("ground", ""))
        reason = given["reason"]
        if phrase and (TO_FILL in phrase.text or not reason):
            reason = "".join(reason_lines(phrase_for(self.choices.case, phrase.text), reason))
        if not reason:
            raise ValidationError({"reason": "理由を入力するか、文例を選択してください。"})
        return {"held": Held(given["part"], reason, ground)}


class EditPartForm(PartForm):
    """Form for editing the description, legal ground and reason of information that a disclosure withholds."""

    seen = _hidden_integer()

    def arguments(self) -> dict[str, Any]:
        return super().arguments() | {"seen": self.cleaned_data["seen"]}


class PageForm(StepForm):
    """Base form for an action on one page in the redaction editor. `lock` is the page's version that the user saw."""

    page = _hidden_integer()
    lock = _hidden_integer()


class BoxForm(StepForm):
    """Base form for a redaction box, positioned in mm on the page as displayed."""

    page = _hidden_integer()
    left = MillimetreField("左から", 0)
    top = MillimetreField("上から", 0)
    width = MillimetreField("幅", 0.5)
    height = MillimetreField("高さ", 0.5)

    def arguments(self) -> dict[str, Any]:
        given = dict(self.cleaned_data)
        left, top, width, height = (given.pop(name) for name in ("left", "top", "width", "height"))
        return given | {"box": Box(left, top, left + width, top + height)}


class AddMarkForm(BoxForm):
    turn = _choice(TURNS)
    part = _hidden_integer(required=False)

    def arguments(self) -> dict[str, Any]:
        return super().arguments() | {"turn": int(self.cleaned_data["turn"])}


class MoveMarkForm(BoxForm):
    lock = _hidden_integer()
    mark = _hidden_integer()


class WholePageForm(StepForm):
    """Form for blacking out a whole page."""

    page = _hidden_integer()
    part = _hidden_integer(required=False)


class CharactersForm(WholePageForm):
    """Form for blacking out a selected range of a page's characters."""

    first = _hidden_integer()
    last = _hidden_integer()
    reading = _hidden_integer()


class RejectMarksForm(PageForm):
    """Form for rejecting redaction marks. Each value of `marks` is a mark id, or several separated by commas."""

    marks = forms.Field(required=False, widget=forms.MultipleHiddenInput)
    former = _hidden_integer(required=False)

    def clean_marks(self) -> list[int]:
        """Return the submitted mark ids as a flat list of integers."""
        return [_hidden_integer().clean(pk) for value in self.cleaned_data["marks"] or () for pk in value.split(",")]


class AcceptMarksForm(RejectMarksForm):
    """Form for accepting suggested redactions. `part` is the item of withheld information that they black out."""

    part = _hidden_integer(required=False)


class PageChangeForm(PageForm):
    """Form for changing one setting of a page: rotation, exclusion, colour mode or checked status."""

    change = _choice(_PAGE_CHANGES)

    def arguments(self) -> dict[str, Any]:
        given = dict(self.cleaned_data)
        values = _PAGE_CHANGES[given.pop("change")]
        return given | {"values": values}


class UndoForm(StepForm):
    """Form for undoing an operation in the redaction editor."""

    edit = _hidden_integer()


class ReadForm(StepForm):
    """Form for extracting the text of a document's pages again."""

    page = _hidden_integer(required=False)


class WordsForm(StepForm):
    """Form for searching a document for words.

    It is posted, because a URL would keep the words in the browser's history.
    """

    words = forms.CharField(label="語句", max_length=60, help_text="空白、改行、全角と半角の違いは区別しません。")
    part = _hidden_integer(required=False)


class MarkWordsForm(WordsForm):
    """Form for blacking out the search matches that the user ticked."""

    hits = forms.Field(
        widget=forms.MultipleHiddenInput, error_messages={"required": "墨塗りする箇所にチェックを入れてください。"}
    )


class PreparedCopyMixin(forms.Form):
    """Mixin for the form that records a disclosure (開示の実施), offering redacted copies made in the application.

    The user can choose one instead of uploading a file.
    """

    def offer_copies(self, outcome: Outcome, user: Any) -> None:
        """Add the choice field `prepared` if the application has redacted copies that can be given to the requester.

        An approved copy is preselected. An outside PDF that the user converted to images is not, because it may belong
        to another request.
        """
        drafts = handover.drafts_of(outcome)
        self.drafts = [
            draft for draft in drafts if needs_redaction(draft.document) or (draft.is_begun and needs_copy(draft))
        ]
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
        """Return the redacted copy chosen in `prepared` as `file`, and its sheet count as `sheets` unless one was
        entered.

        Return {} if none is chosen. Raises ValidationError if a file was also uploaded.
        """
        offer = self.offers.get(self.cleaned_data.get("prepared", ""))
        if offer is None:
            return {}
        if self.files:
            raise ValidationError({"prepared": "PDFを選択したときは、「使用しない」を選択してください。"})
        sheets = self.cleaned_data["sheets"]
        return {"file": offer.copy, "sheets": offer.sheets if sheets is None else sheets}


class ApproveCopyForm(ConfirmPagesForm):
    """Form for approving a copy (写しの承認), confirming that every page of the file with `digest` was viewed."""

    digest = forms.CharField(widget=forms.HiddenInput, error_messages={"required": _GARBLED})
    reasons = _hidden_integer()


class ConfirmFindingsForm(StepForm):
    """Form for accepting, with a reason, the warnings from comparing a redacted copy with its original
    (照合結果の確認).

    Each value of `codes` is a warning's code, or several separated by commas.
    """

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
        """Return the submitted finding codes as a flat list."""
        return ",".join(self.cleaned_data["codes"]).split(",")


class MarkFindingsForm(StepForm):
    """Form for blacking out the places that were flagged when a redacted copy was compared with its original.

    `cover` is a button's value: the codes of one or more flagged places, separated by commas.
    """

    digest = forms.CharField(widget=forms.HiddenInput, error_messages={"required": _GARBLED})
    cover = forms.CharField(widget=forms.HiddenInput, error_messages={"required": _GARBLED})
    part = _hidden_integer(required=False)

    def clean_cover(self) -> list[str]:
        """Return the submitted finding codes as a list."""
        return str(self.cleaned_data["cover"]).split(",")


class ReturnCopyForm(StepForm):
    """Form with which the checker sends a copy back for correction (写しの差戻し)."""

    digest = forms.CharField(widget=forms.HiddenInput, error_messages={"required": _GARBLED})
    reason = textarea_field("差戻しの理由", help_text="修正が必要なページと箇所を入力します。暗号化して保存します。")
