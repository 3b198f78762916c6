"""事故の件数: by month, kind, cause, actor and department of a year, and over the years, each with what asks for it."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import Case, Count, QuerySet, Value, When

from incidents.cases.narrowing import UNKNOWN, bearer_words, month_words, one_of, with_months
from incidents.models import ActorKind, IncidentDepartment
from nerima_core.common import fiscal_year
from nerima_core.organization.models import Department

YEARS_SHOWN = 10


@dataclass(frozen=True)
class Tally:
    """件数: a label, short where a picture has little room, how many cases, and what narrows the log to them."""

    label: str
    cases: int
    asked: Mapping[str, str]
    short: str = ""


@dataclass(frozen=True)
class Division:
    """分け方: its heading, its counts, and a remark on them."""

    key: str
    heading: str
    tallies: Sequence[Tally]
    remark: str = ""


def by_month(rows: QuerySet, year: int) -> Division:
    """月別: the twelve months of the year, and the cases of which no single month is known; one statement."""
    found: Counter[str] = Counter()
    grouped = with_months(rows).order_by().values("first_month", "last_month").annotate(number=Count("pk"))
    for row in grouped:
        known = row["first_month"] == row["last_month"]
        found[row["first_month"] if known else UNKNOWN] += row["number"]
    months = [f"{year + (month < 4)}-{month:02}" for month in (*range(4, 13), *range(1, 4))]
    tallies = [_month(month, found[month], year) for month in months]
    if found[UNKNOWN]:
        tallies.append(Tally(month_words(UNKNOWN), found[UNKNOWN], {"year": str(year), "month": UNKNOWN}, "他"))
    return Division("month", "月別", tallies)


def _month(month: str, cases: int, year: int) -> Tally:
    return Tally(month_words(month), cases, {"year": str(year), "month": month}, f"{int(month[5:])}月")


def by_years(rows: QuerySet, last: int) -> Division:
    """年度別: the years up to `last` from the first with a case, at most YEARS_SHOWN; one statement."""
    found: Counter[int] = Counter()
    # Of the last day only December 31 matters: it ends what is known as a calendar year.
    year_end = Case(When(occurred_on__end__endswith="-12-31", then="last_month"), default=Value(""))
    months = with_months(rows).annotate(year_end=year_end).order_by().values_list("first_month", "year_end")
    for begun, ended, number in months.annotate(number=Count("pk")):
        if begun:
            end_of_year = date.fromisoformat(f"{ended}-31") if ended else None
            found[fiscal_year.of_span(date.fromisoformat(f"{begun}-01"), end_of_year)] += number
    first = max(min(found, default=last), last - YEARS_SHOWN + 1)
    tallies = [
        Tally(fiscal_year.label(year), found[year], {"year": str(year)}, fiscal_year.label(year).removesuffix("年度"))
        for year in range(first, last + 1)
    ]
    return Division("year", "年度別", tallies)


def by_kind(rows: QuerySet, year: int) -> Division:
    """種別 of the cases of the year, the most frequent first; one statement."""
    found = rows.order_by().values_list("kind", "kind__name", "kind__position").annotate(number=Count("pk"))
    tallies = [Tally(name, number, {"year": str(year), "kind": str(pk)}) for pk, name, _, number in _most(found)]
    return Division("kind", "種別", tallies)


def by_cause(rows: QuerySet, year: int) -> Division:
    """原因の分類 of the cases of the year, the most frequent first; one statement."""
    found = rows.order_by().values_list("cause_code", "cause_code__name").annotate(number=Count("pk"))
    tallies = [
        Tally(name or "未分類", number, {"year": str(year), "cause": str(pk) if pk else UNKNOWN})
        for pk, name, number in _most(found)
    ]
    return Division("cause", "原因の分類", tallies)


def divisions(rows: QuerySet, year: int) -> list[Division]:
    """種別, 原因, 発生元 and 所管 of the cases of the year, the most frequent first; four statements."""
    kept = {"year": str(year)}
    actors = rows.order_by().values_list("actor").annotate(number=Count("pk"))
    shares = IncidentDepartment.objects.filter(incident__in=rows.order_by().values("pk"), is_removed=False)
    return [
        by_kind(rows, year),
        by_cause(rows, year),
        Division(
            "actor",
            "発生元",
            [Tally(str(ActorKind(code).label), number, kept | {"actor": code}) for code, number in _most(actors)],
        ),
        Division(
            "department",
            "所管",
            [
                Tally(label, number, kept | {"department": asked})
                for asked, label, number in _most(_departments(shares))
            ],
            "連名の事故は、それぞれの課に数えています。",
        ),
    ]


def _departments(shares: QuerySet) -> list[tuple[str, str, int]]:
    """(What the log is asked by, label, cases) of each 所管; where several bear one name, each by itself."""
    found: dict[str, dict[int | None, int]] = {}
    rows = shares.order_by().values_list("name", "department").annotate(number=Count("incident", distinct=True))
    for name, department, number in rows:
        found.setdefault(name, {})[department] = number
    shared = {name: numbers for name, numbers in found.items() if len(numbers.keys() - {None}) > 1}
    bearers = {key for numbers in shared.values() for key in numbers if key is not None}
    known = Department.objects.select_related("parent").in_bulk(bearers) if bearers else {}
    counted = [(name, name, sum(numbers.values())) for name, numbers in found.items() if name not in shared]
    return counted + [
        (one_of(name, key), bearer_words(name, known.get(key)), number)
        for name, numbers in shared.items()
        for key, number in numbers.items()
    ]


def _most(rows: Iterable[tuple]) -> list[tuple]:
    """The largest count first; equal ones by their names."""
    return sorted(rows, key=lambda row: (-row[-1], [str(one) for one in row[:-1]]))
