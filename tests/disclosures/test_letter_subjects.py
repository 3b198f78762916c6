"""通知書等のもとになる事実: each letter tells of the decision, the person and the complaint that it is about."""

from datetime import timedelta
from functools import partial

import pytest
from django.urls import reverse

from disclosures.decisions.services.deciding import remove_outcome
from disclosures.kinds import RequestKind
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.subjects import subjects_of
from disclosures.models import Appeal, LetterKind, OutcomeKind, ThirdParty
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.disclosures.factories import RECEIVED_ON, terms
from tests.disclosures.letters import (
    LATER,
    asked,
    corrected,
    decided,
    drafted,
    edited,
    issued,
    on_the_way,
    row,
    text,
    ward,
)
from tests.disclosures.pages import tab
from tests.disclosures.steps import executed
from tests.incidents.pages import signed_in
from tests.wards import shared

pytestmark = pytest.mark.django_db

DECIDED_ON = RECEIVED_ON + timedelta(days=21)


def _request():
    ward()
    return asked()


_case, case = shared(_request)
_office, office = shared(partial(signed_in, Role.OFFICE))


def heard(case, document=None, opposes=True):
    """A third party that was asked about a document, or about all, and has answered."""
    day = case.received_on + timedelta(days=2)
    days = {"asked_on": day, "due_on": day + timedelta(days=14), "answered_on": day}
    return row(ThirdParty, case, {"name": "見本法人"}, document=document, opposes=opposes, **days)


def subjects(case, kind):
    return [one for one in subjects_of(case) if one.kind == kind]


def refusal(office, letter, paper_day):
    """What the page of the letter answers when it is to go out with that day."""
    letter = edited(letter, paper_day=paper_day)
    url = reverse("issue_letter", args=[letter.case_id, letter.pk])
    left = {"issuing": "left", "sent_on": paper_day, "means": "letter"}
    answer = office.post(url, left | {"lock": letter.lock, "is_harmless": "on", "harmless": "題名の一部であるため。"})
    letter.refresh_from_db()
    assert (answer.status_code, letter.status) == (422, PaperStatus.DRAFT)
    return answer.content.decode()


def test_who_objects_is_told_of_the_decision_that_shows_their_document_and_of_no_other(case):
    first = decided(OutcomeKind.FULL, case, titles=["甲の記録"], days=10)
    refused = decided(OutcomeKind.REFUSED, case, titles=["乙の記録"], days=15)
    last = decided(OutcomeKind.FULL, case, titles=["丙の記録"], days=21)
    shown, hidden, agreed = (outcome.documents.get() for outcome in (first, refused, last))
    about_first = heard(case, shown)
    heard(case, hidden)
    heard(case, agreed, opposes=False)
    about_all = heard(case)
    told = [(one.outcome, one.third_party) for one in subjects(case, LetterKind.THIRD_PARTY_TOLD)]
    assert told == [(first, about_first), (first, about_all), (last, about_all)]
    letter = drafted(case, LetterKind.THIRD_PARTY_TOLD)
    facts = [text(letter, key) for key in ("information", "decided_on", "execute_on")]
    assert facts == ["甲の記録", "令和6年6月13日", "令和6年6月28日"]


def test_who_was_told_of_one_decision_is_told_of_the_next_one_before_it_is_carried_out(office, case):
    outcomes = [decided(OutcomeKind.FULL, case, titles=[title], days=days) for title, days in (("甲", 10), ("乙", 21))]
    party = heard(case)
    for outcome in outcomes:
        issued(drafted(case, LetterKind.DECISION, outcome=outcome))
    issued(drafted(case, LetterKind.THIRD_PARTY_TOLD, DECIDED_ON - timedelta(days=5), outcome=outcomes[0]))
    given = {"method": "reading", "sheets": None, "fee": 0, "on": LATER}
    executed(outcomes[0], **given)
    with pytest.raises(DomainError, match="開示決定を通知していません"):
        executed(outcomes[1], **given)
    page = tab(office, case, "course")
    assert reverse("tell_third_party", args=[case.pk, party.pk]) in page
    issued(drafted(case, LetterKind.THIRD_PARTY_TOLD, DECIDED_ON, outcome=outcomes[1]))
    party.refresh_from_db()
    assert party.told_on == DECIDED_ON
    executed(outcomes[1], **given)


def test_each_of_two_complaints_about_one_decision_is_put_to_the_council(case):
    on_the_way(LetterKind.CONSULTATION, case=case)
    first = case.appeals.get()
    filed_on = first.filed_on + timedelta(days=3)
    second = row(Appeal, case, {"claim": "別の請求（見本）"}, outcome=first.outcome, filed_on=filed_on)
    for appeal in (first, second):
        letter = drafted(case, LetterKind.CONSULTATION, filed_on + timedelta(days=appeal.pk), appeal=appeal)
        assert text(letter, "claim") == appeal.opened("claim")
        issued(letter)
        appeal.refresh_from_db()
        assert appeal.consulted_on == letter.paper_day


@pytest.mark.parametrize(
    ("kind", "step", "day"),
    [
        (LetterKind.DECISION, "notify_outcome", "notified_on"),
        (LetterKind.THIRD_PARTY_TOLD, "tell_third_party", "told_on"),
        (LetterKind.CONSULTATION, "consult_appeal", "consulted_on"),
    ],
)
def test_a_letter_is_refused_on_a_day_that_the_page_of_its_step_refuses(kind, step, day, office, case):
    case = decided(case=case).case if kind == LetterKind.DECISION else on_the_way(kind, case=case)
    (subject, *_) = subjects(case, kind)
    about = subject.appeal or subject.third_party or subject.outcome
    early = DECIDED_ON - timedelta(days=1)
    page = office.post(reverse(step, args=[case.pk, about.pk]), {day: early.isoformat(), "number": "諮問第1号"})
    (words,) = {error for errors in page.context["form"].errors.values() for error in errors}
    if kind == LetterKind.CONSULTATION:  # the issue itself knows the day of the appeal
        words = "より前には送付できません"
    assert words in refusal(office, drafted(case, kind), early)


@pytest.mark.parametrize("kind", [LetterKind.EXTENSION, LetterKind.MASS, LetterKind.CORRECTION, LetterKind.THIRD_PARTY])
def test_what_was_told_on_a_day_goes_out_on_no_other_nor_after_the_end(kind, office, case):
    on_the_way(kind, case=case)
    assert "に通知したと登録されています" in refusal(office, drafted(case, kind), RECEIVED_ON + timedelta(days=60))


def test_a_decision_that_was_taken_back_is_told_to_no_third_party(office, case):
    on_the_way(LetterKind.THIRD_PARTY_TOLD, case=case)
    letter = drafted(case, LetterKind.THIRD_PARTY_TOLD)
    issued(letter)
    again = drafted(case, LetterKind.THIRD_PARTY_TOLD)
    remove_outcome(letter.outcome, reason="誤り", actor=SYSTEM)
    assert case.letters.get(pk=again.pk).status == PaperStatus.DROPPED


def test_a_complaint_that_is_ruled_upon_is_put_to_nobody(office, case):
    on_the_way(LetterKind.CONSULTATION, case=case)
    letter = drafted(case, LetterKind.CONSULTATION, LATER)
    appeal = case.appeals.get()
    appeal.ruled_on, appeal.ruling = LATER, "withdrawn"
    appeal.save_as(SYSTEM, action="rule_appeal")
    assert case.letters.get(pk=letter.pk).status == PaperStatus.DROPPED


def test_an_extension_that_was_taken_back_is_not_told(office, case):
    on_the_way(LetterKind.EXTENSION, case=case)
    letter = drafted(case, LetterKind.EXTENSION)
    office.post(reverse("take_back_extension", args=[case.pk]), {"reason": "誤り", "is_false_entry": "on"})
    assert case.letters.get(pk=letter.pk).status == PaperStatus.DROPPED


def test_a_correction_has_a_notice_to_its_recipients_that_says_nothing_of_who_asked():
    terms(RequestKind.CORRECTION)
    assert subjects(decided(OutcomeKind.DECLINED, asked(RequestKind.CORRECTION)).case, LetterKind.OWN) == []
    assert decrypt_letter(drafted(corrected("見本市長", "見本町長"), LetterKind.OWN))["to_name"] == TO_FILL
    letter = drafted(corrected("見本市長"), LetterKind.OWN)
    words = decrypt_letter(letter)
    assert (words["to_name"], words["to_postcode"], words["to_address"]) == ("見本市長　様", "", "")
    assert ("第97条" in words["lead"], "花子" in str(words)) == (True, False)
    assert issued(letter).status == PaperStatus.ISSUED


def test_a_dismissal_cites_the_article_of_the_request_and_none_for_itself(case):
    lead = decrypt_letter(drafted(decided(OutcomeKind.DISMISSED, case).case))["lead"]
    assert ("第76条第1項の規定による" in lead, lead.count("条")) == (True, 1)
