"""Sample surveys of use and provision (状況調査): last year's closed one and this year's open one.

Last year's gives the annual report its gross counts of persons (延べ人数).
"""

from datetime import date

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import SAMPLE
from nerima_privacy.home.demo.scenario import Scenario
from registry.activities.demo import MARK
from registry.records.models import Survey, SurveySheet
from registry.records.surveys.services import answering, surveying

DEFAULT_PERSON_COUNT = 200  # persons reported for a use from the real documents that is still in force


def load_last_survey(scenario: Scenario) -> None:
    """Create last year's sample survey, submit every department's answers, and close it."""
    opened_on, due_on = scenario.into(scenario.year, 3), scenario.into(scenario.year, 35)
    survey = _open(scenario.last_year, opened_on, due_on)
    for sheet in survey.sheets.all():
        _answer(scenario, sheet, due_on)
    surveying.close_survey(survey, actor=SYSTEM, on=due_on)


def load_open_survey(scenario: Scenario) -> None:
    """Open this year's sample survey, and submit one department's answers."""
    survey = _open(scenario.year, scenario.ago(7), scenario.ahead(21))
    _answer(scenario, survey.sheets.get(department=scenario.departments["tax"]), scenario.ago(1))


def _open(year: int, on: date, due_on: date) -> Survey:
    return surveying.open_survey(year=year, due_on=due_on, actor=SYSTEM, on=on, source_note=SAMPLE)


def _answer(scenario: Scenario, sheet: SurveySheet, on: date) -> None:
    persons = {
        (kind, scenario.activity(item["business"]).name): item["persons"]
        for kind in ("uses", "provisions")
        for item in scenario.data[kind]
    }
    answers = {}
    for row in sheet.rows.all():
        number = persons.get(("uses" if row.use_id else "provisions", row.activity_name), DEFAULT_PERSON_COUNT)
        answers[row.pk] = answering.Answer(number, 12, None, f"{MARK}毎月1回", "", row.lock)
    answering.answer_survey(sheet, answers=answers, actor=SYSTEM)
    answering.submit_survey(sheet, actor=SYSTEM, on=on)
