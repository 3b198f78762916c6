"""A meeting's roll follows what is entered after it was made."""

from datetime import timedelta

import pytest
from django.utils import timezone

from councils.meetings.quorum import quorum_shown
from councils.meetings.services.attendance import call_members, record_all_present
from councils.meetings.services.meetings import open_meeting
from councils.members.services.members import appoint
from nerima_core.history.write_context import SYSTEM
from tests.councils.factories import AppointmentFactory, meeting_of
from tests.councils.sittings import adjourned, sitting

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("step", [open_meeting, record_all_present])
def test_a_member_who_is_appointed_after_the_notice_counts(step):
    today = timezone.localdate()
    past = adjourned(sitting(members=3, held_on=today - timedelta(days=30)))
    meeting = meeting_of(past.term, held_on=today)
    call_members(meeting, actor=SYSTEM)
    appoint(past.term, surname="後任", actor=SYSTEM)
    assert quorum_shown(meeting)[1] == "3人（委員 4人）"
    AppointmentFactory(term=past.term)  # as an imported roster does
    step(meeting, actor=SYSTEM)
    assert (past.attendances.count(), meeting.attendances.count()) == (3, 5)
