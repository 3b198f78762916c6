"""Guesses whether a sheet is a list (一覧) or a single-record form (単票) when too few of its headings are known."""

from collections import Counter
from collections.abc import Sequence
from statistics import mean

from nerima_core.common.tables.sheets import SheetRow
from nerima_core.exchange.importing.column_mapping import ASIDE, Headings
from nerima_core.exchange.importing.header_detection import FIRST_ROWS, Header
from nerima_core.exchange.importing.single_record_sheets import filled_cells
from nerima_core.exchange.questions import Question

TOPIC = "shape"
_ASKED = "表の形を見出しから判定できないため、{}として読みました。表の形を選択してください。"
FORM = Question("", _ASKED.format("単票（見出しが左）"), is_risky=True, topic=TOPIC)
LIST = Question("", _ASKED.format("一覧（見出しが上）"), is_risky=True, topic=TOPIC)
LIKELY_LIST = Question("", LIST.message, topic=TOPIC)


def shape_question(rows: Sequence[SheetRow], header: Header, headings: Headings) -> Question | None:
    """Return a question, with a guess, on whether the sheet is a list or a single-record form (単票).

    Return None if the shape is clear. It is unclear only when at most two headings are known, the cell beside each
    could be its value, and no column looks like a list's.
    """
    top = filled_cells(rows[header.start])
    known = [headings.find((text,))[1] != ASIDE for _, text in top]
    others = [cells for row in rows[: FIRST_ROWS * 2] if len(cells := filled_cells(row)) > 1 and cells != top]
    if header.score > 2 or len(top) < 2 or not others or any(map(min, known, [*known[1:], True], strict=False)):
        return None
    below = [dict(cells) for cells in others]
    for index, (at, text) in enumerate(top):
        # A 単票 has values in every second column, and two of them may be alike by chance.
        if _is_column(text, [cells[at] for cells in below if at in cells], least=2 + index % 2):
            return None
    across = mean(_weight(text) for _, text in top[1:])
    down = mean(_weight(cells[0][1]) for cells in others)
    return FORM if across > down and known[0] else LIKELY_LIST if across * 2 <= down else LIST


def _is_column(heading: str, texts: Sequence[str], *, least: int) -> bool:
    """Return whether the texts under `heading` look like one column's values: most contain digits, or end alike.

    At least `least` texts must agree, and the heading must have no digits.
    """
    count = max(Counter(map(_kind, texts)).values(), default=0)
    return count >= max(least, len(texts) * 0.7) and _kind(heading) != "0"


def _kind(text: str) -> str:
    return "0" if any(map(str.isdigit, text)) else text[-1]


def _weight(text: str) -> int:
    """Score how much a text looks like a value rather than a heading: its length, doubled if it contains a digit."""
    return len(text) * (2 if _kind(text) == "0" else 1)
