"""Asks about the codes of an import that a spreadsheet may have damaged."""

from collections.abc import Iterable, Sequence

from nerima_core.common.plausibility.codes import KnownCodes, is_converted
from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.exchange.columns import Column
from nerima_core.exchange.drafts import Draft, Unknown
from nerima_core.exchange.plausibility_questions import ADVICE, Asked, is_stored
from nerima_core.exchange.questions import Question

# The attributes that store a code as it is typed. Any other code must name a stored row.
_CODES = {"username", "number", "contract_number", "consultation_number", "change_consultation_number"}


def questions(drafts: Sequence[Draft], column: Column, stored_codes: Iterable[str]) -> Asked:
    """Ask about a new code, and about any text that would be replaced by its converted form."""
    if column.kind not in (ValueKind.NAME, ValueKind.TEXT):
        return
    known = KnownCodes(stored_codes)
    for draft in drafts:
        text = draft.values.get(column.attribute)
        if not text or not isinstance(text, str) or not is_stored(draft, column.label):
            continue
        if draft.record and column.label in draft.record.corrected:
            continue
        meant = str(draft.state.get(column.attribute) or "")
        if meant and is_converted(meant, text):
            words = f"「{text}」：登録済みの「{meant}」を、表計算ソフトが変換した可能性があります。"
        elif column.attribute in _CODES and (words := known.doubt(text)):
            meant = known.twin(text)
        else:
            continue
        if meant:
            draft.unknown = [*draft.unknown, Unknown(column.label, text, [meant])]
        yield draft, Question(column.label, words + ADVICE, is_risky=True, topic=words.rpartition("」：")[2])
