"""The calendar file, as a calendar program reads it."""

from datetime import UTC, datetime, time, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from icalendar import Calendar

from councils.meetings.services.meetings import cancel_meeting
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Calendar as Category
from nerima_core.web.tasks import Due
from nerima_privacy.bench.visitors import Visitor
from nerima_privacy.home.deadline_calendar import views
from tests.councils.factories import TermFactory, meeting_of
from tests.ending import end_transaction
from tests.organization.factories import person

pytestmark = pytest.mark.django_db


def events(user, query=""):
    return Calendar.from_ical(Visitor(user).get(reverse("due_calendar_file") + query).content).walk("VEVENT")


def test_a_meeting_has_its_hour_and_room_and_a_higher_sequence_once_it_is_moved():
    office = person(Role.OFFICE)
    day = timezone.localdate() + timedelta(days=20)
    meeting = meeting_of(TermFactory())

    def save(**values):
        for name, value in values.items():
            setattr(meeting, name, value)
        meeting.save_as(SYSTEM, action="edit_meeting")
        end_transaction()

    save(held_on=day, starts_at=time(10), ends_at=time(11, 30), place="見本会議室", papers_due_on=day - timedelta(7))
    deadline, held = events(office)
    assert (deadline["transp"], held["transp"], held["location"]) == ("TRANSPARENT", "OPAQUE", "見本会議室")
    assert (held.start, held.duration) == (datetime.combine(day, time(1), UTC), timedelta(minutes=90))
    save(held_on=day + timedelta(days=1), ends_at=None)
    _, moved = events(office)
    assert moved["uid"] == held["uid"]
    assert moved["sequence"] > held["sequence"]
    assert "dtend" not in moved


def test_hundreds_of_inspections_are_one_event_a_month_unless_they_are_asked_for(monkeypatch):
    office = person(Role.OFFICE)
    today = timezone.localdate()
    inspections = Category("inspections", "実地検査", 130)
    requests = Category("requests", "開示等請求", 20)
    dues = [Due(today, requests, "請求", f"/r/{number}/", is_legal=True) for number in range(12)]
    for number in range(611):
        day = today + timedelta(days=number // 2 - 20)
        dues.append(Due(day, inspections, "内部の件名", f"/{number}/", outside_title=f"委託{number}"))
    monkeypatch.setattr(views, "dues", lambda user, day: dues)
    before = events(office)
    late, *monthly = [event for event in before if "実地検査" in event["summary"]]
    assert (len(before) - len(monthly), late["summary"]) == (13, "【実地検査】期限超過 40件")
    assert len(monthly) in (10, 11)
    assert "委託39" in late["description"]
    assert "内部の件名" not in late["description"]
    assert len(events(office, "?sort=inspections")) == 611
    del dues[52]
    assert [event["uid"] for event in events(office)] == [event["uid"] for event in before]


def test_a_cancelled_meeting_and_its_deadline_are_cancelled_in_the_file_and_gone_from_the_page():
    office = person(Role.OFFICE)
    day = timezone.localdate() + timedelta(days=20)
    meeting = meeting_of(TermFactory())
    meeting.store_as(SYSTEM, action="edit_meeting", held_on=day, starts_at=time(10), papers_due_on=day - timedelta(7))
    end_transaction()
    before = events(office)
    assert [event.get("status") for event in before] == [None, None]
    cancel_meeting(meeting, reason="見本の理由", actor=SYSTEM)
    end_transaction()
    for planned, cancelled in zip(before, events(office), strict=True):
        assert (cancelled["uid"], cancelled["status"], cancelled["transp"]) == (
            planned["uid"],
            "CANCELLED",
            "TRANSPARENT",
        )
        assert cancelled["sequence"] > planned["sequence"]
    assert events(office, "?sort=requests") == []
    assert views.dues(office, timezone.localdate()) == []
