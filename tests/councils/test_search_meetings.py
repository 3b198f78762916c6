"""会議の検索: a meeting is found as soon as it is planned, before it has any item."""

from datetime import date

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from tests.councils.factories import meeting_of
from tests.councils.sittings import sitting
from tests.organization.factories import person

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


def test_a_meeting_without_items_is_found_by_its_number_its_day_and_its_place(client):
    meeting = meeting_of(sitting().term, date(2013, 3, 4), place="第九委員会室")
    client.force_login(person(Role.OFFICE))
    for words in (meeting.numbering, "H25.3.4", "第九委員会室"):
        results = client.get(reverse("search"), {"q": words}).context["results"]
        assert [one.shown.url for one in results] == [meeting.get_absolute_url()], words
