"""Builds the safeguards board, which has a row for each section and a cell for each duty."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from django.db.models import Max

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.features import codes_off, is_on
from nerima_core.organization.models import Department
from nerima_core.web.linked_counts import NOT_APPLICABLE, OPEN, OVERDUE
from oversight.safeguards.board.columns import COLUMNS, Cell, Total, worst_state
from oversight.safeguards.board.evidence import courses
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.models import Duty, SafeguardReminder

_OFF = Cell(NOT_APPLICABLE, "未開始")


@dataclass(frozen=True)
class BoardRow:
    """One section's row on the safeguards board. `url` is the section's own page."""

    department: Department
    cells: Mapping[str, Cell]
    reminded_on: date | None
    url: str

    @cached_property
    def state(self) -> str:
        """The most urgent state among the row's cells. A cell that awaits the office's review counts as open."""
        return worst_state(OPEN if cell.is_flagged else cell.state for cell in self.cells.values())

    @cached_property
    def owed(self) -> dict[str, Cell]:
        """The status cells of the security duties on which the department itself still has to act, keyed by duty."""
        return {duty: cell for duty, cell in self.cells.items() if cell.is_owed}

    @cached_property
    def is_behind(self) -> bool:
        """Whether any duty on which the department itself has to act is overdue."""
        return any(cell.state == OVERDUE for cell in self.owed.values())

    @property
    def outstanding_text(self) -> str:
        """The department's outstanding duties as one line of text.

        For example 「研修：受講 18/20（未受講 2人）／自己点検：未提出（3日超過）」.
        """
        return "／".join(f"{Duty(duty).label}：{cell.words}" for duty, cell in self.owed.items())


@dataclass(frozen=True)
class Board:
    """One fiscal year's table of each section's status on each data security duty (安全管理措置), such as training.

    `rows` has the sections that are furthest behind first, and `totals` a total for each enabled duty.
    """

    scope: Scope
    rows: list[BoardRow]
    totals: Mapping[str, Total]
    has_courses: bool


_BOARDS: ResultCache[Board] = ResultCache()


def board_of(year: int, today: date) -> Board:
    """Return the year's table of each section's status on each data security duty, such as training.

    It is cached until a database table that it reads changes. Callers must not modify it.
    """
    return _BOARDS.get((year, today, codes_off()), lambda: read_board(year, today))


def read_board(year: int, today: date) -> Board:
    """Build the year's table of each section's status on each data security duty, without using the cache."""
    scope = Scope(year, today)
    columns = {duty: read(scope) for duty, read in COLUMNS.items() if getattr(scope.plan, duty) and is_on(duty)}
    reminders = SafeguardReminder.objects.filter(plan__fiscal_year=year).order_by()
    reminded = dict(reminders.values_list("department").annotate(last=Max("reminded_on")))
    rows = [
        BoardRow(
            section,
            {duty: columns[duty][0][section] if duty in columns else _OFF for duty in COLUMNS},
            max((reminded[pk] for pk in line if pk in reminded), default=None),
            scope.url("safeguard_department", section),
        )
        for section, line in scope.lines.items()
    ]
    rows.sort(key=lambda row: [-sum(cell.state == state for cell in row.cells.values()) for state in (OVERDUE, OPEN)])
    return Board(scope, rows, {duty: total for duty, (_, total) in columns.items()}, bool(courses(scope)))
