"""Measures the list of register changes (異動一覧) against a register's list, and its files."""

from collections.abc import Iterator
from itertools import cycle

from django.urls import reverse

from nerima_privacy.bench.list_files import measure_pdf, measure_workbook
from nerima_privacy.bench.pages import ROUNDS, rows_a_page
from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import Line, counted, statements, timed
from nerima_privacy.bench.visitors import Visitor

YEAR = 2012  # the first year of the added rows, which has some however few they are
TO_REGISTER = 1.5
MOST = 7


def change_lines(ward: BenchWard) -> Iterator[Line]:
    """Yield the lines of one fiscal year's page and workbook, and of one week's PDF."""
    office = Visitor(ward.office)
    rounds = min(ROUNDS, ward.most_rounds)
    path = reverse("register_changes")
    register = reverse("outsourcing_list")
    url = f"{path}?year={YEAR}"
    office.require_rows(url)
    page = office.getter(url)
    floor = office.getter(register)

    yield timed("異動一覧／外部委託の一覧", page, floor, target=TO_REGISTER, rounds=rounds)
    # A period that was not requested lately is not cached, as if all six registers had just changed.
    periods = cycle(f"{path}?from={YEAR}-04-01&to={YEAR + 1}-03-{day:02}" for day in range(1, 31))
    name = "異動一覧（全ての台帳の変更後の初回）／外部委託の一覧"
    yield timed(name, lambda: office.get(next(periods)), floor, target=TO_REGISTER, rounds=rounds)
    yield measure_workbook(ward, "異動一覧", url)
    yield measure_pdf(ward, "異動一覧", f"{path}?from={YEAR}-04-08&to={YEAR}-04-14")
    with rows_a_page(100):
        page()
        many = statements(page)
    page()
    yield counted("異動一覧", many, statements(page), most=MOST)
