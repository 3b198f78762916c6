"""The office's first page beyond what waits: the year so far, the next meeting, the numbers in the menu."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from common.wareki import PartialDate
from organization.models import Role
from tests.councils.factories import meeting_of
from tests.councils.sittings import sitting, told
from tests.home import dashboards
from tests.incidents.factories import reported
from tests.organization.factories import person
from tests.records import factories as files
from tests.registry.factories import activity_draft, registered_activity

pytestmark = pytest.mark.django_db


@pytest.fixture
def office(client):
    client.force_login(person(Role.OFFICE))
    return client


def test_the_year_counts_what_is_in_force_and_what_occurred_and_each_figure_opens_its_list(office):
    registered_activity()
    activity_draft()
    reported()
    reported(occurred_on=PartialDate.of(timezone.localdate()))
    figures = {one.label: one for one in office.get(reverse("year_so_far")).context["figures"]}
    assert (figures["業務の登録"].number, figures["業務の登録"].note) == (1, "前年度末 1件")
    assert (figures["開示等請求"].number, figures["開示等請求"].note) == (0, "前年度 記録なし")
    assert figures["事故"].number == 1
    assert {office.get(one.url).status_code for one in figures.values()} == {200}


def test_the_next_meeting_is_the_nearest_ahead_with_what_it_lacks(office):
    term, today = sitting().term, timezone.localdate()
    assert "日程は未定です" in office.get(reverse("next_meeting")).text
    nearest = meeting_of(term, today + timedelta(days=12), papers_due_on=today + timedelta(days=5))
    meeting_of(term, today + timedelta(days=40))
    told(nearest)
    page = office.get(reverse("next_meeting"))
    assert [page.context[name] for name in ("meeting", "days_left", "papers_wait")] == [nearest, 12, True]
    assert "1件のうち 0件" in page.text
    assert "資料一式をPDF出力" not in page.text


def test_a_submitted_file_has_the_days_left_until_the_papers_of_the_next_meeting_are_due(office):
    def days_left():
        (group,) = (one for one in office.get(reverse("home")).context["groups"] if one.code == "to_accept")
        return dashboards.days_left(group.rows[0])

    files.submitted()
    term, today = sitting().term, timezone.localdate()
    meeting_of(term, today + timedelta(days=3), papers_due_on=today - timedelta(days=1))
    assert days_left() is None
    meeting_of(term, today + timedelta(days=12), papers_due_on=today + timedelta(days=5))
    assert days_left() == 5
