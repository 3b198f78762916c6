"""Gathers a workbook's findings, so that one finding names all the cells that it concerns."""

from collections.abc import Iterator
from contextlib import contextmanager

from nerima_core.common.tables.datatypes import TableError
from nerima_core.files.gate.findings import UNREAD_WORKBOOK, WHOLE_FILE, Concealed, Concealment

_NAMED_AT_MOST = 10


class WorkbookFindings:
    """Keeps the order in which they were found."""

    def __init__(self) -> None:
        self._cells: dict[Concealed, list[str]] = {}

    def add(self, what: str, place: str = WHOLE_FILE, cell: str = "", *, is_covered: bool = False) -> None:
        """Nobody may let pass what `is_covered`."""
        kind = Concealment.BESIDE_PAGES if place == WHOLE_FILE else Concealment.IN_PAGE
        if is_covered:
            kind = Concealment.COVERED
        self._note(Concealed(kind, what, place), cell)

    def add_unjudged(self, subject: str, place: str = WHOLE_FILE, cell: str = "") -> None:
        """Name what is not understood, without claiming that it hides anything."""
        self._note(Concealed(Concealment.UNJUDGED, f"{subject}があり、判定できません", place), cell)

    def _note(self, finding: Concealed, cell: str) -> None:
        cells = self._cells.setdefault(finding, [])
        if cell:
            cells.append(cell)

    @contextmanager
    def despite_damage(self) -> Iterator[None]:
        """Go on after an unreadable part. It may be let pass, and must not take a black box with it."""
        try:
            yield
        except TableError, SyntaxError, ValueError, LookupError, TypeError, AttributeError, ArithmeticError:
            self._cells[UNREAD_WORKBOOK] = []

    def listed(self) -> list[Concealed]:
        """Put first what can never pass."""
        found = [Concealed(key.kind, key.what + _named(cells), key.place) for key, cells in self._cells.items()]
        return sorted(found, key=lambda finding: finding.kind != Concealment.COVERED)


def _named(cells: list[str]) -> str:
    names = list(dict.fromkeys(cells))
    listed = "、".join(names[:_NAMED_AT_MOST])
    if len(names) > _NAMED_AT_MOST:
        listed += f"ほか{len(names) - _NAMED_AT_MOST:,}か所"
    return f"（{listed}）" if names else ""
