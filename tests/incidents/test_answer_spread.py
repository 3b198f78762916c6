"""横展開への回答: who answers what, what was found becomes a case, and nobody sees the case of another."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError

from incidents.cases.figures import parse
from incidents.cases.services.reporting import cancel_incident
from incidents.models import Incident, IncidentKind, IncidentStatus, SpreadAnswer
from incidents.spreading.addressees import Whom
from incidents.spreading.services.spread_answers import (
    NothingFound,
    answer_spread,
    enter_spread_answer,
    report_found,
)
from incidents.spreading.services.spreading import close_spread, reopen_spread
from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.rules import NotPermitted
from tests.incidents.factories import IncidentKindFactory, known, spread
from tests.organization.factories import DepartmentFactory, DivisionFactory, OrganFactory, person
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.quick]

TODAY = date(2024, 6, 3)
LATER = TODAY + timedelta(days=2)


def _questions():
    department, incident = DepartmentFactory(name="税務課", parent=DivisionFactory(name="区民部")), known()
    return {
        "department": spread(incident, on=TODAY).answers.get(department=department),
        "school": spread(incident, on=TODAY, whom=Whom(names=["第一小学校"])).answers.get(),
    }


_rows, rows = shared(_questions)


@pytest.fixture
def asked(rows):
    """The row of 税務課, one of all departments asked."""
    return rows["department"]


@pytest.fixture
def school(rows):
    """The row of a school, which is no department here."""
    return rows["school"]


def answer(row, reply="none", note="確かめたが、なかった", **changed):
    actor = changed.pop("actor", None) or person(Role.CLERK, row.department)
    return answer_spread(row, reply=reply, note=note, actor=actor, on=LATER, **{"lock": row.lock} | changed)


def enter(row, reply="none", note="", answered_on=None, **changed):
    given = {"answered_on": answered_on, "lock": row.lock, "actor": person(Role.OFFICE), "on": LATER} | changed
    return enter_spread_answer(row, reply=reply, note=note, **given)


def report(row, **changed):
    kind = IncidentKind.objects.first() or IncidentKindFactory()
    values = {"title": "同様の誤送付", "kind": kind, "occurred_on": "R6.5.1", "summary": "別人に送付"}
    given = {"department": row.department or DepartmentFactory(name="学務課"), "values": values}
    given |= {"figures": parse("1名分"), "on": LATER, "actor": SYSTEM}
    return report_found(row, **given | changed)


@pytest.mark.parametrize("role", [Role.CLERK, Role.HEAD])
def test_a_department_answers_and_puts_its_answer_right(asked, role):
    actor = person(role, asked.department)
    row = answer(asked, actor=actor)
    assert (row.reply, row.answered_on, row.shown_state.label) == ("none", LATER, "なし")
    row = answer(row, "found", "5月に1件、1名分", actor=actor)
    assert (row.reply, row.note, row.lock) == ("found", "5月に1件、1名分", 2)
    assert [one.action for one in row.history.order_by("history_id")] == [
        "open_spread",
        "answer_spread",
        "answer_spread",
    ]


def test_found_needs_a_word_and_nothing_is_saved_without(asked):
    with pytest.raises(ValidationError, match="確認内容"):
        answer(asked, "found", "")
    asked.refresh_from_db()
    assert (asked.reply, asked.lock) == ("", 0)


@pytest.mark.parametrize("role", [Role.OFFICE, Role.AUDITOR, Role.IT, Role.SECRETARIAT, Role.ADMIN])
def test_others_do_not_answer_in_the_place_of_a_department_that_has_an_account(asked, role):
    person(Role.CLERK, asked.department)
    with pytest.raises(NotPermitted):
        answer(asked, actor=person(role, None if role == Role.IT else asked.department))


def test_another_department_neither_answers_nor_enters(asked, school):
    stranger = person(Role.CLERK, DepartmentFactory(name="よその課"))
    for act in (answer, enter, report):
        with pytest.raises(NotPermitted):
            act(asked, actor=stranger)
    with pytest.raises(NotPermitted):
        enter(school, actor=stranger)


def test_a_closed_inquiry_takes_no_answer_until_it_is_open_again(asked):
    close_spread(asked.spread, actor=SYSTEM, on=LATER)
    for act in (answer, enter):
        with pytest.raises(NotPermitted):
            act(asked)
    reopen_spread(asked.spread, due_on=LATER, reason="回答がそろわないため", actor=SYSTEM, on=LATER)
    assert answer(asked).reply == "none"


def test_of_two_who_answer_at_once_the_second_is_refused(asked):
    answer(asked, actor=SYSTEM)
    with pytest.raises(StaleEdit):
        answer(asked, "found", "1件", lock=0, actor=SYSTEM)
    asked.refresh_from_db()
    assert asked.reply == "none"


def test_the_office_enters_the_answer_of_a_school_with_the_day_on_which_it_came_and_takes_it_back(school):
    row = enter(school, "none", "", TODAY)
    assert (row.reply, row.answered_on) == ("none", TODAY)
    row = enter(row, "")
    assert (row.reply, row.answered_on) == ("", None)
    assert enter(row).answered_on == LATER


@pytest.mark.parametrize("day", [date(1990, 4, 1), LATER + timedelta(days=1)])
def test_no_answer_comes_before_the_incident_or_on_a_day_to_come(school, day):
    with pytest.raises(ValidationError, match="回答日は"):
        enter(school, answered_on=day)


def test_an_answer_may_be_older_than_the_typing_of_its_inquiry():
    known_on = TODAY - timedelta(days=5)
    row = spread(known(str(known_on)), on=TODAY, whom=Whom(names=["見本小学校"])).answers.get()
    with pytest.raises(ValidationError, match="回答日は"):
        enter(row, answered_on=known_on - timedelta(days=1))
    assert enter(row, answered_on=known_on).answered_on == known_on


def test_the_office_puts_the_answer_of_a_department_right(asked):
    row = answer(asked)
    assert enter(row, "found", "電話で確かめた。1件").reply == "found"


def test_what_was_found_becomes_a_case_of_the_department_tied_to_the_answer(asked):
    row = answer(asked, "found", "1件")
    clerk = person(Role.CLERK, row.department)
    incident = report(row, actor=clerk)
    row.refresh_from_db()
    assert (row.found, incident.department, incident.status) == (incident, row.department, IncidentStatus.REPORTED)
    assert list(incident.found_by.all()) == [row]


def test_what_was_found_is_reported_once(asked):
    row = answer(asked, "found", "1件")
    report(row)
    with pytest.raises(DomainError, match="既に報告されています"):
        report(row)
    assert Incident.objects.count() == 2  # the one asked about, and the one found


def test_only_what_was_found_is_reported_and_nothing_is_left_of_a_refused_report(asked):
    for row in (asked, answer(asked)):
        with pytest.raises(NothingFound):
            report(row)
    row = answer(SpreadAnswer.objects.get(pk=asked.pk), "found", "1件")
    wrong = {
        "title": "前後",
        "kind": IncidentKindFactory(),
        "occurred_on": "R6.5.2",
        "noticed_on": "R6.5.1",
        "summary": "x",
    }
    with pytest.raises(ValidationError):
        report(row, values=wrong)
    row.refresh_from_db()
    assert (row.found, Incident.objects.count()) == (None, 1)


def test_an_answer_keeps_its_case_while_the_case_stands(asked):
    row = answer(asked, "found", "1件")
    incident = report(row)
    with pytest.raises(DomainError, match="報告された事故があるため"):
        answer(row)
    cancel_incident(incident, reason="誤り", actor=SYSTEM)
    row = answer(row)
    assert (row.reply, row.found) == ("none", None)


def test_after_a_cancelled_case_another_can_be_reported(asked):
    row = answer(asked, "found", "1件")
    cancel_incident(report(row), reason="誤り", actor=SYSTEM)
    assert report(row).status == IncidentStatus.REPORTED


def test_what_was_found_on_the_last_day_is_reported_after_the_closing(asked):
    row = answer(asked, "found", "1件")
    close_spread(row.spread, actor=SYSTEM, on=LATER)
    assert report(row, actor=person(Role.HEAD, row.department)).status == IncidentStatus.REPORTED


def test_the_successor_of_a_department_answers_under_the_old_name():
    organ = OrganFactory()
    section = DepartmentFactory(name="収納課", parent=organ)
    row = spread(on=TODAY).answers.get(department=section)
    (new,) = reorganize([section], [NewDepartment("納税課", organ)], on=TODAY, actor=SYSTEM, reason="組織改正のため")
    answered = answer(row, actor=person(Role.CLERK, new))
    assert (answered.name, answered.department, answered.reply) == ("収納課", section, "none")


def test_the_office_answers_for_a_department_that_is_gone(asked):
    asked.department.valid_to = LATER
    asked.department.save_as(SYSTEM, action="edit_organization", reason="廃止")
    assert enter(asked, note="事務を引き継いだ課なし").reply == "none"


def test_a_department_that_has_still_to_answer_is_not_abolished_without_a_successor(asked):
    with pytest.raises(DomainError):
        reorganize([asked.department], [], on=TODAY, actor=SYSTEM, reason="組織改正のため")
    enter(asked)
    reorganize([asked.department], [], on=TODAY, actor=SYSTEM, reason="組織改正のため")
    asked.refresh_from_db()
    assert (asked.department.valid_to, asked.name) == (TODAY, "区民部 税務課")
