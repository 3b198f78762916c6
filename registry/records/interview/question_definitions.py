"""The groups and questions of fixtures/interview.toml, and what a record has answered to a choice."""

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


@dataclass(frozen=True, eq=False)
class Question(interview.Question):
    """A question about a 記録票. The file explains the attributes."""

    into: Sequence[str] = ()
    settles: Sequence[str] = ()
    check: str = ""
    cell: str = ""
    multiple: bool = False
    alone: Sequence[str] = ()
    by_partner: Sequence[str] = ()
    required: bool = False
    separable: bool = False
    per_filing: bool = False

    @property
    def called_kinds(self) -> set[str]:
        """The codes of the sheets that one of its choices makes necessary."""
        return {one.calls_for for one in self.choices.values()} - {""}

    def may_call_for_more(self, records: Iterable[RecordVersion]) -> bool:
        """Whether an answer could make a sheet necessary that is not among `records`."""
        return any(map(features.is_on, self.called_kinds - {kind_of(one).code for one in records}))

    def names(self, record: RecordVersion) -> list[str]:
        """Its fields on this kind of sheet."""
        return [field.name for field in self.sheet_fields(record)]

    def sheet_fields(self, record: RecordVersion) -> list[SheetField]:
        """Return the declarations that name this question, the folded ones last."""
        own = [field for field in kind_of(record).fields if field.question == self.key]
        return sorted(own, key=lambda field: field.is_folded)

    def target(self, record: RecordVersion) -> str:
        """The field that takes its sentences; empty for none."""
        return next(iter(present(record, self.into)), "")

    def own_words(self, answer: Iterable[str]) -> str:
        """What was typed for その他."""
        return next((one.removeprefix(stored_answers.OWN) for one in answer if one.startswith(stored_answers.OWN)), "")

    def sentences(self, answer: Sequence[str]) -> list[str]:
        """What an answer writes. That of その他 is the clerk's own sentence, or their words behind the label."""
        written = (localize(self.choices[one].sentence) for one in answer if one in self.choices)
        return [line for line in (*written, self.own_line(answer)) if line]

    def own_line(self, answer: Iterable[str]) -> str:
        """Among other questions' sentences, 「退園の1年後」 alone says nothing. 契約方法 has a field to itself."""
        words = self.own_words(answer)
        is_fragment = words and not words.endswith("。") and "contract_method" not in self.into
        return f"{self.label}：{words}" if is_fragment else words

    def written_on(self, record: RecordVersion) -> list[str]:
        """The lines that its present answer may have on the sheet. Up to 0.8.0, own words stood without a label."""
        answer = self.answer(record)
        return list(dict.fromkeys(filter(None, [*self.sentences(answer), self.own_words(answer)])))

    def answer(self, record: RecordVersion) -> list[str]:
        """The stored codes, unless the text says otherwise: it may be last time's, or rewritten by hand."""
        if not self.choices:
            return []
        saved = stored_answers.read(record.answers).get(self.key, [])
        lines = getattr(record, self.target(record), "").splitlines()
        written = [code for code, one in self.choices.items() if one.sentence and localize(one.sentence) in lines]
        return saved if {*written} <= {*saved} else written

    def words(self, record: RecordVersion) -> str:
        """The answer to a choice as a person reads it."""
        return stored_answers.words(self.key, self.answer(record))


@cache
def questions() -> dict[str, Question]:
    """By key."""
    return interview.read_questions("interview", Question)


@cache
def groups() -> dict[str, list[interview.Group[Question]]]:
    """By the code of the kind."""
    return interview.read_groups("interview", questions())


def questions_for(code: str) -> list[Question]:
    """All that a kind may be asked, in the order of its page."""
    return [question for group in groups()[code] for question in group.questions]


def questions_of(record: RecordVersion) -> list[Question]:
    """None for a 終了, which has no sheet to fill in."""
    return [] if record.is_end else questions_for(kind_of(record).code)


def in_written_order(record: RecordVersion, asked: Iterable[Question]) -> list[Question]:
    order = interview.fixture("interview")["sentences"].get(kind_of(record).code, [])
    return sorted(asked, key=lambda question: order.index(question.key) if question.key in order else len(order))


def page_url(record: RecordVersion) -> str:
    return reverse("answer_questions", args=[kind_of(record), record.pk])


def present(record: RecordVersion, names: Iterable[str]) -> list[str]:
    """Those of the fields that its kind has."""
    return [name for name in names if name in kind_of(record).editable]


def settled(records: Sequence[RecordVersion]) -> set[str]:
    """The checks and parts of checks that a choice has answered on every sheet that has the question.

    A question with a condition is not put to every sheet, and its check reads the proposal as one text.
    """
    asked = [(one, one.answer(record)) for record in records for one in questions_of(record) if one.settles]
    unanswered = {name for one, answer in asked if not (answer or one.when) for name in (*one.settles, one.check)}
    return {name for one, answer in asked if answer for name in one.settles} - unanswered


def in_cell(record: RecordVersion, cell: str) -> str:
    """The answers that this cell of its sheet prints; that of a 終了 prints those of the record which ends."""
    asked = (one for one in questions_for(kind_of(record).code) if one.cell == cell)
    return "、".join(
        one.words(record)
        for one in asked
        if one.answer(record) not in ([], [stored_answers.LEFT_OPEN], [stored_answers.UNPRINTED])
    )


def measures_of(records: Iterable[RecordVersion]) -> list[str]:
    """The sentences of the choices as the sheets have them now, with what the clerk has changed or added there."""
    texts = (
        getattr(one, name) for one in records if one.answers for name in present(one, ["linkage_form", "protection"])
    )
    return list(dict.fromkeys(line for text in texts for line in text.splitlines() if line.strip()))
