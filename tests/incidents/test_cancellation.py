"""Whoever has heard of an incident hears of its cancellation."""

import pytest

from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from tests.incidents.factories import sent
from tests.incidents.pages import signed_in
from tests.incidents.test_case_page import TODAY, leak
from tests.incidents.test_follow_up_notices import LETTER, owed, record_call, submit, told_to_all
from tests.incidents.test_steps import listed
from tests.organization.factories import DepartmentFactory, person

pytestmark = pytest.mark.django_db


def test_persons_and_press_are_owed_the_news_until_all_are_told_or_a_reason_is_given():
    office = signed_in(Role.OFFICE)
    incident = told_to_all()
    submit(office, "cancel_incident", incident, reason="金庫で見つかったため")
    assert owed() == ["persons", "press"]
    assert "本人への取消しの連絡" in listed(office, incident)
    record_call(office, incident, reach="told", persons=20)
    assert owed() == ["persons", "press"]
    record_call(office, incident, reach="told", persons=120)
    assert owed() == ["press"]
    submit(office, "waive_update", incident, audience="press", reason="報道されなかったため")
    assert owed() == []


def test_a_cancellation_of_an_earlier_release_raises_no_task():
    told_to_all().store_as(SYSTEM, action="cancel_incident", reason="誤り", status="cancelled", cancel_reason="誤り")
    assert owed() == []


def test_the_department_of_a_duplicate_is_led_to_the_remaining_incident():
    remaining = leak(department=DepartmentFactory(name="税務課"))
    duplicate = leak(department=DepartmentFactory(name="保育課"))
    sent(duplicate, LETTER, TODAY)
    clerk = person(Role.CLERK, duplicate.department)
    office = signed_in(Role.OFFICE)
    submit(office, "cancel_incident", duplicate, status=422, reason="重複", remaining=duplicate.pk)
    submit(office, "cancel_incident", duplicate, reason="重複", remaining=remaining.pk)
    assert [share.department for share in remaining.departments.all()] == [remaining.department, duplicate.department]
    assert remaining.receipt_number in Notice.objects.filter(user=clerk).latest("pk").text
    assert owed() == []


def test_a_call_alone_makes_no_news_of_the_cancellation_owed():
    office = signed_in(Role.OFFICE)
    incident = leak("20名分")
    record_call(office, incident)
    submit(office, "cancel_incident", incident, reason="金庫で見つかったため")
    assert owed() == []
