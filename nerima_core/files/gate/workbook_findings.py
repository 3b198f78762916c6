"""Gathers a workbook's findings, so that one finding covers all the cells that it concerns."""

from collections.abc import Iterator
from contextlib import contextmanager

from nerima_core.common.tables.datatypes import TableError
from nerima_core.files.gate.findings import UNREAD_WORKBOOK, WHOLE_FILE, Concealed, Concealment

_NAMED_AT_MOST = 10


class WorkbookFindings:
    """Collects a workbook's findings of hidden content in the order found, each with the cells that it concerns."""

    def __init__(self) -> None:
        self._cells: dict[Concealed, list[str]] = {}

    def add(self, what: str, place: str = WHOLE_FILE, cell: str = "", *, is_covered: bool = False) -> None:
        """Record a finding of hidden content.

        `is_covered` marks blacked-out content, which nobody may approve as it is.
        """
        kind = Concealment.BESIDE_PAGES if place == WHOLE_FILE else Concealment.IN_PAGE
        if is_covered:
            kind = Concealment.COVERED
        self._note(Concealed(kind, what, place), cell)

    def add_unjudged(self, subject: str, place: str = WHOLE_FILE, cell: str = "") -> None:
        """Record that the workbook contains `subject`, which cannot be judged, without claiming that it
        hides anything.
        """
        self._note(Concealed(Concealment.UNJUDGED, f"{subject}があり、判定できません", place), cell)

    def _note(self, finding: Concealed, cell: str) -> None:
        cells = self._cells.setdefault(finding, [])
        if cell:
            cells.append(cell)

    @contextmanager
    def tolerate_parse_errors(self) -> Iterator[None]:
        """Return a context manager that records a parsing error as a finding and lets the examination continue.

        A person may approve an unreadable part, so it must not stop a black box elsewhere from being found.
        """
        try:
            yield
        except TableError, SyntaxError, ValueError, LookupError, TypeError, AttributeError, ArithmeticError:
            self._cells[UNREAD_WORKBOOK] = []

    def listed(self) -> list[Concealed]:
        """Return the findings, each naming up to ten of its cells, with those of blacked-out content first."""
        found = [Concealed(key.kind, key.what + _named(cells), key.place) for key, cells in self._cells.items()]
        return sorted(found, key=lambda finding: finding.kind != Concealment.COVERED)


def _named(cells: list[str]) -> str:
    names = list(dict.fromkeys(cells))
    listed = "、".join(names[:_NAMED_AT_MOST])
    if len(names) > _NAMED_AT_MOST:
        listed += f"ほか{len(names) - _NAMED_AT_MOST:,}か所"
    return f"（{listed}）" if names else ""
