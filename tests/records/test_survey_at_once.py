"""状況調査と前回の案件, sixteen at once: one survey, one copy, and no answer lost."""

import pytest
from django.core.exceptions import ValidationError

from nerima_core.organization.models import Role, User
from registry.records.models import Survey, SurveyRow, SurveySheet
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from registry.records.surveys.services import answering, surveying
from registry.records.surveys.services.answering import StaleAnswers
from tests.organization.factories import person
from tests.records.factories import add_sheet, carry_on, draft, section
from tests.records.survey_factories import (
    DUE_ON,
    IN_THE_YEAR,
    LAW,
    OPENED_ON,
    YEAR,
    answer,
    opened,
    record_in_force,
    survey_of_one,
)
from tests.records.test_at_once import WRITERS, all_at_once

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.both_engines]


def test_sixteen_clicks_open_one_survey():
    record_in_force()
    office = person(Role.OFFICE).pk

    def click(number):
        actor = User.objects.get(pk=office)
        return surveying.open_survey(year=YEAR, due_on=DUE_ON, actor=actor, on=OPENED_ON)

    assert {type(result) for result in all_at_once(click)} == {Survey, ValidationError}
    assert (Survey.objects.count(), SurveyRow.objects.count()) == (1, 1)


@pytest.mark.sweep
def test_sixteen_clerks_on_a_row_each_all_keep_what_they_wrote():
    values = LAW | IN_THE_YEAR | {"providing_department": section("区立中学校")}
    proposal = draft(OUT_OF_PURPOSE, activity_name="第0の業務", **values)
    for number in range(1, WRITERS):
        add_sheet(proposal, OUT_OF_PURPOSE, activity_name=f"第{number}の業務", **values)
    department = carry_on(proposal, "reported").department
    sheet = opened().sheets.get()
    rows = list(sheet.rows.all())
    clerk = person(Role.CLERK, department).pk

    def write(number):
        given = {row.pk: answer(row, **({"persons": number} if row == rows[number] else {})) for row in rows}
        actor = User.objects.get(pk=clerk)
        return answering.answer_survey(SurveySheet.objects.get(pk=sheet.pk), answers=given, actor=actor)

    assert all_at_once(write) == [1] * WRITERS
    assert [row.persons for row in sheet.rows.all()] == list(range(WRITERS))


def test_of_sixteen_clerks_on_one_row_one_writes_and_the_others_are_shown_it():
    sheet, row, clerk = survey_of_one()

    def write(number):
        actor = User.objects.get(pk=clerk.pk)
        return answering.answer_survey(sheet, answers={row.pk: answer(row, persons=number + 1)}, actor=actor)

    results = all_at_once(write)
    assert results.count(1) == 1
    assert sum(isinstance(result, StaleAnswers) for result in results) == WRITERS - 1
