"""Rows 60 to 62 of the worked cases: when and for whom a 重大事故 counts, what it asks for, and who settles it."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from incidents.duties.services.duties import settle_severity
from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.assessments.models import AssessedWork, Occasion
from oversight.assessments.standing import standings
from tests.assessments.factories import assessed, published, started, submitted, with_sheet, work
from tests.incidents.factories import answered, edited, known
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, OrganFactory

pytestmark = pytest.mark.django_db


def standing(row, day):
    (found,) = standings(AssessedWork.objects.filter(pk=row.pk), day)
    return found


def kinds(row, day):
    return [point.kind for point in standing(row, day).points]


def leak(day, figures="5,000名分", **values):
    return known(str(day), figures=figures, has_my_number=True, **values)


def settled(incident, is_serious):
    return settle_severity(incident, is_serious=is_serious, reason="指針による", lock=incident.lock, actor=SYSTEM)


@pytest.mark.parametrize(
    ("occurred", "known_on"), [("2025-06-01", date(2026, 12, 1)), ("令和2年3月", date(2024, 7, 10))]
)
def test_row_60_it_counts_for_a_year_from_the_day_it_became_known(occurred, known_on):
    row = work(persons=150_000, handlers=20)
    leak(known_on, occurred_on=occurred)
    levels = [standing(row, known_on + timedelta(days=days)).threshold.level for days in (-1, 0, 24, 365, 366)]
    assert levels == [
        AssessmentLevel.PRIORITY,
        AssessmentLevel.ALL,
        AssessmentLevel.ALL,
        AssessmentLevel.ALL,
        AssessmentLevel.PRIORITY,
    ]


def test_the_year_runs_from_when_the_municipality_knew_not_its_contractor():
    row = work(persons=150_000)
    leak("2026-01-10", occurred_on="2025-10-01", noticed_on="2025-11-01", actor="contractor")
    assert standing(row, date(2026, 12, 25)).threshold.has_accident


def test_it_counts_for_the_works_of_its_own_organ_alone():
    board, day = OrganFactory(name="教育委員会"), date(2026, 12, 1)
    mayors, boards = work(persons=150_000), work(DepartmentFactory(name="学務課", parent=board), persons=150_000)
    assessed(mayors, AssessmentLevel.PRIORITY)
    leak(day, department=DepartmentFactory(name="教育指導課", parent=board))
    assert [standing(row, day).threshold.level for row in (mayors, boards)] == [
        AssessmentLevel.PRIORITY,
        AssessmentLevel.ALL,
    ]
    assert (standing(mayors, day).accidents, "correct" in kinds(mayors, day)) == ([], False)


@pytest.mark.parametrize("day", [date(2026, 12, 1), date(2024, 6, 3)])
def test_row_61_the_sheet_is_corrected_even_where_the_level_stays(day):
    row = work(persons=1_000)
    assessed(row)
    leak(day)
    assert "correct" not in kinds(row, day - timedelta(days=1))
    assert "correct" in kinds(row, day + timedelta(days=500))  # it does not lapse with the year
    (point,) = (one for one in standing(row, day).points if one.kind == "correct")
    assert (point.citation, point.action, point.is_pressing(day)) == ("規則第14条第1項", "start_assessment", True)
    correction = started(row, occasion=Occasion.CORRECTION, judged_on=day, on=day)
    assert kinds(row, day) == ["step"]
    published(submitted(with_sheet(correction, day), day), day)
    assert "correct" not in kinds(row, day)


def test_where_the_level_rises_both_are_owed_and_an_unassessed_work_corrects_nothing():
    rising, new, day = work(persons=150_000), work(persons=1_000), date(2026, 12, 1)
    assessed(rising, AssessmentLevel.PRIORITY)
    leak(day)
    assert (kinds(rising, day), kinds(new, day)) == (["assess", "correct"], ["assess"])


@pytest.mark.parametrize(
    ("day", "heads"), [(date(2026, 11, 1), ["mynumber_1", "mynumber_3"]), (date(2025, 2, 3), ["mynumber_3"])]
)
def test_row_62_a_small_leak_under_head_1_or_3_is_shown_and_counts_once_the_office_says_so(day, heads):
    row = work(persons=150_000)
    incident = answered(leak(day, "50名分"), day, **dict.fromkeys(heads, "yes"))
    found = standing(row, day)
    assert ([one.is_settled for one in found.accidents], found.threshold.level) == ([False], AssessmentLevel.PRIORITY)
    assert "accident" in kinds(row, day)
    incident = settled(incident, True)
    assert (standing(row, day).threshold.level, "accident" in kinds(row, day)) == (AssessmentLevel.ALL, False)
    settled(incident, False)
    assert standing(row, day).accidents == []


def test_a_no_of_the_office_holds_until_the_facts_give_another_ground():
    row, day = work(persons=150_000), date(2026, 11, 1)
    incident = settled(answered(leak(day, "50名分"), day, mynumber_1="yes"), False)
    answered(edited(incident, "5,000名分"), day, mynumber_1="yes", mynumber_4="yes")
    assert standing(row, day).threshold.level == AssessmentLevel.ALL
    with pytest.raises(DomainError, match="特定個人情報を含まない"):
        settled(known(has_my_number=False), True)


def test_the_office_settles_it_on_a_page_and_a_department_learns_only_that_one_is_open():
    department, day = DepartmentFactory(), date(2026, 11, 1)
    row = work(department, persons=150_000)
    incident = answered(leak(day, "50名分", title="名簿の掲載"), day, mynumber_3="yes")
    office, url = signed_in(Role.OFFICE), reverse("settle_severity", args=[incident.pk])
    address = f"{row.get_absolute_url()}?as_of={day}"
    assert all(url in office.get(one).content.decode() for one in (address, incident.get_absolute_url()))
    said = signed_in(Role.CLERK, department).get(address).content.decode()
    assert ("確認中の事故が1件" in said, "名簿の掲載" in said) == (True, False)
    assert signed_in(Role.CLERK, incident.department).get(url).status_code == 403
    given = boxes(office, url) | {"is_serious": "no"}
    assert office.post(url, given).status_code == 422
    assert office.post(url, given | {"reason": "職員の情報だけのため"}).status_code == 303
    assert "重大事故に該当しません" in office.get(incident.get_absolute_url()).content.decode()
