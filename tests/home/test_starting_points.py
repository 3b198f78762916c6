"""Each role's home begins at its own work."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.home.inbox import inbox_of
from oversight.audits.models import TrailCheck
from tests.councils.factories import TermFactory, meeting_of
from tests.disclosures.factories import PERSON, received
from tests.ending import end_transaction
from tests.file_register.factories import registered_file
from tests.home.dashboards import listed
from tests.incidents.factories import reported
from tests.organization.factories import person
from tests.records.factories import section
from tests.registry.factories import activity_draft, registered_activity
from tests.visiting import Visitor

pytestmark = pytest.mark.django_db


def home_of(user):
    end_transaction()
    return Visitor(user).client.get(reverse("home"))


def test_the_head_of_the_office_sees_its_late_and_near_legal_deadlines_and_no_other_head_does():
    today = timezone.localdate()
    office = section("情報公開課")
    person(Role.OFFICE, office)
    late, near, _ = (received(today - timedelta(days=days)) for days in (40, 28, 0))
    leak = reported(section("収納課"), "200名分", occurred_on=str(today), department_knew_on=str(today))
    head = person(Role.HEAD, office)
    page = home_of(head)
    rows = page.context["inbox"].own.current.rows
    assert {row.task.title for row in rows} == {str(late), str(near), str(leak)}
    assert PERSON["name"] not in page.text
    assert {Visitor(head).client.get(row.task.step_url or row.task.url).status_code for row in rows} == {200}
    assert listed(home_of(person(Role.HEAD, section("税務課")))) == {}


def test_a_misfit_that_makes_the_file_register_wrong_is_a_row_a_week_before_it_begins():
    department = section("収納課")
    monday = date(2025, 6, 2)
    registered_file(department, monday + timedelta(days=8), items="氏名、病歴", has_sensitive=False)
    rows = inbox_of(person(Role.CLERK, department), monday).own.current.rows
    assert [(row.source.code, row.days) for row in rows] == [("misfits", 7)]


def test_the_secretariat_begins_with_the_next_meeting_that_is_still_to_come():
    secretary = person(Role.SECRETARIAT)
    assert "予定はありません" in home_of(secretary).text
    term = TermFactory(ends_on=None)
    meetings = [meeting_of(term, timezone.localdate() + timedelta(days=days)) for days in (-3, 20, 50)]
    page = html.fromstring(home_of(secretary).content)
    assert page.xpath("(//main//section)[1]//a/@href") == [meetings[1].get_absolute_url()]


def test_a_meeting_is_a_row_from_the_week_in_which_its_papers_are_due():
    meeting_of(TermFactory(ends_on=None), date(2025, 6, 27), papers_due_on=date(2025, 6, 13))
    secretary = person(Role.SECRETARIAT)
    assert [inbox_of(secretary, date(2025, 6, day)).own.current.total for day in (2, 9, 16)] == [0, 1, 1]


def test_the_auditor_begins_with_the_search_and_the_latest_verification():
    auditor = person(Role.AUDITOR)
    assert "未実施" in home_of(auditor).text
    now = timezone.now()
    TrailCheck(begun_at=now, ended_at=now, is_full=True, links=1, fault_count=0).save_as(SYSTEM, action="check_trail")
    search, check = html.fromstring(home_of(auditor).content).xpath("//main//section")[:2]
    assert search.xpath("form[input/@name = 'q']/@action") == [reverse("change_list")]
    assert "異常なし" in check.text_content()


@pytest.mark.both_engines
def test_the_offices_figures_count_what_is_in_force_and_this_years_cases():
    department = section("収納課")
    registered_activity(department)
    activity_draft(department)
    received(timezone.localdate() - timedelta(days=370))
    received(timezone.localdate())
    figures = home_of(person(Role.OFFICE)).context["panels"].figures
    assert {label: total for label, total in figures if total} == {"業務登録（現在）": 1, "開示等請求": 1}


def test_the_first_sentence_is_dismissed_for_one_account_in_every_browser():
    clerk = person(Role.CLERK)
    Visitor(clerk).client.post(reverse("dismiss_welcome"))
    assert ["管理するシステムです" in home_of(user).text for user in (clerk, person(Role.CLERK))] == [False, True]
