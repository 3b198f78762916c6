"""What the officer knows: notes, the person's own wish, how a paper was posted, and values that cannot fit."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.cases.services.erasing import erase_request
from disclosures.cases.steps import steps_of
from disclosures.decisions.services.documents import Found
from disclosures.execution.services.executing import execute_disclosure
from disclosures.letters import blanks, defaults
from disclosures.models import ExecutionPolicy, Proves
from disclosures.requesters.services.people import Proof
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.casekeys import CaseKeyErased
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from nerima_core.web.steps import current_step
from tests.disclosures import letters, standing, steps
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import RECEIVED_ON, proof_kind, received, reference, requester_kind
from tests.disclosures.pages import tab
from tests.disclosures.standing import again
from tests.disclosures.steps import ON
from tests.dispatches.desk import dispatch_of
from tests.incidents.pages import signed_in
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db
SAID, NUMBER = "見本花子さんから、急ぎたいと電話。", "1234-5678-9012"


def _office():
    letters.ward()
    return signed_in(Role.OFFICE)


_rows, office = shared(_office)


def test_a_note_is_encrypted_hidden_from_auditors_and_erased_with_the_request(office):
    case = standing.closed()
    url, typed = reverse("add_case_note", args=[case.pk]), {"kind": "call", "happened_on": ON, "text": SAID}
    for wrong in ({"text": " "}, {"happened_on": "2024-06-02"}, {"kind": "confirmed"}):
        assert office.post(url, typed | wrong).status_code == 422
    assert [office.post(url, typed).status_code for _ in "12"] == [303, 303]
    seen = [SAID in tab(client, case, "course") for client in (office, signed_in(Role.AUDITOR))]
    assert (seen, "急ぎたい" in whole_database()) == ([True, False], False)
    assert "対応記録　1件" in erase_request(case, on=date(2031, 4, 1), actor=SYSTEM).erasure.items
    with pytest.raises(CaseKeyErased):
        again(case).notes.get().opened("text")


def test_a_request_by_mandate_has_a_step_for_the_persons_own_wish(office):
    proofs = [Proof(proof_kind(proves), RECEIVED_ON) for proves in (Proves.IDENTITY, Proves.AUTHORITY)]
    agent = {"requester_kind": requester_kind("任意代理人", is_representative=True)}
    case = steps.documented(received(values=agent, person={"principal_name": "本人"}, proofs=proofs), Found("票"))
    url, typed = current_step(steps_of(again(case), RULES, ON)).button.url, {"kind": "unconfirmed", "happened_on": ON}
    assert [office.post(url, typed | {"text": text}).status_code for text in ("", "入院中のため")] == [422, 303]
    assert current_step(steps_of(again(case), RULES, ON)).title == "決定"
    other = office.post(reverse("record_own_wish", args=[received().pk]), typed | {"text": "理由"})
    assert "任意代理人による請求について" in other.text


def test_a_letter_and_a_copy_are_posted_with_a_tracking_number_under_the_key(office):
    outcome = steps.decided(steps.documented(received(), Found("票")))
    draft = letters.drafted(outcome.case)
    posted = IssueDetails(sent_on=draft.paper_day, way="registered", tracking_number=NUMBER)
    letter = letters.issued(draft, particulars=posted)
    assert all(words in office.get(letter.get_absolute_url()).text for words in ("簡易書留", NUMBER))
    url, typed = reverse("record_sending", args=[dispatch_of(letter).pk]), {"sent_on": letter.paper_day}
    assert "郵便で送付した場合のみ" in office.post(url, typed | {"way": "visit", "tracking_number": NUMBER}).text
    assert office.post(url, typed | {"way": "restricted", "tracking_number": NUMBER}).status_code == 303
    assert (dispatch_of(letter).way, dispatch_of(letter).tracking_number) == ("restricted", NUMBER)
    values = {"applied_on": None, "executed_on": letters.LATER, "sheets": 1, "fee": 0}
    given = {"copy": None, "way": "restricted", "tracking_number": NUMBER, "on": letters.LATER, "actor": SYSTEM}
    given["documents"] = list(outcome.documents.all())
    with refused(ValidationError, "写しの送付の場合のみ"):
        execute_disclosure(outcome, values=values | {"method": "copy", "identity_proof": "other"}, **given)
    execute_disclosure(outcome, values=values | {"method": "sending"}, **given)
    assert f"本人限定受取　追跡番号 {NUMBER}" in tab(office, outcome.case, "course")
    assert NUMBER not in whole_database()


def test_the_postage_of_a_thin_letter_is_not_offered_for_a_thick_one_nor_replaced_by_its_own(office):
    reference(ExecutionPolicy, postage=110)
    postage = blanks.Blank("", "", "円", "postage")
    for sheets, offered in ((10, "110"), (200, "")):
        letter = letters.drafted(steps.decided(steps.documented(received(), Found("票", sheets))).case)
        assert (defaults.Defaults(letter).of(postage), defaults.new_settings(letter, [(postage, "750")])) == (
            offered,
            {},
        )


def test_retention_years_are_offered_from_a_request_of_the_same_kind_only(office):
    standing.closed(years=5)
    pages = [office.get(reverse("close_request", args=[case.pk])) for case in (received(), steps.correction())]
    assert [page.context["form"]["retention_years"].value() for page in pages] == [5, None]
