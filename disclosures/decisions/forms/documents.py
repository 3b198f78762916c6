"""対象文書の入力らん: the documents as numbered rows, and what is withheld of each by that number."""

import unicodedata
from collections.abc import Mapping, Sequence
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from disclosures.appeals import searches
from disclosures.cases import prefetches
from disclosures.decisions.forms.withholding import GroundChoices
from disclosures.decisions.services.documents import Found, Held, parts_of
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, Document
from nerima_core.common.forms import period_separator_error
from nerima_core.common.row_fields import MOST_ROWS, Column, RowsFormField
from nerima_core.web.forms import TwoColumnForm

_MOST_PAGES = 99_999
_DOCUMENTS = (Column("title", "文書の件名", needed=True), Column("pages", "枚数", is_short=True))
_MEDIA = (
    Column("colour_pages", "うちカラー", is_short=True, rare_case="カラー"),
    Column("discs", "光ディスク", is_short=True, rare_case="ディスク"),
)
_TITLE_HELP = "件名は、請求者への通知書に使用します。開示しない情報は含めないでください。"
Row = Mapping[str, str]


class DocumentsForm(TwoColumnForm):
    """対象文書と、開示しない部分."""

    lock = forms.IntegerField(widget=forms.HiddenInput)
    optional_notes = {"withheld": "ないときは空欄"}

    def __init__(self, *args: Any, case: DisclosureRequest, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.case = case
        self.choices = GroundChoices(case)
        # Each department may name as many as a table takes, so the limit is on what one saving adds.
        documents, parts = (
            len(prefetches.active_rows(case, name)) + MOST_ROWS for name in ("documents", "withholdings")
        )
        media = _MEDIA if case.kind == RequestKind.DISCLOSURE else ()
        self.fields["documents"] = RowsFormField(
            label="対象文書",
            columns=(*_DOCUMENTS, *media),
            most=documents,
            help_text=_TITLE_HELP,
        )
        if case.kind == RequestKind.DISCLOSURE:  # of what is to be corrected or stopped nothing is withheld
            self.fields["withheld"] = RowsFormField(
                label="開示しない部分",
                columns=self._columns(),
                most=parts,
                help_text=self._help(),
            )

    def _columns(self) -> list[Column]:
        columns = [Column("document", "文書の行", is_short=True), Column("part", "開示しない部分", needed=True)]
        if labels := self.choices.labels:
            columns.append(Column("ground", "条文・文例", needed=not self.choices.has_assembly, choices=labels))
        return [*columns, Column("reason", "理由", needed=not labels)]

    def _help(self) -> str:
        words = ""
        if len(prefetches.active_rows(self.case, "documents")) > 1:
            words += "「文書の行」には、上の対象文書の行番号を入力します。"
        if self.choices.has_assembly:
            words += "議会の文書は、条文を選択せず、理由のみを入力します。"
        if self.choices.phrases:
            words += "文例を選択したときは、「理由」にこの請求の具体的な事実を入力します。"
        return words

    @staticmethod
    def rows_of(case: DisclosureRequest, documents: Sequence[Document]) -> dict[str, Any]:
        """What the boxes show of documents with their standing withholdings."""
        shown: dict[str, list[dict[str, str]]] = {"documents": [], "withheld": []}
        numbers = {document.pk: str(number) for number, document in enumerate(documents, start=1)}
        for document in documents:
            pages = "" if document.pages is None else str(document.pages)
            media = {column.name: str(getattr(document, column.name) or "") for column in _MEDIA}
            shown["documents"].append({"title": document.opened("title"), "pages": pages, **media})
        for row in parts_of(case, documents):
            texts = {name: row.opened(name) for name in ("part", "reason")}
            shown["withheld"].append(
                {"document": numbers[row.document_id], "ground": str(row.ground_id or ""), **texts}
            )
        return shown

    def clean(self) -> dict[str, Any]:
        """`found`: the documents as the service takes them."""
        given = self.cleaned_data
        if not {"documents", "withheld"} & set(self.errors):
            given["found"] = self._found(given["documents"], given.get("withheld", []))
        return given

    def _found(self, documents: list[Row], withheld: list[Row]) -> list[Found]:
        held: dict[int, list[Held]] = {}
        for number, row in enumerate(withheld, start=1):
            try:
                held.setdefault(_place(row["document"], len(documents)), []).append(self._held(row))
            except ValidationError as fault:
                self.add_error("withheld", f"{number}行目：{fault.message}")
        found = []
        for number, row in enumerate(documents, start=1):
            try:
                found.append(Found(row["title"], sheet_count(row["pages"]), held.get(number, []), **_media(row)))
            except ValidationError as fault:
                self.add_error("documents", f"{number}行目：{fault.message}")
        return found

    def _held(self, row: Row) -> Held:
        return self.choices.held(row["part"], row.get("ground", ""), row["reason"])


class EditDocumentsForm(DocumentsForm):
    """対象文書の編集 by the office: what is decided already is not among them."""

    @classmethod
    def of(cls, case: DisclosureRequest) -> dict[str, Any]:
        """What the boxes show."""
        return cls.rows_of(case, searches.editable_documents(case)) | {"lock": case.lock}

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {name: self.cleaned_data[name] for name in ("found", "lock")}


def _number(text: str, words: str, most: int) -> int:
    if fault := period_separator_error(text, f"「{words}」"):
        raise ValidationError(fault)
    plain = unicodedata.normalize("NFKC", text).strip().removesuffix("枚")
    if not plain.isascii() or not plain.isdecimal() or not 1 <= int(plain[:9]) <= most:
        raise ValidationError(f"「{words}」は、1から{most:,}までの数で入力してください。")
    return int(plain)


def sheet_count(text: str, label: str = "枚数") -> int | None:
    """Return None for an empty text. Raises ValidationError."""
    return _number(text, label, _MOST_PAGES) if text else None


def _media(row: Row) -> dict[str, int]:
    typed = [column for column in _MEDIA if row.get(column.name, "").strip("0０")]
    counts = {column.name: _number(row[column.name], column.label, _MOST_PAGES) for column in typed}
    if counts.get("colour_pages", 0) > (sheet_count(row["pages"]) or 0):
        raise ValidationError("「枚数」には、カラーを含む合計を入力してください。")
    return counts


def _place(text: str, documents: int) -> int:
    """The row of the document that is meant; the only one where none was typed."""
    if not documents:
        raise ValidationError("先に対象文書を入力してください。")
    if not text and documents == 1:
        return 1
    return _number(text, "文書の行", documents)
