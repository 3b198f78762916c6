"""数の出どころ: whether a figure of a year is counted from a complete register, carried over, or provisional.

A carried-over figure replaces the count. The count of a register that is not complete for the year is provisional.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django.db.models import IntegerField, Value

from nerima_privacy.reports.models import (
    CARRIED_FIGURES,
    CarriedOverYear,
    PresumedCompletion,
    RegisterCompletion,
    ReportedRegister,
)

CARRIED_OVER, PROVISIONAL = "移行値", "未確定"
MARK_KEYS = ("carried_over", "carried_over_source", "provisional")
# The register that each figure counts, where its code is not that of the register.
_REGISTER_OF = {
    "requesters": ReportedRegister.REQUESTS,
    "appeals": ReportedRegister.REQUESTS,
    "published_files": ReportedRegister.FILES,
    "out_of_purpose_persons": ReportedRegister.USES,
    "provision_persons": ReportedRegister.PROVISIONS,
    "leak_reports": ReportedRegister.INCIDENTS,
}
# An empty register says nothing of these: they are sums of the yearly survey.
_FROM_SURVEY = {"out_of_purpose_persons", "provision_persons"}
_PRESUMED = -1  # in the place of a year


def register_of(code: str) -> str:
    """The ReportedRegister of a figure."""
    return _REGISTER_OF.get(code, code)


def section_of(code: str) -> str:
    """The section of the report that prints a figure; a module owns it under this name."""
    return "uses" if code in _FROM_SURVEY else str(register_of(code))


def mark_in(values: Mapping[str, Any], code: str) -> str:
    """As `Provenance.mark`, in values that hold the keys of `Provenance.as_data`."""
    if code in values.get("carried_over", ()):
        return CARRIED_OVER
    return PROVISIONAL if code in values.get("provisional", ()) else ""


def printed_mark(values: Mapping[str, Any], code: str) -> str:
    """The mark that a reader sees. Only a report issued without `is_plain` calls a figure carried over."""
    mark = mark_in(values, code)
    return "" if mark == CARRIED_OVER and values.get("is_plain") else mark


def detail_mark(values: Mapping[str, Any], code: str) -> str:
    """The mark of a table: it always comes from the register, so it is provisional or a fact."""
    return PROVISIONAL if mark_in(values, code) == PROVISIONAL else ""


def marked(words: str, mark: str) -> str:
    """「498件（移行値）」; of a sentence, the mark stands before its full stop."""
    if not mark or not words:
        return words
    return f"{words.removesuffix('。')}（{mark}）{'。' * words.endswith('。')}"


@dataclass(frozen=True)
class Provenance:
    """The figures of one year. `counted` is what the registers say, by code; None where they hold nothing."""

    counted: Mapping[str, int | None]
    carried: Mapping[str, int]
    source: str
    declared: frozenset[str]
    trusted: frozenset[str]

    def number(self, code: str) -> int | None:
        """What the report says: the carried-over figure, else the count; 0 of an empty, complete register."""
        if code in self.carried:
            return self.carried[code]
        if self.counted.get(code) is None and code not in _FROM_SURVEY and self._is_exhaustive(register_of(code)):
            return 0
        return self.counted.get(code)

    def mark(self, code: str) -> str:
        """CARRIED_OVER, PROVISIONAL, or empty for a fact and for what is unknown."""
        if code in self.carried:
            return CARRIED_OVER
        return "" if self.counted.get(code) is None or self.is_complete(register_of(code)) else PROVISIONAL

    def is_complete(self, register: str) -> bool:
        """Where its total is carried over, a register is complete if it counts as many."""
        if register in self.carried:
            return not self.differs(register)
        return register in self.declared | self.trusted

    def differs(self, code: str) -> bool:
        """Whether the figure is carried over and the register counts otherwise, so that its details are not shown."""
        return code in self.carried and self.carried[code] != (self.counted.get(code) or 0)

    @property
    def provisional(self) -> list[str]:
        """The codes of the counts that are no facts yet."""
        return [code for code in self.counted if self.mark(code) == PROVISIONAL]

    def as_data(self) -> dict[str, Any]:
        """The marks as plain values; a key is there only where it has something to say."""
        values = (dict(self.carried), self.source, self.provisional)
        return {key: value for key, value in zip(MARK_KEYS, values, strict=True) if value}

    def _is_exhaustive(self, register: str) -> bool:
        return register in self.declared and not self.differs(register)


class Declarations:
    """What the office has carried over and declared, for any year; two queries."""

    def __init__(self) -> None:
        self.carried = {row.fiscal_year: row for row in CarriedOverYear.objects.all()}
        declared = RegisterCompletion.objects.order_by().values_list("register", "from_year")
        presumed = PresumedCompletion.objects.values_list("register", Value(_PRESUMED, IntegerField()))
        rows = list(declared.union(presumed).order_by())
        self._from_year = {register: year for register, year in rows if year != _PRESUMED}
        self._presumed = frozenset(register for register, _ in rows if register not in self._from_year)

    def declared(self, year: int) -> frozenset[str]:
        """The registers that the office has declared complete for the year."""
        return frozenset(name for name, first in self._from_year.items() if first is not None and first <= year)

    def of(self, year: int, counted: Mapping[str, int | None], *, has_issued_table: bool = False) -> Provenance:
        """Issuing the 年度の表 of the incidents declares their log complete for that year."""
        row = self.carried.get(year)
        figures = {code: number for code in CARRIED_FIGURES if (number := getattr(row, code, None)) is not None}
        trusted = self._presumed | ({ReportedRegister.INCIDENTS} if has_issued_table else set())
        return Provenance(counted, figures, row.source if row and figures else "", self.declared(year), trusted)
