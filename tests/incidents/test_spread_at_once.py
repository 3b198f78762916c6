"""横展開, sixteen at once: one answer that the others are shown, one case."""

from datetime import date

import pytest

from incidents.cases.figures import parse
from incidents.models import Incident, IncidentKind, SpreadAnswer
from incidents.spreading.addressees import Whom
from incidents.spreading.services.spread_answers import answer_spread, report_found
from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department
from tests.incidents.factories import known, spread
from tests.organization.factories import DepartmentFactory
from tests.records.test_at_once import WRITERS, all_at_once

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.both_engines]

TODAY = date(2024, 6, 3)


def test_of_sixteen_answers_to_one_question_one_is_saved():
    row = spread(known(), on=TODAY, whom=Whom(names=["第一小学校"])).answers.get()

    def write(number):
        return answer_spread(row, reply="none", note=f"{number}", lock=0, actor=SYSTEM, on=TODAY)

    results = all_at_once(write)
    assert sum(isinstance(result, SpreadAnswer) for result in results) == 1
    assert sum(isinstance(result, StaleEdit) for result in results) == WRITERS - 1


def test_sixteen_clicks_report_what_was_found_once():
    row = spread(known(), on=TODAY, whom=Whom(names=["第一小学校"])).answers.get()
    row = answer_spread(row, reply="found", note="1件", lock=0, actor=SYSTEM, on=TODAY)
    department, kind = DepartmentFactory().pk, IncidentKind.objects.get().pk

    def click(number):
        facts = {"title": "同様の誤送付", "occurred_on": "R6.5.1", "summary": "別人に送付"}
        return report_found(
            row,
            department=Department.objects.get(pk=department),
            values=facts | {"kind": IncidentKind.objects.get(pk=kind)},
            figures=parse("1名分"),
            on=TODAY,
            actor=SYSTEM,
        )

    assert {type(result) for result in all_at_once(click)} == {Incident, DomainError}
    assert Incident.objects.count() == 2
