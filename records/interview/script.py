"""The pages and questions of fixtures/interview.toml, and what a record has answered to a choice."""

import tomllib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache

from django.conf import settings

from common.municipality import localize
from records.models import RecordVersion
from records.sheets.data_categories import UNCONFIRMED
from records.sheets.kinds import kind_of


@dataclass(frozen=True, eq=False)
class Question:
    """Fields of the editor's form, or a choice. The file explains the attributes."""

    key: str
    ask: str
    example: str = ""
    fields: Sequence[str] = ()
    more: Sequence[str] = ()
    more_label: str = ""
    when: str = ""
    label: str = ""
    choices: Mapping[str, str] = field(default_factory=dict)
    into: Sequence[str] = ()
    settles: Sequence[str] = ()
    multiple: bool = False

    def names(self, record: RecordVersion) -> list[str]:
        """Its fields on this kind of sheet."""
        return present(record, [*self.fields, *self.more])

    def target(self, record: RecordVersion) -> str:
        """The field that takes its sentences; empty for none."""
        return next(iter(present(record, self.into)), "")

    def sentences(self, answer: Iterable[str]) -> list[str]:
        """What an answer writes. That of その他 is the clerk's own sentence."""
        written = (localize(self.choices[one]) if one in self.choices else one for one in answer if one != UNCONFIRMED)
        return [one for one in written if one]

    def answer(self, record: RecordVersion) -> list[str]:
        """The stored answer, unless the text says otherwise: it may be last time's, or rewritten in the editor."""
        stored: list[str] = record.answers.get(self.label, [])
        lines = getattr(record, self.target(record), "").splitlines()
        written = [label for label, sentence in self.choices.items() if sentence and localize(sentence) in lines]
        return stored if {*written} <= {*stored} else written


@dataclass(frozen=True)
class Page:
    """Up to four questions."""

    slug: str
    name: str
    title: str
    questions: Sequence[Question]


@cache
def pages() -> dict[str, list[Page]]:
    """By the code of the kind."""
    data = tomllib.loads((settings.BASE_DIR / "fixtures" / "interview.toml").read_text(encoding="utf-8"))
    known = {key: Question(key, **values) for key, values in data["questions"].items()}
    return {
        code: [Page(**page | {"questions": [known[key] for key in page["questions"]]}) for page in rows]
        for code, rows in data["pages"].items()
    }


def pages_of(record: RecordVersion) -> list[Page]:
    """None for a 終了, which has no sheet to fill in."""
    return [] if record.is_end else pages()[kind_of(record).code]


def questions_of(record: RecordVersion) -> list[Question]:
    """All that its kind may be asked."""
    return [question for page in pages_of(record) for question in page.questions]


def present(record: RecordVersion, names: Iterable[str]) -> list[str]:
    """Those of the fields that its kind has."""
    return [name for name in names if name in kind_of(record).editable]


def settled(records: Sequence[RecordVersion]) -> set[str]:
    """The checks and parts of checks that a choice has answered on every sheet that has the question.

    A question with a condition is not put to every sheet, and its check reads the proposal as one text.
    """
    asked = [(one, one.answer(record)) for record in records for one in questions_of(record) if one.settles]
    unanswered = {name for one, answer in asked if not (answer or one.when) for name in one.settles}
    return {name for one, answer in asked if answer for name in one.settles} - unanswered


def measures_of(records: Iterable[RecordVersion]) -> list[str]:
    """The sentences of the choices as the sheets have them now, with what the clerk has changed or added there."""
    texts = (
        getattr(one, name) for one in records if one.answers for name in present(one, ["linkage_form", "protection"])
    )
    return list(dict.fromkeys(line for text in texts for line in text.splitlines() if line.strip()))
