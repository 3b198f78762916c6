"""Derives a database expression and a list column from the declaration of each question in fixtures/interview.toml.

A key names a multiple-choice question, or one of the unprinted fields in `FIELDS`. Every function accepts any key for
any kind of record, so that one list can show all four kinds.
"""

import json
from dataclasses import replace
from functools import partial, reduce
from operator import or_

from django.db.models import Case, Expression, F, Q, TextField, Value, When
from django.db.models.fields.json import KT
from django.db.models.functions import Cast, Coalesce, Concat, NullIf, Replace, Substr
from django.db.models.lookups import Contains, Exact, In, IsNull

from nerima_core.common.municipality import localize
from nerima_core.web.columns import Column, ColumnKind, extra_column
from nerima_core.web.interview import fixture
from registry.records.interview import stored_answers
from registry.records.interview.question_definitions import Question, questions, questions_for
from registry.records.models.grounds import NumberData, SensitiveData
from registry.records.sheets.data_categories import UNCONFIRMED
from registry.records.sheets.kinds import PROVISION, RecordKind

UNKNOWN = stored_answers.UNCONFIRMED
NOT_ASKED = "not_asked"
NOT_ASKED_LABEL = "対象外"
SYSTEM_NAME = "system_name"
FIELDS = {"sensitive_data": "要配慮個人情報", "number_data": "特定個人情報", SYSTEM_NAME: "システムの名称"}
_CATEGORY_ABSENT = {"sensitive_data": SensitiveData.NO, "number_data": NumberData.NONE}
_TEXT = TextField()


def lasting_questions(kind: RecordKind) -> list[Question]:
    """Return the kind's multiple-choice questions that describe the record, and not just one filing of it."""
    return [question for question in questions_for(kind.code) if question.choices and not question.per_filing]


def keys_of(kind: RecordKind) -> list[str]:
    """Return the keys of everything that a kind of record is asked: its fields first, then its questions."""
    return [
        *(name for name in FIELDS if name in kind.editable),
        *(question.key for question in lasting_questions(kind)),
    ]


def columns(kind: RecordKind) -> list[Column]:
    return [column(kind, key) for key in keys_of(kind)]


def column(kind: RecordKind, key: str, **options: object) -> Column:
    """Return the on-request list column for an answer. `options` replace attributes of the Column."""
    stored = partial(expression, kind, key)
    if key in _CATEGORY_ABSENT:
        labels = {True: "あり", False: "なし", None: UNCONFIRMED}
        found = extra_column(FIELDS[key], stored, ColumnKind.YES_NO, choices=labels, group="個人情報")
    elif key == SYSTEM_NAME:
        found = extra_column(FIELDS[key], stored, ColumnKind.CHOICE, choices={None: UNCONFIRMED}, group="システム")
    else:
        question = questions()[key]
        found = extra_column(
            question.heading,
            stored,
            ColumnKind.CHOICE,
            choices=question.choice_labels | {NOT_ASKED: NOT_ASKED_LABEL},
            is_multiple=question.multiple,
            has_only_choices=True,
            group="システム" if question.optional else "取扱い",
        )
    return replace(found, **options)  # type: ignore[arg-type]


def expression(kind: RecordKind, key: str) -> Expression:
    """Return an expression for a record's answer.

    A question gives a choice's code, "other", UNKNOWN or NOT_ASKED, as the text of a JSON list if several may be
    ticked. The two data categories give True, False or NULL, and the system's name gives "" while it is unknown.
    """
    if key in _CATEGORY_ABSENT:
        return Case(When(Q((key, _CATEGORY_ABSENT[key])), then=False), When(~Q((key, "")), then=True))
    if key == SYSTEM_NAME:
        return Cast(F(key) if key in kind.editable else Value(NOT_ASKED_LABEL), _TEXT)
    question = questions()[key]
    if key == "storage" and kind is PROVISION:
        return Case(When(foreign_country="", then=_text(NOT_ASKED)), default=_text("abroad"))
    if question not in questions_for(kind.code):
        return Cast(_code(question, NOT_ASKED), _TEXT)
    blank = _blank(kind, question)
    return _several(kind, question, blank) if question.multiple else _single(kind, question, blank)


def matches(kind: RecordKind, key: str, value: str | bool | None) -> Q:
    """Return a filter for the records that have `value`, a key of the column's `choices`, as or among their answer."""
    answer = expression(kind, key)
    if key in _CATEGORY_ABSENT:
        return Q(IsNull(answer, True) if value is None else Exact(answer, value))
    if key != SYSTEM_NAME and questions()[key].multiple:
        return Q(Contains(answer, json.dumps(value)))
    return Q(Exact(answer, value or ""))


def volume(kind: RecordKind) -> Expression:
    """Return an expression for the text of a record's count of persons (件数・人数), or "" if none is given."""
    if "volume" in kind.editable:
        return Cast("volume", _TEXT)
    question = questions()["persons"]
    chosen = [When(_is_stored(question, code), then=_text(choice.label)) for code, choice in question.choices.items()]
    own_words = Substr(Cast(KT("answers__persons__0"), _TEXT), len(stored_answers.OTHER_TEXT_PREFIX) + 1)
    return Case(*chosen, When(_is_other(question), then=own_words), default=_text(""), output_field=_TEXT)


def _single(kind: RecordKind, question: Question, blank: Expression) -> Case:
    """Return the expression for a question with one answer. It agrees with `Question.answer`."""
    rewritten = [When(found, then=_text(code)) for code, found in _in_text(kind, question).items()]
    stored = [When(_is_stored(question, code), then=_text(code)) for code in question.choices]
    other = When(_is_other(question), then=_text(stored_answers.OTHER))
    # A location that was given before the answer on the cloud became "no" is void.
    void = [When(_is_stored(questions()["cloud"], "no"), then=_text(NOT_ASKED))] if question.when == "cloud" else []
    return Case(*void, *rewritten, *stored, other, default=blank, output_field=_TEXT)


def _several(kind: RecordKind, question: Question, blank: Expression) -> Coalesce:
    """Return the expression for a question with several answers. It agrees with `Question.answer`."""
    stored = {code: _is_stored(question, code) for code in question.choices}
    codes: Expression = _json_items(stored | {stored_answers.OTHER: _is_other(question)})
    if in_text := _in_text(kind, question):
        is_rewritten = reduce(or_, (found & ~stored[code] for code, found in in_text.items()))
        codes = Case(When(is_rewritten, then=_json_items(in_text)), default=codes, output_field=_TEXT)
    listed = Concat(_text("["), Substr(codes, 2), _text("]"), output_field=_TEXT)
    return Coalesce(NullIf(listed, _text("[]")), blank, output_field=_TEXT)


def _json_items(conditions: dict[str, Q]) -> Concat:
    """Return an expression for the codes whose conditions hold, each as a JSON string after a comma."""
    items = (Case(When(holds, then=_text(f',"{code}"')), default=_text("")) for code, holds in conditions.items())
    return Concat(*items, _text(""), output_field=_TEXT)


def _blank(kind: RecordKind, question: Question) -> Expression:
    """Return the value of an unanswered question: NOT_ASKED where the record shows that it does not arise."""
    does_not_arise = {
        "sensitive": Q(sensitive_data=SensitiveData.NO),
        "fixed_term": Q(period_to__end=""),
    }.get(question.when)
    unknown = _code(question, UNKNOWN)
    return Case(When(does_not_arise, then=_code(question, NOT_ASKED)), default=unknown) if does_not_arise else unknown


def _in_text(kind: RecordKind, question: Question) -> dict[str, Q]:
    """Return, by choice, a filter for the records whose text has the choice's sentence as a line of its own."""
    target = next((name for name in question.into if name in kind.editable), "")
    if not target:
        return {}
    text = Replace(target, _text("\r"), _text(""), output_field=_TEXT)
    lines = Concat(_text("\n"), text, _text("\n"), output_field=_TEXT)
    sentences = {code: localize(choice.sentence) for code, choice in question.choices.items() if choice.sentence}
    return {code: Q(Contains(lines, f"\n{sentence}\n")) for code, sentence in sentences.items()}


def _is_stored(question: Question, code: str) -> Q:
    """Return a filter for the records that store the choice, by its code or by the label that release 0.4.0 stored."""
    released = fixture("interview-released").get(question.key, {}).get("choices", {})
    labels = [label for label, its_code in released.items() if its_code == code]
    if not question.multiple:
        return Q(In(_stored(question, "__0"), [code, *labels]))
    # SQLite returns a JSON list with its escapes, and PostgreSQL without.
    spellings = {
        json.dumps(spelling, ensure_ascii=escaped) for spelling in (code, *labels) for escaped in (True, False)
    }
    return reduce(or_, (Q(Contains(_stored(question), spelling)) for spelling in sorted(spellings)))


def _is_other(question: Question) -> Q:
    return Q(Contains(_stored(question), f'"{stored_answers.OTHER_TEXT_PREFIX}'))


def _stored(question: Question, path: str = "") -> Coalesce:
    """Return an expression for the text of the question's JSON list of codes, or of its item at `path`; else ""."""
    released = fixture("interview-released").get(question.key)
    names = [question.key, *([released["label"]] if released else [])]
    return Coalesce(*(Cast(KT(f"answers__{name}{path}"), _TEXT) for name in names), _text(""), output_field=_TEXT)


def _code(question: Question, code: str) -> Value:
    return _text(json.dumps([code]) if question.multiple else code)


def _text(text: str) -> Value:
    return Value(text, _TEXT)
