"""次第のページ: the board, what it refuses, and what it says is missing."""

import uuid

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from councils.agenda import agenda, ordering
from councils.agenda.services.agenda import add_block, add_item, give_number, put_on_agenda, remove_agenda_item
from councils.meetings.pending_items import proposal_key
from councils.models import AgendaItem, Amendment, BlockKind, MeetingStatus
from councils.papers.readiness import distribution_obstacles, remarks
from councils.papers.services import add_paper
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.proposals.services import steps
from registry.records.sheets.kinds import LINKAGE
from registry.records.states import Status
from tests.client import Client
from tests.councils.factories import TermFactory, meeting_of
from tests.organization.factories import person
from tests.records.factories import accepted, carry_on
from tests.records.paper_factories import paper_draft
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


_rows, meeting = shared(lambda: meeting_of(TermFactory(), number=7))
_people, staff = shared(lambda: person(Role.SECRETARIAT))


@pytest.fixture
def secretariat(client, staff):
    client.force_login(staff)
    return client


def signed_in(role):
    client = Client()
    client.force_login(person(role))
    return client


def block_of(meeting, kind, *titles):
    block = add_block(meeting, kind=kind, actor=SYSTEM)
    for title in titles:
        add_item(block, title=title, outside_body="見本協会", actor=SYSTEM)
    return block


def titles(meeting):
    return [line.item.title for part in agenda.read(meeting) for line in part.lines]


def shown(meeting, **pressed):
    order = ordering.written(ordering.order_of(agenda.read(meeting)))
    return {"agenda_lock": meeting.agenda_lock, "order": order, **pressed}


def arrange(client, meeting, given):
    return client.post(reverse("arrange_agenda", args=[meeting.pk]), given)


def said(meeting):
    return [remark.words for remark in remarks(meeting, agenda.read(meeting))]


def test_a_file_comes_from_the_list_of_what_waits_into_a_block_that_is_made_for_it(meeting, secretariat):
    proposal = accepted(LINKAGE)
    page = reverse("put_on_agenda", args=[meeting.pk])
    assert proposal.title in secretariat.get(meeting.get_absolute_url()).text
    answer = secretariat.post(page, {"waiting": proposal_key(proposal.pk)})
    assert answer.status_code == 303
    assert titles(meeting) == [proposal.title]
    assert secretariat.get(meeting.get_absolute_url()).context["waiting"] == []


def test_what_no_page_offers_is_not_found(meeting, secretariat):
    given = {"kind": "consultation", "proposal": accepted(LINKAGE).pk}
    assert secretariat.post(reverse("put_on_agenda", args=[meeting.pk]), given).status_code == 404
    assert titles(meeting) == []


def test_the_buttons_and_the_boxes_move_an_item_without_javascript(meeting, secretariat):
    block_of(meeting, BlockKind.REPORT, "一", "二", "三")
    last = AgendaItem.objects.get(title="三")
    answer = arrange(secretariat, meeting, shown(meeting, **{"item-up": last.pk}))
    assert answer.headers["Location"].endswith(f"#item-{last.pk}")
    assert titles(meeting) == ["一", "三", "二"]
    meeting.refresh_from_db()
    arrange(secretariat, meeting, shown(meeting, **{f"place-{last.pk}": f"{last.block_id}:0"}))
    assert titles(meeting) == ["三", "一", "二"]


def test_a_block_is_moved_with_its_items(meeting, secretariat):
    block_of(meeting, BlockKind.CONSULTATION, "諮問する")
    second = block_of(meeting, BlockKind.REPORT, "報告する")
    arrange(secretariat, meeting, shown(meeting, **{"block-up": second.pk}))
    assert titles(meeting) == ["報告する", "諮問する"]


def test_who_comes_second_sees_both_orders_and_can_still_take_the_chosen_one(meeting, secretariat):
    block = block_of(meeting, BlockKind.REPORT, "一", "二", "三")
    one, two = (AgendaItem.objects.get(title=title) for title in ("一", "二"))
    seen = shown(meeting)
    arrange(secretariat, meeting, seen | {"item-up": two.pk})
    answer = arrange(signed_in(Role.OFFICE), meeting, seen | {f"place-{one.pk}": f"{block.pk}:2"})
    assert answer.status_code == 422
    page = answer.content.decode()
    assert "別の画面で先に次第が変更されました" in page
    assert titles(meeting) == ["二", "一", "三"]
    meeting.refresh_from_db()
    arrange(secretariat, meeting, {"agenda_lock": meeting.agenda_lock, "order": answer.context["wanted"]})
    assert titles(meeting) == ["二", "三", "一"]


def test_an_order_that_cannot_be_read_changes_nothing(meeting, secretariat):
    block_of(meeting, BlockKind.REPORT, "一", "二")
    for broken in [{"order": "x"}, {"agenda_lock": "x"}, {"item-up": "x"}]:
        with rolled_back(broken):
            assert arrange(secretariat, meeting, shown(meeting) | broken).status_code == 303
            assert titles(meeting) == ["一", "二"]


def test_a_number_in_use_is_refused_in_words_beside_its_box(meeting, secretariat):
    block_of(meeting, BlockKind.CONSULTATION, "一", "二")
    one, two = AgendaItem.objects.order_by("pk")
    give_number(one, number=8, actor=SYSTEM)
    answer = secretariat.post(reverse("number_consultation", args=[two.pk]), {"number": "8"})
    assert answer.status_code == 422
    assert "既に使われています（諮問第８号「一」）" in answer.content.decode()
    assert secretariat.post(reverse("number_consultation", args=[two.pk]), {"number": ""}).status_code == 303
    two.refresh_from_db()
    assert two.consultation.number == 9


def test_a_number_is_corrected_with_a_reason(meeting, secretariat):
    block_of(meeting, BlockKind.CONSULTATION, "一")
    item = AgendaItem.objects.get()
    give_number(item, number=8, actor=SYSTEM)
    page = reverse("correct_consultation_number", args=[item.pk])
    assert secretariat.post(page, {"number": "9"}).status_code == 422
    assert secretariat.post(page, {"number": "9", "reason": "書き誤り"}).status_code == 303
    item.consultation.refresh_from_db()
    assert item.consultation.number == 9


def test_items_that_are_no_files_are_added_edited_and_taken_off(meeting, secretariat):
    block = block_of(meeting, BlockKind.REPORT)
    page = reverse("add_agenda_item", args=[meeting.pk])
    given = {"block": block.pk, "subject": "audit", "title": "個人情報保護に関する監査について"}
    given |= secretariat.tokens_for(page)
    assert [secretariat.post(page, given).status_code for _click in range(2)] == [303, 303]
    item = AgendaItem.objects.get()
    edit = reverse("edit_agenda_item", args=[item.pk])
    closed = {"title": item.title, "outside_body": "見本協会", "is_closed": "on", "lock": item.lock}
    assert secretariat.post(edit, closed).status_code == 422
    assert secretariat.post(edit, closed | {"closed_ground": "個人が識別されるため"}).status_code == 303
    stale = secretariat.post(edit, closed | {"outside_body": "見本機構", "closed_ground": "個人が識別されるため"})
    assert (stale.status_code, "保存されている内容" in stale.content.decode()) == (422, True)
    assert "非公開：個人が識別されるため" in secretariat.get(reverse("view_agenda", args=[meeting.pk])).content.decode()
    assert secretariat.post(reverse("remove_agenda_item", args=[item.pk]), {"reason": ""}).status_code == 303
    assert titles(meeting) == []


def test_an_audit_among_the_consultations_is_refused_on_the_page(meeting, secretariat):
    block = block_of(meeting, BlockKind.CONSULTATION)
    given = {"block": block.pk, "subject": "audit", "title": "監査"}
    answer = secretariat.post(reverse("add_agenda_item", args=[meeting.pk]), given)
    assert answer.status_code == 422
    assert "「監査」は、諮問の区分に置けません" in answer.content.decode()


def test_a_block_is_added_renamed_and_taken_off(meeting, secretariat):
    secretariat.post(reverse("add_agenda_block", args=[meeting.pk]), {"kind": "report", "heading": ""})
    block = meeting.blocks.get()
    page = reverse("edit_agenda_block", args=[block.pk])
    assert secretariat.post(page, {"heading": "報告事項"}).status_code == 303
    assert "報告事項" in secretariat.get(page).content.decode()
    secretariat.post(page, {"remove": "1", "heading": "報告事項"})
    assert agenda.read(meeting) == []


def test_once_convened_an_item_is_not_taken_off_without_a_reason(meeting, secretariat):
    block_of(meeting, BlockKind.REPORT, "一")
    meeting.status = MeetingStatus.CONVENED
    meeting.save_as(SYSTEM, action="create_meeting")
    page = reverse("remove_agenda_item", args=[AgendaItem.objects.get().pk])
    assert secretariat.post(page, {"reason": ""}).status_code == 422
    assert secretariat.post(page, {"reason": "延期のため"}).status_code == 303


def test_everybody_of_the_ward_reads_the_board_and_nobody_else_changes_it(meeting):
    block_of(meeting, BlockKind.REPORT, "一", "二")
    clerk = signed_in(Role.CLERK)
    page = clerk.get(reverse("view_agenda", args=[meeting.pk])).content.decode()
    assert "一" in page
    assert "上へ移動" not in page
    assert arrange(clerk, meeting, shown(meeting)).status_code == 403


def test_the_board_says_what_is_missing(meeting, secretariat):
    block_of(meeting, BlockKind.CONSULTATION, "一", "二")
    block_of(meeting, BlockKind.REPORT)
    one, two = AgendaItem.objects.order_by("pk")
    give_number(one, number=8, actor=SYSTEM)
    add_paper(one, title="一", text="本文", actor=SYSTEM)
    add_paper(two, title="二", paper=None, text="本文", is_ready=True, actor=SYSTEM)
    page = secretariat.get(reverse("view_agenda", args=[meeting.pk])).text
    for words in ("諮問番号を付番", "資料1（一）は、未確定です。"):
        assert words in page


def test_the_board_names_the_numbers_that_nobody_has(meeting):
    block_of(meeting, BlockKind.CONSULTATION, "一", "二")
    for item, number in zip(AgendaItem.objects.order_by("pk"), (11, 8), strict=True):
        give_number(item, number=number, actor=SYSTEM)
    assert "諮問番号に欠番があります（第９号、第１０号がありません）。" in said(meeting)


def test_a_paper_of_a_file_that_was_not_accepted_is_named(meeting):
    seed_layouts(SYSTEM)
    block_of(meeting, BlockKind.CONSULTATION, "一")
    add_paper(AgendaItem.objects.get(), title="一", paper=paper_draft(), actor=SYSTEM)
    (obstacle,) = distribution_obstacles(meeting, agenda.read(meeting))
    assert obstacle.words == "資料1の案件が受理されていません（下書き）。"
    assert any("添付資料「システム構成図」は、内容がありません" in words for words in said(meeting))


def test_the_page_of_a_file_says_on_which_agenda_it_stands(meeting, secretariat):
    proposal = accepted(LINKAGE)
    give_number(put_on_agenda(meeting, proposal, kind="consultation", actor=SYSTEM), number=9, actor=SYSTEM)
    carry_on(proposal, Status.DECIDED)
    page = secretariat.get(reverse("view_proposal", args=[proposal.pk])).content.decode()
    assert "第7期第7回審議会</a>　諮問第9号に付議" in page


def test_a_file_that_was_withdrawn_is_shown_as_such_on_the_board(meeting, secretariat):
    proposal = accepted(LINKAGE)
    put_on_agenda(meeting, proposal, kind="consultation", actor=SYSTEM)
    proposal.refresh_from_db()
    steps.withdraw_proposal(proposal, reason="中止のため", actor=person(Role.OFFICE))
    assert "案件が取り下げられました" in secretariat.get(reverse("view_agenda", args=[meeting.pk])).content.decode()


def test_the_first_page_of_the_secretariat_shows_the_meeting_ahead(secretariat):
    meeting = meeting_of(TermFactory(), held_on=timezone.localdate())
    block_of(meeting, BlockKind.CONSULTATION, "一", "二")
    block_of(meeting, BlockKind.REPORT, "三")
    one, two, _ = AgendaItem.objects.order_by("pk")
    for number in (1, 2):
        add_paper(one, title="一", number=number, actor=SYSTEM)
    remove_agenda_item(two, actor=SYSTEM)
    page = secretariat.get(reverse("home")).content.decode()
    assert "諮問 1件　報告 1件　資料のない議題 1件" in page
    assert f'href="{meeting.get_absolute_url()}"' in page
    assert "開催予定の会議" not in signed_in(Role.CLERK).get(reverse("home")).content.decode()


def test_the_board_asks_as_much_for_many_items_as_for_few(meeting, secretariat):
    counts = []
    for names in ("一二", "三四五六七八九"):
        for item in block_of(meeting, BlockKind.CONSULTATION, *names).items.all():
            give_number(item, actor=SYSTEM)
        secretariat.get(meeting.get_absolute_url())
        with CaptureQueriesContext(connection) as queries:
            secretariat.get(meeting.get_absolute_url())
        counts.append(len(queries))
    assert counts[0] == counts[1] <= 40


def test_an_amendment_of_the_body_comes_onto_the_agenda_as_such(meeting, secretariat):
    block = block_of(meeting, BlockKind.REPORT)
    amendment = Amendment(body=meeting.body, ordinance="条例", title="条例の一部改正について", token=uuid.uuid4())
    amendment.save_as(SYSTEM, action="edit_reference", reason="試験のため")
    page = reverse("add_agenda_item", args=[meeting.pk])
    given = {"block": block.pk, "subject": "audit", "title": amendment.title, "amendment": amendment.pk}
    assert secretariat.post(page, given).status_code == 422
    assert secretariat.post(page, given | {"subject": "amendment"}).status_code == 303
    assert AgendaItem.objects.get().amendment == amendment
