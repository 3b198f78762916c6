"""開示等請求の速さ: the figures of a year among many requests."""

import math
from collections.abc import Iterator
from datetime import timedelta

from django.urls import reverse

from disclosures.demo.demo_samples import Sample, write_people, write_samples
from disclosures.kinds import RequestKind
from disclosures.models import OutcomeKind
from nerima_core.common import fiscal_year
from nerima_privacy.bench.rows import BATCH, BenchWard
from nerima_privacy.bench.timing import Line, counted, statements, within
from nerima_privacy.bench.visitors import Visitor

ROUNDS = 15
FIRST_YEAR, YEARS = 2001, 20  # before the ward's own requests
MOST_ON_A_PAGE = 11  # who looks and what they may; six for the figures of two years, one for the years
TEXTS = {"subject": "測定用の記録", "name": "見本　花子", "address": "見本市見本町99番99号"}
OUTCOMES = (OutcomeKind.FULL, OutcomeKind.PARTIAL, OutcomeKind.ABSENT, OutcomeKind.WITHDRAWN)


def add(count: int, first: int = 0) -> None:
    """Finished requests `first` to `count`, as many in each year; every third is of somebody who asked before."""
    a_year = math.ceil(count / YEARS)
    for year in range(FIRST_YEAR, FIRST_YEAR + YEARS):
        for start in range(math.ceil(first / YEARS), a_year, BATCH):
            _add_batch(year, range(start, min(start + BATCH, a_year)))


def _add_batch(year: int, places: range) -> None:
    people = write_people(math.ceil(len(places) * 2 / 3), "測定用")
    first = fiscal_year.first_day(year)
    samples = []
    for place in places:
        on = first + timedelta(days=place % 340)
        person = people[place % len(people)]
        outcome = OUTCOMES[place % len(OUTCOMES)]
        decided_on = on + timedelta(days=1 + place % 15)
        samples.append(Sample(RequestKind.DISCLOSURE, person, place % 4 > 0, on, outcome, decided_on, TEXTS))
    write_samples(samples, "測定用", first_serial=places.start + 1)


def request_lines(ward: BenchWard) -> Iterator[Line]:
    """The page of the figures, as the office sees it."""
    office, rounds = Visitor(ward.office), min(ROUNDS, ward.most_rounds)
    yield within("開示等請求の状況のページ", lambda: office.get(_page()), rounds=rounds)


def request_statements(ward: BenchWard) -> int:
    """Count the queries of the demo ward's own year, which is shown beside the last year that `add` fills.

    Both counts need the same year, because one with appeals takes a query more.
    """
    office = Visitor(ward.office)
    return statements(office.getter(reverse("request_figures", query={"year": FIRST_YEAR + YEARS})))


def request_statement_line(few: int, many: int) -> Line:
    """With all requests (value) and with the demo ward's own (floor)."""
    return counted("開示等請求の状況のページ", many, few, most=MOST_ON_A_PAGE)


def _page() -> str:
    """The newest of the years that `add` fills, else the ward's own."""
    return f"{reverse('request_figures')}?year={FIRST_YEAR + YEARS - 1}"
