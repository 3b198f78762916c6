"""The packet's 次第 has the papers' titles and first pages, and a packet can be bound for double-sided printing."""

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.agenda.changes import outdated_fields
from councils.agenda.services.agenda import put_on_agenda, refresh_agenda
from councils.models import BlockKind, Meeting
from councils.papers.packet import print_packet
from councils.papers.services import add_paper
from councils.upgrading import list_pages_of_coming_meetings
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from nerima_core.organization.models import Role
from registry.records.papers.services import papers, supplements
from registry.records.states import Status
from tests.councils.sittings import adjourned, sitting, told
from tests.organization.factories import person
from tests.printing.papers import pages_of
from tests.records.factories import accepted, carry_on
from tests.records.paper_factories import layout, paper_draft
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
TITLE = "預金照会に係る電子計算組織の結合について"


def open_meeting():
    seed_layouts(SYSTEM)
    return sitting(members=0)


_rows, meeting = shared(open_meeting)


def with_papers(meeting):
    """Add papers of two pages, one page and one page."""
    for text in ("本文\n" * 60, "本文", "本文"):
        add_paper(told(meeting), title="説明", text=text, is_ready=True, actor=SYSTEM)


def pages(meeting, **options):
    content = print_packet(Meeting.objects.get(pk=meeting.pk), timezone.localdate(), False, **options)
    return ["".join(page.split()) for page in pages_of(content)]


def test_the_agenda_gives_first_pages_unless_an_earlier_release_held_the_meeting(meeting):
    with_papers(meeting)
    printed = pages(meeting)
    for label, page in (("資料１", 2), ("資料２", 4), ("資料３", 5)):
        assert f"{label}（{page}ページ）" in printed[0]
        assert f"{label}1／" in printed[page - 1]

    meeting.store_as(SYSTEM, action="edit_meeting", lists_pages=False)  # as the migration leaves it
    with rolled_back():
        list_pages_of_coming_meetings()
        assert pages(meeting) == printed
    adjourned(meeting)
    list_pages_of_coming_meetings()
    past = pages(meeting)
    assert "ページ" not in past[0]
    assert past[1:] == printed[1:]


def test_a_double_sided_packet_begins_each_paper_on_a_front_page_and_is_reprinted_so(meeting, client):
    with_papers(meeting)
    client.force_login(person(Role.SECRETARIAT))
    content = client.get(reverse("print_packet", args=[meeting.pk]), {"sides": "2"}).getvalue()
    printed = ["".join(page.split()) for page in pages_of(content)]
    for label, page in (("資料１", 3), ("資料２", 5), ("資料３", 7)):
        assert f"{label}（{page}ページ）" in printed[0]
        assert f"{label}1／" in printed[page - 1]
    assert (printed[1], printed[5]) == ("（余白）2／7", "（余白）6／7")

    client.post(reverse("distribute_papers", args=[meeting.pk]), {"only_made": "1", "is_double_sided": "on"})
    jobs.run(Job.objects.get().pk)
    assert meeting.distributions.get().pages == len(printed)
    assert pages(meeting) == printed


def test_an_item_takes_the_title_of_its_paper(meeting):
    proposal = carry_on(paper_draft().proposal, Status.ACCEPTED)
    item = put_on_agenda(meeting, proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    assert item.title == TITLE
    assert TITLE in pages(meeting)[0]


@pytest.mark.parametrize(("typed", "expected"), [("", TITLE), ("事務局の件名", "事務局の件名")])
def test_a_paper_that_comes_later_retitles_the_item_unless_the_secretariat_typed_a_title(typed, expected, meeting):
    meeting.store_as(SYSTEM, action="edit_meeting", status="preparing")
    item = put_on_agenda(meeting, accepted(), kind=BlockKind.CONSULTATION, actor=SYSTEM)
    if typed:
        item.store_as(SYSTEM, action="edit_agenda_item", title=typed)
    secretary = person(Role.SECRETARIAT)
    paper = supplements.supplement_paper(item.proposal, layout=layout(), actor=secretary)
    papers.edit_paper(paper, layout=layout(), entry=papers.PaperEntry(title=TITLE), lock=0, actor=secretary)
    refresh_agenda(meeting, actor=SYSTEM)
    item.refresh_from_db()
    assert item.title == expected

    item.store_as(SYSTEM, action="edit_agenda_item", title=item.proposal.title)
    assert outdated_fields(meeting) == []
