"""公開した会議要録: the full text for everybody, nothing before its publication, nothing of a closed item."""

from functools import partial

import pytest
from django.db.models.signals import post_init
from django.urls import reverse
from lxml import html

from councils.agenda.services.agenda import edit_agenda_item
from councils.minutes.services.minutes import (
    begin_minutes,
    publish_minutes,
    return_minutes,
    send_minutes,
    settle_minutes,
)
from councils.minutes.services.utterances import add_utterance
from councils.models import Minutes, Utterance
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.services import choose_modules, name_ward
from nerima_core.search import writing
from nerima_privacy.bench.timing import statements
from nerima_privacy.public import searching
from tests.councils.sittings import adjourned, sitting, told
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.printing.papers import text_of
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db


def open_meeting():
    seed_layouts(SYSTEM)
    return sitting(members=1)


_rows, meeting = shared(open_meeting)


def settled(meeting, item=None):
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="住所の話です。", item=item, actor=SYSTEM)
    return settle_minutes(send_minutes(minutes, actor=SYSTEM), actor=SYSTEM)


def address(minutes, name="public_minutes"):
    return reverse(name, args=[minutes.meeting.token])


def test_nothing_is_read_before_it_is_published(client, meeting):
    minutes = settled(meeting)
    assert client.get(address(minutes)).status_code == 404
    assert minutes.title not in client.get(reverse("public_minutes_list")).content.decode()
    assert address(minutes) not in client.get(reverse("public_front")).text
    publish_minutes(minutes, actor=SYSTEM)
    assert "住所の話です。" in client.get(address(minutes)).content.decode()
    assert address(minutes) in client.get(reverse("public_front")).text


def test_what_was_said_behind_closed_doors_is_not_published(client, meeting):
    item, opened = told(meeting, "事故について"), told(meeting)
    closed = {"is_public": False, "closed_ground": "個人が分かるため"}
    edit_agenda_item(
        item, title=item.title, departments=[], outside_body="税務課", **closed, lock=item.lock, actor=SYSTEM
    )
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="住所の話です。", item=item, actor=SYSTEM)
    add_utterance(minutes, speaker="会長", text="これで終了いたします。", item=opened, actor=SYSTEM)
    publish_minutes(settle_minutes(send_minutes(minutes, actor=SYSTEM), actor=SYSTEM), actor=SYSTEM)
    words = client.get(address(minutes)).content.decode()
    assert "住所の話です。" not in words
    assert "議題１件を、非公開で審議しました。" in words
    printed = text_of(client.get(address(minutes, "public_minutes_pdf")).content)
    assert ("住所の話です。" in printed, "これで終了いたします。" in printed) == (False, True)


def test_minutes_vanish_when_their_meeting_is_closed_to_the_public(client, meeting):
    minutes = publish_minutes(settled(meeting), actor=SYSTEM)
    meeting = minutes.meeting
    meeting.is_public, meeting.closed_ground = False, "個人が分かるため"
    meeting.save_as(SYSTEM, action="edit_meeting")
    assert client.get(address(minutes)).status_code == 404


def test_the_minutes_of_a_closed_meeting_are_not_published(meeting):
    meeting.is_public, meeting.closed_ground = False, "個人が分かるため"
    meeting.save_as(SYSTEM, action="edit_meeting")
    minutes = settled(meeting)
    with pytest.raises(DomainError, match="非公開の会議の要録"):
        publish_minutes(minutes, actor=SYSTEM)


def found(client, text):
    page = client.get(reverse("public_search"), {"q": text}).context["page"]
    return [(hit.name, [passage.text for passage in hit.passages]) for hit in page.rows]


def test_everybody_finds_what_was_said_once_it_is_published_and_not_after_it_was_taken_back(client, meeting):
    minutes = settled(meeting)
    writing.rebuild()
    assert found(client, "住所の話") == []
    publish_minutes(minutes, actor=SYSTEM)
    writing.rebuild()
    assert found(client, "住所の話") == [(minutes.title, ["住所の話です。"])]
    return_minutes(Minutes.objects.get(), reason="誤りがあった", actor=SYSTEM)
    assert found(client, "住所の話") == []


def test_nobody_finds_what_was_said_behind_closed_doors(client, meeting):
    item = told(meeting, "事故について")
    minutes = publish_minutes(settled(meeting, item), actor=SYSTEM)
    writing.rebuild()
    assert found(client, "住所の話")
    item.refresh_from_db()
    meeting.status = "open"  # as an earlier release let it be, with its minutes published
    meeting.save_as(SYSTEM, action="open_meeting")
    closed = {"is_public": False, "closed_ground": "個人が分かるため"}
    edit_agenda_item(
        item, title=item.title, departments=[], outside_body="税務課", **closed, lock=item.lock, actor=SYSTEM
    )
    assert found(client, "住所の話") == []
    writing.rebuild()
    assert found(client, "住所の話") == []
    assert [name for name, _ in found(client, "非公開で審議")] == [minutes.title]


def test_the_staff_finds_what_was_said_between_the_items(client, meeting):
    minutes = settled(meeting)
    writing.rebuild()
    client.force_login(person(Role.CLERK))
    results = client.get(reverse("search"), {"q": "住所の話", "kind": "minutes"}).context["results"]
    assert [result.shown.url for result in results] == [minutes.get_absolute_url()]


def test_published_minutes_stay_linked_after_the_meetings_are_switched_off(client, meeting):
    minutes = settled(meeting)
    name_ward("見本町", actor=SYSTEM)
    choose_modules(used=["files"], actor=SYSTEM)
    assert reverse("public_minutes_list") not in client.get("/public/").text
    publish_minutes(minutes, actor=SYSTEM)
    assert reverse("public_minutes_list") in client.get("/public/").text


@pytest.mark.parametrize(("words", "total"), [("議事録", 1), ("住所の議事録", 1), ("会議録 予算", 0)])
def test_the_search_knows_what_residents_call_the_minutes(client, meeting, words, total):
    publish_minutes(settled(meeting), actor=SYSTEM)
    assert client.get(reverse("public_search"), {"q": words}).context["page"].total == total


def test_an_agenda_item_links_to_where_it_begins(client, meeting):
    item = told(meeting)
    minutes = publish_minutes(settled(meeting, item), actor=SYSTEM)
    root = html.fromstring(client.get(address(minutes)).text)
    (link,) = root.xpath("//section[@aria-labelledby='items']//a[contains(., $title)]/@href", title=item.title)
    assert len(root.xpath("//h3[@id=$place]", place=link.removeprefix("#"))) == 1


def test_a_search_reads_the_texts_of_no_more_minutes_as_the_years_go_by(client, meeting, monkeypatch):
    monkeypatch.setattr(searching, "QUOTED_MINUTES", 1)
    loaded = []

    def note(instance, **signal):
        loaded.append(instance)

    def cost():
        end_transaction()
        found(client, "住所")
        loaded.clear()
        post_init.connect(note, sender=Utterance)
        queries = [statements(partial(found, client, text)) for text in ("住所", "議事録", "住所の議事録")]
        post_init.disconnect(note, sender=Utterance)
        return queries, len(loaded)

    publish_minutes(settled(meeting), actor=SYSTEM)
    few = cost()
    for _ in range(2):
        publish_minutes(settled(sitting(members=1)), actor=SYSTEM)
    assert cost() == few
    assert len(found(client, "住所")) == 3
    assert "<mark>住所</mark>" in client.get(reverse("public_search"), {"q": "住所", "kind": "minutes", "page": 3}).text
