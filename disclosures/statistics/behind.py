"""数えた請求: which requests stand behind a figure of the tables, found by the rules that counted them."""

from collections.abc import Iterator
from typing import NamedTuple, Self

from disclosures.models import DisclosureRequest
from disclosures.statistics.counting import Case, Handled, first_requests, handled
from disclosures.statistics.dimensions import HEADINGS, expressions
from disclosures.statistics.reading import Basis, appealed_in, bases_of
from disclosures.statistics.tables import PENDING, band_reader
from nerima_core.common import fiscal_year

REQUESTERS, REQUESTS, OUTCOMES, DAYS, APPEALS = "requesters", "requests", "outcomes", "days", "appeals"
RESIDENTS, OTHERS = "residents", "others"
_TABLES = {REQUESTERS: "表1", REQUESTS: "表1", OUTCOMES: "表2", DAYS: "表3", APPEALS: "審査請求"}
_TABLES |= {dimension: f"{heading}の状況" for dimension, heading in HEADINGS.items()}


class Figure(NamedTuple):
    """表の数, as an address names it: the year, what is counted, the code of the row and, of an outcome, the kind."""

    year: int
    table: str
    code: str = ""
    kind: str = ""

    @property
    def key(self) -> str:
        """「2021.outcomes.full.disclosure」."""
        return ".".join(map(str, self))

    @property
    def words(self) -> str:
        """「令和3年度の表2に数えた請求」."""
        return f"{fiscal_year.label(self.year)}の{_TABLES[self.table]}に数えた請求"

    @classmethod
    def read(cls, key: str) -> Self | None:
        """The figure that `key` names; None for what is none."""
        year, *names = key.split(".")
        is_one = len(names) == 3 and names[0] in _TABLES
        return cls(int(year), *names) if is_one and len(year) == 4 and year.isascii() and year.isdecimal() else None


def requests_behind(figure: Figure) -> list[int]:
    """The keys of the requests that `figure` counts; one that counts twice stands once."""
    if figure.table == APPEALS:
        return appealed_in(figure.year)
    if figure.table in HEADINGS:
        return _in_breakdown(figure)
    basis = bases_of(figure.year).get(figure.year)
    return [] if basis is None else [case.pk for case in _counted(figure, basis)]


def _in_breakdown(figure: Figure) -> list[int]:
    cases = DisclosureRequest.objects.in_fiscal_year(figure.year)
    rows = cases.values_list("pk", "kind", expressions()[figure.table])
    return [pk for pk, kind, key in rows if figure.code in ("", str(key)) and figure.kind in ("", kind)]


def _counted(figure: Figure, basis: Basis) -> Iterator[Case]:
    if figure.table in (REQUESTERS, REQUESTS):
        cases = first_requests(basis.cases) if figure.table == REQUESTERS else basis.cases
        yield from (case for case in cases if figure.code in ("", RESIDENTS if case.is_resident else OTHERS))
        return
    band_of = band_reader(basis.bands)

    def counts(one: Handled) -> bool:
        code = band_of(one) if figure.table == DAYS else one.outcome or PENDING
        return figure.code in ("", code) and figure.kind in ("", one.kind)

    yield from (case for case in basis.cases if any(map(counts, handled(case, basis.counted_by))))
