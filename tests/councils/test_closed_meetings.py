"""An edit of the council's masters asks before it changes a meeting that is over, on every way that leads there."""

from datetime import timedelta

import pytest
from django.urls import reverse
from lxml import html

from councils.meetings.quorum import quorum_needed
from councils.models import Attendance, BodyRule, Meeting, Quorum
from councils.strike_outs import _NOT_COUNTED
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.councils.factories import BodyFactory, TermFactory
from tests.councils.sittings import adjourned, sitting
from tests.councils.test_member_pages import boxes
from tests.councils.test_resources import checked
from tests.incidents.pages import signed_in
from tests.wards import shared

pytestmark = pytest.mark.django_db
DAY = timedelta(days=1)
REASON = {"change_reason": "誤りのため"}

_rows, meeting = shared(lambda: adjourned(sitting(members=12, present=11)))


def tick(response):
    (value,) = html.fromstring(response.text).xpath("//input[@name='confirmed'][@type='checkbox']/@value")
    return {"confirmed": value}


def absent_seat(meeting):
    return meeting.attendances.get(came=False).appointment


def test_the_last_day_of_an_absent_member_names_the_meeting_and_is_saved_once_confirmed(meeting):
    secretary = signed_in(Role.SECRETARIAT)
    url = reverse("edit_appointment", args=[absent_seat(meeting).pk])
    typed = boxes(secretary, url) | {"ends_on": meeting.held_on - DAY}
    asked = secretary.post(url, typed)
    assert f"{meeting}の記録" in asked.text
    assert "委員 12人 → 11人、欠席 1人 → 0人、定足数 7人 → 6人" in asked.text
    assert (asked.status_code, quorum_needed(meeting)) == (422, 7)
    assert secretary.post(url, typed | tick(asked) | {"surname": "別姓"}).status_code == 422
    assert secretary.post(url, typed | tick(asked)).status_code == 303
    assert quorum_needed(meeting) == 6


def test_what_holds_after_the_meeting_is_not_asked_about(meeting):
    secretary = signed_in(Role.SECRETARIAT)
    url = reverse("edit_appointment", args=[absent_seat(meeting).pk])
    later = {"ends_on": meeting.held_on, "surname": "別姓", "renamed_on": meeting.held_on + DAY}
    assert secretary.post(url, boxes(secretary, url) | later).status_code == 303


def test_an_import_asks_too(meeting):
    seat = absent_seat(meeting)
    for day, is_asked in ((meeting.held_on - DAY, True), (meeting.held_on, False)):
        (draft,) = checked(f"管理番号,氏名,解嘱の日\n{seat.pk},{seat.member},{day}")[1].drafts
        assert any(one.is_risky and "定足数 7人 → 6人" in one.message for one in draft.questions) == is_asked


@pytest.mark.parametrize("is_admin", [False, True])
def test_a_body_its_rule_and_a_term_are_asked_about(meeting, is_admin):
    client = signed_in(Role.ADMIN)
    for code, row, typed, change in [
        ("body-rules", meeting.body.rules.get(), {"quorum": Quorum.TWO_THIRDS}, "定足数 7人 → 8人"),
        ("council-terms", meeting.term, {"number": 99}, f"期 {meeting.term} → 第99期"),
        ("bodies", meeting.body, {"name": "別の審議会"}, "→ 別の審議会"),
    ]:
        url = reverse("edit_master", args=[code, row.pk])
        sent = boxes(client, url) | REASON | typed
        if is_admin:
            url = reverse(f"admin:councils_{row._meta.model_name}_change", args=[row.pk])
        asked = client.post(url, sent)
        assert (change in asked.text, row.history.count()) == (True, 1), code
        assert client.post(url, sent | tick(asked)).status_code in (302, 303)
        assert row.history.count() == 2


def test_a_rule_that_ends_or_changes_before_the_meeting_is_asked_about(meeting):
    client = signed_in(Role.ADMIN)
    url = reverse("end_master", args=["body-rules", meeting.body.rules.get().pk])
    asked = client.post(url, boxes(client, url) | REASON | {"last_day": meeting.held_on - DAY})
    assert "定足数 7人 → 定めなし" in asked.text
    assert tick(asked)
    url = reverse("change_master", args=["body-rules"], query={"row": meeting.body.rules.get().pk})
    sent = boxes(client, url) | REASON | {"quorum": Quorum.TWO_THIRDS}
    assert "定足数 7人 → 8人" in client.post(url, sent | {"effective_on": meeting.held_on}).text
    assert client.post(url, sent | {"effective_on": meeting.held_on + DAY}).status_code == 303
    assert (BodyRule.objects.count(), quorum_needed(Meeting.objects.get())) == (2, 7)


def test_a_term_in_use_stays_with_its_body(meeting):
    client = signed_in(Role.ADMIN)
    other = BodyFactory(key="other", name="別の審議体")
    for term, status in ((meeting.term, 422), (TermFactory(body=meeting.body, number=98), 303)):
        url = reverse("edit_master", args=["council-terms", term.pk])
        assert client.post(url, boxes(client, url) | REASON | {"body": other.pk}).status_code == status


def test_no_seat_of_a_closed_written_meeting_goes_with_a_strike_out(meeting):
    for row in meeting.attendances.all():
        row.store_as(SYSTEM, action="record_presence", came=None)
    assert Attendance.objects.filter(_NOT_COUNTED).count() == 12
    meeting.store_as(SYSTEM, action="edit_meeting", replies_due_on=meeting.held_on)
    assert not Attendance.objects.filter(_NOT_COUNTED).exists()
