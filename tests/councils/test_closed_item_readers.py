"""What residents and unrelated staff read of a closed item, and how the staff's own copies are marked."""

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.meetings.services.outcomes import record_outcome
from councils.minutes.services.attending_officials import name_ward_speakers
from councils.minutes.services.minutes import begin_minutes, needs_reason, publish_minutes, return_minutes
from councils.minutes.services.utterances import add_utterance
from councils.models import LetterKind, Result
from councils.papers.packet import print_paper
from councils.papers.services import add_paper, attach, distribute
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.search import queries, writing
from tests.councils import letters
from tests.councils.minutes import published_minutes, settled
from tests.councils.sittings import adjourned, consulted, presented_by, sitting, told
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
    presented_by(item, records.the_section(PRESENTER))
    return item.store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground=GROUND)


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
    writing.rebuild()
    precedents = reverse("precedent_list")
    places = [
        (reverse("meeting_results", args=[meeting.pk]), [GROUND, label, condition]),
        (reverse("view_agenda", args=[meeting.pk]), [GROUND]),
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


def test_those_who_came_only_for_a_closed_item_are_not_among_the_public_attendees(client, meeting):
    item, open_item = closed(told(meeting, TITLE)), told(meeting)
    titles = ["見本部長", "税務課長", "保育課長", f"{PRESENTER}長", "見本係長"]
    explainers = {item.pk: "保育課長、見本係長", open_item.pk: "税務課長、見本係長"}
    name_ward_speakers(meeting, titles=titles, explainers=explainers, actor=SYSTEM)
    minutes = published_minutes(meeting, item)
    texts = [*public_texts(client, minutes)[:2], kinds.get("minutes").page(minutes, {})]
    client.force_login(person(Role.CLERK))
    for text in (*texts, printed(client, "print_minutes", minutes.pk)):
        assert [title for title in titles if title in text] == ["見本部長", "税務課長", "見本係長"]
        assert "見本係長ほか" in text
    assert minutes.title not in client.get(reverse("search"), {"q": "保育課長"}).text
    minutes.store_as(SYSTEM, action="publish_minutes", names_closed_items=True)
    assert ["保育課長" in text for text in public_texts(client, minutes)[:2]] == [True, True]


def test_a_closed_items_papers_and_the_packet_open_only_for_those_who_read_the_item(client, meeting):
    own = records.section(PRESENTER)
    item = closed(told(meeting, TITLE))
    open_paper = add_paper(told(meeting), title="公開の資料", text="本文", is_ready=True, actor=SYSTEM)
    content = print_paper(open_paper, timezone.localdate(), allow_missing=False)
    paper = add_paper(item, title="調査票", content=content, file_name="a.pdf", is_ready=True, actor=SYSTEM)
    attachment = attach(paper, name="別紙", content=content + b"\n", file_name="b.pdf", actor=SYSTEM)
    packet = distribute(meeting, content + b"\n\n", source_digest="", actor=SYSTEM)
    single = distribute(meeting, content + b"\n\n\n", paper=paper, source_digest="", actor=SYSTEM)
    urls = [reverse("download_file", args=[row.file_id]) for row in (paper, attachment, packet, single)]
    urls += [reverse("print_meeting_paper", args=[paper.pk]), reverse("print_packet", args=[meeting.pk])]
    for user, reads in ((person(Role.CLERK, own), True), (person(Role.CLERK, records.section("別の課")), False)):
        client.force_login(user)
        assert [client.get(url).status_code == 200 for url in urls] == [reads] * len(urls)
        page = client.get(meeting.get_absolute_url()).text
        assert [word in page for word in ("調査票", "別紙", urls[2])] == [reads] * 3
        assert client.get(reverse("print_meeting_paper", args=[open_paper.pk])).status_code == 200


def test_a_closed_items_request_letter_is_closed_with_it(client, meeting):
    own = records.section("収納課")
    item = closed(consulted(meeting, records.accepted(department=own)))
    letter = letters.issued(letters.drafted(item, LetterKind.CONSULTATION))
    for user, status in ((person(Role.CLERK, own), 200), (person(Role.CLERK, records.section("別の課")), 404)):
        client.force_login(user)
        for url in (letter.get_absolute_url(), reverse("download_file", args=[letter.file_id])):
            assert client.get(url).status_code == status


def test_unrelated_staff_get_the_public_wording_for_a_closed_items_title_and_department(client, meeting):
    item = closed(told(meeting, TITLE))
    item.store_as(SYSTEM, action="edit_agenda_item", public_title="個別の事案")
    minutes = published_minutes(meeting, item)
    writing.rebuild()
    pages = [reverse(route, args=[meeting.pk]) for route in ("view_agenda", "meeting_results")]
    pages += [minutes.get_absolute_url(), reverse("precedent_list"), f"{reverse('search')}?q=個別の事案"]
    for role, reads in ((Role.CLERK, False), (Role.SECRETARIAT, True)):
        user = person(role)
        client.force_login(user)
        texts = [client.get(url).text for url in pages]
        texts += [printed(client, route, meeting.pk) for route in ("print_agenda", "print_convocation")]
        for text in texts:
            assert TITLE in text if reads else (TITLE in text, PRESENTER in text, "個別の事案" in text) == (0, 0, 1)
        for words in (TITLE, PRESENTER):
            assert bool(queries.find(words, actor=user, kinds=["agenda-item"]).total) == reads
        for route in ("precedent_list", "meeting_list"):
            assert (meeting.get_absolute_url() in client.get(reverse(route), {"q": TITLE}).text) == reads


def test_an_agenda_with_a_closed_title_is_marked_and_has_a_public_edition(client, meeting):
    item = told(meeting, TITLE)
    client.force_login(person(Role.SECRETARIAT))
    assert "内部用" not in printed(client, "print_agenda", meeting.pk)
    closed(item)
    public_url = reverse("print_agenda", args=[meeting.pk]) + "?public=1"
    assert public_url in client.get(reverse("view_agenda", args=[meeting.pk])).text
    public = "".join(text_of(client.get(public_url).content).split())
    members = printed(client, "print_agenda", meeting.pk)
    for word in (TITLE, PRESENTER, "（内部用）", "委員用"):
        assert (word in members, word in public) == (True, False)
    assert "非公開の議題" in public
    assert "傍聴人には配布できません" in printed(client, "print_packet", meeting.pk)
