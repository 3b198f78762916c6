"""会議要録のページ: written utterance by utterance, checked, settled, published; members are never named."""

from datetime import time

import pytest
from django.urls import reverse

from councils.meetings.services.attendance import name_ward_side, take_chair
from councils.meetings.services.meetings import close_meeting
from councils.meetings.services.outcomes import settle_items
from councils.minutes.services.minutes import begin_minutes, send_minutes, settle_minutes
from councils.minutes.services.utterances import MemberNamed, add_utterance, remove_utterance
from councils.models import Minutes, MinutesStatus, Utterance
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from tests.client import token_in
from tests.councils.factories import AppointmentFactory, MemberFactory, TermFactory
from tests.councils.sittings import consulted, sitting, told
from tests.organization.factories import person
from tests.records.factories import accepted
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db


_people, staff = shared(lambda: person(Role.SECRETARIAT))


@pytest.fixture
def secretary(client, staff):
    client.force_login(staff)
    return client


def page(name, row):
    return reverse(name, args=[row.pk])


def held():
    """A meeting with a 諮問 approved and a report heard."""
    seed_layouts(SYSTEM)
    meeting = sitting()
    meeting.starts_at, meeting.ends_at, meeting.observers = time(10), time(12, 5), 1
    meeting.save_as(SYSTEM, action="edit_meeting")
    name_ward_side(meeting, ["総務部長", "税務課長"], actor=SYSTEM)
    item = consulted(meeting, accepted(), number=8)
    take_chair(meeting, office="vice_chair", actor=SYSTEM)
    settle_items(meeting, [item], result="approved", phrase="原案通り承認", method="none", actor=SYSTEM)
    settle_items(meeting, [told(meeting)], result="reported", method="none", actor=SYSTEM)
    return meeting


_rows, meeting = shared(held)


def test_minutes_begin_with_what_the_meeting_knows(secretary, meeting):
    assert page("begin_minutes", meeting) in secretary.get(page("meeting_results", meeting)).text
    first = secretary.post(page("begin_minutes", meeting))
    assert secretary.post(page("begin_minutes", meeting)).headers["Location"] == first.headers["Location"]
    minutes = Minutes.objects.get()
    assert minutes.when.endswith("午前10時から12時05分まで")
    assert (minutes.ward_side, minutes.observers) == ("総務部長、税務課長", "1名")
    assert minutes.members.count("委員、") == 6
    heading, result, report, heard = [(one.speaker, one.text) for one in minutes.utterances.all()]
    assert (heading[0], heading[1].startswith("諮問（１）【諮問第８号】")) == ("", True)
    assert result == ("", "原案通り承認")
    assert (report, heard) == (("", "報告（１）監査について"), ("", "報告（了承）"))


def test_an_utterance_is_added_between_others_once(secretary, meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    first = minutes.utterances.first()
    given = {
        "speaker": "委員", "text": "質問です。\n二つあります。", "item": first.item_id, "remark": "",
    }  # fmt: skip
    given |= secretary.tokens_for(page("add_utterance", minutes))
    added, again = (secretary.post(f"{page('add_utterance', minutes)}?after={first.pk}", given) for _ in range(2))
    assert (added.status_code, again.headers["Location"]) == (303, added.headers["Location"])
    assert [one.speaker for one in minutes.utterances.all()][1] == "委員"
    said = minutes.utterances.get(speaker="委員")
    assert added.headers["Location"].endswith(f"#said-{said.pk}")


def test_a_member_is_never_named_as_speaker(secretary, meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    surname = meeting.attendances.first().appointment.member.surname
    for speaker in (
        surname,
        f"{surname}委員",
        f"委員（{surname}）",
        f"{surname} 委員",
        f"{surname}花子委員",
        f"{surname}氏",
    ):
        given = {"speaker": speaker, "text": "意見です。"}
        answer = secretary.post(page("add_utterance", minutes), given)
        assert (answer.status_code, "委員の氏名です" in answer.content.decode()) == (422, True)
        assert "意見です。" in answer.content.decode()
    assert not Utterance.objects.filter(text="意見です。").exists()


def test_the_page_of_an_utterance_brought_back_keeps_the_next_one_and_adds_it_at_the_second_press(secretary, meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    given = {"speaker": "委員", "text": "一つめの意見です。\r\n続きです。"}
    address = page("add_utterance", minutes)
    given |= secretary.tokens_for(address)
    assert [secretary.post(address, given).status_code for _click in range(2)] == [303, 303]
    refused = secretary.post(address, given | {"text": "二つめの意見です。"})
    words = refused.content.decode()
    assert (refused.status_code, "保存されています" in words, "二つめの意見です。" in words) == (422, True, True)
    again = given | {"text": "二つめの意見です。"} | token_in(refused)
    assert secretary.post(address, again).status_code == 303
    assert Utterance.objects.filter(text__contains="つめの意見です。").count() == 2


def test_open_marks_warn_before_it_is_settled_and_stay_with_a_reason(secretary, meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    given = {"speaker": "委員", "text": "世帯主の名前と（場所名？）が"}
    secretary.post(page("add_utterance", minutes), given)
    assert secretary.post(page("send_minutes", minutes)).status_code == 303
    assert "（場所名？）" in secretary.get(page("settle_minutes", minutes)).content.decode()
    refused = secretary.post(page("settle_minutes", minutes), {"reason": ""})
    assert (refused.status_code, "このまま確定するときは" in refused.content.decode()) == (422, True)
    assert secretary.post(page("settle_minutes", minutes), {"reason": "もとの録音のとおり"}).status_code == 303
    refused = secretary.get(secretary.post(page("publish_minutes", minutes)).headers["Location"]).content.decode()
    assert "開催中のため、会議要録を公開できません" in refused
    assert page("publish_minutes", minutes) not in refused
    close_meeting(minutes.meeting, starts_at=time(10), ends_at=time(12, 5), actor=SYSTEM)
    assert secretary.post(page("publish_minutes", minutes)).status_code == 303
    minutes.refresh_from_db()
    assert minutes.status == MinutesStatus.PUBLISHED


def test_what_is_still_written_is_the_secretariats_alone(secretary, client, meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    secretary.logout()
    client.force_login(person(Role.CLERK))
    assert client.get(page("view_minutes", minutes)).status_code in (403, 404)
    assert client.get(page("meeting_minutes", meeting))["Location"] == page("meeting_results", meeting)


def test_settled_minutes_are_not_written_in_until_they_are_sent_back_with_a_reason(secretary, meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    secretary.post(page("send_minutes", minutes))
    secretary.post(page("settle_minutes", minutes), {"reason": ""})
    given = {"speaker": "委員", "text": "あとから"}
    assert secretary.post(page("add_utterance", minutes), given).status_code == 409
    assert not minutes.utterances.filter(text="あとから").exists()
    assert "発言内容" in secretary.get(page("view_minutes", minutes)).content.decode()
    assert secretary.post(page("return_minutes", minutes), {"reason": ""}).status_code == 422
    assert secretary.post(page("return_minutes", minutes), {"reason": "発言者の誤り"}).status_code == 303
    minutes.refresh_from_db()
    assert (minutes.status, minutes.settled_on) == (MinutesStatus.DRAFT, None)


def test_nobody_settles_what_was_not_checked(meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    with pytest.raises(rules.NotPermitted):
        settle_minutes(minutes, actor=SYSTEM)


def test_the_page_of_long_minutes_asks_no_more_than_that_of_short_ones(secretary, django_assert_num_queries, meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="伺います。", actor=SYSTEM)
    secretary.get(page("view_minutes", minutes))
    with django_assert_num_queries(24):
        secretary.get(page("view_minutes", minutes))
    for number in range(20):
        Utterance(minutes=minutes, position=100 + number, speaker="委員", text="はい。").save_as(
            SYSTEM, action="add_utterance"
        )
    with django_assert_num_queries(24):
        secretary.get(page("view_minutes", minutes))


def closed_and_open(meeting):
    """An item that was closed to the public, and one that was not."""
    items = [told(meeting, title) for title in ("事故について", "監査について")]
    items[0].is_public, items[0].closed_ground = False, "個人が識別されるため"
    items[0].save_as(SYSTEM, action="edit_agenda_item")
    return items


def test_a_further_utterance_is_offered_the_item_of_the_one_before(secretary):
    meeting = sitting(members=1)
    closed, _ = closed_and_open(meeting)
    minutes = begin_minutes(meeting, actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="住所の話です。", item=closed, actor=SYSTEM)
    form = secretary.get(reverse("add_utterance", args=[minutes.pk])).context["form"]
    assert form["item"].value() == closed.pk


def test_what_stands_behind_a_closed_item_without_one_of_its_own_is_not_settled_unseen(secretary):
    meeting = sitting(members=1)
    closed, opened = closed_and_open(meeting)
    minutes = begin_minutes(meeting, actor=SYSTEM)
    for row in minutes.utterances.all():
        remove_utterance(row, actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="住所の話です。", item=closed, actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="議題を選ばなかった発言です。", actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="監査の話です。", item=opened, actor=SYSTEM)
    add_utterance(minutes, speaker="会長", text="閉会します。", actor=SYSTEM)
    minutes = send_minutes(minutes, actor=SYSTEM)
    page = reverse("settle_minutes", args=[minutes.pk])
    assert "議題が未選択の発言が1件" in secretary.get(page).content.decode()
    assert secretary.post(page, {"reason": ""}).status_code == 422
    assert secretary.post(page, {"reason": "議題の外の発言のため"}).status_code == 303


def test_a_member_is_not_named_in_any_spelling_and_brackets_are_not_doubled():
    term = TermFactory()
    AppointmentFactory(term=term, member=MemberFactory(body=term.body, surname="柴﨑"))
    minutes = begin_minutes(sitting(members=0, term=term), actor=SYSTEM)
    for speaker in ["柴崎委員", "（柴﨑委員）"]:
        with pytest.raises(MemberNamed):
            add_utterance(minutes, speaker=speaker, text="伺います。", actor=SYSTEM)
    assert add_utterance(minutes, speaker="（委員）", text="伺います。", actor=SYSTEM).speaker == "委員"
