"""書類の比較: what the press release of December 2021 and the report of January 2022 say differently (domain §5.3)."""

import re
from datetime import date

import pytest
from django.test import Client
from django.urls import reverse

from incidents.comparing import compare
from incidents.models import Incident, Statement
from incidents.steps import tab_url
from organization.models import User
from tests.wards import standing_ward

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module", autouse=True)
def ward(django_db_setup, django_db_blocker):
    """The demo ward of Nerima."""
    with standing_ward("nerima", django_db_blocker):
        yield


@pytest.fixture
def both():
    """The two papers of the SNS case."""
    return list(Statement.objects.filter(title__startswith="区立中学校").order_by("issued_on"))


def marked(html):
    return re.findall(r'<b class="chg">(.*?)</b>', html)


def side(sections, key, name):
    return getattr(next(one for one in sections if one.key == key), name)


def test_the_two_papers_stand_with_their_days(both):
    assert [row.issued_on for row in both] == [date(2021, 12, 3), date(2022, 1, 24)]


def test_what_the_second_paper_says_more_is_marked_there(both):
    sections = compare(*both)
    course = " ".join(marked(side(sections, "course", "other").text))
    response = " ".join(marked(side(sections, "response", "other").text))
    assert "36名分" in course
    assert "パスワードの変更を依頼した" in course
    assert all(day in response for day in ("12月6日", "12月9日", "12月17日"))
    assert "276名" not in course


def test_what_was_in_progress_and_what_was_done_is_marked_on_both_sides(both):
    sections = compare(*both)
    before, after = (" ".join(marked(side(sections, "after", name).text)) for name in ("one", "other"))
    assert {"します", "順次各家庭"} <= set(before.split())
    assert "を行っているため" in before
    assert "したため" in after
    assert "消除" in " ".join(marked(side(sections, "course", "one").text))
    assert "削除" in " ".join(marked(side(sections, "course", "other").text))


def test_a_spelling_that_both_share_is_not_marked_and_stays_as_it_was_issued(both):
    for name in ("one", "other"):
        html = side(compare(*both), "after", name).text
        assert "漏洩" in html
        assert "漏洩" not in " ".join(marked(html))


def test_what_one_paper_alone_has_is_shown_as_missing_in_the_other(both):
    sections = compare(*both)
    assert side(sections, "contact", "other").text == ""
    assert side(sections, "contact", "one").text != ""


def test_the_page_shows_them_side_by_side(both):
    client = Client()
    client.force_login(User.objects.get(username="kansa"))
    incident = both[0].incident
    url = reverse("compare_statements", args=[incident.pk])
    said = client.get(url).content.decode()
    assert said.index("令和3年12月3日") < said.index("令和4年1月24日")
    assert '<b class="chg">' in said
    turned = client.get(url, {"one": both[1].pk, "other": both[0].pk})
    assert (turned.context["one"], turned.context["other"]) == (both[1], both[0])
    assert client.get(url, {"one": "x", "other": "999999"}).context["one"] == both[0]
    assert "比較" in client.get(tab_url(incident, "statements")).content.decode()


def test_a_case_without_papers_has_nothing_to_compare():
    client = Client()
    client.force_login(User.objects.get(username="kansa"))
    url = reverse("compare_statements", args=[Incident.objects.filter(statements=None).first().pk])
    assert "比較する書類がありません" in client.get(url).content.decode()
