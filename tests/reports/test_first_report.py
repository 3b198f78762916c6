"""The report of a year before the municipality began here, and its way to the public site."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.publication import sheets as yearly_table
from incidents.publication.services.yearly_tables import NotReady, publish_yearly_table
from nerima_core.common import fiscal_year
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import features
from nerima_core.organization.models import Role, Ward
from nerima_privacy.public.models import PublicPolicy
from nerima_privacy.reports.annual import annual_report
from nerima_privacy.reports.facts import facts_of
from tests.incidents.factories import known
from tests.organization.factories import person
from tests.public.factories import public_policy
from tests.reports.factories import declared, issued, layouts
from tests.visiting import Visitor, words_of
from tests.writes import refused

pytestmark = pytest.mark.django_db
STARTED, BEFORE, FIRST = date(2024, 12, 2), 2023, 2024


@pytest.fixture(autouse=True)
def _town():
    layouts()
    off = " ".join(features.with_dependants(["assessments"]))
    Ward(name="見本町", started_on=STARTED, modules_off=off).save_as(SYSTEM, action="edit_organization")
    known("R7.5.12")


def page_of(visitor, route, year):
    return visitor.open(f"{reverse(route)}?year={year}")


def test_a_year_before_the_start_is_unknown_on_every_page_and_is_never_published_as_none():
    office = Visitor(person(Role.OFFICE))
    for route in ("annual_report", "incident_year"):
        text = words_of(page_of(office, route, BEFORE).root)
        assert "件数は不明" in text, route
        wrong = ("ミスはない", "事故がないこと", "事故はありません", "本日付けで公表", "不明だった", "ものは0件")
        assert [words for words in wrong if words in text] == [], route
    table = facts_of(BEFORE).table
    told = {**yearly_table.values(table), **yearly_table.cautions(table)}
    assert "件数は不明" in yearly_table.fragment(table, told, STARTED)
    with refused(NotReady, "不明"):
        publish_yearly_table(BEFORE, on=timezone.localdate(), actor=SYSTEM)


def test_figures_that_are_all_unknown_get_no_tick(client):
    client.force_login(person(Role.OFFICE))
    steps = client.get(reverse("annual_report"), {"year": BEFORE}).context["steps"]
    (sums,) = [step for step in steps if step.title == "検算"]
    assert (sums.done, "検算していません" in sums.note) == (False, True)


def test_no_table_is_awaited_of_a_year_that_began_before_the_start_unless_it_has_a_case():
    assert [facts_of(year).awaits_table for year in (BEFORE, FIRST, FIRST + 1)] == [False, False, True]
    assert annual_report(FIRST)["incidents"] is None
    declared(incidents=FIRST)
    assert annual_report(FIRST)["incidents"] == []
    known("R5.6.1")
    assert facts_of(BEFORE).awaits_table


def test_the_table_of_a_year_before_the_first_case_is_published_and_says_where():
    office = Visitor(person(Role.OFFICE))
    page = page_of(office, "incident_year", FIRST)
    page = office.press(page, page.primary()[0])
    (link,) = [one for one in page.buttons() if words_of(one) == "公表ページを開く"]
    assert Visitor().open(link.get("href")).status == 200


@pytest.mark.parametrize("has_policy", [False, True])
def test_an_issued_report_says_what_keeps_it_from_the_public_and_then_where_it_is(has_policy):
    if has_policy:
        public_policy(publishes_reports=False)
    issued(BEFORE)
    office, public = Visitor(person(Role.OFFICE)), reverse("public_report", args=[BEFORE])
    page = page_of(Visitor(person(Role.AUDITOR)), "annual_report", BEFORE)
    assert ("まだ掲載していません" in page.response.text, page.primary()) == (True, [])
    page = page_of(office, "annual_report", BEFORE)
    assert Visitor().open(public).status == 404
    policies = list(PublicPolicy.objects.values("pk", "basis", "activity_fields"))
    page = office.press(page, page.primary()[0])
    assert public in page.root.xpath("//main//a/@href")
    assert list(PublicPolicy.objects.values("pk", "basis", "activity_fields")) == policies
    text = words_of(Visitor().open(public).root)
    assert ("請求者" in text, "第三者点検" in text) == (False, False)
    first_policy = office.open(reverse("create_master", args=["public-policies"]))
    assert bool(first_policy.root.xpath("//input[@name='publishes_reports'][@checked]")) is not has_policy


def test_the_page_asks_for_the_figures_before_its_primary_button_issues():
    office = Visitor(person(Role.OFFICE))
    page = page_of(office, "annual_report", BEFORE)
    (save,) = page.primary()
    assert "reviews" not in page.fields(page.form_of(save))  # its module is off
    refused_page = office.press(page, save, {"requests": "3", "requesters": "5"})
    assert (refused_page.status, refused_page.root.xpath("//input[@name='requests']/@value")) == (422, ["3"])
    following = office.press(page, save, {"requests": "３件", "requesters": "2", "incidents": "0"})
    assert following.url == reverse("issue_annual_report", args=[BEFORE])
    assert "請求件数は3件で、請求者は2人だった" in words_of(following.root)
    page = page_of(office, "annual_report", BEFORE)
    assert [words_of(one) for one in page.primary()] == ["内容を確認して発行"]
    running = reverse("enter_report_figures", args=[fiscal_year.of(timezone.localdate())])
    assert "終了していません" in office.client.post(running, {"lock": 0, "requests": "1"}).text
    rest = office.open(reverse("enter_report_figures", args=[BEFORE]))
    office.press(rest, rest.primary()[0], {"activities": "120"})
    assert annual_report(BEFORE)["carried_over"] == {"requests": 3, "requesters": 2, "activities": 120, "incidents": 0}
