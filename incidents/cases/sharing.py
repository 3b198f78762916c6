"""所管の読み取り: 「福祉部高齢社会対策課（指導監督）」, a department a line, in the order of a joint report."""

import re
from collections.abc import Iterable
from typing import NamedTuple

from incidents.models import IncidentDepartment, Part
from nerima_core.common.values import listed

LONGEST = 80  # as IncidentDepartment.name
# As people write them; the department in which it happened is written without a word.
WORDS = {Part.OCCURRED: "発生", Part.ENTRUSTED: "委託元", Part.SUPERVISES: "指導監督"}
_PARTS = {words: part for part, words in WORDS.items()} | {part.label: part for part in Part}
# In brackets, or in a cell of its own as copied in Excel.
_LINE = re.compile(rf"(?P<name>.+?)\s*[（(\t]\s*(?P<part>{'|'.join(_PARTS)})\s*[）)]?")


class Shared(NamedTuple):
    """所管 as read: a department's name as printed, and its part in the case."""

    name: str
    part: str = Part.OCCURRED


def parse(text: str) -> list[Shared]:
    """A department for each line or comma. Raises ValueError in Japanese: a name too long, or with two parts."""
    found: dict[str, Shared] = {}
    for line in (item for typed in text.splitlines() for item in listed(typed)):  # a bracket ends with its line
        match = _LINE.fullmatch(line)
        one = Shared(match["name"], _PARTS[match["part"]]) if match else Shared(line)
        if len(one.name) > LONGEST:
            raise ValueError(f"課の名称は{LONGEST}文字以内で入力してください（「{one.name[:20]}…」）。")
        if found.setdefault(one.name, one) != one:
            raise ValueError(f"「{one.name}」が2つの役割で入っています。1つにしてください。")
    return list(found.values())


def written(rows: Iterable[IncidentDepartment]) -> str:
    """What `parse` reads back."""
    return "\n".join(map(line_of, rows))


def line_of(row: IncidentDepartment | Shared) -> str:
    """「福祉部高齢社会対策課（指導監督）」."""
    return row.name if row.part == Part.OCCURRED else f"{row.name}（{WORDS[Part(row.part)]}）"
