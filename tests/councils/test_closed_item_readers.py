"""What residents and unrelated staff read of a closed item, and how the staff's own copies are marked."""

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.meetings.services.outcomes import record_outcome
from councils.minutes.services.minutes import begin_minutes, needs_reason, publish_minutes, return_minutes
from councils.minutes.services.utterances import add_utterance
from councils.models import Result
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.history.writing import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.search import queries, writing
from tests.councils.minutes import published_minutes, settled
from tests.councils.sittings import adjourned, consulted, sitting, told
from tests.organization.factories import person
from tests.printing.papers import text_of
from tests.records import factories as records
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db

TITLE, PRESENTER, GROUND = "見本の不正閲覧の調査", "見本住民課", "個人の事案のため"


@pytest.fixture
def meeting():
    seed_layouts(SYSTEM)
    return sitting()


def closed(item):
    return item.store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground=GROUND, presenter=PRESENTER)


def printed(client, route, key):
    return "".join(text_of(client.get(reverse(route, args=[key])).content).split())


def public_texts(client, minutes):
    """The page, its PDF, and the search's passages."""
    writing.rebuild()
    hits = client.get(reverse("public_search"), {"q": "非公開で審議"}).context["page"].rows
    return [
        client.get(reverse("public_minutes", args=[minutes.meeting.token])).text,
        printed(client, "public_minutes_pdf", minutes.meeting.token),
        "".join(passage.text for hit in hits for passage in hit.passages),
    ]


def is_found(client, words):
    return bool(client.get(reverse("public_search"), {"q": words}).context["page"].rows)


def test_residents_read_nothing_that_was_typed_for_a_closed_item(client, meeting):
    minutes = published_minutes(meeting, closed(told(meeting, TITLE)))
    for text in (*public_texts(client, minutes), kinds.get("minutes").page(minutes, {})):
        assert [word for word in (TITLE, PRESENTER, GROUND, "内部用") if word in text] == []
        assert "件を、非公開で審議しました。" in text
    assert not is_found(client, "見本の不正")


def test_residents_read_the_title_that_was_entered_for_them(client, meeting):
    item = told(meeting, TITLE)
    client.force_login(person(Role.SECRETARIAT))
    typed = {
        "title": TITLE,
        "is_closed": "on",
        "closed_ground": GROUND,
        "public_title": "個別の事案",
        "lock": item.lock,
    }
    assert client.post(reverse("edit_agenda_item", args=[item.pk]), typed).status_code == 303
    item.refresh_from_db()
    for text in public_texts(client, published_minutes(meeting, item)):
        assert ("「個別の事案」は、非公開で審議しました。" in text, TITLE in text) == (True, False)


def test_minutes_of_an_earlier_release_keep_the_title_until_they_are_published_again(client, meeting):
    minutes = published_minutes(meeting, closed(told(meeting, TITLE)))
    minutes.store_as(SYSTEM, action="publish_minutes", names_closed_items=True)
    page, paper, passages = public_texts(client, minutes)
    assert (PRESENTER in page, PRESENTER in paper, is_found(client, "見本の不正")) == (True, True, True)
    assert f"「{TITLE}」は、非公開で審議しました。" in passages
    minutes = publish_minutes(settled(return_minutes(minutes, reason="件名を除くため", actor=SYSTEM)), actor=SYSTEM)
    assert TITLE not in "".join(public_texts(client, minutes))
    assert not is_found(client, "見本の不正")


@pytest.mark.parametrize("is_closed", [True, False])
def test_the_staffs_minutes_say_that_they_are_internal_where_an_item_was_closed(client, meeting, is_closed):
    item = told(meeting, TITLE)
    minutes = published_minutes(meeting, closed(item) if is_closed else item)
    for role in (Role.SECRETARIAT, Role.CLERK):
        client.force_login(person(role))
        page = client.get(minutes.get_absolute_url()).text
        marks = ["PDF出力（内部用）" in page, "Word出力（内部用）" in page]
        marks.append("会議要録（内部用）" in printed(client, "print_minutes", minutes.pk))
        assert marks == [is_closed] * 3


def test_the_result_and_the_reason_for_closing_are_read_only_by_those_who_read_the_speech(client, meeting):
    own, other = records.section("収納課"), records.section("別の課")
    proposal = records.accepted(department=own)
    item = closed(consulted(meeting, proposal))
    condition = "見本の条件を守ること"
    record_outcome(item, result=Result.CONDITIONAL, conditions=condition, actor=SYSTEM)
    adjourned(meeting)
    label = item.outcome.label
    similar = records.submitted(department=other, partner_name="見本乙株式会社")
    writing.rebuild()
    precedents = reverse("precedent_list")
    places = [
        (reverse("meeting_results", args=[meeting.pk]), [GROUND, label, condition]),
        (reverse("view_agenda", args=[meeting.pk]), [GROUND]),
        (reverse("similar_consultations", args=[similar.pk]), [label, condition]),
        (f"{precedents}?export=csv-utf8", [item.outcome.result_words]),
        (f"{precedents}?result={Result.CONDITIONAL}", ["#item-"]),
    ]
    for user, reads in ((person(Role.CLERK, other), False), (person(Role.OFFICE), True)):
        client.force_login(user)
        for url, words in places:
            text = client.get(url).getvalue().decode()
            assert [word in text for word in words] == [reads] * len(words), url
        assert (label in client.get(reverse("search"), {"q": PRESENTER}).text) == reads
        assert bool(queries.find(condition, actor=user, kinds=["agenda-item"]).total) == reads
    client.force_login(person(Role.CLERK, own))
    assert condition in client.get(places[0][0]).text


def test_the_reason_for_closing_a_meeting_is_not_shown_to_all_staff(client, meeting):
    meeting.store_as(SYSTEM, action="edit_meeting", is_public=False, closed_ground=GROUND)
    for role, reads in ((Role.CLERK, False), (Role.SECRETARIAT, True)):
        client.force_login(person(role))
        assert (GROUND in client.get(reverse("meeting_results", args=[meeting.pk])).text) == reads


def test_a_notice_that_was_never_issued_prints_as_an_undated_draft(client, meeting):
    client.force_login(person(Role.SECRETARIAT))
    text = printed(client, "print_convocation", adjourned(meeting).pk)
    assert ("（案）" in text, format_date(timezone.localdate()) in text) == (True, False)


def test_one_closing_remark_after_a_closed_item_needs_no_reason(meeting):
    item = closed(told(meeting, TITLE))
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="経緯を伺います。", item=item, actor=SYSTEM)
    add_utterance(minutes, speaker="会長", text="閉会します。", actor=SYSTEM)
    assert not needs_reason(minutes)
    add_utterance(minutes, speaker="委員", text="議題を選ばなかった発言です。", actor=SYSTEM)
    assert needs_reason(minutes)
