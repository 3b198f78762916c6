"""What public minutes would give away of a closed item is pointed out before they are settled and published."""

from datetime import timedelta

import pytest
from django.urls import reverse

from councils.meetings.services.outcomes import settle_items
from councils.minutes.publication_warnings import cautions_of
from councils.minutes.services.minutes import (
    begin_minutes,
    marks_left,
    publish_minutes,
    refresh_minutes,
    send_minutes,
    settle_minutes,
)
from councils.minutes.services.minutes_corrections import republish_minutes
from councils.minutes.services.utterances import add_utterance
from councils.minutes.sheets import public_values
from councils.models import Result
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import FactsChanged
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.councils import letters
from tests.councils.minutes import corrected, settled
from tests.councils.sittings import adjourned, sitting, told
from tests.organization.factories import person
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

TITLE = "ＤＶ被害者の住所の漏えいについて"
FINDING = f"{TITLE}（非公開の議題名）"


def open_meeting():
    seed_layouts(SYSTEM)
    return sitting()


_rows, meeting = shared(open_meeting)


def close(item, **values):
    return item.store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground="個人の事案", **values)


def minutes_with(meeting, closing):
    """Something is said about each item, and then the chair says `closing`."""
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    for item in meeting.items.all():
        add_utterance(minutes, speaker="委員", text="意見です。" if item.is_public else TITLE, item=item, actor=SYSTEM)
    add_utterance(minutes, speaker="会長", text=closing, item=None, actor=SYSTEM)
    return minutes


@pytest.mark.parametrize("words", [TITLE, "DV 被害者の\n住所の　漏えいについて", "「ｄｖ被害者」の住所の漏えいの件"])
def test_a_closed_title_in_open_speech_needs_a_reason_and_is_shown_until_the_publication(meeting, words):
    close(told(meeting, TITLE))
    minutes = send_minutes(minutes_with(meeting, f"本日は、{words}は非公開としました。"), actor=SYSTEM)
    with refused(DomainError, FINDING):
        settle_minutes(minutes, actor=SYSTEM)
    assert FINDING in "".join(cautions_of(settle_minutes(minutes, reason="公表済みのため", actor=SYSTEM)))


@pytest.mark.parametrize(
    ("words", "is_found"),
    [
        ("生活保護受給者台帳の不正閲覧の件", True),
        ("不正閲覧に係る職員の処分の件", True),
        ("生活保護の受給者の台帳の件", True),
        ("受給者台帳の、あの不正閲覧の件", True),
        ("生活保護の件", False),
    ],
)
def test_most_of_a_closed_title_is_pointed_out_too(meeting, words, is_found):
    title = "生活保護受給者台帳の不正閲覧に係る職員の処分について"
    close(told(meeting, title))
    marks = marks_left(minutes_with(meeting, f"{words}は、非公開としました。"))
    assert marks == ([f"{title}（非公開の議題名）"] if is_found else [])


def test_words_that_a_closed_title_shares_with_an_open_one_are_not_pointed_out(meeting):
    close(told(meeting, "住民税賦課徴収システムの障害について"))
    told(meeting, "住民税賦課徴収システムの更新について")
    assert marks_left(minutes_with(meeting, "住民税賦課徴収システムの更新は、了承されました。")) == []


def test_a_title_is_not_pointed_out_in_closed_speech_or_once_it_is_the_public_title(meeting):
    item = close(told(meeting, TITLE))
    minutes = minutes_with(meeting, "閉会します。")
    assert marks_left(minutes) == []
    close(item, public_title=TITLE)
    add_utterance(minutes, speaker="会長", text=TITLE, item=None, actor=SYSTEM)
    assert marks_left(minutes) == []


def test_the_title_of_an_earlier_meetings_closed_item_is_found_in_an_open_items_result(meeting):
    close(told(meeting, TITLE))
    later = sitting(members=0, term=meeting.term, held_on=meeting.held_on + timedelta(30))
    report = {"result": Result.REPORTED, "method": "none", "opinion": f"{TITLE}も踏まえること。"}
    settle_items(later, [told(later)], actor=SYSTEM, **report)
    assert marks_left(minutes_with(later, "閉会します。")) == [FINDING]


def test_a_vote_and_a_condition_shared_with_a_closed_item_are_pointed_out_and_its_number_is_not_printed(meeting):
    first = letters.asked(meeting)
    second = close(letters.asked(meeting), title=TITLE)
    vote = {"method": "hands", "extent": "majority", "in_favour": 4, "against": 2, "conditions": "年1回報告すること。"}
    settle_items(meeting, [first, second], result=Result.CONDITIONAL, actor=SYSTEM, **vote)
    minutes = minutes_with(meeting, "閉会します。")
    assert marks_left(minutes) == [f"{first}の採決・条件（非公開の議題と共通）"]
    minutes = settle_minutes(send_minutes(minutes, actor=SYSTEM), reason="支障がないため", actor=SYSTEM)
    said = [row["paragraphs"] for row in public_values(publish_minutes(minutes, actor=SYSTEM))["said"]]
    assert said[-4][1:] == ["採決：挙手、賛成多数、賛成４名、反対２名", "条件：年1回報告すること。"]
    assert said[-3:-1] == [["諮問（１）【諮問第２号】非公開の議題"], ["議題１件を、非公開で審議しました。"]]
    assert "諮問第１号と一括" in minutes.utterances.get(item=second, kind="result").text


def test_minutes_are_settled_again_if_an_item_was_closed_after_they_were_settled(meeting):
    item = told(meeting, TITLE)
    minutes = settled(minutes_with(meeting, f"{TITLE}は終了しました。"))
    close(item)
    with refused(FactsChanged, "公開の別"):
        publish_minutes(minutes, actor=SYSTEM)
    with pytest.raises(DomainError, match=FINDING):
        settled(refresh_minutes(minutes, actor=SYSTEM))


def test_the_page_of_published_minutes_tells_the_secretariat_what_they_give_away(meeting, client):
    item = told(meeting, TITLE)
    minutes = publish_minutes(settled(minutes_with(meeting, f"{TITLE}は終了しました。")), actor=SYSTEM)
    close(item)
    for role, is_told in ((Role.SECRETARIAT, True), (Role.CLERK, False)):
        client.force_login(person(role))
        assert (FINDING in client.get(reverse("view_minutes", args=[minutes.pk])).text) == is_told


def test_the_public_note_of_a_correction_cannot_name_a_closed_item(meeting):
    close(told(meeting, TITLE))
    minutes = corrected(publish_minutes(settled(minutes_with(meeting, "閉会します。")), actor=SYSTEM))
    with refused(DomainError, "議題名を除いてください"):
        republish_minutes(minutes, note=f"{TITLE}の発言を訂正しました。", actor=SYSTEM)
