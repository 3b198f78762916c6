"""Basic types for reading and writing table files: the error class and the result of an export."""

from collections.abc import Sequence
from dataclasses import dataclass, field

CONDITIONS_SHEET = "出力条件"  # an export's extra sheet that lists its filters; it is not imported
TALLY_SHEET = "集計"  # an export's extra sheet that counts its rows; it is not imported either


class TableError(ValueError):
    """A file cannot be read as a table, or a table cannot be written. The message is for the user."""


@dataclass(frozen=True)
class Table:
    """A table to write: its title, its headings, and its rows of cell texts."""

    title: str
    columns: Sequence[str]
    rows: Sequence[Sequence[str]]


@dataclass(frozen=True, slots=True)
class Replacement:
    """A character replaced in an export: its spreadsheet row and column, its code point ("U+9F50") and
    its substitute.
    """

    row: int
    column: str
    character: str
    code_point: str
    becomes: str


@dataclass(frozen=True)
class Written:
    """An exported file's content, with the characters that had to be replaced in it.

    Those in `replaced` are lost. Those in `twins` were written in an equivalent form, which an import treats as the
    same character.
    """

    content: bytes
    replaced: list[Replacement]
    twins: list[Replacement] = field(default_factory=list)

    @property
    def told(self) -> list[Replacement]:
        """All characters that were replaced in the exported file, with the lost ones first."""
        return [*self.replaced, *self.twins]


def column_letter(position: int) -> str:
    """Return the spreadsheet column letters for a zero-based position: A, …, Z, AA."""
    letters = ""
    position += 1
    while position:
        position, rest = divmod(position - 1, 26)
        letters = chr(ord("A") + rest) + letters
    return letters
