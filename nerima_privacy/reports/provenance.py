"""Determines whether an annual figure is counted from a complete register, carried over or provisional (数の出どころ).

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
# Figure code -> the register that it counts, for figures whose code is not the register's own.
_REGISTER_OF = {
    "requesters": ReportedRegister.REQUESTS,
    "appeals": ReportedRegister.REQUESTS,
    "published_files": ReportedRegister.FILES,
    "out_of_purpose_persons": ReportedRegister.USES,
    "provision_persons": ReportedRegister.PROVISIONS,
    "leak_reports": ReportedRegister.INCIDENTS,
}
# These are sums from the yearly survey, so an empty register does not make them zero.
_FROM_SURVEY = {"out_of_purpose_persons", "provision_persons"}
_PRESUMED = -1  # stands in for the year of a register that is presumed complete


def register_of(code: str) -> str:
    """Return the ReportedRegister value of the register that the figure `code` counts."""
    return _REGISTER_OF.get(code, code)


def section_of(code: str) -> str:
    """Return the name of the annual report's section that prints the figure `code`.

    The same name is used to look up whether the section's feature is switched on.
    """
    return "uses" if code in _FROM_SURVEY else str(register_of(code))


def mark_in(values: Mapping[str, Any], code: str) -> str:
    """Return the label of the annual report's figure `code`, from values with the keys of `Provenance.as_data`.

    It is CARRIED_OVER for a total from before migration, PROVISIONAL for a count from an incomplete register, or "".
    """
    if code in values.get("carried_over", ()):
        return CARRIED_OVER
    return PROVISIONAL if code in values.get("provisional", ()) else ""


def printed_mark(values: Mapping[str, Any], code: str) -> str:
    """Return the label to print beside the annual report's figure `code`, or "".

    CARRIED_OVER marks a total from before the move to this application, and is omitted if the report's values have
    `is_plain`. PROVISIONAL marks a count from an incomplete register.
    """
    mark = mark_in(values, code)
    return "" if mark == CARRIED_OVER and values.get("is_plain") else mark


def detail_mark(values: Mapping[str, Any], code: str) -> str:
    """Return PROVISIONAL if the annual report's detail table for `code` comes from an incomplete register, else "".

    A table is always computed from the register, so it is never marked as a total from before migration.
    """
    return PROVISIONAL if mark_in(values, code) == PROVISIONAL else ""


def marked(words: str, mark: str) -> str:
    """Return `words` with `mark` appended in brackets, as in 「498件（移行値）」, and before a sentence's full stop."""
    if not mark or not words:
        return words
    return f"{words.removesuffix('。')}（{mark}）{'。' * words.endswith('。')}"


@dataclass(frozen=True)
class Provenance:
    """The annual report's figures for one fiscal year, and where each comes from.

    `counted` maps each figure's code to the registers' count, or to None if they have no data. `carried` has the totals
    entered from before the move to this application, which replace those counts.
    """

    counted: Mapping[str, int | None]
    carried: Mapping[str, int]
    source: str
    declared: frozenset[str]
    trusted: frozenset[str]

    def number(self, code: str) -> int | None:
        """Return the figure for the annual report: the total entered from before migration, or else the register's
        count.

        An empty register that is declared complete gives 0, except for the sums that come from the yearly survey. None
        means unknown.
        """
        if code in self.carried:
            return self.carried[code]
        if self.counted.get(code) is None and code not in _FROM_SURVEY and self._is_exhaustive(register_of(code)):
            return 0
        return self.counted.get(code)

    def mark(self, code: str) -> str:
        """Return the label that says where the annual report's figure `code` comes from; "" if it is final or unknown.

        CARRIED_OVER is a total entered from before migration, and PROVISIONAL a count from an incomplete register.
        """
        if code in self.carried:
            return CARRIED_OVER
        return "" if self.counted.get(code) is None or self.is_complete(register_of(code)) else PROVISIONAL

    def is_complete(self, register: str) -> bool:
        """Return whether the register holds all of the year's entries, so that its count is final.

        If a total from before migration was entered, the count must equal it. Otherwise the register must be declared
        or presumed complete.
        """
        if register in self.carried:
            return not self.differs(register)
        return register in self.declared | self.trusted

    def differs(self, code: str) -> bool:
        """Return whether a total from before migration was entered for `code` and differs from the register's count.

        The annual report then does not show that figure's details.
        """
        return code in self.carried and self.carried[code] != (self.counted.get(code) or 0)

    @property
    def provisional(self) -> list[str]:
        """The codes of the figures that are counted from an incomplete register."""
        return [code for code in self.counted if self.mark(code) == PROVISIONAL]

    def as_data(self) -> dict[str, Any]:
        """Return as plain data the totals from before the move to this application, their source, and `provisional`.

        Keys with an empty value are omitted.
        """
        values = (dict(self.carried), self.source, self.provisional)
        return {key: value for key, value in zip(MARK_KEYS, values, strict=True) if value}

    def _is_exhaustive(self, register: str) -> bool:
        return register in self.declared and not self.differs(register)


def load_carried_totals() -> dict[int, dict[str, int]]:
    """Return the totals entered from before migration by fiscal year, oldest first, and by the figure's code."""
    return {row.fiscal_year: _totals_of(row) for row in CarriedOverYear.objects.order_by("fiscal_year")}


def _totals_of(row: CarriedOverYear | None) -> dict[str, int]:
    return {code: number for code in CARRIED_FIGURES if (number := getattr(row, code, None)) is not None}


class Declarations:
    """The totals entered from before migration, and the years from which each register is declared complete.

    The annual report uses them. They are read for all years in two queries.
    """

    def __init__(self) -> None:
        self.carried = {row.fiscal_year: row for row in CarriedOverYear.objects.all()}
        declared = RegisterCompletion.objects.order_by().values_list("register", "from_year")
        presumed = PresumedCompletion.objects.values_list("register", Value(_PRESUMED, IntegerField()))
        rows = list(declared.union(presumed).order_by())
        self._from_year = {register: year for register, year in rows if year != _PRESUMED}
        self._presumed = frozenset(register for register, _ in rows if register not in self._from_year)

    def declared(self, year: int) -> frozenset[str]:
        """Return the registers that the office has declared complete for the year."""
        return frozenset(name for name, first in self._from_year.items() if first is not None and first <= year)

    def of(self, year: int, counted: Mapping[str, int | None], *, has_issued_table: bool = False) -> Provenance:
        """Return the Provenance of a fiscal year, given the registers' counts.

        If the year's table of incidents (年度の表) has been issued, the incident register counts as complete.
        """
        row = self.carried.get(year)
        figures = _totals_of(row)
        trusted = self._presumed | ({ReportedRegister.INCIDENTS} if has_issued_table else set())
        return Provenance(counted, figures, row.source if row and figures else "", self.declared(year), trusted)
