"""The form for answering a referral (照会への回答), with each document's page counts, purpose, originals and withheld
parts.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any, cast

from django import forms
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from django.forms.boundfield import BoundField
from django.http import QueryDict
from django.utils import timezone

from disclosures.cases import prefetches
from disclosures.decisions.answer_drafts import KeptFile, Upload, answer_draft_of
from disclosures.decisions.forms.documents import sheet_count
from disclosures.decisions.forms.withholding import GroundChoices
from disclosures.decisions.purposes import RegisteredPurpose, registered_purposes
from disclosures.decisions.services.documents import Found, Held, parts_of
from disclosures.kinds import RequestKind
from disclosures.models import Document, Referral
from disclosures.redaction.storage import MOST_BYTES
from nerima_core.common.conditional_fields import AskingRadios, AskingSelect, keep_in_view_once_typed
from nerima_core.common.municipality import localize, localize_lazy
from nerima_core.common.regime import Regime
from nerima_core.common.row_fields import MOST_CHARACTERS, MOST_ROWS
from nerima_core.files.errors import FileRefused, TooLarge
from nerima_core.files.redaction_engine.originals import page_sizes
from nerima_core.files.services import plain_name
from nerima_core.printing.prose.placeholders import TO_FILL
from nerima_core.web.forms import TwoColumnForm, textarea_field

DRAFT_BUTTON = "draft"
_SPARE_ROWS = 4  # rows that 「…を追加」 adds without JavaScript; saving a draft adds more
_DOCUMENT_FIELD = re.compile(r"document-([1-9][0-9]{0,2})-(?:part-([1-9][0-9]{0,2})-)?[a-z_]+")
_CHOOSE = ("", "選択してください")
_TYPED_PURPOSE = "other"
_UNKNOWN_PURPOSE = "unknown"
# A document row counts as used once one of these is filled in. A choice alone does not count, because a radio button
# cannot be cleared.
_ENTRIES = ("title", "pages", "colour_pages", "discs", "purpose_text", "originals", "kept")


class FilesInput(forms.FileInput):
    allow_multiple_selected = True


class OriginalsField(forms.FileField):
    """A multiple file field for the originals of the form's document `number`.

    It cleans to a list of checked Uploads.
    """

    def __init__(self, number: int) -> None:
        self.number = number
        widget = FilesInput(attrs={"accept": ".pdf,.jpg,.jpeg,.tif,.tiff", "data-limit": MOST_BYTES})
        super().__init__(label="原本", required=False, widget=widget, error_messages={"empty": "ファイルが空です。"})

    def clean(self, data: Sequence[UploadedFile] | None, initial: object = None) -> list[Upload]:
        return [self._examined(super(OriginalsField, self).clean(file)) for file in data or () if file]

    def _examined(self, file: UploadedFile) -> Upload:
        name = plain_name(file.name or "")
        try:
            if file.size and file.size > MOST_BYTES:
                raise TooLarge(name, file.size, MOST_BYTES)
            file.seek(0)
            content = file.read()
            return Upload(self.number, name, content, page_sizes(content, name=name))
        except FileRefused as refusal:
            raise ValidationError(str(refusal)) from refusal


@dataclass(frozen=True)
class FieldRow:
    """The bound fields of one document or withheld part in the answer form, keyed by their names without `prefix`."""

    prefix: str
    fields: dict[str, BoundField]
    is_spare: bool


@dataclass(frozen=True)
class DocumentRow(FieldRow):
    """One document's fields and withheld parts, in a department's answer about a disclosure request.

    `attached` names the originals sent with an earlier answer.
    """

    parts: list[FieldRow]
    attached: list[str]


class AnswerForm(TwoColumnForm):
    """The form on which a department tells the office which requested documents it holds, and what to withhold.

    Its fields have names such as document-1-title and document-1-part-2-reason. Saving a draft (一時保存) requires none
    of them.
    """

    lock = forms.IntegerField(widget=forms.HiddenInput)
    absent_reason = textarea_field(
        "保有していない理由", 2, required=False, help_text="例：保存期間が経過し、廃棄したため。"
    )
    opinion = textarea_field(
        localize_lazy("情報公開課への意見"),
        2,
        required=False,
        help_text="請求に応じることの可否、廃棄などで保有していない部分、留意事項。通知書には記載されません。",
    )
    most_rows = MOST_ROWS

    def __init__(self, *args: Any, referral: Referral, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.referral = referral
        self.is_draft = DRAFT_BUTTON in self.data
        self.is_disclosure = referral.case.kind == RequestKind.DISCLOSURE
        self.grounds = GroundChoices(referral.case)
        self.phrase_hints = self.grounds.hints()
        self.kept_files = answer_draft_of(referral).files
        self.purposes = {purpose.key: purpose for purpose in _purposes_of(referral)}
        self.needed = frozenset({"is_held", "absent_reason"})
        self.optional_notes = {}
        held = _question("請求された情報を保有していますか", {"yes": "保有している", "no": "保有していない"})
        cast(AskingRadios, held.widget).asks = {"yes": "1", "no": "2"}
        held.required = not self.is_draft
        self.fields["is_held"] = held
        self.part_numbers = self._row_numbers()
        for number, parts in self.part_numbers.items():
            self._add_document(number, parts)
        for field in self.fields.values():
            keep_in_view_once_typed(field)

    @classmethod
    def of(cls, referral: Referral) -> dict[str, object]:
        """Return the form's initial values from the saved draft, or from the last answer if the office returned it.

        In the latter case the department must say again whether it holds the data.
        """
        values: dict[str, object] = dict(answer_draft_of(referral).typed or _last_answer(referral))
        return values | {"lock": referral.lock}

    def _row_numbers(self) -> dict[int, list[int]]:
        """Return a dict from each document's row number in the form to the row numbers of its withheld parts.

        At both levels, the rows in use are followed by spare blank rows.
        """
        values = self.data if self.is_bound else self.initial
        names = [name for name in values if values.get(name)] + list(self.files)
        used: dict[int, set[int]] = {file.number: set() for file in self.kept_files}
        for found in filter(None, map(_DOCUMENT_FIELD.fullmatch, names)):
            parts = used.setdefault(int(found[1]), set())
            if found[2]:
                parts.add(int(found[2]))
        return {number: _with_spares(used.get(number, ())) for number in _with_spares(used)}

    def _add_document(self, number: int, parts: Iterable[int]) -> None:
        prefix = _prefix(number)
        title_help = "通知書に記載します。開示しない情報は含めないでください。"
        self._add(prefix + "title", forms.CharField(label="文書の件名", max_length=400, help_text=title_help))
        self._add(prefix + "pages", _count_field("枚数"))
        if not self.is_disclosure:
            return
        self._add(prefix + "colour_pages", _count_field("うちカラー"))
        self._add(prefix + "discs", _count_field("光ディスク"))
        self._add_purpose(prefix)
        self._add(prefix + "originals", OriginalsField(number), "紙で提出するときは不要")
        kept = forms.TypedMultipleChoiceField(
            label="添付したファイル", coerce=int, required=False, widget=forms.CheckboxSelectMultiple
        )
        self._add(prefix + "kept", kept, "除くときはチェックを外す")
        self._offer_kept(number)
        withholds = _question("この文書に、開示しない部分はありますか", {"no": "ない", "yes": "ある"})
        cast(AskingRadios, withholds.widget).asks = {"yes": "1"}
        self._add(prefix + "has_withheld", withholds)
        self.needed |= {prefix + "has_withheld"}
        for part in parts:
            self._add_part(_prefix(number, part))

    def _add(self, name: str, field: forms.Field, note: str = "") -> None:
        """Add a field that is optional for Django but, if it was required, is still marked as such.

        `clean` requires it only in the rows that are used.
        """
        if field.required:
            self.needed |= {name}
        field.required = False
        self.fields[name] = field
        self.optional_notes[name] = note

    def _add_purpose(self, prefix: str) -> None:
        if not _requires_purpose(self.referral):
            return
        if not self.purposes:
            text = forms.CharField(label="利用目的", required=False)
            self._add(prefix + "purpose_text", text, localize("空欄のときは情報公開課が入力"))
            return
        choice = forms.ChoiceField(
            label="利用目的", choices=_purpose_choices(self.purposes.values()), widget=AskingSelect
        )
        choice.help_text = "選択したファイルや業務の利用目的を、通知書に記載します。"
        cast(AskingSelect, choice.widget).asks = {_TYPED_PURPOSE: "1"}
        self._add(prefix + "purpose", choice)
        self._add(prefix + "purpose_text", forms.CharField(label="一覧にない利用目的"))

    def _add_part(self, prefix: str) -> None:
        self._add(prefix + "part", forms.CharField(label="開示しない部分", max_length=MOST_CHARACTERS))
        if self.grounds.grounds:
            choices = [_CHOOSE, *self.grounds.labels.items()]
            ground = forms.ChoiceField(label="条文・文例", choices=choices, required=not self.grounds.has_assembly)
            ground.help_text = "開示しない根拠です。"
            self._add(prefix + "ground", ground, "議会の文書では不要")
            ground.widget = AskingSelect(choices=choices)
            ground.widget.asks = {hint.key: str(hint.number) for hint in self.phrase_hints}
        reason = forms.CharField(label="理由", help_text="この請求の具体的な事実を入力します。")
        self._add(prefix + "reason", reason)

    def _offer_kept(self, number: int) -> None:
        files = [file for file in self.kept_files if file.number == number]
        field = cast(forms.ChoiceField, self.fields[_prefix(number) + "kept"])
        field.choices = [(file.pk, file.name) for file in files]
        field.initial = [file.pk for file in files]

    def show_kept(self, added: Sequence[KeptFile]) -> None:
        """Show the uploads of this invalid form as attached files, after they have been stored."""
        self.kept_files = [*self.kept_files, *added]
        data = cast(QueryDict, self.data).copy()
        for file in added:
            self._offer_kept(file.number)
            data.appendlist(_prefix(file.number) + "kept", str(file.pk))
        self.data = data

    def _fields_of(self, prefix: str) -> dict[str, BoundField]:
        names = [name.removeprefix(prefix) for name in self.fields if name.startswith(prefix)]
        return {name: self[prefix + name] for name in names if "-" not in name}

    @property
    def document_rows(self) -> list[DocumentRow]:
        attached = _attached_by_title(self.referral)
        rows: list[DocumentRow] = []
        for number, part_numbers in self.part_numbers.items():
            parts: list[FieldRow] = []
            for part in part_numbers:
                fields = self._fields_of(_prefix(number, part))
                parts.append(FieldRow(_prefix(number, part), fields, bool(parts) and _are_empty(fields.values())))
            fields = self._fields_of(_prefix(number))
            is_empty = all(_are_empty(part.fields.values()) for part in parts) and _are_empty(fields.values())
            names = attached.get(fields["title"].value(), [])
            rows.append(DocumentRow(_prefix(number), fields, bool(rows) and is_empty, parts, names))
        return rows

    def clean(self) -> dict[str, Any]:
        """Validate the used document rows, and add them to the cleaned data as `found`, keyed by number.

        Skipped for a draft, or if the answer on whether the data is held is invalid. `found` is empty if it is not
        held.
        """
        given = self.cleaned_data
        if self.is_draft or "is_held" in self.errors:
            return given
        numbers = [number for number in self.part_numbers if self._is_document_used(number)]
        given["found"] = {}
        if given["is_held"] == "no":
            self._require("absent_reason")
            if numbers:
                self.add_error("is_held", "保有していないときは、対象の文書を空欄にしてください。")
            return given
        if given.get("absent_reason"):
            self.add_error(
                "absent_reason",
                "保有しているときは、空欄にしてください。一部がないことは、意見に入力します。",
            )
        if len(numbers) > MOST_ROWS + len(prefetches.active_rows(self.referral.case, "documents")):
            self.add_error(None, f"一度に追加できる文書は、{MOST_ROWS}件までです。")
        for number in numbers or list(self.part_numbers)[:1]:
            given["found"][number] = self._found(number)
        return given

    def _has_any(self, prefix: str, names: Iterable[str]) -> bool:
        return any(self.cleaned_data.get(prefix + name) or prefix + name in self.errors for name in names)

    def _typed_parts(self, number: int) -> list[str]:
        prefixes = [_prefix(number, part) for part in self.part_numbers[number]]
        return [prefix for prefix in prefixes if self._has_any(prefix, ("part", "reason"))]

    def _is_document_used(self, number: int) -> bool:
        return self._has_any(_prefix(number), _ENTRIES) or bool(self._typed_parts(number))

    def _require(self, name: str) -> str:
        value: str = self.cleaned_data.get(name, "")
        if not value and name not in self.errors:
            self.add_error(name, self.fields[name].error_messages["required"])
        return value

    def _count(self, name: str) -> int | None:
        try:
            return sheet_count(self.cleaned_data.get(name, ""), str(self.fields[name].label))
        except ValidationError as fault:
            self.add_error(name, fault)
            return None

    def _found(self, number: int) -> Found:
        prefix = _prefix(number)
        title = self._require(prefix + "title")
        pages = self._count(prefix + "pages")
        if not self.is_disclosure:
            return Found(title, pages)
        colour_pages = self._media_count(prefix + "colour_pages")
        if (colour_pages or 0) > (pages or 0) and prefix + "pages" not in self.errors:
            self.add_error(prefix + "pages", "「枚数」には、カラーを含む合計を入力してください。")
        discs = self._media_count(prefix + "discs")
        return Found(title, pages, self._withheld(number), colour_pages, discs, self._purpose(prefix))

    def _media_count(self, name: str) -> int | None:
        return self._count(name) if self.cleaned_data.get(name, "").strip("0０") else None

    def _purpose(self, prefix: str) -> str:
        typed: str = self.cleaned_data.get(prefix + "purpose_text", "")
        if not self.purposes:
            return typed
        chosen = self._require(prefix + "purpose")
        if chosen == _TYPED_PURPOSE:
            return self._require(prefix + "purpose_text")
        if chosen and typed:
            self.add_error(prefix + "purpose_text", "一覧から選択したときは、空欄にしてください。")
        return self.purposes[chosen].text if chosen in self.purposes else ""

    def _withheld(self, number: int) -> list[Held]:
        name = _prefix(number) + "has_withheld"
        parts = self._typed_parts(number)
        answer = self.cleaned_data.get(name)
        if answer == "yes":
            first = _prefix(number, self.part_numbers[number][0])
            return list(filter(None, map(self._held, parts or [first])))
        if not answer:
            self.add_error(name, "開示しない部分の有無を選択してください。")
        elif parts:
            self.add_error(name, "開示しない部分が入力されています。「ある」を選択するか、入力を消してください。")
        return []

    def _held(self, prefix: str) -> Held | None:
        part = self._require(prefix + "part")
        if prefix + "ground" in self.needed:
            self._require(prefix + "ground")
        if prefix + "reason" in self.errors:
            return None
        given = self.cleaned_data
        try:
            held = self.grounds.held(part, given.get(prefix + "ground", ""), given[prefix + "reason"])
        except ValidationError as fault:
            self.add_error(prefix + "reason", fault)
            return None
        if TO_FILL in held.reason:  # only the department knows these facts
            self.add_error(prefix + "reason", "文例に続けて記載する、この請求の具体的な事実を入力してください。")
        return held

    def _cleaned_lists(self, column: str) -> list[Any]:
        names = [_prefix(number) + column for number in self.part_numbers]
        return [item for name in names for item in self.cleaned_data.get(name, [])]

    @property
    def uploads(self) -> list[Upload]:
        """The uploaded files of each file field that passed its checks, even if another field is invalid."""
        return self._cleaned_lists("originals")

    def arguments(self) -> dict[str, Any]:
        """Return the arguments for `save_answer_draft` when saving a draft, or else for `answer_with_originals`."""
        given = self.cleaned_data
        shared = {"kept": self._cleaned_lists("kept"), "uploads": self.uploads, "lock": given["lock"]}
        if self.is_draft:
            typed = {name: value for name, value in given.items() if isinstance(value, str) and value}
            # never empty, so a cleared form is a draft too
            return shared | {"typed": typed | {"opinion": given["opinion"]}}
        opinion = "\n".join(filter(None, [given["absent_reason"], given["opinion"]]))
        return shared | {"is_held": given["is_held"] == "yes", "found": given["found"], "opinion": opinion}


def _prefix(number: int, part: int | None = None) -> str:
    if part is None:
        return f"document-{number}-"
    return f"document-{number}-part-{part}-"


def _with_spares(used: Iterable[int]) -> list[int]:
    numbers = sorted(used)
    first = max(numbers, default=0) + 1
    return [*numbers, *range(first, first + _SPARE_ROWS)]


def _are_empty(fields: Iterable[BoundField]) -> bool:
    return not any(field.value() or field.errors for field in fields)


def _question(label: str, answers: dict[str, str]) -> forms.ChoiceField:
    widget = AskingRadios(attrs={"class": "boxes choice-cards"})
    messages = {"required": "保有の有無を選択してください。"}
    return forms.ChoiceField(
        label=label, choices=list(answers.items()), required=False, widget=widget, error_messages=messages
    )


def _count_field(label: str) -> forms.CharField:
    return forms.CharField(label=label, required=False, widget=forms.TextInput(attrs={"inputmode": "numeric"}))


def _requires_purpose(referral: Referral) -> bool:
    return bool(referral.case.kind == RequestKind.DISCLOSURE and referral.case.regime == Regime.ACT)


def _purposes_of(referral: Referral) -> list[RegisteredPurpose]:
    if not _requires_purpose(referral):
        return []
    return registered_purposes(referral.department, timezone.localdate())


def _purpose_choices(purposes: Iterable[RegisteredPurpose]) -> list[tuple[str, Any]]:
    by_register: dict[str, list[tuple[str, str]]] = {}
    for purpose in purposes:
        by_register.setdefault(purpose.register, []).append((purpose.key, purpose.name))
    unknown = localize("分からない（情報公開課が入力する）")
    return [_CHOOSE, *by_register.items(), (_TYPED_PURPOSE, "一覧にない（入力する）"), (_UNKNOWN_PURPOSE, unknown)]


def _documents_of(referral: Referral) -> list[Document]:
    return [row for row in prefetches.active_rows(referral.case, "documents") if row.referral_id == referral.pk]


def _attached_by_title(referral: Referral) -> dict[str, list[str]]:
    titles = {document.pk: document.opened("title") for document in _documents_of(referral)}
    if not titles:
        return {}
    names: dict[str, list[str]] = {}
    for original in prefetches.active_rows(referral.case, "originals"):
        if original.document_id in titles:
            names.setdefault(titles[original.document_id], []).append(original.opened("name"))
    return names


def _last_answer(referral: Referral) -> dict[str, str]:
    values = {"opinion": referral.opened("opinion")}
    documents = _documents_of(referral)
    keys = {purpose.text: purpose.key for purpose in _purposes_of(referral)} if documents else {}
    for number, document in enumerate(documents, start=1):
        prefix = _prefix(number)
        values[prefix + "title"] = document.opened("title")
        for name in ("pages", "colour_pages", "discs"):
            values[prefix + name] = str(getattr(document, name) or "")
        purpose = document.opened("purpose")
        if purpose in keys:
            values[prefix + "purpose"] = keys[purpose]
        elif purpose:
            values |= {prefix + "purpose": _TYPED_PURPOSE, prefix + "purpose_text": purpose}
        parts = parts_of(referral.case, [document])
        values[prefix + "has_withheld"] = "yes" if parts else "no"
        for place, part in enumerate(parts, start=1):
            texts = {"part": part.opened("part"), "ground": str(part.ground_id or ""), "reason": part.opened("reason")}
            values |= {_prefix(number, place) + name: text for name, text in texts.items()}
    return values
