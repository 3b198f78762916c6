"""審議会の一覧: the files of the lists are what the pages show, and neither costs more with more rows."""

from datetime import date, time, timedelta

import pytest
from django.urls import reverse

from councils.agenda.services.agenda import add_block, add_item, give_number
from councils.follow_ups.services import create_followup
from councils.meetings.services.meetings import close_meeting
from councils.models import Meeting
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.bench.pages import rows_a_page
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.councils.factories import TermFactory, an_amendment, meeting_of
from tests.councils.sittings import sitting, told
from tests.organization.factories import person
from tests.wards import shared
from tests.web.test_exports import exported, shown

pytestmark = pytest.mark.django_db
RELEASED = {
    "会議要録": "要録", "提起された会議": "出た会議", "未回答の質問": "答えられていない質問",
    "委員会への届出": "国への届出",
    "未届出": "まだ",
}  # fmt: skip
LISTS = ["meeting_list", "member_list", "followup_list", "amendment_list"]
LIST = 7


_people, staff = shared(lambda: person(Role.SECRETARIAT))


@pytest.fixture
def secretary(staff):
    return Visitor(staff)


def more(term, number):
    """A meeting with a member, an item, a task and an amendment."""
    meeting = sitting(members=1, present=0, term=term, held_on=date(2013, 1, 17) + timedelta(days=number))
    told(meeting, title=f"監査{number}")
    create_followup(meeting, kind="question", task=f"検討{number}", actor=SYSTEM)
    an_amendment(title=f"改正{number}")
    return meeting


def test_the_files_of_the_lists_are_what_their_pages_show(secretary):
    term = TermFactory()
    for number in range(3):
        more(term, number)
    for name in LISTS:
        page = shown(secretary, reverse(name))
        assert len(page) == 4
        released = [[RELEASED.get(cell, cell) for cell in row] for row in page]
        for kind in ("csv-utf8", "xlsx"):
            assert exported(secretary, reverse(name), kind) == released


def test_lists_and_their_files_ask_as_much_for_many_rows_as_for_few(secretary):
    term = TermFactory()
    more(term, 0)
    urls = [f"{reverse(name)}{query}" for name in LISTS for query in ("", "?export=csv-utf8")]
    few = {url: statements(lambda url=url: secretary.get(url)) for url in urls}
    for number in range(1, 4):
        more(term, number)
    with rows_a_page(3):
        assert {url: statements(lambda url=url: secretary.get(url)) for url in urls} == few
    assert {url: count for url, count in few.items() if count > LIST} == {}


def test_pages_of_a_meeting_ask_as_much_with_many_members_as_with_few(secretary):
    counts = []
    for members in (2, 6):
        meeting = sitting(members=members, present=members)
        urls = [reverse(name, args=[meeting.pk]) for name in ("view_meeting", "meeting_attendance", "run_meeting")]
        counts.append([statements(lambda url=url: secretary.get(url)) for url in urls])
    few, many = counts
    assert few == many


def test_meetings_are_filtered_by_term_and_year(secretary):
    first, second = TermFactory(number=6), TermFactory(number=7)
    old, new = meeting_of(first, held_on=date(2011, 3, 31)), meeting_of(second, held_on=date(2011, 4, 1))
    pages = {
        query: secretary.get(f"{reverse('meeting_list')}?{query}").context["rows"]
        for query in (f"term={first.pk}", "year=2011", "year=2010", "year=1999", "term=x")
    }
    assert list(pages.values()) == [[old], [new], [old], [], [new, old]]
    words = secretary.get(f"{reverse('meeting_list')}?year=2011").content.decode()
    assert "平成23年度" in words
    assert "条件をすべて解除" in words


def test_the_form_of_a_new_meeting_says_which_one_would_be_next_and_asks_for_the_ground_of_a_closed_one(client, staff):
    meeting = meeting_of(TermFactory(number=7), number=7)
    client.force_login(staff)
    page = reverse("create_meeting")
    form = client.get(page).context["form"]
    assert "第7期第8回" in form["number"].help_text
    given = {
        "body": meeting.body_id, "term": meeting.term_id, "number": "", "held_on": "R8.12.1", "starts_at": "",
        "place": "", "is_closed": "on", "closed_ground": "",
    }  # fmt: skip
    refused = client.post(page, given)
    assert (refused.status_code, "その理由が必要です" in refused.content.decode()) == (422, True)
    assert client.post(page, given | {"closed_ground": "個人が識別されるため"}).status_code == 303
    made = Meeting.objects.latest("pk")
    assert (made.number, made.is_public, made.closed_ground) == (8, False, "個人が識別されるため")


def test_a_new_meeting_is_of_the_body_that_met_last_unless_another_is_chosen(client, staff):
    client.force_login(staff)
    chosen = lambda: client.get(reverse("create_meeting")).context["form"]["body"].initial  # noqa: E731
    only = TermFactory()
    assert chosen() == only.body
    other = TermFactory()
    assert chosen() is None
    meeting_of(other, held_on=date(2022, 2, 1))
    meeting_of(only, held_on=date(2022, 1, 1))
    assert chosen() == other.body


def test_what_is_missing_is_no_longer_asked_once_the_meeting_is_over(client, staff):
    client.force_login(staff)
    meeting = sitting(members=1)
    block = add_block(meeting, kind="consultation", actor=SYSTEM)
    for number in (1, 3):
        give_number(add_item(block, title="制度の在り方", actor=SYSTEM), number=number, actor=SYSTEM)
    page = reverse("view_agenda", args=[meeting.pk])
    assert "確認する事項" in client.get(page).text
    close_meeting(meeting, starts_at=time(10), ends_at=time(11), carry_over=True, actor=SYSTEM)
    assert "確認する事項" not in client.get(page).text
