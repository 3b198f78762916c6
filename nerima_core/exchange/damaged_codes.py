"""Raises import questions about codes that a spreadsheet program may have altered by automatic conversion."""

from collections.abc import Iterable, Sequence

from nerima_core.common.plausibility.codes import KnownCodes, is_converted
from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.exchange.columns import Column
from nerima_core.exchange.drafts import Draft, Unknown
from nerima_core.exchange.plausibility_questions import ADVICE, Asked, will_be_stored
from nerima_core.exchange.questions import Question

# The attributes that store a code exactly as entered. Any other code must match an existing row.
_CODES = {"username", "number", "contract_number", "consultation_number", "change_consultation_number"}


def questions(drafts: Sequence[Draft], column: Column, stored_codes: Iterable[str]) -> Asked:
    """Yield (draft, question) for the values in a name or text `column` that a spreadsheet may have altered.

    That is a suspicious new code, or any text that looks like a converted form of the stored value that it would
    replace. Values that would not be stored, or that the user has corrected, are skipped.
    """
    if column.kind not in (ValueKind.NAME, ValueKind.TEXT):
        return
    known = KnownCodes(stored_codes)
    for draft in drafts:
        text = draft.values.get(column.attribute)
        if not text or not isinstance(text, str) or not will_be_stored(draft, column.label):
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
