"""延長と期限の特例: told before the end, in one of two ways, and counted at once."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError

from disclosures.cases.services.rows import WrongDay
from disclosures.deadlines.services.extending import extend_request, notify_mass, take_back_extension
from disclosures.deadlines.terms import NoticeTooLate, WrongTerm
from disclosures.decisions.services.deciding import notify_outcome, remove_outcome
from disclosures.models import RequestStatus
from nerima_core.history.errors import DomainError, ReasonRequired, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from tests.disclosures.factories import received
from tests.disclosures.standing import again, in_state
from tests.disclosures.steps import decided
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.quick]

LAST, TODAY = date(2024, 7, 3), date(2024, 8, 1)


def extended(case, actor=SYSTEM, **given):
    call = {
        "extended_on": LAST,
        "extension_reason": "対象文書が多いため",
        "extension_days": 30,
        "sends_later": False,
        "lock": case.lock,
        "on": TODAY,
        "actor": actor,
    }
    return extend_request(case, **call | given)


def told_of_mass(case, actor=SYSTEM, **given):
    call = {
        "mass_notified_on": LAST, "rest_by": date(2024, 12, 27), "mass_reason": "著しく大量であるため",
        "sends_later": False, "lock": case.lock, "on": TODAY, "actor": actor,
    }  # fmt: skip
    return notify_mass(case, **call | given)


_case, case = shared(received)


def test_an_extension_told_on_the_last_day_gives_thirty_days_more(case):
    case = extended(case, actor=person(Role.OFFICE))
    assert (case.due_on, again(case).due_on) == (date(2024, 8, 2), date(2024, 8, 2))


def test_of_a_mass_of_documents_a_part_is_decided_first_and_the_rest_by_the_day_that_was_told(case):
    case = again(told_of_mass(case))
    assert case.due_on == date(2024, 8, 2)
    outcome = decided(case, part="相談票", leaves_rest=True, decided_on=TODAY, on=TODAY)
    assert again(case).due_on == date(2024, 8, 2)
    notify_outcome(outcome, notified_on=TODAY, on=TODAY, actor=SYSTEM)
    assert again(case).due_on == date(2024, 12, 27)
    remove_outcome(outcome, reason="書きまちがい", actor=SYSTEM)
    assert again(case).due_on == date(2024, 8, 2)


@pytest.mark.parametrize(
    ("step", "given", "error"),
    [
        (extended, {"extended_on": date(2024, 7, 4)}, NoticeTooLate),
        (extended, {"extended_on": date(2024, 6, 2)}, WrongDay),
        (extended, {"extended_on": date(2024, 8, 2)}, WrongDay),
        (extended, {"extension_reason": ""}, ValidationError),
        (told_of_mass, {"mass_notified_on": date(2024, 7, 4)}, NoticeTooLate),
        (told_of_mass, {"rest_by": date(2024, 8, 2)}, NoticeTooLate),
        (told_of_mass, {"mass_reason": ""}, ValidationError),
    ],
)
def test_what_comes_too_late_or_without_a_reason_is_refused_and_nothing_changes(step, given, error, case):
    with pytest.raises(error):
        step(case, **given)
    assert (again(case).due_on, again(case).lock) == (LAST, case.lock)


def test_who_was_told_of_one_is_not_told_of_the_other_until_it_is_taken_back(case):
    case = extended(case)
    with pytest.raises(WrongTerm, match="延長しません"):
        told_of_mass(case)
    with pytest.raises(ReasonRequired):
        take_back_extension(case, reason="", actor=SYSTEM)
    case = take_back_extension(case, reason="通知の前に気付いた誤り", actor=SYSTEM)
    assert (case.due_on, case.extension_reason) == (LAST, "")
    with pytest.raises(DomainError, match="通知していません"):
        take_back_extension(case, reason="もういちど", actor=SYSTEM)
    assert told_of_mass(case).rest_by == date(2024, 12, 27)


@pytest.mark.parametrize("step", [extended, told_of_mass])
def test_of_two_who_extend_at_once_the_second_is_told(step, case):
    lock = case.lock
    step(case)
    with pytest.raises(StaleEdit):
        step(case, lock=lock)


@pytest.mark.parametrize("step", [extended, told_of_mass])
def test_only_the_office_does_it_and_only_before_the_decision(step, case):
    department = DepartmentFactory()
    for role in (Role.CLERK, Role.HEAD, Role.AUDITOR):
        with pytest.raises(NotPermitted):
            step(case, actor=person(role, department))
    with pytest.raises(NotPermitted):
        step(in_state(case, RequestStatus.DECIDED), actor=person(Role.OFFICE))
