"""What the reader makes of files."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Self

from exchange.drafts import Remark
from exchange.reading.options import LeftOut


@dataclass(frozen=True, slots=True)
class Place:
    """Where a row stands. `sheet` names the sheet, and the file before it, only where there are several."""

    sheet: str
    number: int

    def __str__(self) -> str:
        return f"「{self.sheet}」の{self.number}" if self.sheet else str(self.number)


class Line(int):
    """A row's key, unique and rising through all sheets; in a message (`f"{line}行目"`) it reads as its place."""

    place: Place

    def __new__(cls, key: int, place: Place) -> Self:
        line = super().__new__(cls, key)
        line.place = place
        return line

    def __str__(self) -> str:
        return str(self.place)

    def __format__(self, spec: str) -> str:
        return str(self)

    def __reduce__(self) -> tuple[type[Self], tuple[int, Place]]:
        return type(self), (int(self), self.place)


@dataclass(slots=True)
class Record:
    """One entry of a file.

    cells    heading → text; first under the file's headings, then under the register's
    merged   the headings whose cells are merged with the row above
    typed    heading → the text before 同上 or a dash was resolved
    faults   heading → why its cell cannot be read
    given    the headings whose cells the file does not say: they never overwrite
    """

    place: Place
    cells: dict[str, str]
    merged: frozenset[str] = frozenset()
    typed: Mapping[str, str] = field(default_factory=dict)
    faults: Mapping[str, str] = field(default_factory=dict)
    given: frozenset[str] = frozenset()
    remarks: list[Remark] = field(default_factory=list)


@dataclass
class Source:
    """A column of the file.

    parts    its heading, from the upper header row down
    letter   where it stands; empty in a 単票
    target   the register's heading; empty where it is left aside
    verdict  how that was found: a key of `exchange.reading.headings.VERDICTS`
    """

    parts: tuple[str, ...]
    letter: str = ""
    target: str = ""
    verdict: str = ""
    suggestion: str = ""

    @property
    def heading(self) -> str:
        """「期間／開始」."""
        return "／".join(self.parts)


@dataclass(frozen=True, slots=True)
class Omitted:
    """A row that is not imported; a whole sheet has the number 0."""

    place: Place
    why: LeftOut
    text: str


@dataclass
class Block:
    """One table, or the 単票 of one sheet: its columns and its records."""

    sources: list[Source]
    header: str = ""  # 「3〜4行目」, or 単票
    records: list[Record] = field(default_factory=list)
