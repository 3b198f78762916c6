"""The case page's forms for a decision and its letter, prefilled with what is already known."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import cast
from zlib import crc32

from django import forms
from django.forms.boundfield import BoundField
from django.http import QueryDict

from disclosures.case_page import sender_settings
from disclosures.cases import prefetches
from disclosures.decisions.forms.deciding import ABSENT_FIELDS, ABSENT_SECTION, DecideRequestForm
from disclosures.decisions.forms.documents import DocumentsForm
from disclosures.decisions.forms.titles import CheckedTitlesField
from disclosures.decisions.outcomes import DECIDED_APART, SHOWING, WITHHOLDING, draft_of, outcomes_of, under_revision
from disclosures.decisions.purposes import named_purposes
from disclosures.decisions.services.deciding import is_held_by_nobody
from disclosures.decisions.services.documents import undecided_rows
from disclosures.decisions.title_checks import needs_check
from disclosures.kinds import RequestKind
from disclosures.letters import blanks, defaults, values
from disclosures.letters.facts import senders_of
from disclosures.letters.forms import CORRECTS, VALUE, LetterForm
from disclosures.letters.redraft_merge import FACTS, SET_ASIDE
from disclosures.letters.refusal_reasons import is_boilerplate_reason
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.validation import IN_CASE
from disclosures.models import DisclosureRequest, Document, Letter, Method, Outcome, OutcomeKind, Withholding
from nerima_core.common.row_fields import Column, RowsFormField
from nerima_core.printing.prose.placeholders import TO_FILL
from nerima_core.web.blockers import Blocker
from nerima_core.web.conditional_forms import ConditionalForm

ROW_PREFIXES = ("text_", "line_", "blank_", "purpose_", VALUE)
_NAMED_AFTER_TEXT = ("text_", "line_", VALUE)
_EXECUTION, _PURPOSE = "text_execution", "text_purpose"
_UNUSUAL = ("decided_on", "is_as_wished", "documents", "part", "leaves_rest", "organ", "basis", "unheard")
_WITHOUT_GROUNDS = {OutcomeKind.ABSENT, OutcomeKind.DISMISSED}  # the phrases are only for grounds of refusal
_LINE = re.compile(r"(・?(?:[^　。]{1,24}　)?)(.*)", re.S)  # a line's label, then its text


class NumberForm(ConditionalForm):
    """A form for the document number (文書番号), which is entered before the letter exists."""

    number = forms.CharField(label="文書番号", required=False)
    needed = frozenset({"number"})

    @property
    def first_fields(self) -> list[BoundField]:
        """The form's main fields, except those shown next to the letter, such as its number and the
        sender's details.
        """
        with_letter = ("number", "checked_titles", *sender_settings.NAMES)
        return [field for field in super().first_fields if field.name not in with_letter]

    @property
    def sender_fields(self) -> list[BoundField]:
        """The sender's fields, such as address and telephone, which appear only until those settings are stored."""
        return [self[name] for name in sender_settings.NAMES if name in self.fields]


class DecisionForm(NumberForm, DecideRequestForm):
    """A form for the decision on a request, shown beside the departments' answers.

    A result is preselected only if the draft decision or `initial` has one. The rarely used fields are in a collapsible
    section.
    """

    GROUPS = (
        ("phrase", "", ("phrase",)),
        ("reason", "", ("reason",)),
        ("titles", "開示しない文書", ("names_titles",)),
        ("absent", *ABSENT_SECTION),
    )

    def __init__(
        self, data: object, *, initial: dict[str, object], case: DisclosureRequest, on: date, asks_day: bool
    ) -> None:
        """Set up the form, prefilled from the request's draft decision if there is one.

        `asks_day` includes the decision date field, for when there is no approval (決裁) to supply that date.
        """
        draft = draft_of(case)
        super().__init__(data, initial=(_values_of(draft) if draft else {}) | initial, case=case, on=on)
        kind = cast(forms.ChoiceField, self.fields["kind"])
        kind.choices = [one for one in outcomes_of(case).items() if one[0] not in DECIDED_APART]
        kind.widget.barred -= {OutcomeKind.PARTIAL}  # type: ignore[attr-defined]  # its parts are typed on this page
        self.reveal("kind", "phrase", outcomes_of(case).keys() - SHOWING - _WITHOUT_GROUNDS)
        self.optional_notes["reason"] = "不開示のときは必須"
        self.fields["reason"].help_text = "この請求の具体的な事実を入力します。通知書に記載されます。"
        unasked = ("transferred_to", "conferred_on", *(() if asks_day else ("decided_on",)))
        self.fields = {name: one for name, one in self.fields.items() if name not in unasked}
        unusual = (f"{'決定した日、' * asks_day}希望への対応、一部のみの決定など", _UNUSUAL)
        self.SECTIONS = (unusual,)  # type: ignore[assignment]
        self.lists_parts = not (draft and draft.kind in WITHHOLDING) and not under_revision(case)
        # Every letter lists the other methods, so the clerk need only confirm a wish for a date or for electronic data.
        self.opens_all = case.wished_on is not None or case.wished_method == Method.ONLINE
        if "is_as_wished" in self.fields and not self.opens_all:
            self.fields["is_as_wished"].initial = "yes"
        self.opens_all |= bool(draft and (draft.part or draft.draft_scope["documents"] or draft.organ or draft.basis))
        if case.kind != RequestKind.DISCLOSURE:  # the department reads the decision, not the letter
            self.fields["reason"].required = True
            self.fields["reason"].help_text = "応じるときは、その内容も入力します。通知書に記載し、所管課に表示します。"

    def titles_to_check(self, draft: Outcome) -> BoundField | None:
        """Return the checkbox field for confirming the previewed draft's document titles, or None if no check is
        needed.
        """
        documents = [document for document in undecided_rows(draft.case) if draft.covers(document)]
        if not (documents and needs_check(draft.kind, hides_titles=draft.hides_titles)):
            return None
        cast(CheckedTitlesField, self.fields["checked_titles"]).offer(documents)
        self.needed |= {"checked_titles"}
        del self.optional_notes["checked_titles"]
        return self["checked_titles"]

    def _document_of(self, part: Withholding) -> Document:
        return cast(dict[str, Document], self.documents)[str(part.document_id)]

    @property
    def suggested_kind(self) -> OutcomeKind | None:
        """The result that the request's documents and withheld parts imply, or None if they imply none."""
        if self.case.kind != RequestKind.DISCLOSURE:
            return None
        if self.documents:
            return OutcomeKind.PARTIAL if self.parts else OutcomeKind.FULL
        return OutcomeKind.ABSENT if is_held_by_nobody(self.case) else None

    def opinions(self) -> list[tuple[str, str]]:
        """Return (label, text) pairs to show beside the form: the departments' answers, and the parts to withhold.

        The parts are left out if the draft decision already withholds data, or a decision is being revised.
        """
        lines = []
        for referral in prefetches.active_rows(self.case, "referrals"):
            if referral.answered_on:
                held = "保有あり" if referral.is_held else "保有なし"
                lines.append((referral.department.name, f"{held}　{referral.opened('opinion')}"))
        if not self.lists_parts:
            return lines
        for part in self.parts:
            title = self._document_of(part).opened("title")
            article = part.ground.article if part.ground else ""
            lines.append(("開示しない部分", f"{title}：{part.opened('part')}　{article}\n{part.opened('reason')}"))
        return lines


def _values_of(draft: Outcome) -> dict[str, object]:
    values = {name: getattr(draft, name) for name in ("kind", "decided_on", "basis", "unheard")}
    values |= {name: draft.opened(name) for name in ("part", "reason", *ABSENT_FIELDS)} | {"organ": draft.organ_id}
    values["names_titles"] = draft.kind == OutcomeKind.REFUSED and not draft.hides_titles
    if draft.is_as_wished is not None:
        values["is_as_wished"] = "yes" if draft.is_as_wished else "no"
    return {**values, **draft.draft_scope, "documents": [str(pk) for pk in draft.draft_scope["documents"]]}


class FoundDocumentsForm(DocumentsForm):
    """A form for the undecided documents and their withheld parts. It is bound only if the user has changed them.

    If another user has changed them since the page was opened, it shows that version and sets `is_replaced`.
    """

    lock = None  # type: ignore[assignment]
    seen = forms.CharField(widget=forms.HiddenInput)
    prefix = "found"

    def __init__(self, sent: QueryDict, *, case: DisclosureRequest) -> None:
        rows = self.rows_of(case, undecided_rows(case))
        seen = case.key.digest(json.dumps(rows).encode())
        super().__init__(sent, initial=rows | {"seen": seen}, case=case)
        self.is_replaced = bool(sent) and self["seen"].data != seen
        tables = [one for one in self.visible_fields() if self["seen"].data == seen]
        self.is_bound = any(_cells(one, one.data) != _cells(one, one.initial) for one in tables)
        self.is_open = self.is_bound or self.is_replaced or any(TO_FILL in one["reason"] for one in rows["withheld"])
        self.is_open |= any(is_boilerplate_reason(part["reason"]) for part in rows["withheld"])

    def saved_texts(self) -> dict[str, str]:
        """Return each table's stored rows as text, in the format that `common.submitted_input` uses for user input."""
        texts = {}
        for table in self.visible_fields():
            names = [column.name for column in _columns(table) if not column.choices]
            lines = ("　".join(row[name] for name in names) for row in table.initial)
            texts[f"{table.html_name}.{names[0]}"] = "\n".join(lines)
        return texts


def _columns(table: BoundField) -> Sequence[Column]:
    return cast(RowsFormField, table.field).columns


def _cells(table: BoundField, rows: Sequence[Mapping[str, str]]) -> list[list[str]]:
    """Return the rows' cell values without line breaks, which a single-line input drops too."""
    return [["".join(row[column.name].splitlines()) for column in _columns(table)] for row in rows]


@dataclass(frozen=True)
class LetterFormRow:
    """One entry in the letter editor: its label, its text, the text's source, and the fields that change it."""

    label: str
    value: str
    source: str
    fields: list[BoundField]
    is_open: bool

    @property
    def is_asked(self) -> bool:
        """Whether this row of the letter editor has no value yet, so that its fields are shown with
        their own labels.
        """
        return not self.value


class RowsForm(LetterForm):
    """A letter editor with a field for each line of the section on carrying out the disclosure (開示の実施).

    A field that was not submitted keeps its default.
    """

    def __init__(
        self,
        sent: Mapping[str, object],
        letter: Letter,
        *,
        stored: Letter | None,
        is_overtaken: bool,
        is_replacement: bool,
    ) -> None:
        """Build the letter's fields, and bind the form to the submitted data `sent`, with defaults for missing values.

        `is_overtaken` means that someone has saved the letter since it was shown. The user's edits are then matched to
        the fields by name, ignoring the checksum at the end of the name.
        """
        words = decrypt_letter(letter)
        self.is_new = stored is None or _EXECUTION not in LetterForm.of(stored) | decrypt_letter(stored).get(
            SET_ASIDE, {}
        )
        self.is_new |= bool(stored and stored.follows_ruling and not stored.number)  # drafted with its written ruling
        self.drafted = {name: "" if text == TO_FILL else text for name, text in LetterForm.of(letter).items()}
        self.lines = self.drafted.get(_EXECUTION, "").splitlines()
        to_fill = [_EXECUTION] if self.lines else []
        super().__init__(words=words, to_fill=to_fill, is_replacement=is_replacement, initial=dict(self.drafted))
        known, names = defaults.Defaults(letter), iter(self.blanks)
        # maps a fact's text to its code
        self.printed = {text: code for code, (_, text) in words.get(FACTS, {}).items()}
        self.fixed = words.get("fixed", {})
        if self.is_new and self.lines:
            self.printed["{hall}　{office}".format_map(senders_of(letter))] = "office"
        self.line_fields = [list(self._add_fields(place, known, names)) for place in range(len(self.lines))]
        self.asks_settings = known.policy.pk is None and bool(self.blanks)
        self.purposes = defaults.purposes_of(letter) if self.drafted.get(_PURPOSE) == "" else {}
        is_answered = _PURPOSE in self.drafted and self.drafted[_PURPOSE] == named_purposes(letter)
        self.purpose_source = "所管課の回答" if is_answered else ""
        about = self.drafted.get("text_subject", "") + self.drafted.get("text_documents", "")
        for department, found in self.purposes.items():
            self.fields[f"purpose_{department.pk}"] = forms.ChoiceField(
                label=f"利用目的を転記する{department.name}の業務またはファイル",
                required=False,
                choices=[("", "選択してください"), *((name, name) for name in found)],
                initial=defaults.likely_purpose(found, about),
            )
            notes = {_PURPOSE: "台帳から選択しない場合は必須", f"purpose_{department.pk}": "選択または入力が必須"}
            self.optional_notes = notes | self.optional_notes
            self.needed -= {_PURPOSE}
        self.defaults = {self.add_prefix(name): self[name].initial for name in self.fields}
        typed = self._edited(sent) if is_overtaken else {}
        self.data = {name: sent.get(name, typed.get(plain_name(name), one)) for name, one in self.defaults.items()}
        self.data["lock"], self.is_bound = letter.lock, True

    def _edited(self, sent: Mapping[str, object]) -> dict[str, str]:
        """Return the texts in the submitted data `sent` that the user edited, keyed by field name without its checksum.

        The checksum at the end of a field's HTML name identifies the draft text that the field was shown with.
        """
        edited = {}
        for name, text in ((name, str(text).replace("\r\n", "\n")) for name, text in sent.items()):
            plain = plain_name(name)
            label = _split(self.drafted.get(plain, ""))[0] if plain.startswith("line_") else ""
            if name not in (plain, _with_checksum(plain, label + text)):
                edited[plain] = text
        return edited

    def add_prefix(self, field_name: str) -> str:
        """Return the field's HTML name, which for a drafted text, line or value ends in a checksum of that draft.

        If a different decision drafts a different text, the name changes, so the old input does not overwrite it.
        """
        is_text = field_name.startswith(_NAMED_AFTER_TEXT)
        return _with_checksum(field_name, self.drafted[field_name]) if is_text else field_name

    def _add_fields(self, place: int, known: defaults.Defaults, names: Iterator[str]) -> Iterator[str]:
        line, name = self.lines[place], f"line_{place}"
        fact = self.printed.get(said := _split(line)[1])
        value_fields = [VALUE + key for key in values.names_in(self.words, line) if VALUE + key in self.fields]
        yield from value_fields
        for blank in self._blanks_in(line):
            self.fields[name := next(names)].initial = known.of(blank)
            yield name
        follows_sheets = fact == "copy_cost" and fact in self.fixed
        if not (TO_FILL in line or follows_sheets or value_fields):
            self.drafted[name] = line
            initial = (known.place() or said) if fact == "office" else said
            self.fields[name] = forms.CharField(label=_heading(line), required=False, max_length=400, initial=initial)
            self.needed |= {name}
            yield name

    def _blanks_in(self, line: str) -> list[blanks.Blank]:
        return blanks.blanks_of(line, keys=values.blank_names(self.words, line))

    def clean(self) -> dict[str, object]:
        """Merge the edited lines and the chosen purposes of use into their sections' texts, then validate."""
        given = self.cleaned_data
        if self.lines:
            typed = ((line, given.get(f"line_{place}")) for place, line in enumerate(self.lines))
            given[_EXECUTION] = "\n".join(_split(line)[0] + text if text else line for line, text in typed)
        if self.purposes and not given.get(_PURPOSE):
            given[_PURPOSE] = "\n".join(dict.fromkeys(self._chosen().values()))
        return super().clean()

    def _chosen(self) -> dict[str, str]:
        names = ((self.cleaned_data.get(f"purpose_{one.pk}"), found) for one, found in self.purposes.items())
        return {name: found[name] for name, found in names if name}

    def rows(self, gaps: Sequence[Blocker], *, has_all: bool) -> list[LetterFormRow]:
        """Return the rows of the letter editor, each with its label, text and fields.

        They are the purpose of use (利用目的), each line on how the disclosure is carried out (開示の実施), and the
        fields that have a problem in `gaps`. With `has_all`, every printed section is included.
        """
        given, found = self.cleaned_data, []
        if _PURPOSE in self.fields:
            names = [*(f"purpose_{one.pk}" for one in self.purposes), _PURPOSE]
            source = "、".join(self._chosen()) or self.purpose_source
            found.append(self._row("利用目的", given.get(_PURPOSE, ""), source, names))
        lines = given.get(_EXECUTION, "").splitlines()
        for line, drafted, names in zip(lines, self.lines, self.line_fields, strict=False):
            source = defaults.source_of(self._blanks_in(drafted), self.printed.get(_split(drafted)[1], ""))
            found.append(self._row(_heading(line), _split(line)[1], source, names))
        others = dict.fromkeys(gap.field for gap in gaps if gap.field in self.fields and gap.code != IN_CASE)
        shown = {"number", _PURPOSE, *([_EXECUTION] if self.lines else [])}
        texts = others | {f"text_{key}": None for key in self.keys if has_all and self.drafted[f"text_{key}"]}
        for name in (name for name in texts if name not in shown):
            names = [name, *(field for field, text_field in self.value_fields.items() if text_field == name)]
            if CORRECTS + name in self.fields:
                names.append(CORRECTS + name)
            found.append(self._row(str(self[name].label), "" if name in others else given.get(name, ""), "", names))
        return found

    def _row(self, label: str, value: str, source: str, names: Sequence[str]) -> LetterFormRow:
        fields = [self[name] for name in names]
        is_typed = any(one.errors or one.data != self.defaults[one.html_name] for one in fields)
        source = "下書きから" if not self.is_new else source and f"{source}から"
        if not value or TO_FILL in value:
            return LetterFormRow(label, "", "", fields, True)
        return LetterFormRow(label, value, "" if is_typed else source, fields, is_typed)


def _with_checksum(name: str, text: str) -> str:
    return f"{name}_{crc32(text.encode()):x}"


def plain_name(name: str) -> str:
    """Return a `RowsForm` field's HTML name without its checksum suffix."""
    return name.rpartition("_")[0] if name.startswith(_NAMED_AFTER_TEXT) else name


def _split(line: str) -> tuple[str, str]:
    label, said = _LINE.findall(line)[0]
    return label, said


def _heading(line: str) -> str:
    return _split(line)[0].strip("・　") or "その他"
