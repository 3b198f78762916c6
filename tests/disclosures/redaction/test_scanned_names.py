"""A scan on which the OCR reads 監査役 in its Chinese form, beside two spaced names."""

import pytest

from disclosures.redaction.ocr_warnings import warning_for_checker
from disclosures.redaction.search import hits_in, near_hits_in
from nerima_core.files.redaction_engine.geometry import bounding_box
from nerima_core.organization.models import Role
from tests.disclosures.redaction.records import (
    a_document,
    browser,
    check_pages,
    draft,
    press,
    submitted,
    url,
    with_original,
    work,
)
from tests.disclosures.redaction.test_findings import cover, found, hide, reject_all
from tests.disclosures.steps import heard
from tests.files.redaction_engine.pages import given, needs_ocr, pdf
from tests.organization.factories import person
from tests.wards import shared

pytestmark = [pytest.mark.django_db, needs_ocr]
WARNING = "「濵」は、文字認識で読み取れない文字です"


def scanned():
    office = person(Role.OFFICE)
    document = with_original(a_document(), office, given("scan-auditors"))
    reject_all(document, 1)
    return document, office


_rows, built = shared(scanned)


def checkers_page(document, office):
    check_pages(document)
    submitted(document, office)
    return browser(office).get(url("view_copy", document))


def test_the_japanese_form_has_two_hits(built):
    assert len(list(hits_in(built[0], "監査役"))) == 2
    assert list(near_hits_in(built[0], "監査役")) == []


def test_a_box_over_the_post_and_one_letter_is_a_finding_that_one_press_settles(built):
    document, office = built
    cover(document, bounding_box(next(hits_in(document, "監査役柏")).content.boxes))
    page = checkers_page(document, office)
    assert found(document) == [("near", "監查役野"), ("signature", "木燎太")]
    assert "読み取れない文字" not in page.text
    press(browser(office), page, "この箇所を墨塗り", cover=draft(document).findings[1].code)
    work()
    assert found(document) == [("near", "監查役野")]


def test_the_search_and_the_checker_are_told_of_a_letter_that_the_ocr_lacks(built):
    document, office = built
    with_original(document, office, pdf("<p>隣人の濵田花子さん</p>"))
    assert WARNING in browser(office).post(url("find_words", document), {"words": "濵田花子"}).text
    reject_all(document, 2)
    hide(document, "濵田花子")
    page = checkers_page(document, office)
    assert WARNING in page.text
    assert "スキャンした1ページ" in page.text


def test_a_third_partys_name_counts_although_no_mark_can_spell_it(built):
    document, office = built
    heard(document.case, opposes=False, name="濵田　花子")
    hide(document, "柏木燎太")
    assert WARNING in checkers_page(document, office).text
    assert "濵田花子" in warning_for_checker(draft(document), office)
    assert "花子" not in warning_for_checker(draft(document), person(Role.CLERK))
