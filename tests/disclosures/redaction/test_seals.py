"""Five names are typed on one page, and stand with their seals on a scan."""

import pytest
from lxml import html

from disclosures.models import MarkState
from disclosures.redaction.marks import content_of, marks_of
from disclosures.redaction.search import hits_in
from disclosures.redaction.services import marks
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.disclosures.redaction.records import (
    a_document,
    at,
    browser,
    check_pages,
    draft,
    finished,
    press,
    submitted,
    url,
    with_original,
    work,
)
from tests.disclosures.redaction.test_findings import found, hide, reject_all
from tests.files.redaction_engine.pages import given, needs_ocr
from tests.organization.factories import person
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.sweep]
NAMES = ["中野和夫", "石川明美", "野口正人", "大西直子", "山本健一"]


def sealed_names():
    office = person(Role.OFFICE)
    return with_original(a_document(), office, given("names-with-seals")), office


_rows, built = shared(sealed_names)


def seals(document):
    contents = (content_of(one, document.case.key) for one in marks_of(document).filter(is_suggested=True))
    return [one.boxes[0] for one in contents if one.kind == "印影・署名の可能性"]


def with_names_black(document, office, *boxes):
    """As a clerk who rejects every suggestion and trusts the search."""
    for place in (1, 2):
        reject_all(document, place)
    for name in NAMES:
        hide(document, name)
    for box in boxes:
        cover = {"box": box, "turn": 0, "part": draft(document).basis.parts[0].key}
        marks.add_mark(document, page=at(document, 2)["page"], **cover, actor=SYSTEM)
    check_pages(document)
    submitted(document, office)


@needs_ocr
def test_each_seal_is_suggested_and_a_copy_with_all_suggestions_has_no_finding(built):
    document, office = built
    assert len(seals(document)) == 5
    finished(document, office)
    submitted(document, office)
    assert found(document) == []


@needs_ocr
def test_a_name_whose_last_letter_a_seal_spoils_is_offered_unticked_and_marked_with_the_seal(built):
    document, office = built
    client = browser(office)
    search = {"path": url("find_words", document), "data": {"words": "大西直子"}}
    page = client.post(**search)
    (near,) = html.fromstring(page.text).get_element_by_id("near").xpath(".//input")
    assert not near.checked
    assert "1か所を墨塗りしました" in press(client, page, "チェックした箇所").text
    assert not marks_of(document).filter(page=at(document, 2)["page"], state=MarkState.ACCEPTED).exists()
    press(client, page, "チェックした箇所", hits=near.get("value"))
    mark = content_of(marks_of(document).last(), document.case.key)
    assert (mark.text, mark.boxes[-1]) == ("大西直子", seals(document)[3])
    assert 'id="near"' not in client.post(**search).text


@needs_ocr
def test_a_last_letter_that_was_missed_beside_a_seal_is_read_again(built):
    assert len(list(hits_in(built[0], "山本健一"))) == 2


@needs_ocr
def test_the_checker_sees_each_seal_and_blacks_all_out_at_once(built):
    document, office = built
    with_names_black(document, office)
    assert sorted(found(document)) == [*[("ink", "")] * 5, ("near", "大西直")]
    client = browser(office)
    page = client.get(url("view_copy", document))
    tree = html.fromstring(page.text)
    assert (
        len(tree.xpath("//ul[contains(@class, 'rd-findings')]/li[contains(., '印影・署名の可能性')][.//figure]")) == 5
    )
    assert len(tree.get_element_by_id("dismissed").xpath(".//figure")) == 5
    press(client, page, "同じ指摘の5か所を墨塗り")
    work()
    assert {kind for kind, _ in found(document)} == {"near"}


@needs_ocr
def test_a_drawn_box_that_leaves_only_paper_of_a_seal_settles_it_and_the_others_stay_for_one_reason(built):
    document, office = built
    with_names_black(document, office, seals(document)[0].grown(-1.3))
    client = browser(office)
    page = client.get(url("view_copy", document))
    (together,) = html.fromstring(page.text).xpath("//label[contains(., '同じ指摘の4か所すべて')]/input/@value")
    press(client, page, "確認済にする", codes=together, reason="職員の印影のため")
    assert "ink" not in dict(found(document))
