"""補正: the clock stands still while it is open, and runs on from the day on which it was put right."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError

from disclosures.cases.services.rows import RowTakenBack, WrongDay
from disclosures.deadlines.services.corrections import (
    ask_request_correction,
    settle_request_correction,
    take_back_request_correction,
)
from disclosures.deadlines.terms import WrongTerm
from disclosures.models import RequestCorrection, RequestStatus
from nerima_core.history.errors import ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from tests.disclosures.factories import RECEIVED_ON, received
from tests.disclosures.standing import again, in_state
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

ASKED_ON, TODAY = RECEIVED_ON + timedelta(days=2), date(2024, 8, 1)
TEXT = "だれの記録かが分かりません"


def asked(case, asked_on=ASKED_ON, actor=SYSTEM, **given):
    call = {"text": TEXT, "asked_on": asked_on, "due_on": None, "sends_later": False, "on": TODAY, "actor": actor}
    return ask_request_correction(case, **call | given)


def settled(row, days, on=TODAY):
    return settle_request_correction(row, corrected_on=ASKED_ON + timedelta(days=days), wording="", on=on, actor=SYSTEM)


_case, case = shared(received)


def test_while_it_is_open_there_is_no_last_day_and_its_days_are_left_out_afterwards(case):
    usual = case.due_on
    row = asked(case, actor=person(Role.OFFICE))
    assert (again(case).due_on, row.opened("text"), TEXT in row.text) == (None, TEXT, False)
    settled(row, 10)
    assert again(case).due_on == usual + timedelta(days=10)
    settled(row, 4)  # a day that was written wrongly
    assert again(case).due_on == usual + timedelta(days=4)


def test_what_is_taken_back_counts_as_never_asked(case):
    row = asked(case)
    with pytest.raises(ReasonRequired):
        take_back_request_correction(row, reason=" ", actor=SYSTEM)
    assert again(case).due_on is None
    take_back_request_correction(row, reason="別の請求のもの", actor=SYSTEM)
    assert again(case).due_on == case.due_on
    with pytest.raises(RowTakenBack):
        settled(row, 1)


@pytest.mark.parametrize(
    ("given", "error"),
    [
        ({"asked_on": RECEIVED_ON - timedelta(days=1)}, WrongDay),
        ({"asked_on": TODAY + timedelta(days=1)}, WrongDay),
        ({"asked_on": date(2024, 7, 4)}, WrongTerm),
        ({"due_on": RECEIVED_ON}, ValidationError),
        ({"text": ""}, ValidationError),
        ({"text": "あ" * 2001}, ValidationError),
    ],
)
def test_what_cannot_be_is_refused_and_the_deadline_stays(given, error, case):
    with pytest.raises(error):
        asked(case, **given)
    assert not RequestCorrection.objects.exists()
    assert again(case).due_on == case.due_on


def test_one_is_settled_before_the_next(case):
    asked(case)
    with pytest.raises(ValidationError, match="完了していない補正"):
        asked(case)


@pytest.mark.parametrize("status", [RequestStatus.DECIDED, RequestStatus.WITHDRAWN])
def test_it_is_refused_once_the_request_is_decided(status, case):
    case = in_state(case, status)
    with pytest.raises(NotPermitted):
        asked(case, actor=person(Role.OFFICE))


def test_only_the_office_asks(case):
    department = DepartmentFactory()
    for role in (Role.CLERK, Role.HEAD, Role.AUDITOR, Role.ADMIN):
        with rolled_back(role), pytest.raises(NotPermitted):
            asked(case, actor=person(role, department))
