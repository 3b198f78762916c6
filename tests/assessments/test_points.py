"""つぎに行うこと: what is due next for a 事務, by when, and why."""

from datetime import date, timedelta

import pytest

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.assessments.models import AssessedWork, Occasion
from oversight.assessments.services.keeping import look_at_assessment
from oversight.assessments.services.works import end_assessed_work
from oversight.assessments.standing import standings
from tests.assessments.factories import TODAY, assessed, counted, heard, published, started, submitted, with_sheet, work
from tests.organization.factories import person

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


def points(day=TODAY):
    (found,) = standings(AssessedWork.objects.all(), day)
    return [(point.kind.value, point.last) for point in found.points]


def look(row, on, needs_correction=False):
    note = "システムの更新" if needs_correction else ""
    look_at_assessment(row, looked_on=on, needs_correction=needs_correction, note=note, on=on, actor=SYSTEM)


def test_a_new_work_is_assessed_before_its_files_are_held():
    work(persons=1_000, held_from=date(2024, 10, 1))
    assert points() == [("assess", date(2024, 9, 30))]


def test_a_small_work_owes_nothing():
    work(persons=999)
    assert points() == []


def test_what_is_done_freely_has_its_steps_too():
    started(work(persons=999), level=AssessmentLevel.BASIC)
    assert points() == [("step", None)]


def test_a_new_count_that_crosses_a_threshold_raises_the_duty_at_once():
    row = work(persons=99_999)
    assessed(row)
    assert points() == [("look", date(2025, 1, 10)), ("renew", date(2029, 1, 10))]
    counted(row, 100_000, on=TODAY)
    assert points()[0] == ("assess", None)
    (found,) = standings(AssessedWork.objects.all(), TODAY)
    assert "しきい値判断の結果が変わったため、重点項目評価を行う（現在の評価書は基礎項目）" in found.points[0].words


def test_the_looks_go_on_each_year_and_a_found_change_is_corrected():
    row = work(persons=1_000)
    assessed(row)
    look(row, date(2024, 5, 1))
    assert points()[0] == ("look", date(2025, 5, 1))
    look(row, date(2024, 6, 1), needs_correction=True)
    assert points()[0] == ("correct", None)
    started(row, occasion=Occasion.CORRECTION)
    assert ("correct", None) not in points()


def test_five_years_count_from_the_last_day_that_is_known():
    assessed(
        work(persons=300_000),
        AssessmentLevel.ALL,
        published_on=None,
        reviewed_on=date(2021, 11, 17),
        review_body="委員会",
    )
    assert ("renew", date(2026, 11, 17)) in points()


def test_the_next_step_of_an_assessment_is_due_before_the_change():
    row = work(persons=300_000)
    assessed(row, AssessmentLevel.ALL)
    running = started(row, occasion=Occasion.CHANGE, change_on=date(2024, 10, 1))
    (found,) = standings(AssessedWork.objects.all(), TODAY)
    assert found.points[0].words == "全項目再評価：公示と住民等の意見聴取（公表の期限は令和6年9月30日）"
    assert points()[0] == ("step", date(2024, 7, 20))
    heard(running)
    (found,) = standings(AssessedWork.objects.all(), TODAY)
    assert found.points[0].words.endswith("（令和6年7月2日まで、公表の期限は令和6年9月30日）")
    assert found.points[0].last == date(2024, 9, 9)  # of the 第三者点検, which is arranged meanwhile
    (found,) = standings(AssessedWork.objects.all(), date(2024, 7, 3))
    assert found.points[0].words == "全項目再評価：第三者点検（公表の期限は令和6年9月30日）"


def test_after_its_end_the_commission_is_told_and_the_sheet_stays_published_for_three_years():
    row = work(persons=1_000)
    assessed(row)
    end = {"ended_on": TODAY, "end_notified_on": None, "unpublished_on": None}
    row = end_assessed_work(row, values=end, lock=0, on=TODAY, actor=SYSTEM)
    assert points() == [("end", None)]
    end_assessed_work(row, values=end | {"end_notified_on": TODAY}, lock=1, on=TODAY, actor=SYSTEM)
    assert points() == []
    assert points(date(2027, 6, 3)) == []
    assert points(date(2027, 6, 3) + timedelta(days=1)) == [("end", None)]


def test_a_correction_is_listed_by_its_day_and_is_no_yearly_look(client):
    row = work(persons=1_000)
    first = assessed(row)
    correction = published(submitted(with_sheet(started(row, occasion=Occasion.CORRECTION)), TODAY), TODAY)
    client.force_login(person(Role.OFFICE))
    listed = [one for one, _ in client.get(row.get_absolute_url()).context["rounds"]]
    assert (listed, points()[0]) == ([correction, first], ("look", date(2025, 1, 10)))
