"""通知書等: drafted from what is registered, edited, issued once and for all; whoever opens one is written down."""

import json
from datetime import timedelta
from functools import partial

import pytest
from django.urls import reverse

from disclosures.cases.services.rows import WrongDay
from disclosures.kinds import RequestKind
from disclosures.letters.services import drafts, errors, issuance
from disclosures.letters.services.drafts import HEADER_FIELDS
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.subjects import subjects_of
from disclosures.models import Letter, LetterKind, OutcomeKind
from nerima_core.dispatches.errors import NoLongerDraft
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.errors import IssuedIsFrozen, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.client import Client
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import PERSON, RECEIVED_ON, SUBJECT, received, terms
from tests.disclosures.letters import LATER, asked, decided, drafted, edited, issued, on_the_way, text, ward
from tests.disclosures.pages import tab
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import fold, text_of
from tests.wards import shared

pytestmark = pytest.mark.django_db

TOLD_ON = RECEIVED_ON + timedelta(days=22)


def _requests():
    ward()
    return {"letter": drafted(decided().case), "decided": decided().case, "asked": asked()}


_rows, rows = shared(_requests)
_office, office = shared(partial(signed_in, Role.OFFICE))


@pytest.fixture
def letter(rows):
    """The draft about the first request."""
    return rows["letter"]


@pytest.fixture
def case(rows):
    """A decided request without a letter."""
    return rows["decided"]


def test_a_request_has_as_many_letters_as_it_has_to_tell():
    case = received()
    assert subjects_of(case) == []
    decided(case=case)
    decided(OutcomeKind.WITHDRAWN, case=case)
    assert [one.label for one in subjects_of(case)] == ["決定通知書（部分開示、令和6年6月24日決定）"]


def test_what_is_not_registered_is_not_told(case):
    with pytest.raises(errors.NothingToNotify):
        drafts.draft_letter(case, about="extension", paper_day=TOLD_ON, actor=SYSTEM)


def test_two_clicks_make_one_draft_and_after_it_went_out_another_one(letter):
    case = letter.case
    assert drafted(case) == letter
    issued(letter)
    assert drafted(case) != letter


def test_no_letter_is_dated_before_the_request(case):
    with pytest.raises(WrongDay):
        drafted(case, paper_day=RECEIVED_ON - timedelta(days=1))


def test_the_last_day_to_apply_follows_the_day_on_the_paper(letter):
    assert "令和6年7月25日までに" in text(letter, "application")
    assert "令和6年7月29日までに" in text(edited(letter, paper_day=TOLD_ON + timedelta(days=2)), "application")


def test_of_two_who_edit_the_second_is_told(letter):
    edited(letter)
    with pytest.raises(StaleEdit):
        issuance.issue_letter(letter, lock=0, on=LATER, actor=SYSTEM)


def test_a_letter_with_words_left_to_fill_or_without_its_reason_stays(rows):
    letter = drafted(decided(OutcomeKind.REFUSED, rows["asked"], reason="").case)
    with pytest.raises(errors.Incomplete, match="開示しない理由"):
        issuance.issue_letter(letter, lock=letter.lock, on=LATER, actor=SYSTEM)
    letter = edited(letter, appeal="")
    with pytest.raises(errors.Incomplete, match="この決定に不服があるとき"):
        issuance.issue_letter(letter, lock=letter.lock, on=LATER, actor=SYSTEM)


def test_nothing_goes_out_on_a_day_to_come(letter):
    letter = edited(letter)
    with pytest.raises(WrongDay):
        issuance.issue_letter(letter, lock=letter.lock, on=TOLD_ON - timedelta(days=1), actor=SYSTEM)


@pytest.mark.parametrize(
    ("kind", "day"),
    [
        (LetterKind.DECISION, lambda letter: letter.outcome.notified_on),
        (LetterKind.EXTENSION, lambda letter: letter.case.extended_on),
        (LetterKind.MASS, lambda letter: letter.case.mass_notified_on),
        (LetterKind.CORRECTION, lambda letter: letter.correction.asked_on),
        (LetterKind.THIRD_PARTY, lambda letter: letter.third_party.asked_on),
        (LetterKind.THIRD_PARTY_TOLD, lambda letter: letter.third_party.told_on),
    ],
)
def test_what_a_letter_tells_counts_as_told_from_its_day(kind, day, letter, rows):
    draft = letter if kind == LetterKind.DECISION else drafted(on_the_way(kind, case=rows["asked"]), kind)
    sent = Letter.objects.get(pk=issued(draft).pk)
    assert (sent.status, sent.issued_on, day(sent)) == (PaperStatus.ISSUED, TOLD_ON, TOLD_ON)


def test_a_consultation_gives_the_complaint_its_day(rows):
    day = TOLD_ON + timedelta(days=40)
    case = on_the_way(LetterKind.CONSULTATION, case=rows["asked"])
    issued(drafted(case, LetterKind.CONSULTATION, day))
    assert case.appeals.get().consulted_on == day


def test_a_day_other_than_the_registered_one_is_refused_and_nothing_changes(rows):
    case = on_the_way(LetterKind.EXTENSION, case=rows["asked"])
    letter = edited(drafted(case, LetterKind.EXTENSION, TOLD_ON + timedelta(days=1)))
    with pytest.raises(errors.NotifiedOnOtherDay, match="令和6年6月25日に通知した"):
        issuance.issue_letter(letter, lock=letter.lock, on=LATER, actor=SYSTEM)
    assert Letter.objects.get(pk=letter.pk).status == PaperStatus.DRAFT


def test_what_went_out_never_changes_and_reprints_word_for_word(letter, office):
    letter = issued(letter)
    url = reverse("print_letter", args=[letter.case_id, letter.pk])
    first = office.get(url)
    for service in (drafts.edit_letter, drafts.drop_letter, issuance.issue_letter):
        given = {"edit_letter": {"number": "", "paper_day": TOLD_ON, "head": {}, "texts": {}, "lock": letter.lock}}
        given["issue_letter"] = {"lock": letter.lock, "on": LATER}
        with pytest.raises(NoLongerDraft):
            service(letter, actor=SYSTEM, **given.get(service.__name__, {}))
    letter.number = "別の番号"
    with pytest.raises(IssuedIsFrozen):
        letter.save_as(SYSTEM, action="edit_letter")
    outcome = letter.outcome
    outcome.case = letter.case
    outcome.seal(reason="あとで変わった理由")
    outcome.save_as(SYSTEM, action="load_demo")
    again = office.get(url)
    assert again.content == first.content
    assert "下書き" not in text_of(first.content)


def test_a_dropped_draft_says_so_on_paper(letter, office):
    letter = drafts.drop_letter(letter, actor=SYSTEM)
    pdf = office.get(reverse("print_letter", args=[letter.case_id, letter.pk])).content
    assert "取りやめ" in text_of(pdf)


def test_the_words_of_a_letter_stand_nowhere_in_clear(letter):
    letter = issued(letter)
    database = whole_database()
    assert letter.kind in database
    for words in (*PERSON.values(), SUBJECT, "健康相談の記録", "相談員以外の者", "見本　花子"):
        assert words not in database


def test_a_file_is_named_by_the_number_alone_and_each_reader_is_written_down(letter, office):
    before = letter.case.looks.at_names().count()
    for action in ("view_letter", "print_letter", "print_address"):
        answer = office.get(reverse(action, args=[letter.case_id, letter.pk]))
        assert answer.status_code == 200
    assert answer.headers["Content-Disposition"] == 'inline; filename="2024-1.pdf"'
    purposes = [look.purpose for look in letter.case.looks.at_names().order_by("pk")][before:]
    assert purposes == ["決定通知書の表示", "決定通知書の印刷", "決定通知書の宛名の印刷"]


def test_who_does_not_work_on_the_request_reads_no_letter(letter):
    elsewhere = DepartmentFactory()
    for role in (Role.AUDITOR, Role.CLERK, Role.HEAD, Role.IT):
        client, user = Client(), person(role, elsewhere)
        client.force_login(user)
        for action in ("view_letter", "print_letter", "print_address", "edit_letter"):
            assert client.get(reverse(action, args=[letter.case_id, letter.pk])).status_code in (403, 404), role
        with pytest.raises(NotPermitted):
            drafts.drop_letter(letter, actor=user)


def test_on_screen_from_the_request_to_the_letter_that_went_out(case, office):
    page = tab(office, case, "letters")
    assert reverse("draft_letter", args=[case.pk]) in page
    url = reverse("draft_letter", args=[case.pk])
    sent = boxes(office, url) | {"about": subjects_of(case)[0].key, "paper_day": "R6.6.25"}
    letter_url = office.post(url, sent).headers["Location"]
    letter = case.letters.get()
    assert letter_url == letter.get_absolute_url()
    assert "開示する保有個人情報の利用目的" in office.get(letter_url).content.decode().split("要修正")[1]
    url = reverse("edit_letter", args=[case.pk, letter.pk])
    sent = boxes(office, url) | {"number": "6練総情第999号", "text_purpose": "健康相談のため（見本）"}
    sent = {name: value.replace(TO_FILL, "見本") for name, value in sent.items()}
    assert office.post(url, sent).headers["Location"] == letter_url
    url = reverse("issue_letter", args=[case.pk, letter.pk])
    left = {"issuing": "left", "sent_on": "R6.6.25", "means": "letter"}
    assert office.post(url, boxes(office, url) | left).headers["Location"] == letter_url
    letter.refresh_from_db()
    assert (letter.status, letter.number) == (PaperStatus.ISSUED, "6練総情第999号")
    page = tab(office, case, "letters")
    assert "発出済" in page
    assert PERSON["name"] not in page


def test_a_draft_is_dropped_on_its_page(letter, office):
    office.post(reverse("drop_letter", args=[letter.case_id, letter.pk]))
    letter.refresh_from_db()
    assert letter.status == PaperStatus.DROPPED


def test_the_forms_of_requests_print_blank_and_filled(office, case):
    filled = office.get(reverse("print_request_form", args=[case.pk]))
    assert fold(PERSON["name"]) in fold(text_of(filled.content))
    assert case.looks.at_names().get().purpose == "請求書の印刷"
    blank = signed_in(Role.CLERK).get(reverse("blank_request_form", args=["disclosure"]))
    assert fold("保有個人情報開示請求書") in fold(text_of(blank.content))
    assert office.get(reverse("blank_request_form", args=["deletion"])).status_code == 404


def test_the_words_are_whole_without_their_layout(letter):
    words = decrypt_letter(letter)
    assert set(words) >= {"title", "form_label", "seal", "sections", *HEADER_FIELDS}
    assert json.loads(json.dumps(words)) == words


def test_a_partial_correction_is_told_as_such():
    terms(RequestKind.CORRECTION)
    words = decrypt_letter(drafted(decided(OutcomeKind.PARTLY_ACCEPTED, case=asked("correction")).case))
    assert words["title"] == "保有個人情報一部訂正決定通知書"
    assert "一部訂正をすることを決定した" in words["lead"]
