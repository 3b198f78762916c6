"""事故の表の読み取り: what the rows of a file mean together, before any of them is looked for in the log."""

import re
import unicodedata
import uuid
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, cached_property

from incidents import ditto, occurrence
from incidents.cases.sharing import Shared
from incidents.ditto import Expanded
from incidents.importing import row_facts
from incidents.importing.department_cells import departments_in
from incidents.importing.row_facts import OCCURRED, TOLD, RowFacts
from incidents.publication import headings
from incidents.publication.headings import Headed
from incidents.publication.told import Told
from nerima_core.common import fiscal_year
from nerima_core.common.values.names import without_contact
from nerima_core.exchange.cells import plain, used
from nerima_core.exchange.drafts import Remark

KIND, CAUSE, DEPARTMENTS, NUMBER = "種別", "原因", "所管", "番号"
LONGEST_NUMBER = 30
_SPACE = uuid.UUID("6b1c9a0e-5d0f-5a52-9b7e-5f0d3e2c7a41")


@dataclass
class TableRow:
    """表の行 as read.

    number    as in the column 番号 (14, R3-14); empty for none
    cause     原因 with 「同上」 expanded; `above` is the row with the words
    shared    所管
    """

    line: int
    number: str
    kind: Headed
    cause: Expanded
    facts: RowFacts
    shared: list[Shared] = field(default_factory=list)
    above: TableRow | None = None

    @property
    def told(self) -> Told | None:
        """When, by whom, what and how many; None where a cell cannot be read."""
        return self.facts.told

    @property
    def year(self) -> int:
        """年度 in which it happened; 0 where that is not known."""
        return (occurrence.year_of(self.told.occurred_on) or 0) if self.told else 0

    @cached_property
    def tokens(self) -> list[uuid.UUID]:
        """送信票 under which its case may have come in: by 年度 and 番号, or, that being another's, with its month."""
        if not self.year or not self.number:
            return []
        month = self.told.occurred_on.start.month
        return [row_token(self.year, self.number), row_token(self.year, f"{self.number}@{month}")]


def row_token(year: int, number: int | str) -> uuid.UUID:
    """The token of the case in row `number` of the yearly table of a 年度."""
    return uuid.uuid5(_SPACE, f"{year}-{number}")


def read_table(
    rows: Sequence[Mapping[str, object]], lines: Sequence[int], is_department: Callable[[str], bool]
) -> dict[int, TableRow]:
    """line → the row; `rows` are heading → cell, and nothing in them is refused here: each fault stays at its row."""
    kinds = headings.read([plain(row[KIND]) for row in rows])
    causes = ditto.expand([plain(row[CAUSE]) for row in rows])
    departments = cache(lambda cell: departments_in(cell, is_department))
    found: list[TableRow] = []
    for line, row, kind, cause in zip(lines, rows, kinds, causes, strict=True):
        facts = row_facts.read({name: plain(row[name]) for name in row_facts.HEADINGS if row.get(name) is not None})
        one = TableRow(line, label_of(plain(row.get(NUMBER))), kind, cause, facts)
        if cause.above is not None:
            one.above = found[cause.above]
        try:
            one.shared = departments(used(without_contact(plain(row[DEPARTMENTS])), DEPARTMENTS, facts.remarks))
        except ValueError as refusal:
            facts.faults[DEPARTMENTS] = refusal
        found.append(one)
    _count_undated(found, OCCURRED if rows and row_facts.has_date_columns(rows[0]) else TOLD)
    return {row.line: row for row in found}


def _count_undated(rows: Sequence[TableRow], heading: str) -> None:
    """A row without any date is of the file's 年度, where the file has just one."""
    years = {row.year for row in rows} - {0}
    for row in rows:
        if row.told is None or row.year:
            continue
        if len(years) == 1:
            (year,) = years
            row.facts.told = replace(row.told, occurred_on=occurrence.unknown_in(year))
            words = f"発生日が不明のため、他の行と同じ{fiscal_year.label(year)}の事故として数えます。"
        else:
            words = (
                "発生日が不明のため、どの年度の一覧にも載りません。載せるときは、年度または発覚日を指定してください。"
            )
        row.facts.remarks.append(Remark(heading, words, is_guess=True))


def number_of(cell: str) -> int:
    """番号 in any figures; 0 for an empty cell and for what is none."""
    text = unicodedata.normalize("NFKC", cell).strip()
    return int(text) if re.fullmatch("[0-9]{1,6}", text) else 0


def label_of(cell: str) -> str:
    """番号 in one spelling, also one of the office's own making (R3-14); empty for what has no figure."""
    text = "".join(unicodedata.normalize("NFKC", cell).split())
    return str(number_of(cell) or text) if re.search("[0-9]", text) and len(text) <= LONGEST_NUMBER else ""
