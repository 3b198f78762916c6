"""Loads the interview's groups and questions from fixtures/interview.toml, and reads a record's answers to them."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cache

from django.urls import reverse

from nerima_core.common.municipality import localize
from nerima_core.organization import features
from nerima_core.web import interview
from registry.records.interview import stored_answers
from registry.records.models import RecordVersion
from registry.records.sheets.fields import SheetField
from registry.records.sheets.kinds import kind_of

CUSTOM = "custom"  # the key of the question that stands for the custom fields (独自項目)


@dataclass(frozen=True, eq=False)
class Question(interview.Question):
    """An interview question about a record (記録票). fixtures/interview.toml documents the attributes."""

    into: Sequence[str] = ()
    settles: Sequence[str] = ()
    check: str = ""
    cell: str = ""
    column: str = ""
    multiple: bool = False
    alone: Sequence[str] = ()
    by_partner: Sequence[str] = ()
    required: bool = False
    optional: bool = False
    has_other: bool = True
    separable: bool = False
    per_filing: bool = False
    per_partner: bool = False

    @property
    def heading(self) -> str:
        """The heading of the question's column in lists and files."""
        return self.column or self.label

    @property
    def choice_labels(self) -> dict[str, str]:
        """The labels of all answers that the question offers, by code, with その他 and 未確認 last."""
        labels = {code: choice.label for code, choice in self.choices.items()} | stored_answers.EXTRA_CHOICES
        return {code: label for code, label in labels.items() if self.has_other or code != stored_answers.OTHER}

    @property
    def takes_sentences(self) -> bool:
        """Whether the text for "other" (その他) becomes a line of a long text, rather than a one-line value."""
        return bool(self.into) and "contract_method" not in self.into

    @property
    def longest_other(self) -> int:
        """The number of characters that the text for "other" (その他) may have."""
        return 400 if self.takes_sentences else 100

    @property
    def required_kinds(self) -> set[str]:
        """The codes of the kinds of record, such as outsourcing, that an answer to this question can make necessary."""
        return {one.calls_for for one in self.choices.values()} - {""}

    def may_require_another_sheet(self, records: Iterable[RecordVersion]) -> bool:
        """Return whether an answer could make a further kind of record necessary, one that is enabled and not in
        `records`.
        """
        return any(map(features.is_on, self.required_kinds - {kind_of(one).code for one in records}))

    def may_stay_blank(self, records: Iterable[RecordVersion]) -> bool:
        """Return whether the question is optional in a proposal with these records, so that nothing waits for it."""
        return self.optional and not self.may_require_another_sheet(records)

    def names(self, record: RecordVersion) -> list[str]:
        """Return the names of the fields that this question asks for on the record's kind of sheet."""
        return [field.name for field in self.sheet_fields(record)]

    def sheet_fields(self, record: RecordVersion) -> list[SheetField]:
        """Return the fields of the record's printed form that this question asks for, the collapsed ones last."""
        own = [field for field in kind_of(record).fields if field.question == self.key]
        return sorted(own, key=lambda field: field.is_folded)

    def target(self, record: RecordVersion) -> str:
        """Return the name of the record's field that receives this question's generated sentences, or ""
        if none does.
        """
        return next(iter(editable_among(record, self.into)), "")

    def own_words(self, answer: Iterable[str]) -> str:
        """Return the free text entered for "other" (その他) in the answer, or ""."""
        return next(
            (
                one.removeprefix(stored_answers.OTHER_TEXT_PREFIX)
                for one in answer
                if one.startswith(stored_answers.OTHER_TEXT_PREFIX)
            ),
            "",
        )

    def combination_error(self, answer: Sequence[str]) -> str:
        """Return a message if the answer has a choice that must stand alone beside another one, or else "".

        A choice without a sentence means "none of the others".
        """
        alone = {code for code, choice in self.choices.items() if not choice.sentence} | {
            *self.alone,
            stored_answers.UNCONFIRMED,
        }
        if len(answer) > 1 and (found := [code for code in answer if code in alone]):
            return f"「{stored_answers.words(self.key, found[:1])}」は、他の選択肢と同時には選択できません。"
        return ""

    def sentences(self, answer: Sequence[str]) -> list[str]:
        """Return the sentences that the answer writes on the sheet, including the line for "other" (その他)."""
        written = (localize(self.choices[one].sentence) for one in answer if one in self.choices)
        return [line for line in (*written, self.other_line(answer)) if line]

    def other_line(self, answer: Iterable[str]) -> str:
        """Return the sheet's line for the free text entered for "other" (その他), or "".

        A fragment such as 「退園の1年後」 is prefixed with the question's label, as it is unclear among other
        sentences.
        The contract method (契約方法) has its own field and needs no label.
        """
        words = self.own_words(answer)
        is_fragment = words and not words.endswith("。") and "contract_method" not in self.into
        return f"{self.label}：{words}" if is_fragment else words

    def written_on(self, record: RecordVersion) -> list[str]:
        """Return the lines that the record's current answer to this question may have written on its sheet.

        The bare "other" text is included, because releases up to 0.8.0 wrote it without a label.
        """
        answer = self.answer(record)
        return list(dict.fromkeys(filter(None, [*self.sentences(answer), self.own_words(answer)])))

    def answer(self, record: RecordVersion) -> list[str]:
        """Return the codes of the choices that the record has selected for this question.

        If the sheet's text has the sentence of a choice that is not stored, the codes are read from the text instead.
        That text may have been copied from an earlier sheet or edited by hand.
        """
        if not self.choices:
            return []
        stored = stored_answers.read(record.answers)
        if self.when == "cloud" and stored.get("cloud") == ["no"]:
            return []
        saved = stored.get(self.key, [])
        lines = getattr(record, self.target(record), "").splitlines()
        written = [code for code, one in self.choices.items() if one.sentence and localize(one.sentence) in lines]
        return saved if {*written} <= {*saved} else written

    def words(self, record: RecordVersion) -> str:
        """Return the record's answer to this multiple-choice question as display text."""
        return stored_answers.words(self.key, self.answer(record))


@cache
def questions() -> dict[str, Question]:
    """Return all interview questions by key."""
    return interview.read_questions("interview", Question)


@cache
def groups() -> dict[str, list[interview.Group[Question]]]:
    """Return the interview's question groups by record kind code."""
    return interview.read_groups("interview", questions())


def questions_for(code: str) -> list[Question]:
    """Return all questions on the interview page of the record kind `code`, in page order."""
    return [question for group in groups()[code] for question in group.questions]


def questions_of(record: RecordVersion) -> list[Question]:
    """Return the questions on the record's interview page, or [] for an end (終了), which has no sheet to fill in."""
    return [] if record.is_end else questions_for(kind_of(record).code)


def in_written_order(record: RecordVersion, asked: Iterable[Question]) -> list[Question]:
    order = interview.fixture("interview")["sentences"].get(kind_of(record).code, [])
    return sorted(asked, key=lambda question: order.index(question.key) if question.key in order else len(order))


def page_url(record: RecordVersion) -> str:
    return reverse("answer_questions", args=[kind_of(record), record.pk])


def editable_among(record: RecordVersion, names: Iterable[str]) -> list[str]:
    """Return the fields in `names` that are editable on the record's kind of sheet."""
    return [name for name in names if name in kind_of(record).editable]


def answered_checks(records: Sequence[RecordVersion]) -> set[str]:
    """Return the names of a proposal's checks whose keyword search is replaced by an answer to a question.

    Parts of checks are included. Every record with the question must have answered it, unless it is conditional: that
    is not asked on all records, and its check reads the whole proposal.
    """
    asked = [(one, one.answer(record)) for record in records for one in questions_of(record) if one.settles]
    unanswered = {name for one, answer in asked if not (answer or one.when) for name in (*one.settles, one.check)}
    return {name for one, answer in asked if answer for name in one.settles} - unanswered


def answers_in_cell(record: RecordVersion, cell: str) -> str:
    """Return the text of the answers that one cell of the record's printed form shows.

    A record that terminates another (終了) prints that record's answers.
    """
    asked = (one for one in questions_for(kind_of(record).code) if one.cell == cell)
    printed = {question.key: record.printed_answers.get(question.key, question.answer(record)) for question in asked}
    return "、".join(
        stored_answers.words(key, answer)
        for key, answer in printed.items()
        if answer not in ([], [stored_answers.LEFT_OPEN], [stored_answers.UNPRINTED])
    )


def measures_of(records: Iterable[RecordVersion]) -> list[str]:
    """Return the distinct lines of data protection measures in the records, including the clerk's edits.

    Records with no answers to the questionnaire are skipped.
    """
    texts = (
        getattr(one, name)
        for one in records
        if one.answers
        for name in editable_among(one, ["linkage_form", "protection"])
    )
    return list(dict.fromkeys(line for text in texts for line in text.splitlines() if line.strip()))
