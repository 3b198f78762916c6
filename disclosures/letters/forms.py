"""通知書等の入力らん."""

from collections.abc import Sequence
from copy import deepcopy
from typing import Any

from django import forms
from django.utils import timezone

from disclosures.letters import blanks, fact_snapshots, values
from disclosures.letters.drafting import Words
from disclosures.letters.named_blanks import EDITABLE
from disclosures.letters.redraft_merge import has_own_title
from disclosures.letters.services.drafts import HEADER_FIELDS
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.subjects import Subject
from disclosures.models import Letter
from nerima_core.common.validators import long_text
from nerima_core.common.wareki import format_date
from nerima_core.printing.letterhead import SEALS
from nerima_core.printing.prose.paste_cleanup import BAR, clean
from nerima_core.printing.prose.placeholders import TO_FILL
from nerima_core.web.conditional_forms import ConditionalForm
from nerima_core.web.forms import TwoColumnForm, TwoColumnLockForm, date_field, textarea_field, textarea_widget

_EXECUTION = "text_execution"
_VALUE_LENGTH = 40
VALUE = "value_"  # before the name of a stored value, in the name of its field
CORRECTS = "corrects_"  # before the name of a text's field, in the name of its confirmation


class DraftLetterForm(TwoColumnForm):
    """通知書等の作成."""

    about = forms.ChoiceField(label="種類")
    paper_day = date_field("書類の日付", help_text="発出する日です。後で変更できます。")

    def __init__(self, *args: Any, subjects: Sequence[Subject], **kwargs: Any) -> None:
        """`subjects`: what the request as it stands has to tell."""
        super().__init__(*args, **kwargs)
        self.fields["about"].choices = [(subject.key, subject.label) for subject in subjects]
        self.fields["paper_day"].initial = format_date(timezone.localdate())


class LetterForm(ConditionalForm):
    """通知書等の編集: number, day, addressee, and the text of each section."""

    number = forms.CharField(
        label="文書番号", max_length=40, required=False, help_text="発出するまでに入力します。例：6総第123号"
    )
    paper_day = date_field("書類の日付", help_text="発出する日です。")
    title = forms.CharField(
        label="標題", max_length=120, required=False, help_text="様式から標題を作成できなかったため、入力します。"
    )
    to_name = forms.CharField(label="宛名", max_length=200, help_text="敬称も入力します。")
    to_postcode = forms.CharField(label="郵便番号", max_length=10, required=False)
    to_address = forms.CharField(label="住所", required=False, max_length=400, widget=textarea_widget(2))
    issuer = forms.CharField(label="発出者", max_length=100, help_text="決定をした実施機関です。")
    seal = forms.ChoiceField(label="公印", required=False, choices=SEALS)
    lead = textarea_field("前文", validators=[long_text])
    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(
        self, *args: Any, words: Words, to_fill: Sequence[str] = (), is_replacement: bool = False, **kwargs: Any
    ) -> None:
        """`to_fill`: the fields with gaps; where there are some, the others are folded away.

        `is_replacement`: the letter replaces an issued one, and so may mend a slip.
        """
        super().__init__(*args, **kwargs)
        if not has_own_title(words):
            del self.fields["title"]
        if words["seal"] not in dict(SEALS):  # the layout's own
            self.fields["seal"].choices = [(words["seal"], words["seal"] or "表示しない"), *SEALS]
        required = [f"text_{section['key']}" for section in words["sections"] if section["is_required"]]
        self.needed = frozenset({"number", "title", "seal", *required})
        self.words = words
        self.entered: dict[str, str] = {}
        self.keys = [section["key"] for section in words["sections"]]
        correctable = fact_snapshots.correctable_sections(words) if is_replacement else set()
        for section in words["sections"]:
            columns = section["columns"]
            self.fields[f"text_{section['key']}"] = textarea_field(
                section["heading"],
                min(max(3, len(section["text"]) // 25 + section["text"].count("\n")), 14),
                required=False,
                validators=[long_text],
                help_text=f"1行に1件ずつ、「{BAR.join(columns)}」の形式で入力します。" if columns else "",
            )
            if section["key"] in correctable:
                # Never ticked beforehand: it confirms the text that is sent with it.
                self.fields[f"{CORRECTS}text_{section['key']}"] = forms.BooleanField(
                    label=f"「{section['heading']}」の変更は誤記の訂正であり、内容は変わらない",
                    required=False,
                    initial=False,
                )
        self.filled_blanks: list[tuple[blanks.Blank, str]] = []
        self.blank_names: list[str] | None = None
        self.blanks = self._add_blanks(words) if _EXECUTION in to_fill else []
        self.value_fields = self._add_values(words)
        if to_fill:
            shown = {*to_fill, *self.blanks, "number", "paper_day", "lock"} - ({_EXECUTION} if self.blanks else set())
            shown |= {name for name, text_field in self.value_fields.items() if text_field in shown}
            shown |= {CORRECTS + name for name in shown}
            self.SECTIONS = (("宛先、発出者および本文", tuple(name for name in self.fields if name not in shown)),)

    def _add_blanks(self, words: Words) -> list[str]:
        """A field for each blank of 開示の実施, unless the whole text is one."""
        section = next(one for one in words["sections"] if f"text_{one['key']}" == _EXECUTION)
        text = "" if section["text"] == TO_FILL else section["text"]
        self.blank_names = values.blank_names(words, text)
        added = {
            f"blank_{number}": forms.CharField(
                label=blank.label,
                required=False,
                max_length=_VALUE_LENGTH if blank.kind else 200,
                help_text=blank.help_text,
            )
            for number, blank in enumerate(blanks.blanks_of(text, section["heading"], self.blank_names), 1)
        }
        self.fields |= added
        self.needed |= set(added)
        return list(added)

    def _add_values(self, words: Words) -> dict[str, str]:
        """Add a field for each stored value behind the field of its text. Return the names of both."""
        texts = {section["key"]: section["text"] for section in words["sections"]}
        added = {}
        for name, blank in EDITABLE.items():
            if name not in words.get(values.VALUES, {}) or name in (self.blank_names or ()):
                continue
            if texts.get(blank.section) == values.formatted_value_in(words, name):  # the text is its own field
                continue
            self.fields[VALUE + name] = forms.CharField(
                label=blank.label, required=False, max_length=_VALUE_LENGTH, help_text=blanks.HELP[blank.kind]
            )
            added[VALUE + name] = f"text_{blank.section}"
        self.needed |= set(added)
        order = []
        for name in (name for name in self.fields if name not in added):
            order += [name, *(field for field, text_field in added.items() if text_field == name)]
        self.order_fields(order)
        return added

    def clean(self) -> dict[str, Any]:
        """Put what was typed for the blanks and the values into their texts."""
        given = self.cleaned_data
        if "paper_day" in given:
            self._fill_blanks(given)
            self._read_values(given)
        if self.entered and not self.errors:
            self._print_values(given)
        return given

    def _fill_blanks(self, given: dict[str, Any]) -> None:
        typed = [given.get(name, "") for name in self.blanks]
        if not (any(typed) and _EXECUTION in given):
            return
        text = given[_EXECUTION]
        if text.count(TO_FILL) != len(typed):
            self.add_error(_EXECUTION, "本文の未記入の箇所を直接編集したときは、上の個別の欄を空欄にしてください。")
            return
        spelled, errors = blanks.read(text, typed, given["paper_day"], self.blank_names)
        for place, error in sorted(errors.items()):
            self.add_error(self.blanks[place], error)
        self.filled_blanks = list(zip(blanks.blanks_of(text, keys=self.blank_names), spelled, strict=True))
        given[_EXECUTION] = blanks.fill_blanks(text, spelled, self.blank_names)
        for blank, printed in self.filled_blanks:
            if blank.key and blank.kind and printed and not errors:
                self.entered[blank.key] = blanks.value_of(blank.kind, printed, given["paper_day"], blank.before)

    def _read_values(self, given: dict[str, Any]) -> None:
        """A field that is empty or as it was served changes nothing."""
        for field in self.value_fields:
            name = field.removeprefix(VALUE)
            if given.get(field, "") in ("", values.formatted_value_in(self.words, name)):
                continue
            try:
                self.entered[name] = blanks.non_past_value_of(EDITABLE[name].kind, given[field], given["paper_day"])
            except forms.ValidationError as refusal:
                self.add_error(field, refusal)

    def _print_values(self, given: dict[str, Any]) -> None:
        """The service does the same. Here a refusal stands at its field, and the desk's rows show the new text."""
        words = deepcopy(self.words)
        words["lead"] = given["lead"]
        for section in words["sections"]:
            section["text"] = clean(given[f"text_{section['key']}"])
        values.sync_with_text(words, given["paper_day"])
        for name, value in self.entered.items():
            try:
                values.enter(words, name, value)
            except forms.ValidationError as refusal:
                self.add_error(VALUE + name if VALUE + name in self.fields else None, refusal)
        given.update({f"text_{section['key']}": section["text"] for section in words["sections"]})

    @classmethod
    def of(cls, letter: Letter) -> dict[str, Any]:
        """What the boxes show; whoever sees them has been written down."""
        words = decrypt_letter(letter)
        shown = {name: words[name] for name in (*HEADER_FIELDS, "title", "seal")}
        shown |= {f"text_{section['key']}": section["text"] for section in words["sections"]}
        shown |= {VALUE + name: values.formatted_value_in(words, name) for name in words.get(values.VALUES, {})}
        return shown | {
            "number": letter.number, "paper_day": format_date(letter.paper_day), "lock": letter.lock,
        }  # fmt: skip

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        optional = {name: given[name] for name in ("title", "seal") if given.get(name)}
        return {name: given[name] for name in ("number", "paper_day", "lock")} | {
            "head": {name: given[name] for name in HEADER_FIELDS} | optional,
            "texts": {key: clean(given[f"text_{key}"]) for key in self.keys},
            "entered": self.entered,
            "corrected": [key for key in self.keys if given.get(f"{CORRECTS}text_{key}")],
        }


class IssueLetterForm(TwoColumnLockForm):
    """通知書等の発出: and why words that a third party reads do not tell who asks, if there are such."""

    is_harmless = forms.BooleanField(label="上記の語句は、請求者を示すものではない")
    harmless = textarea_field(
        "判断の理由", 2, help_text="変更履歴に残ります。氏名、住所、文書の件名は入力しないでください。"
    )

    def __init__(self, *args: Any, asks: bool, **kwargs: Any) -> None:
        """`asks`: whether such words were found."""
        super().__init__(*args, **kwargs)
        if not asks:
            del self.fields["is_harmless"], self.fields["harmless"]

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {name: value for name, value in self.cleaned_data.items() if name != "is_harmless"}
