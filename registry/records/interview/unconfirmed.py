"""Finds a sheet's unconfirmed (未確認) answers. No check counts as passed on such an answer."""

import re
import unicodedata
from collections.abc import Sequence
from typing import NamedTuple

from nerima_core.common.values import counts
from registry.records.filings.links import question_url
from registry.records.interview import stored_answers
from registry.records.interview.question_definitions import Question, groups, page_url, questions_of
from registry.records.models import RecordVersion
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.kinds import kind_of

# Matches the end of a sentence that says "unknown". 「所在不明」 and 「未確認の口座」 mean something else and do not
# match.
_UNKNOWN = re.compile(
    r"(?:^|[はが:、(\s])(?:現在|まだ)?(?:未確認|不明|不詳|要確認|確認中|調査中|[分わ]か(?:らない|りません))(?:です|である)?\)?$"
    r"|(?:未確認|[にをへ]確認中)(?:です|である)?\)?$"
)
_SENTENCE = re.compile(r"[^。\n]+")


class Unconfirmed(NamedTuple):
    """An unconfirmed answer.

    `check` is the code of the check that depends on it, if any; `url` is where to answer it. `is_optional`
    means that the question was left open, as the form allows.
    """

    label: str
    check: str
    url: str
    is_optional: bool = False


def _is_unknown(sentence: str) -> bool:
    return bool(_UNKNOWN.search(unicodedata.normalize("NFKC", sentence).strip()))


def has_unconfirmed_sentence(text: str) -> bool:
    return any(map(_is_unknown, _SENTENCE.findall(text)))


def confirmed_part(text: str) -> str:
    """Return `text` without the sentences that say that something is unknown or unconfirmed.

    A sentence such as 「ログの点検は未確認」 contains a check's keywords but must not satisfy the check.
    """
    return _SENTENCE.sub(lambda found: "" if _is_unknown(found[0]) else found[0], text)


def is_left_open(question: Question, record: RecordVersion) -> bool:
    """Return whether the question is optional and was skipped, as opposed to answered with 未確認."""
    return not question.required and question.answer(record) == [stored_answers.LEFT_OPEN]


def unconfirmed_of(record: RecordVersion, records: Sequence[RecordVersion]) -> list[Unconfirmed]:
    """Return the record's answers that are still "not confirmed" (未確認): selected so, written so, or left blank.

    A blank counts only where it has that meaning. `records` are all the records of the same proposal.
    """
    if record.is_end:
        return []
    kind, found, own = kind_of(record), [], set()
    checks: dict[str, str] = {}  # field name to check code
    for question in questions_of(record):
        checks |= dict.fromkeys(question.names(record), question.check)
        if question.may_stay_blank(records):
            continue
        answer = question.answer(record)
        typed = question.own_words(answer)
        own |= {typed, question.other_line(answer)}
        is_for_a_sheet = (question.when == "sheet" or question.optional) and question.may_require_another_sheet(records)
        is_skipped = is_for_a_sheet and record.answers and not answer
        if question.when == "sensitive" and answer in ([], [stored_answers.LEFT_OPEN]):
            if record.sensitive_data != "yes":
                continue
            is_skipped = not answer  # as when a change brings in the first sensitive item
        if is_skipped or stored_answers.UNKNOWN.intersection(answer) or has_unconfirmed_sentence(typed):
            url = question_url(record, question=question.key)
            found.append(Unconfirmed(question.label, question.check, url, is_left_open(question, record)))
    for name in kind.editable:
        value = record.serializable_value(name)
        lines = {*value.splitlines()} - own if isinstance(value, str) else ()
        is_pending = name == "volume" and value.strip() in counts.UNKNOWN
        if is_pending or (name in CATEGORIES and not value) or any(map(has_unconfirmed_sentence, lines)):
            found.append(Unconfirmed(kind.label_of(name), checks.get(name, ""), question_url(record, field=name)))
    return found


def skipped_paper_questions(records: Sequence[RecordVersion]) -> dict[str, str]:
    """Return the labels of the skipped questions in collapsed groups, each with the first page that asks it.

    The explanatory paper (資料) can use their answers, but does not need them.
    """
    found: dict[str, str] = {}
    for record in records:
        folds = [group for group in groups()[kind_of(record).code] if group.is_folded and not record.is_end]
        for question in (question for fold in folds for question in fold.questions):
            if question.answer(record) == [stored_answers.LEFT_OPEN]:
                found.setdefault(question.label, f"{page_url(record)}?paper=1")
    return found
