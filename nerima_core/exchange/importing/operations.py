"""Cell ranges of an imported sheet, and the operations on them, such as marking a header or excluding rows."""

import re
import unicodedata
from dataclasses import dataclass
from typing import Any, NamedTuple, Self

from django.db import models

from nerima_core.common.tables.datatypes import column_letter
from nerima_core.common.tables.limits import LAST_ROW, MAX_COLUMNS

LAST_COLUMN = MAX_COLUMNS - 1
NO_RANGE = "範囲は、A6:G6（セル）、6:8（行）、B（列）のように入力してください。"
_CORNER = re.compile(r"([A-Z]{0,2})([0-9]{0,7})")


class OperationKind(models.TextChoices):
    """The ways to treat a cell range in an import: as a heading, excluded, filled down, transposed and so on."""

    HEADING = "heading", "見出しにする"
    LEAVE = "leave", "除外"
    CARRY = "carry", "下へ引き継ぐ"
    CONTINUE = "continue", "前の行の続き"
    SWAP = "swap", "行と列を入れ替える"
    FORM = "form", "単票として読む"  # applies to whole sheets; undoing it reads them as lists


class Range(NamedTuple):
    """A rectangular cell range, both ends included. Rows count from 1 and columns from 0."""

    top: int = 1
    left: int = 0
    bottom: int = LAST_ROW
    right: int = LAST_COLUMN

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse a cell range such as "A6:G6", "6:8", "B" or "B4:B" (down to the end).

        An empty text means the whole sheet. Raises ValueError for anything else.
        """
        plain = "".join(unicodedata.normalize("NFKC", text).upper().replace("$", "").split())
        ends = [_CORNER.fullmatch(end) for end in re.split("[:~〜-]", plain)]
        if len(ends) > 2 or ends[0] is None or ends[-1] is None:
            raise ValueError(NO_RANGE)
        top, bottom = sorted((int(ends[0][2] or 1), int(ends[-1][2] or LAST_ROW)))
        left, right = sorted((_position(ends[0][1] or "A"), _position(ends[-1][1] or column_letter(LAST_COLUMN))))
        if top < 1 or bottom > LAST_ROW or right > LAST_COLUMN:
            raise ValueError(NO_RANGE)
        return cls(top, left, bottom, right)

    def __str__(self) -> str:
        left, right = ("", "") if self.has_whole_rows else (column_letter(self.left), column_letter(self.right))
        first = left + ("" if self.has_whole_columns else str(self.top))
        last = right + ("" if self.bottom == LAST_ROW else str(self.bottom))
        return first if first == last else f"{first}:{last}"

    @property
    def has_whole_rows(self) -> bool:
        return (self.left, self.right) == (0, LAST_COLUMN)

    @property
    def has_whole_columns(self) -> bool:
        return (self.top, self.bottom) == (1, LAST_ROW)

    @property
    def mask(self) -> int:
        """An integer with one bit set for each column of the range."""
        return (2 << self.right) - (1 << self.left)

    @property
    def words(self) -> str:
        """The range as it is shown to users, such as 「6行目」, 「B列」 or 「A6:G6」."""
        if self.has_whole_rows:
            return "シート全体" if self.has_whole_columns else f"{self}行目".replace(":", "〜")
        return f"{self}列".replace(":", "〜") if self.has_whole_columns else str(self)


def _position(letters: str) -> int:
    return sum((ord(letter) - ord("A") + 1) * 26**power for power, letter in enumerate(reversed(letters))) - 1


@dataclass(frozen=True)
class Operation:
    """An instruction on how to read a range of an imported sheet, given by the clerk or proposed by the importer.

    kind    an `OperationKind`; an undo with an empty kind undoes all operations
    sheet   the sheet's name, as in `RowLocation.sheet`; empty for every sheet
    like    if given, the operation applies only to rows that have one of these `cell_markings.likenesses`
    """

    kind: str
    range: Range = Range()  # noqa: RUF009 (immutable)
    sheet: str = ""
    undoes: bool = False
    like: tuple[str, ...] = ()

    @classmethod
    def of(cls, stored: dict[str, Any]) -> Self:
        """Build an Operation from the dict that `as_json` returns."""
        read: dict[str, Any] = {"range": Range.parse(stored.get("range", "")), "like": tuple(stored.get("like", ()))}
        return cls(**stored | read)

    def as_json(self) -> dict[str, Any]:
        """Return the operation as a dict, as it is stored in `Options.operations`."""
        said = {"range": str(self.range), "sheet": self.sheet, "undoes": self.undoes, "like": list(self.like)}
        return {"kind": self.kind} | {name: value for name, value in said.items() if value}

    def __str__(self) -> str:
        where = "同じ形の行" if self.like else self.range.words
        what = OperationKind(self.kind).label if self.kind else "すべての操作"
        return f"{f'「{self.sheet}」の' if self.sheet else ''}{where}：{what}{'（解除）' if self.undoes else ''}"
