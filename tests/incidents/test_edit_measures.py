"""再発防止策: who sees to it by when, and whether it is done on the day that is asked."""

from datetime import date
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from incidents.cases.services import reporting
from incidents.cases.services.measures import edit_measures, remove_measure
from incidents.cases.services.rows import RowGone
from incidents.cases.step_helpers import tab_url
from incidents.models import Measure
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from tests.ending import end_transaction
from tests.incidents.factories import edited, reported
from tests.incidents.pages import boxes, served, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared

pytestmark = pytest.mark.django_db
TODAY = date(2024, 7, 1)


_case, incident = shared(lambda: reported(DepartmentFactory(), occurred_on="R6.5.10"))
_office, office = shared(partial(signed_in, Role.OFFICE))


def a_measure(incident, text="送付前に2人で確かめる", actor=SYSTEM, **more):
    values = {"text": text, "by_whom": "教育指導課長", "due_on": None, "done_on": None} | more
    return edit_measures(incident, values=values, on=TODAY, actor=actor)


def test_a_clerk_writes_a_measure_and_says_later_that_it_is_done(incident):
    clerk = signed_in(Role.CLERK, incident.department)
    url = reverse("edit_measures", args=[incident.pk])
    typed = served(clerk, url) | {"text": "送付前に2人で確かめる", "by_whom": "教育指導課長", "due_on": "R6.6.30"}
    assert [clerk.post(url, typed).headers["Location"] for _click in range(2)] == [url, url]
    measure = Measure.objects.get()
    assert measure.due_on == date(2024, 6, 30)
    edit = reverse("edit_measure", args=[incident.pk, measure.pk])
    assert clerk.post(edit, boxes(clerk, edit) | {"due_on": "R6.6.30", "done_on": "R6.6.20"}).status_code == 303
    measure.refresh_from_db()
    assert measure.done_on == date(2024, 6, 20)
    assert "令和6年6月20日に完了" in clerk.get(tab_url(incident, "facts")).content.decode()


def test_open_measures_come_first_and_late_ones_are_marked_as_of_the_day_asked(incident, office):
    a_measure(incident, "済んだ措置", done_on=date(2024, 6, 20))
    a_measure(incident, "遅れた措置", due_on=date(2024, 6, 28))
    a_measure(incident, "期限のない措置")

    def on(day):
        answer = office.get(f"{incident.get_absolute_url()}?tab=facts&as_of={day}")
        return [(row.measure.text, row.is_done, row.days_left) for row in answer.context["measures"]]

    assert on("R6.6.30") == [("遅れた措置", False, -2), ("期限のない措置", False, None), ("済んだ措置", True, None)]
    assert [is_done for _, is_done, _ in on("R6.6.1")] == [False, False, False]
    assert "日超過" in office.get(f"{incident.get_absolute_url()}?tab=facts&as_of=R6.6.30").content.decode()


@pytest.mark.parametrize(("day", "words"), [(date(2024, 5, 9), "より前です"), (date(2024, 7, 2), "未来の日付です")])
def test_a_measure_is_done_after_the_case_and_not_in_days_to_come(incident, day, words):
    with pytest.raises(ValidationError, match=words) as refusal:
        a_measure(incident, done_on=day)
    assert "done_on" in refusal.value.error_dict
    assert not Measure.objects.exists()


def test_whoever_saves_second_is_told_and_what_was_taken_out_is_gone(incident, office):
    measure = a_measure(incident)
    url = reverse("edit_measure", args=[incident.pk, measure.pk])
    first, second = (served(office, url) | {"due_on": "R8.3.31"} for _ in range(2))
    assert office.post(url, first | {"text": "二人で確かめる"}).status_code == 303
    end_transaction()
    assert "二人で確かめる" in office.post(url, second | {"text": "三人で確かめる"}).text
    assert Measure.objects.get().text == "二人で確かめる"
    office.post(reverse("remove_measure", args=[incident.pk, measure.pk]))
    assert measure.history.latest("history_id").action == "remove_measure"
    with pytest.raises(RowGone):
        remove_measure(measure, actor=SYSTEM)


def test_the_office_goes_on_after_the_closing_and_a_department_does_not(incident):
    measure = a_measure(incident, actor=person(Role.CLERK, incident.department))
    incident = reporting.accept_incident(incident, actor=SYSTEM)
    before_the_law = {"occurred_on": "R3.5.10", "department_knew_on": "R3.5.10"}
    incident = edited(incident, "1名分", cause="確認が不十分であったため", **before_the_law)
    reporting.close_incident(incident, on=TODAY, actor=SYSTEM)
    a_measure(incident, "もう一つ", actor=person(Role.OFFICE))
    for actor in (person(Role.CLERK, incident.department), person(Role.AUDITOR)):
        with pytest.raises(NotPermitted):
            remove_measure(measure, actor=actor)
    assert Measure.objects.in_use().count() == 2
