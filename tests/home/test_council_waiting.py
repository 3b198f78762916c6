"""はじめの画面: what waits for the secretariat: meetings ahead and left over, and the 要録 on their way."""

from datetime import time, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.meetings.services.meetings import close_meeting
from councils.minutes.services.minutes import begin_minutes, publish_minutes, send_minutes, settle_minutes
from councils.minutes.services.utterances import add_utterance
from councils.models import MeetingStatus
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.proposals.services.steps import approve_proposal
from tests.client import Client
from tests.councils.factories import TermFactory, meeting_of
from tests.councils.sittings import sitting
from tests.home.dashboards import days_left, groups
from tests.organization.factories import person
from tests.records.factories import accepted, awaiting_head, submitted

pytestmark = pytest.mark.django_db


@pytest.fixture
def secretary():
    return person(Role.SECRETARIAT)


def waiting(user):
    return {group.code: [row.detail for row in group.rows] for group in groups(user, timezone.localdate())}


def test_each_step_of_the_minutes_waits_for_the_secretariat_until_they_are_out(secretary):
    meeting = sitting()
    close_meeting(meeting, starts_at=time(10), ends_at=time(11), actor=SYSTEM)
    shown = [waiting(secretary)["minutes"]]
    minutes = begin_minutes(meeting, actor=SYSTEM)
    add_utterance(minutes, speaker="会長", text="開会します。", actor=SYSTEM)
    shown.append(waiting(secretary)["minutes"])
    for step in (send_minutes, settle_minutes):
        minutes = step(minutes, actor=SYSTEM)
        shown += [rows for code, rows in waiting(secretary).items() if code.startswith("minutes")]
    assert shown == [
        [""],
        ["発言を入力し、確認を依頼してください"],
        ["内容を確認し、確定してください"],
        ["公開してください"],
    ]
    publish_minutes(minutes, actor=SYSTEM)
    assert waiting(secretary) == {}


def test_the_minutes_of_a_closed_meeting_are_done_once_they_are_settled(secretary):
    meeting = sitting()
    meeting.is_public, meeting.closed_ground, meeting.status = False, "個人の審査のため", MeetingStatus.CLOSED
    meeting.save_as(SYSTEM, action="edit_meeting")
    minutes = begin_minutes(meeting, actor=SYSTEM)
    add_utterance(minutes, speaker="会長", text="開会します。", actor=SYSTEM)
    settle_minutes(send_minutes(minutes, actor=SYSTEM), actor=SYSTEM)
    assert waiting(secretary) == {}


def test_a_meeting_that_nobody_opened_or_closed_stays_on_the_page(secretary):
    meeting_of(TermFactory(), held_on=timezone.localdate() - timedelta(days=1))
    assert waiting(secretary)["meetings"] == ["諮問 0件　報告 0件　開催日を過ぎています"]


def test_the_page_leads_there_and_no_clerk_sees_it(secretary):
    close_meeting(meeting := sitting(), starts_at=time(10), ends_at=time(11), actor=SYSTEM)
    for user, expected in ((secretary, True), (person(Role.CLERK), False)):
        client = Client()
        client.force_login(user)
        page = client.get(reverse("home")).content.decode()
        assert (reverse("meeting_minutes", args=[meeting.pk]) in page) is expected


def test_without_a_meeting_ahead_the_secretariat_sees_what_waits_for_one_and_how_to_begin(secretary):
    file = accepted()
    assert list(waiting(secretary)) == ["candidates"]
    client = Client()
    client.force_login(secretary)
    shown = client.get(reverse("home")).text
    assert reverse("create_meeting") in shown
    assert reverse("view_proposal", args=[file.pk]) in shown


def test_a_submitted_file_has_the_days_left_until_the_papers_of_the_next_meeting_are_due():
    office, today = person(Role.OFFICE), timezone.localdate()
    submitted()
    term = sitting().term
    for held_in, due_in, expected in ((3, -1, None), (12, 5, 5)):
        meeting_of(term, today + timedelta(days=held_in), papers_due_on=today + timedelta(days=due_in))
        assert days_left(groups(office, only="to_accept")[0].rows[0]) == expected
    notification = approve_proposal(awaiting_head(), actor=SYSTEM, on=timezone.localdate())
    rows = {row.url: row for row in groups(office, only="to_accept")[0].rows}
    assert "会議資料" not in rows[notification.get_absolute_url()].detail
