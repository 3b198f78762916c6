"""A word is decided once for the request, and is hidden with its reading."""

import pytest
from lxml import html

from disclosures.decisions.services.documents import Found
from disclosures.redaction.marks import content_of, marks_of
from disclosures.redaction.search import hits_in
from disclosures.redaction.services import marks
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.disclosures.factories import received
from tests.disclosures.redaction.records import a_document, at, browser, draft, fresh, press, url, with_original
from tests.disclosures.steps import answered, asked, name_withheld
from tests.files.redaction_engine.pages import given, pdf
from tests.organization.factories import person
from tests.wards import shared
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db
NAME, PLACE = "架空夏美", "東京都千代田区霞が関"
FIRST = f"<p>{PLACE}で開催。<br>{NAME}さんが出席。<br>株式会社山田製作所の件。</p>"


def three_documents():
    """The third withholds something else."""
    office, case = person(Role.OFFICE), received()
    parts = [name_withheld(), name_withheld(), name_withheld("印影")]
    answered(*asked(case), *(Found(f"記録{number}", 1, [part]) for number, part in enumerate(parts, 1)))
    bodies = [FIRST, f"<p>{PLACE}で、山田さんと<br>{f'{NAME}さん、<br>' * 11}</p>", f"<p>{NAME}さん</p>"]
    documents = zip(case.documents.order_by("position"), bodies, strict=True)
    return [with_original(fresh(one), office, pdf(body)) for one, body in documents], office


_rows, built = shared(three_documents)


@pytest.fixture
def office(built):
    return browser(built[1])


def editor(client, document):
    return client.get(url("edit_redaction", document), {"page": 1})


def states(documents, word):
    own = ([one for one in marks_of(each) if content_of(one, each.case.key).text == word] for each in documents)
    return [{one.state for one in some} for some in own]


def test_a_word_is_accepted_wherever_the_same_part_is_withheld_and_undone_in_one_step(built, office):
    documents = built[0]
    page = editor(office, documents[0])
    assert ("請求全体で13か所" in page.text, "この請求の残りの2か所" in page.text) == (True, True)
    page = press(office, page, "採用")
    assert states(documents, NAME) == [{"accepted"}, {"accepted"}, {"suggested"}]
    assert [list(draft(one).marked) for one in documents[:2]] == [
        [draft(one).basis.parts[0].key] for one in documents[:2]
    ]
    press(office, page, "元に戻す")
    assert states(documents, NAME) == [{"suggested"}] * 3


def test_doubtful_words_are_folded_and_wait_and_rejecting_them_spares_a_namesake(built, office):
    documents = built[0]
    page = editor(office, documents[0])
    fold = html.fromstring(page.text).get_element_by_id("doubtful")
    assert ([one.text for one in fold.find_class("rd-word")], fold.get("open")) == ([PLACE, "山田"], None)
    page = press(office, page, "除外")
    assert states(documents, NAME) == [{"rejected"}] * 3
    assert "未処理の候補が2か所" in press(office, page, "確認済にして次へ").text
    press(office, page, "2語をすべて除外")
    assert states(documents, PLACE) == [{"rejected"}, {"rejected"}, set()]
    assert states(documents, "山田") == [{"rejected"}, {"suggested"}, set()]


def test_pages_that_are_attached_later_follow_what_was_decided_alike_everywhere(built, office):
    documents, clerk = built
    press(office, press(office, editor(office, documents[0]), "採用"), "2語をすべて除外")
    with_original(documents[1], clerk, pdf(f"<p>{NAME}さんは、{PLACE}で。</p>"))
    assert [one.state for one in marks_of(documents[1]).filter(page=at(documents[1], 0)["page"])] == [
        "suggested",  # it still waits in the third document
        "rejected",
    ]
    press(office, editor(office, documents[2]), "採用", part=draft(documents[2]).basis.parts[0].key)
    press(office, editor(office, documents[1]), "採用")
    with_original(documents[0], clerk, pdf("<p>また山田さんが来た。</p>"))
    last = marks_of(documents[0]).last()
    assert (last.state, last.part_key) == ("accepted", draft(documents[0]).basis.parts[0].key)


def test_a_mark_of_another_request_is_refused(built, office):
    stranger = marks_of(with_original(a_document(), built[1], pdf())).first()
    page = editor(office, built[0][0])
    with nothing_written():
        assert press(office, page, "除外", marks=stranger.pk).status_code == 422


def test_the_search_marks_a_name_with_its_ruby(built, office):
    document = with_original(built[0][0], built[1], given("3-furigana"))
    part, page = draft(document).basis.parts[0].key, at(document, 2)["page"]
    (found,) = hits_in(document, "見本沢千鶴")
    marks.add_mark(document, page=page, box=found.content.boxes[0], turn=0, part=part, actor=SYSTEM)
    listed = office.post(url("find_words", document), {"words": "見本沢　千鶴"})
    assert "ふりがな「ミホンザワチヅル」を含む" in listed.text
    press(office, listed, "チェックした箇所")
    words = ("見本沢千鶴", "ミホンザワ", "チヅル", "同席")
    assert [one.is_hidden for word in words for one in hits_in(document, word)] == [True] * 3 + [False]
