"""A word that is withheld after a paper with it has gone out leads the office to 事故の報告."""

import pytest
from django.urls import reverse

from disclosures.cases.services.entries import write
from disclosures.decisions.services.deciding import notify_outcome
from disclosures.letters.letter_warnings import warnings_of
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.models import DisclosureRequest
from disclosures.redaction.exposures import Exposures
from disclosures.redaction.services.edits import last_edit, undo_redaction
from disclosures.redaction.services.exposures import record_exposures, settle_exposures
from disclosures.upgrading import record_earlier_exposures
from nerima_core.dispatches.services.after_issue import cancel_dispatch, record_sending
from nerima_core.dispatches.services.issuance import IssueDetails as Issue
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from tests.disclosures import letters
from tests.disclosures.factories import PERSON
from tests.disclosures.redaction.records import NAME, browser, finished, fresh, press
from tests.disclosures.redaction.test_withheld_names import TELLING, an_original, decision_page, entitled, title_boxes
from tests.disclosures.steps import ON, TITLE, decided
from tests.dispatches.desk import dispatch_of
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db
ALERT = "送付・交付済みの書類に、不開示とした情報があります"
_rows, built = shared(an_original)


def issued_with(built, title):
    outcome = decided(entitled(built.document, title), "partial")
    return letters.issued(letters.drafted(outcome.case, paper_day=ON), particulars=Issue(), on=ON)


def sent_with(built, title):
    letter = issued_with(built, title)
    record_sending(dispatch_of(letter), sent_on=ON, way="letter", on=ON, actor=SYSTEM)
    return letter


def pending():
    return [entry.word for entry in Exposures.of(DisclosureRequest.objects.get()).pending]


def test_the_office_is_led_to_the_report_until_it_says_what_it_did(built):
    case, office = sent_with(built, TELLING).case, browser(built.maker)
    assert ALERT not in office.get(case.get_absolute_url()).text
    finished(built.document, built.maker)
    form = reverse("settle_exposures", args=[case.pk])
    for url in (case.get_absolute_url(), reverse("view_copy", args=[built.document.pk]), form):
        text = office.get(url).text
        assert (ALERT in text, f"付け）：{NAME}" in text, reverse("report_incident") in text) == (True, True, True)
    home = office.get(reverse("home")).text
    assert (form in home, NAME in home) == (True, False)
    with refused(DomainError, match="対象の語句が変わりました"):
        settle_exposures(case, settlement="reported", text="1", seen=0, on=ON, actor=SYSTEM)

    press(office, office.get(form), "対応を登録", settlement="reported", text="受付8-1")
    record_exposures(fresh(built.document).case, SYSTEM, "add_mark")
    page = office.get(case.get_absolute_url()).text
    assert (ALERT in page, "事故として報告した" in page) == (False, True)
    assert form not in office.get(reverse("home")).text


def test_neither_cancelling_the_letter_nor_renaming_the_document_calls_the_name_back(built):
    cancel_dispatch(dispatch_of(sent_with(built, "架空院さんとの面談記録")), reason="件名の誤り", on=ON, actor=SYSTEM)
    finished(built.document, built.maker)
    record_exposures(entitled(built.document, TITLE), SYSTEM, "add_mark")
    assert pending() == ["架空院"]


def test_undoing_the_blackout_ends_the_task(built):
    sent_with(built, TELLING)
    finished(built.document, built.maker)
    assert pending() == [NAME]
    while edit := last_edit(built.document, built.maker):
        undo_redaction(fresh(built.document), edit=edit.pk, actor=built.maker)
    assert (pending(), DisclosureRequest.objects.get().exposure_found_on) == ([], None)


def test_a_letter_without_the_word_raises_nothing(built):
    sent_with(built, TITLE)
    finished(built.document, built.maker)
    assert pending() == []


def test_a_letter_counts_as_sent_once_the_day_of_its_notice_is_entered(built):
    letter = issued_with(built, TELLING)
    finished(built.document, built.maker)
    assert pending() == []
    notify_outcome(letter.outcome, notified_on=ON, on=ON, actor=SYSTEM)
    assert pending() == [NAME]


def test_a_title_that_a_decision_withholds_later_is_an_exposure(built):
    write(sent_with(built, TITLE).outcome, SYSTEM, "decide_request", {"hides_titles": True}, {})
    record_exposures(fresh(built.document).case, SYSTEM, "decide_request")
    assert pending() == [TITLE]


def test_the_upgrade_finds_what_an_earlier_release_did_not(built):
    sent_with(built, TELLING)
    finished(built.document, built.maker)
    write(fresh(built.document).case, SYSTEM, "add_mark", {"exposure_found_on": None}, {"exposures": ""})
    record_earlier_exposures()
    assert pending() == [NAME]


def test_the_caution_about_a_title_is_still_shown_at_the_sending(built):
    letter, office = issued_with(built, TELLING), browser(built.maker)
    sending = reverse("record_sending", args=[dispatch_of(letter).pk])
    for url in (letter.case.get_absolute_url(), letter.get_absolute_url(), sending):
        assert f"墨塗りの候補（{NAME}）があります。送付の前に" in office.get(url).text


def test_a_name_in_a_title_is_pointed_out_although_no_original_holds_it(built):
    case = entitled(built.document, f"高橋花子様と{PERSON['name']}様の面談記録")
    caution = "氏名や学校名と思われる語（高橋花子様）"
    (label,) = title_boxes(decision_page(browser(built.maker), case)).values()
    letter = letters.drafted(decided(case, "partial").case, paper_day=ON)
    assert (caution in label, caution in "".join(warnings_of(letter, decrypt_letter(letter)))) == (True, True)
