"""はじめの画面: the clocks of the law for the office, the most pressing first; for a department its own cases."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.reporting import cancel_incident
from incidents.duties.standing import duties_of
from incidents.models import StatementKind
from incidents.timeline.chronicle_reading import Line
from incidents.timeline.services import edit_timeline, send_new_facts
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.client import Client
from tests.home import dashboards
from tests.home.dashboards import days_left
from tests.incidents.factories import answered, known, reported, sent
from tests.organization.factories import DepartmentFactory, person
from tests.reverses.running import clock

pytestmark = pytest.mark.django_db


def groups(user, day):
    return dashboards.groups(user, day, ("incident", "own_incidents"))


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def text(day):
    return format_date(day, "short")


def waiting(user):
    found = groups(user, timezone.localdate())
    return {group.code: [(row.title, days_left(row)) for row in group.rows] for group in found}


@pytest.mark.parametrize(("today", "red"), [(date(2026, 6, 9), 1), (date(2026, 6, 12), 2)], ids=["tuesday", "friday"])
def test_the_office_sees_the_nearest_day_first_and_red_from_the_last_open_day(monkeypatch, today, red):
    monkeypatch.setattr(timezone, "now", clock(today))
    late = answered(known(text(days_ago(9)), title="速報が遅れたもの"), days_ago(9), rule43_1="yes")
    known(text(days_ago(3)), title="判断を待つもの")
    free = answered(known(text(days_ago(3)), title="義務のないもの"), days_ago(3))
    known("R3.11.30", title="施行前のもの")
    unknown = known(text(days_ago(3)), title="日の分からないもの", department_knew_on="")
    office = person(Role.OFFICE)
    shown = waiting(office)["incident_clocks"]
    assert shown[:4] == [(unknown.title, 4), (late.title, -5), ("判断を待つもの", 1), (late.title, None)]
    assert free.title not in dict(shown)
    client = Client()
    client.force_login(office)
    page = client.get(reverse("home")).content.decode()
    assert page.count("due-3") == red


def test_what_a_department_has_just_reported_waits_for_the_office_to_accept_it():
    incident = reported(title="誤送付のもの")
    assert waiting(person(Role.OFFICE))["incidents_to_accept"] == [(incident.title, None)]
    cancel_incident(incident, reason="誤り", actor=SYSTEM)
    assert waiting(person(Role.OFFICE)) == {}


def test_each_count_of_the_first_page_leads_to_just_the_cases_that_it_counts():
    mine = DepartmentFactory()
    for number in range(7):
        reported(mine, title=f"報告だけのもの{number}", occurred_on=text(days_ago(2)))
    known(text(days_ago(2)), title="受け付けたもの")
    answered(known(text(days_ago(3))), days_ago(3))
    for user in (person(Role.OFFICE), person(Role.CLERK, mine)):
        client = Client()
        client.force_login(user)
        for group in groups(user, timezone.localdate()):
            page = client.get(group.url).context
            assert (group.code, len(page["rows"])) == (group.code, group.total)
            assert {row.title for row in group.rows} <= {str(row) for row in page["rows"]}


def test_a_department_sees_its_own_open_cases_and_others_see_none():
    mine, other = DepartmentFactory(), DepartmentFactory()
    reported(mine, title="自課のもの")
    reported(other, title="他課のもの")
    assert waiting(person(Role.CLERK, mine)) == {"own_incidents": [("自課のもの", None)]}
    assert [waiting(person(role, mine)) for role in (Role.IT, Role.SECRETARIAT, Role.AUDITOR)] == [{}] * 3


def test_a_department_is_asked_for_the_fact_that_the_judgement_waits_for():
    mine = DepartmentFactory()
    clerk, today = person(Role.CLERK, mine), timezone.localdate()
    incident = answered(known(text(days_ago(1)), department=mine, figures="3名分以上"), today, rule43_4="unknown")
    edit_timeline(incident, lines=[Line(PartialDate.of(today), "", "連絡を受けた")], actor=clerk)
    assert dashboards.tasks(person(Role.OFFICE), "new_facts") == []  # the first 経緯 is part of the report
    (task,) = dashboards.tasks(clerk, "own_incidents")
    assert task.step_url == reverse("send_new_facts", args=[incident.pk])
    assert "100人を超える" in task.detail
    assert task.target == duties_of(incident, today).awaited[0].last
    send_new_facts(incident, found_on=today, text="14人でした。", on=today, actor=clerk)
    assert [task.verb for task in dashboards.tasks(clerk, "own_incidents")] == ["再発防止策を入力する"]


def test_the_timeline_is_urged_for_the_report_only_until_one_has_gone():
    mine = DepartmentFactory()
    clerk, today = person(Role.CLERK, mine), timezone.localdate()
    incident = answered(known(text(days_ago(1)), department=mine), today, rule43_1="yes")
    (before,) = dashboards.tasks(clerk, "own_incidents")
    sent(incident, StatementKind.PROMPT, today, "act")
    (after,) = dashboards.tasks(clerk, "own_incidents")
    assert ("急ぎます" in before.detail, "急ぎます" in after.detail) == (True, False)
    assert after.verb == "事故の経緯を入力する"


def test_the_first_page_asks_the_same_for_many_cases_as_for_one():
    office = Visitor(person(Role.OFFICE))
    answered(known(text(days_ago(2))), days_ago(2), rule43_1="yes")
    few = statements(lambda: office.get(reverse("home")))
    for _case in range(6):
        answered(known(text(days_ago(2))), days_ago(2), rule43_1="yes")
    assert statements(lambda: office.get(reverse("home"))) == few
