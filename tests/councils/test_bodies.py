"""Setting up a body, its categories, and the roster of a meeting that names no term."""

from datetime import date

import pytest
from django.urls import reverse

from councils.agenda.lawful import ground_of
from councils.meetings.roster import AmbiguousTermError, roster_of
from councils.members.forms.members import offered_categories
from councils.members.services.members import appoint
from councils.models import Appointment, Body, BodyRule, Meeting, Quorum, Restart
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.councils.factories import AppointmentFactory, TermFactory
from tests.organization.factories import person
from tests.wards import copy_ward

pytestmark = pytest.mark.django_db
BODY = {
    "name": "見本市個人情報保護審査会",
    "short_name": "審査会",
    "kind": "appeals",
    "office": "総務課",
    "session_restart": "fiscal_year",
    "consultation_restart": "never",
    "quorum": "half",
}


@pytest.fixture
def post(client):
    client.force_login(person(Role.SECRETARIAT))
    return lambda name, /, *args, **data: client.post(reverse(name, args=args), data)


@pytest.mark.both_engines
def test_a_new_body_without_terms_holds_a_meeting_with_the_members_of_its_day(post):
    assert "第何期か" in post("create_body", **BODY | {"session_restart": "term"}).text
    assert post("create_body", **BODY).status_code == 303
    assert "既に登録されています" in post("create_body", **BODY).text
    body = Body.objects.get()
    for surname, first, last in [("内田", "R4.4.1", "R6.3.31"), ("廣田", "R4.4.1", "R6.3.31"), ("内田", "R6.4.1", "")]:
        seat = {"body": body.pk, "seats.surname": surname}
        assert post("appoint_members", **seat, starts_on=first, ends_on=last).status_code == 303
    assert "既にいます" in post("appoint_members", **seat, starts_on="R6.5.1").text
    post("create_meeting", body=body.pk, held_on="R6.5.10")
    meeting = Meeting.objects.get()
    post("open_meeting", meeting.pk)
    assert [(str(row), row.appointment.starts_on) for row in meeting.attendances.seated()] == [
        ("内田委員", date(2024, 4, 1))
    ]
    assert "第105条第3項" in ground_of(meeting, "free")


def test_terms_without_dates_are_not_mixed_into_one_roster():
    old = AppointmentFactory()
    body, day = old.term.body, date(2024, 5, 10)
    assert roster_of(body, day) == [old]
    new = AppointmentFactory(term=TermFactory(body=body, number=8))
    with pytest.raises(AmbiguousTermError, match="第7期、第8期"):
        roster_of(body, day)
    new.term.starts_on = date(2024, 4, 1)
    new.term.save_as(SYSTEM, action="edit_reference")
    temporary = appoint(None, body=body, surname="臨時", starts_on=day, ends_on=day, actor=SYSTEM)
    assert set(roster_of(body, day)) == set(roster_of(body, day, new.term)) == {new, temporary}


def test_categories_are_added_renamed_and_retired(client, post):
    seat = AppointmentFactory(category="assembly")
    names = {"name_expert": "有識者", "name_resident": "公募委員", "name_assembly": "議員"}
    assert "二つあります" in post("edit_member_categories", **names, added="有識者").text
    assert post("edit_member_categories", **names, added="臨時委員", retired="assembly").status_code == 303
    offered = offered_categories()
    assert list(offered.values()) == ["有識者", "公募委員", "臨時委員"]
    post("appoint_members", term=seat.term_id, **{"seats.surname": "内田", "seats.category": list(offered)[-1]})
    assert [row.get_category_display() for row in Appointment.objects.all()] == ["議員", "臨時委員"]
    assert "臨時委員" in client.get(reverse("member_list")).text
    assert post("edit_appointment", seat.pk, category="assembly", lock=0, member_lock=0).status_code == 303


def test_shinjuku_has_an_internal_meeting_counted_by_the_fiscal_year():
    copy_ward("shinjuku")
    rule = BodyRule.objects.select_related("body").get()
    assert rule.body.name == "個人情報保護管理運営会議"
    assert (rule.session_restart, rule.quorum, rule.report_word) == (Restart.FISCAL_YEAR, Quorum.NONE, "了承")
