"""期限の通知: the office is told once before an end and once after it, by number alone."""

from datetime import date, timedelta

import pytest

from disclosures.deadlines.services.deadlines import policy_of
from disclosures.deadlines.services.extending import extend_request, notify_mass
from disclosures.deadlines.services.reminding import remind_request_ends
from disclosures.models import RequestStatus
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from tests.disclosures.factories import PERSON, SUBJECT, received
from tests.disclosures.standing import decided, in_state
from tests.organization.factories import person

pytestmark = pytest.mark.django_db

LAST = date(2024, 7, 3)


def told(*left):
    """How many requests are told of on the days so many days before the end."""
    return [remind_request_ends(LAST - timedelta(days=days)) for days in left]


def test_each_end_is_told_once_before_and_once_after_it():
    case, officer = received(), person(Role.OFFICE)
    assert told(8, 7, 7, 3, 0, -1, -2) == [0, 1, 0, 0, 0, 1, 0]
    first, second = Notice.objects.filter(user=officer).order_by("pk")
    assert f"「{case}（法の上限）」の期限は、令和6年7月3日（水）です。" in first.text
    assert first.url == case.get_absolute_url()
    assert "経過しました" in second.text
    assert not [text for text in (*PERSON.values(), SUBJECT) if text in first.text + second.text]


def test_the_days_are_the_policys_and_a_change_of_them_tells_nobody_twice():
    policy = policy_of(received())
    person(Role.OFFICE)
    policy.store_as(SYSTEM, action="edit_reference", reminder_days=12)
    assert told(13, 12) == [0, 1]
    policy.store_as(SYSTEM, action="edit_reference", reminder_days=5)
    assert told(5) == [0]


def test_a_worker_that_slept_over_the_end_tells_only_that_it_is_over():
    received()
    person(Role.OFFICE)
    assert told(-3, -4) == [1, 0]


def test_a_deadline_that_moved_is_told_anew():
    case = received()
    person(Role.OFFICE)
    assert told(7) == [1]
    extend_request(
        case,
        extended_on=LAST,
        extension_reason="多いため",
        lock=case.lock,
        extension_days=30,
        sends_later=False,
        on=LAST,
        actor=SYSTEM,
    )
    assert told(-1, -22, -23, -31) == [0, 0, 1, 1]


def test_the_part_of_a_mass_of_documents_has_an_end_of_its_own():
    case = received()
    person(Role.OFFICE)
    rest = {"mass_notified_on": LAST, "rest_by": date(2024, 12, 27), "mass_reason": "大量", "lock": case.lock}
    notify_mass(case, sends_later=False, **rest, on=LAST, actor=SYSTEM)
    assert [remind_request_ends(date(2024, 7, day)) for day in (25, 26, 27)] == [0, 1, 0]
    assert remind_request_ends(date(2024, 12, 20)) == 1


def test_nobody_is_told_of_what_is_decided_and_nothing_is_noted_while_nobody_is_there_to_be_told():
    case = received()
    assert told(3) == [0]
    person(Role.OFFICE)
    assert told(3) == [1]
    in_state(case, RequestStatus.DECIDED)
    decided()
    assert told(-1) == [0]


def test_only_the_system_sends_them():
    with pytest.raises(NotPermitted):
        remind_request_ends(LAST, actor=person(Role.OFFICE))
