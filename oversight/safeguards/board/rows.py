"""The board: every 課 by every duty."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from django.db.models import Max

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.features import codes_off, is_on
from nerima_core.organization.models import Department
from nerima_core.web.linked_counts import NOT_APPLICABLE, OPEN, OVERDUE
from oversight.safeguards.board.columns import COLUMNS, Cell, Total, worst
from oversight.safeguards.board.evidence import courses
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.models import Duty, SafeguardReminder

_OFF = Cell(NOT_APPLICABLE, "未開始")


@dataclass(frozen=True)
class BoardRow:
    """One 課. `url` is its own page."""

    department: Department
    cells: Mapping[str, Cell]
    reminded_on: date | None
    url: str

    @cached_property
    def state(self) -> str:
        """The worst of its cells; not 完了 while what was found waits for the office."""
        return worst(OPEN if cell.is_flagged else cell.state for cell in self.cells.values())

    @cached_property
    def owed(self) -> dict[str, Cell]:
        """What the department itself has still to do."""
        return {duty: cell for duty, cell in self.cells.items() if cell.is_owed}

    @cached_property
    def is_behind(self) -> bool:
        """Whether any of that is overdue."""
        return any(cell.state == OVERDUE for cell in self.owed.values())

    @property
    def owed_words(self) -> str:
        """「研修：受講 18/20（未受講 2人）／自己点検：未提出（3日超過）」."""
        return "／".join(f"{Duty(duty).label}：{cell.words}" for duty, cell in self.owed.items())


@dataclass(frozen=True)
class Board:
    """Its rows, those furthest behind first; and the total of each duty that is switched on."""

    scope: Scope
    rows: list[BoardRow]
    totals: Mapping[str, Total]
    has_courses: bool


_BOARDS: ResultCache[Board] = ResultCache()


def board_of(year: int, today: date) -> Board:
    """Kept until a table that it reads changes; not to be modified."""
    return _BOARDS.get((year, today, codes_off()), lambda: read_board(year, today))


def read_board(year: int, today: date) -> Board:
    """From the database."""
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
