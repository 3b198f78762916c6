"""しきい値判断: from the figures of a day, the log of incidents, the files' own counts, and the ward's policy."""

from datetime import date, timedelta

import pytest

from incidents.cases.services.reporting import cancel_incident
from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.history.write_context import SYSTEM
from oversight.assessments.accidents import accidents_until
from oversight.assessments.models import AssessedWork
from oversight.assessments.standing import standings
from tests.assessments.factories import TODAY, counted, policy, work
from tests.file_register.factories import counted as file_counted
from tests.file_register.factories import registered_file
from tests.incidents.factories import reported
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


def judged(day=TODAY):
    (found,) = standings(AssessedWork.objects.all(), day)
    return found.threshold


def test_the_judgement_says_its_article_and_the_figures_it_rests_on():
    work(persons=100_000, handlers=499)
    found = judged()
    assert (found.level, found.duty.article) == (AssessmentLevel.PRIORITY, "規則第6条第1項第2号")
    assert "対象人数100,000人、取扱者499人、過去1年以内の重大事故なし" in found.words


def test_every_edge_of_the_table_from_the_registers():
    """999 to 300,000 persons, 499 or 500 handlers, without and with a 重大事故: each on a day of its own."""
    row, day = work(), date(2024, 1, 1)
    edges = [999, 1_000, 9_999, 10_000, 99_999, 100_000, 299_999, 300_000]
    found = []
    for handlers in (499, 500):
        for persons in edges:
            counted(row, persons, handlers, on=day)
            found.append(judged(day).level)
            day += timedelta(days=1)
    none, basic, priority, everything = AssessmentLevel
    few = [none, basic, basic, basic, basic, priority, priority, everything]
    grave = [none, basic, basic, priority, priority, everything, everything, everything]
    assert found == few + grave
    reported(occurred_on=str(day), has_my_number=True, figures="101名分")
    for persons, level in zip(edges, grave, strict=True):
        counted(row, persons, 499, on=day)
        assert judged(day).level == level
        day += timedelta(days=1)


def test_it_is_that_of_any_day():
    row = work(persons=9_999, handlers=500)
    counted(row, 10_000, on=date(2024, 6, 1))
    assert judged(date(2024, 5, 31)).level == AssessmentLevel.BASIC
    assert judged(date(2024, 6, 1)).level == AssessmentLevel.PRIORITY
    assert judged(date(2024, 3, 31)).missing == ["対象人数", "取扱者数"]


def test_without_a_figure_nobody_guesses():
    row = work()
    counted(row, 300_000)
    found = judged()
    assert (found.level, found.missing) == (None, ["取扱者数"])


@pytest.mark.parametrize(("exemption", "article"), [("staff", "規則第4条第1号"), ("manual", "規則第4条第2号")])
def test_files_of_an_exempt_kind_are_not_assessed(exemption, article):
    work(persons=300_000, exemption=exemption)
    found = judged()
    assert (found.level, found.duty.article) == (AssessmentLevel.NONE, article)


def test_a_ward_may_ask_more_than_the_law():
    work(persons=100_000)
    policy(raises_priority=True)
    found = judged()
    assert (found.duty.level, found.level) == (AssessmentLevel.PRIORITY, AssessmentLevel.ALL)
    assert "区の方針により、全項目評価を行います（要綱）" in found.words


def test_a_file_that_has_grown_since_counts_at_once():
    version = registered_file(name="予防接種台帳")
    row = work(persons=9_000, handlers=500, files=[version.file])
    file_counted(version, "8,000人", on=date(2024, 4, 10))
    assert judged().persons.number == 9_000
    file_counted(version, "約12,000人", on=date(2024, 5, 10))
    found = judged()
    assert found.level == AssessmentLevel.PRIORITY
    assert found.persons.source == "個人情報ファイル「予防接種台帳」の本人の数"
    counted(row, 9_500, on=date(2024, 6, 1))
    assert judged().level == AssessmentLevel.BASIC


def test_a_grave_accident_of_the_last_year_counts_for_every_work():
    work(persons=100_000)
    case = reported(occurred_on="令和5年10月2日", has_my_number=True, figures="101名分")
    (accident,) = accidents_until(TODAY)
    assert (accident.incident, accident.is_settled) == (case, True)
    assert judged().level == AssessmentLevel.ALL
    assert judged(date(2023, 10, 1)).has_accident is False
    assert judged(date(2024, 10, 3)).level == AssessmentLevel.PRIORITY
    cancel_incident(case, reason="事故ではなかった", actor=SYSTEM)
    assert judged().level == AssessmentLevel.PRIORITY


def test_what_the_log_does_not_settle_is_shown_but_not_counted():
    work(persons=100_000)
    for has_my_number, figures, found in [
        (True, "100名分", []),
        (False, "101名分", []),
        (None, "100名分", []),
        (None, "101名分", [False]),
        (True, "5件", [False]),
        (True, "101名分以上", [True]),
    ]:
        with rolled_back((has_my_number, figures, found)):
            reported(occurred_on="令和6年5月", has_my_number=has_my_number, figures=figures)
            assert [accident.is_settled for accident in accidents_until(TODAY)] == found
            assert judged().has_accident is (True in found)
