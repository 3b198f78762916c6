"""A meeting's papers and labels say what has happened at it, and nothing else."""

from datetime import time, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.agenda import agenda
from councils.meetings.discrepancies import discrepancies
from councils.meetings.services.attendance import call_members, record_presence
from councils.meetings.services.convening import convene_meeting
from councils.meetings.services.meetings import cancel_meeting
from councils.meetings.services.outcomes import settle_items
from councils.minutes.services.minutes import begin_minutes, publish_minutes
from councils.minutes.services.utterances import add_utterance
from councils.minutes.sheets import public_values
from councils.minutes.transcript import read_transcript
from councils.models import Distribution, LetterKind, Result
from councils.papers.missing_papers import coming_items_without_paper
from councils.papers.packet import print_packet
from councils.papers.packet_digest import contents_digest
from councils.papers.readiness import distribution_obstacles
from councils.papers.services import add_paper, distribute
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.dispatches.services.approvals import submit_paper
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.web.sheets import sheet_html
from tests.councils import letters
from tests.councils.factories import AppointmentFactory, TermFactory, an_amendment, meeting_of
from tests.councils.minutes import corrected, settled
from tests.councils.sittings import adjourned, sitting, told
from tests.dispatches.desk import choose, office, read_and_approve
from tests.organization.factories import person
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db


def open_meeting():
    seed_layouts(SYSTEM)
    return sitting(members=7, present=6)


_rows, meeting = shared(open_meeting)


@pytest.fixture
def secretary(client):
    client.force_login(person(Role.SECRETARIAT))
    return client


def planned(days=20):
    day = timezone.localdate() + timedelta(days=days)
    return meeting_of(TermFactory(), held_on=day, starts_at=time(10), place="本庁舎")


def preparation(client, meeting):
    return client.get(reverse("view_agenda", args=[meeting.pk])).text


@pytest.mark.parametrize(
    ("vote", "was_present", "count", "words"),
    [
        ({"in_favour": 4, "against": 2}, True, 1, "採決の数"),
        ({"in_favour": 5, "extent": "unanimous"}, False, 1, "採決の数"),
        ({}, True, 3, "定足数"),
    ],
)
def test_minutes_are_not_settled_while_a_vote_contradicts_the_attendance(meeting, vote, was_present, count, words):
    settle_items(meeting, [letters.asked(meeting)], result=Result.APPROVED, method="hands", actor=SYSTEM, **vote)
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    rows = list(meeting.attendances.filter(came=was_present)[:count])
    for row in rows:
        record_presence(row, came=not was_present, actor=SYSTEM)
    assert words in "".join(discrepancies(meeting))
    with pytest.raises(DomainError, match=words):
        settled(minutes)
    for row in rows:
        record_presence(row, came=was_present, actor=SYSTEM)
    assert discrepancies(meeting) == []


def test_a_correction_does_not_wear_the_approval_of_the_published_text(meeting, secretary):
    choose()
    desk, today = office(), timezone.localdate()
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="意見です。", item=None, actor=SYSTEM)
    read_and_approve(submit_paper("minutes", settled(minutes), on=today, actor=desk.clerk), on=today, actor=desk.head)
    minutes = publish_minutes(minutes, actor=SYSTEM)
    url = minutes.get_absolute_url()
    assert "決裁済" in secretary.get(url).text
    corrected(minutes)
    text = secretary.get(url).text
    assert ("決裁済" in text, "訂正の決裁依頼へ" in text, "決裁の後に" in text) == (False, True, True)


def test_a_meeting_is_convened_only_once_its_notice_is_sent(secretary):
    meeting = convene_meeting(planned(), actor=SYSTEM)

    def labels():
        listed = secretary.get(reverse("meeting_list"), {"status": "convened"}).text
        return "招集済" in preparation(secretary, meeting), "通知未送付" in listed

    assert labels() == (False, True)
    sent = {"status": Status.SENT, "sent_on": timezone.localdate(), "way": "mail"}
    Dispatch.objects.get(kind="convocation").store_as(SYSTEM, action="record_sending", **sent)
    assert labels() == (True, False)


def test_a_settled_packet_still_says_that_it_lacks_a_consultation_letter(secretary):
    meeting = planned()
    add_paper(letters.asked(meeting), title="資料", text="本文", is_ready=True, actor=SYSTEM)
    content = print_packet(meeting, timezone.localdate(), allow_missing=False)
    distribute(meeting, content, source_digest=contents_digest(meeting), is_sent=False, actor=SYSTEM)
    assert Distribution.objects.get().distributed_on is None
    assert "諮問書1件は、未発出のため入っていません。" in preparation(secretary, meeting)


def test_a_consultation_letter_is_not_the_items_paper(secretary):
    meeting = planned()
    item = letters.asked(meeting)
    letters.issued(letters.drafted(item, LetterKind.CONSULTATION))

    def missing():
        obstacles = [obstacle.words for obstacle in distribution_obstacles(meeting, agenda.read(meeting))]
        return obstacles, list(coming_items_without_paper()), "未提出" in preparation(secretary, meeting)

    assert missing() == ([f"資料がありません：{item.title}"], [item], True)
    add_paper(item, title="評価書", text="本文", is_ready=True, actor=SYSTEM)
    assert missing() == ([], [], False)


def test_one_absence_leaves_the_button_for_everybody_else(secretary):
    meeting = planned(days=0)
    for _ in range(3):
        AppointmentFactory(term=meeting.term)
    record_presence(call_members(meeting, actor=SYSTEM)[0], came=False, actor=SYSTEM)
    for route in ("view_agenda", "run_meeting"):
        assert "1人を除き出席で開会" in secretary.get(reverse(route, args=[meeting.pk])).text


@pytest.mark.parametrize("code", ["agenda", "convocation"])
def test_the_papers_of_a_cancelled_meeting_say_so(code):
    meeting = planned()
    assert "中止" not in sheet_html(code, meeting)
    assert "この会議は、中止しました。" in sheet_html(code, cancel_meeting(meeting, reason="荒天", actor=SYSTEM))


def test_speech_of_an_absent_member_is_pointed_out(meeting):
    for came, mark in ((True, "三"), (False, "弘")):
        member = meeting.attendances.filter(came=came).first().member
        member.store_as(SYSTEM, action="edit_appointment", surname="中村", given_name="", distinction=mark)
    read = read_transcript("（中村（三）委員）賛成です。\n（中村（弘）委員）反対です。", meeting, [])
    assert [(speech.speaker, "出席者にありません" in speech.remark) for speech in read.speeches] == [
        ("委員", False),
        ("委員", True),
    ]


def test_a_closed_item_has_a_heading_of_its_own_in_public_minutes(meeting):
    item = told(meeting)
    secret = told(meeting, "個別の事案の経過について")
    secret.store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground="個人の事案")
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    for spoken_on in (item, secret):
        add_utterance(minutes, speaker="委員", text="意見です。", item=spoken_on, actor=SYSTEM)
    said = public_values(publish_minutes(settled(minutes), actor=SYSTEM))["said"]
    headings = [line["paragraphs"] for line in said if line.get("kind") == "heading"]
    assert headings == [["報告（１）監査について"], ["報告（２）非公開の議題"]]


def test_the_refusal_to_edit_a_closed_meetings_item_names_the_way(meeting, secretary):
    item = told(meeting)
    adjourned(meeting)
    text = secretary.get(reverse("edit_agenda_item", args=[item.pk])).text
    assert ("公開を停止" in text, "閉会の取消し" in text, "既に実行済み" in text) == (True, True, False)


def test_the_choice_of_an_amendment_begins_with_words(meeting, secretary):
    an_amendment()
    assert "------" not in secretary.get(reverse("add_agenda_item", args=[meeting.pk])).text
