"""The packet holds the 記録票 of every proposal on the agenda, with or without a 資料."""

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.meetings.services.pending_items import add_missing_filing_papers
from councils.models import Distribution
from councils.papers.packet import NOT_FOR_OBSERVERS, papers_of, print_packet
from councils.papers.packet_digest import contents_digest, is_outdated
from councils.papers.packet_records import remaining_records
from councils.papers.services import add_paper, distribute, require_distributable
from councils.upgrading import mark_coming_closed_pages
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.papers.services import supplements
from registry.records.sheets.kinds import OUTSOURCING
from registry.records.states import Status
from tests.councils.sittings import adjourned, consulted, sitting, told
from tests.organization.factories import person
from tests.printing.papers import pages_of
from tests.records.factories import accepted, add_sheet, carry_on
from tests.records.paper_factories import layout, paper_draft
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


def open_meeting():
    seed_layouts(SYSTEM)
    return sitting(members=0)


_rows, meeting = shared(open_meeting)


def test_records_follow_the_paper_of_their_item_or_stand_alone(meeting):
    consulted(meeting, accepted(), number=8)
    item = consulted(meeting, accepted(OUTSOURCING), number=9)
    add_paper(item, title="委託の説明", text="本文", is_ready=True, actor=SYSTEM)
    _, paper, outsourcing, linkage = pages_of(print_packet(meeting, timezone.localdate(), False))
    assert "委託の説明" in paper
    assert ("軽自動車税事務等委託" in outsourcing, "資料１ 2／2" in outsourcing) == (True, True)
    assert ("株式会社NTTデータ" in linkage, "諮問第８号記録票 1／1" in linkage) == (True, True)


def marked_pages(meeting):
    return [NOT_FOR_OBSERVERS in page for page in pages_of(print_packet(meeting, timezone.localdate(), False))]


def test_each_page_of_a_closed_item_says_that_it_is_not_for_observers_unless_an_earlier_release_held_its_meeting(
    meeting,
):
    closed = {"action": "edit_agenda_item", "is_public": False, "closed_ground": "個人の事案のため"}
    items = [told(meeting), told(meeting, "個別の事案").store_as(SYSTEM, **closed)]
    for item in items:
        add_paper(item, title=item.title, text="本文", is_ready=True, actor=SYSTEM)
    items.append(consulted(meeting, accepted()).store_as(SYSTEM, **closed))
    assert marked_pages(meeting) == [False, False, True, True]

    for item in items:
        item.store_as(SYSTEM, action="edit_agenda_item", marks_closed_pages=False)  # as the migration leaves it
    with rolled_back():
        mark_coming_closed_pages()
        assert marked_pages(meeting) == [False, False, True, True]
    adjourned(meeting)
    mark_coming_closed_pages()
    assert not any(marked_pages(meeting))


def test_a_packet_is_made_again_with_marks_when_its_whole_meeting_is_closed(meeting):
    add_paper(told(meeting), title="説明", text="本文", is_ready=True, actor=SYSTEM)

    def make():
        content = print_packet(meeting, timezone.localdate(), False)
        return distribute(meeting, content, source_digest=contents_digest(meeting), actor=SYSTEM).pk

    first = make()
    meeting.store_as(SYSTEM, action="edit_meeting", is_public=False, closed_ground="個人の事案のため")
    assert [is_outdated(Distribution.objects.get(pk=key)) for key in (first, make())] == [True, False]
    assert marked_pages(meeting) == [False, True]


def test_a_record_that_a_paper_brings_is_not_printed_twice_and_one_of_another_kind_is_not_lost(meeting):
    proposal = paper_draft().proposal
    other = add_sheet(proposal, OUTSOURCING)
    consulted(meeting, carry_on(proposal, Status.ACCEPTED))
    (paper,) = add_missing_filing_papers(meeting, actor=SYSTEM)
    remaining = remaining_records(meeting, papers_of(meeting), timezone.localdate())
    assert (remaining.after_paper, remaining.alone) == ({paper.pk: [other]}, [])


def test_records_alone_are_distributed_but_not_while_a_paper_is_awaited_or_has_no_number(meeting):
    proposal = accepted()
    consulted(meeting, proposal)
    require_distributable(meeting)
    supplements.request_paper(proposal, due_on=timezone.localdate(), actor=SYSTEM)
    with pytest.raises(DomainError, match="依頼した資料が提出されていません"):
        require_distributable(meeting)
    supplements.supplement_paper(proposal, layout=layout(), actor=SYSTEM)
    supplements.cancel_paper_request(proposal, actor=SYSTEM)
    with pytest.raises(DomainError, match="資料番号がありません"):
        require_distributable(meeting)
    add_missing_filing_papers(meeting, actor=SYSTEM)
    require_distributable(meeting)


def test_the_papers_page_says_that_a_paper_only_lacks_its_number(meeting, client):
    consulted(meeting, carry_on(paper_draft().proposal, Status.ACCEPTED))
    client.force_login(person(Role.OFFICE))
    url, warning = reverse("view_agenda", args=[meeting.pk]), "案件の資料に資料番号がありません"
    assert warning in client.get(url).text
    add_missing_filing_papers(meeting, actor=SYSTEM)
    assert warning not in client.get(url).text
