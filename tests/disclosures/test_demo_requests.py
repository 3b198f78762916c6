"""見本の請求: those of 令和3年度 give the tables that the ward printed, through the queries of every other year."""

import json
from datetime import date
from pathlib import Path

import pytest
from django.conf import settings

from disclosures.models import DisclosureRequest, Outcome, RequesterIdentity, TermPolicy
from disclosures.statistics.checks import checks
from disclosures.statistics.printed import headings, lead, remark
from disclosures.statistics.reading import figures_of, requests_by_year
from nerima_core.common.working_days import is_closed
from nerima_privacy.bench.timing import statements
from tests.disclosures.test_term_policies import told
from tests.wards import standing_ward

pytestmark = pytest.mark.django_db
SOURCE = Path(settings.BASE_DIR) / "tests" / "sources" / "request-tables-2021.txt"


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    """The demo ward of Nerima."""
    with standing_ward("nerima", django_db_blocker):
        yield


@pytest.fixture
def found(ward):
    """令和3年度."""
    return figures_of(2021)[2021]


def _printed(found):
    """The text of the report's first section, line for line."""
    first, second, third = headings(found.year)
    persons, asked = found.requesters, found.requests
    yield "1 自己情報の開示等請求の処理状況"
    yield lead(found)
    yield f"表1 {first}"
    yield "区 分\t請求者数 (人)\t件数 (件)"
    yield f"区民\t{persons.residents}\t{asked.residents}"
    yield f"区民以外\t{persons.others}\t{asked.others}"
    yield f"合 計\t{persons.total}\t{asked.total}"
    yield f"表2 {second}"
    yield f"{second}\t件数 (件)"
    for group in found.asked:
        yield group.label
        yield from (f"{row.label}\t{row.count}" for row in group.rows)
    yield f"合 計\t{found.handled}"
    yield f"※ {remark(found)}"
    yield f"表3 {third}"
    yield "諾否の決定期間\t件数（件）"
    yield from (f"{row.label}\t{row.count}" for row in found.days)
    yield f"合計\t{sum(row.count for row in found.days)}"


def test_the_tables_of_2021_are_those_of_the_paper_line_for_line(found):
    paper = [line.rstrip("\t") for line in SOURCE.read_text(encoding="utf-8").splitlines() if line]
    assert list(_printed(found)) == paper


def test_every_rule_holds_for_2021(found):
    assert [check.holds for check in checks(found)] == [True] * 4
    assert (found.rate, found.full_rate) == (99.4, 61.8)


def test_a_year_asks_as_much_as_two_and_one_without_requests_has_no_tables(ward):
    assert statements(lambda: figures_of(2021)) == statements(lambda: figures_of(2021, 2026)) == 6
    assert figures_of(2020) == {}
    assert requests_by_year() == {2021: 335, 2026: 5}


def test_each_request_says_that_it_is_a_sample_and_hides_who_asked(ward):
    cases = DisclosureRequest.objects.in_fiscal_year(2021).select_related("key", "identity")
    assert {case.source_note[:2] for case in cases} == {"見本"}
    assert list(cases.order_by("received_on", "serial").values_list("serial", flat=True)) == list(range(1, 336))
    identity = cases[0].identity
    identity.case = cases[0]
    assert "見本" not in identity.name
    assert identity.opened("name").startswith("見本　")
    assert RequesterIdentity.history.count() == 340


def test_every_sample_came_and_was_decided_on_an_open_day_and_in_time(ward):
    outcomes = Outcome.objects.filter(case__fiscal_year=2021).select_related("case")
    assert not [one for one in outcomes if is_closed(one.decided_on) or is_closed(one.case.received_on)]
    assert not [one for one in outcomes if one.decided_on > one.case.due_on]


def test_the_running_samples_stand_at_different_points(ward):
    cases = DisclosureRequest.objects.in_fiscal_year(2026).order_by("serial")
    assert [(case.status, case.due_on) for case in cases] == [
        ("decided", date(2026, 12, 2)),
        ("open", date(2026, 12, 9)),
        ("open", date(2026, 12, 24)),
        ("open", date(2027, 1, 6)),
        ("open", None),  # waits for 補正
    ]
    assert [case.referrals.count() for case in cases] == [1, 1, 1, 2, 0]
    assert cases[0].withholdings.get().ground.code == "78-1-2"


def test_the_demo_ward_counts_by_the_rows_of_its_sources(ward):
    rows = {(row.kind, row.regime): row.days for row in TermPolicy.objects.all()}
    assert rows[("disclosure", "ordinance")] == 15
    assert {rows[(kind, "ordinance")] for kind in ("correction", "deletion", "stop_use", "stop_provision")} == {20}
    assert {rows[(kind, "act")] for kind in ("disclosure", "correction", "suspension")} == {30}
    assert all("推定" in row.source_note for row in TermPolicy.objects.filter(regime="ordinance"))
    answer = json.loads(
        told(
            "--kind", "disclosure", "--received-on", "R6.6.3", "--correction", "R6.6.5", "R6.6.15", "--extended-on",
            "R6.7.13", "--format", "json",
        )
    )  # fmt: skip
    assert (answer["day"], answer["part_by"]) == ("2024-08-12", None)
    assert [step["article"] for step in answer["why"]] == ["法第83条第1項", "法第83条第1項", "法第83条第2項"]
    words = told("--kind", "disclosure", "--received-on", "令和6年6月3日", "--mass", "R6.7.3", "R6.12.27")
    assert words.startswith("決定の期限：令和6年12月27日（金）")
    assert "相当の部分は60日目の令和6年8月2日（金）まで（法第84条）" in words
    waiting = json.loads(
        told("--kind", "disclosure", "--received-on", "R6.6.3", "--correction", "R6.6.5", "--format", "json")
    )
    assert (waiting["day"], waiting["why"][-1]["day"]) == (None, None)
