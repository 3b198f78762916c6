"""記録票に記載されない回答: what a sheet's filing says and no sheet of its proposal prints."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from typing import cast

from common.wareki import format_date
from records.filings.links import question_url
from records.filings.topics import day_field
from records.interview.cells import all_questions, printing_cells, question_of
from records.interview.script import Question
from records.interview.steps import applies, follows
from records.models import RecordVersion
from records.register.superseded import filed_against
from records.review.comparing import text_of
from records.sheets.data_categories import FIELDS as CATEGORIES
from records.sheets.data_categories import NUMBER_WORDS, SENSITIVE_WORDS, UNCONFIRMED, items_of
from records.sheets.kinds import kind_of
from records.sheets.kinds.base import is_empty
from records.sheets.values import written

Earlier = Sequence[tuple[str, RecordVersion]]


@dataclass(frozen=True)
class UnprintedAnswer:
    label: str
    text: str
    url: str
    earlier: list[tuple[str, str]]  # the former states in which it read otherwise

    @property
    def is_blank(self) -> bool:
        return not (self.text or self.earlier)


class UnprintedAnswers:
    """`records`: of the proposal. `printed`: the rows that this sheet has. `earlier`: its former states, named."""

    def __init__(
        self, record: RecordVersion, records: Sequence[RecordVersion], printed: Collection[str], earlier: Earlier = ()
    ) -> None:
        self.record = record
        self.records = records
        self.printed = printed
        self.earlier = earlier
        answers = self._end() if record.is_end else [*self._day(), *self._fields(), *self._choices()]
        self.given = [answer for answer in answers if not answer.is_blank]
        self.blank = [answer for answer in answers if answer.is_blank]

    @property
    def doubts(self) -> list[str]:
        """Name a word among the items that speaks against 含まない."""
        record = self.record
        denied = {}
        if record.sensitive_data != "yes":
            denied["sensitive_data"] = SENSITIVE_WORDS
        if not record.has_number_data:
            denied["number_data"] = NUMBER_WORDS
        return [
            f"項目に「{hit[0]}」がありますが、{kind_of(record).label_of(name)}は「{_field_text(record, name)}」です。"
            for name, words in denied.items()
            if not record.is_end and (hit := words.search(items_of(record)))
        ]

    def _end(self) -> list[UnprintedAnswer]:
        url = question_url(self.record)
        return [
            UnprintedAnswer("終了する日", format_date(cast(date, self.record.ends_on)), url, []),
            UnprintedAnswer("終了の理由", self.record.end_reason, url, []),
        ]

    def _day(self) -> Iterator[UnprintedAnswer]:
        """Only a linkage has a cell of that name. The other sheets begin their period on that day."""
        record = self.record
        if record.is_change and record.valid_from is None and "changed_on" not in self.printed:
            name = day_field(record)
            yield UnprintedAnswer("変更する日", written(getattr(record, name)), question_url(record, day="1"), [])

    def _fields(self) -> Iterator[UnprintedAnswer]:
        record = self.record
        kind = kind_of(record)
        for field in kind.fields:
            question = question_of(record, field.name)
            if question is None or field.cell in self.printed:
                continue
            text = _field_text(record, field.name)
            if text or applies(question, record, self.records):
                former = [(label, _field_text(version, field.name)) for label, version in self.earlier]
                earlier = [(label, words) for label, words in former if words != text]
                label = kind.label_of(field.name)
                if not text and not is_empty(getattr(record, field.name)):
                    label += "の補足"  # the choices wrote all of it, so only the clerk's own words are blank
                yield UnprintedAnswer(label, text, question_url(record, field=field.name), earlier)

    def _choices(self) -> Iterator[UnprintedAnswer]:
        record = self.record
        for question in all_questions(record):
            if not question.choices or not applies(question, record, self.records) or self._is_printed(question):
                continue
            if question.per_filing and record.valid_from:
                continue  # it was about the filing that made this version
            text = question.words(record)
            former = [(label, question.words(version)) for label, version in self.earlier if not question.per_filing]
            earlier = [(label, words) for label, words in former if words and words != text]
            yield UnprintedAnswer(question.label, text, question_url(record, question=question.key), earlier)

    def _is_printed(self, question: Question) -> bool:
        record = self.record
        if question.cell in self.printed or _prints_sentence(record, question):
            return True
        others = [other for other in self.records if type(other) is not type(record)]
        return any(_prints_sentence(other, question) and follows(record, other, question) for other in others)


def earlier_states(record: RecordVersion, returned: RecordVersion | None) -> list[tuple[str, RecordVersion]]:
    replaced = None if record.is_end else filed_against(record)
    states = {"変更前": replaced, "差戻し時": returned}
    return [(label, version) for label, version in states.items() if version]


def reviewed_answers(
    record: RecordVersion, records: Sequence[RecordVersion], returned: RecordVersion | None
) -> UnprintedAnswers:
    """Return the list without reading the layout. Only some sheets print 特定個人情報, so it is always listed."""
    printed = {field.cell for field in kind_of(record).fields} - {"", "number_data"}
    return UnprintedAnswers(record, records, printed, earlier_states(record, returned))


def _prints_sentence(record: RecordVersion, question: Question) -> bool:
    """A sentence that was reworded no longer leads to its choice, which is then listed here."""
    if not printing_cells(question, record):
        return False
    lines = getattr(record, question.target(record), "").splitlines()
    return any(sentence in lines for sentence in question.sentences(question.answer(record)))


def _field_text(record: RecordVersion, name: str) -> str:
    """Leave out the sentences of the choices, which have their own lines."""
    if is_empty(getattr(record, name)):
        return UNCONFIRMED if name in CATEGORIES else ""
    writers = [question for question in all_questions(record) if question.target(record) == name]
    sentences = {sentence for question in writers for sentence in question.sentences(question.answer(record))}
    return "\n".join(line for line in text_of(record, name).splitlines() if line not in sentences)
