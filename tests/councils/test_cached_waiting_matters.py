"""A meeting's page reads the waiting matters once, and again after anything that they depend on has changed."""

from datetime import timedelta

import pytest
from django.utils import timezone

from councils.agenda import matters
from councils.agenda.services.matters import bring_matter
from councils.meetings.pending_items import cached_waiting_matters
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.assessments import factories as works
from tests.councils.factories import TermFactory, meeting_of
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.seeds import seed_layouts


@pytest.mark.django_db
def test_the_list_follows_the_matters_the_meeting_and_its_agenda(django_assert_num_queries):
    seed_layouts(SYSTEM)
    today, secretary = timezone.localdate(), person(Role.SECRETARIAT)
    meeting = meeting_of(TermFactory(), held_on=today - timedelta(days=100))

    def obstacles():
        end_transaction()
        return [bool(line.obstacle) for line in cached_waiting_matters(meeting, secretary, today)]

    assert obstacles() == []
    works.heard(works.with_sheet(works.started(works.work(persons=350_000))), today - timedelta(days=40))
    assert obstacles() == [True]
    with django_assert_num_queries(1):
        cached_waiting_matters(meeting, secretary, today)
    meeting.held_on = today
    meeting.save_as(SYSTEM, action="edit_meeting")
    assert obstacles() == [False]
    bring_matter(meeting, matter=matters.pending_matters(today)[0], actor=SYSTEM)
    assert obstacles() == []
