"""The birth date is optional, encrypted, and shown only in a logged look."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.cases.services.erasing import erase_request
from disclosures.decisions.services.deciding import withdraw_request
from disclosures.models import Look, Proves, RequesterIdentity
from disclosures.requesters.birth_dates import normalized
from disclosures.requesters.services.people import Proof, edit_requester, look_at_requester, unlock_requester
from nerima_core.history.casekeys import CaseKeyErased
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.disclosures.factories import PERSON, RECEIVED_ON, proof_kind, received, requester_kind
from tests.disclosures.standing import again, closed
from tests.disclosures.steps import ON, asked
from tests.incidents.pages import signed_in
from tests.organization.factories import person
from tests.wards import shared
from tests.writes import refused

BORN = "昭和55年4月1日"
_case, case = shared(lambda: received(person={"birth_date": "1980/4/1"}))


def born(case):
    return look_at_requester(case, purpose="確認", actor=SYSTEM)["birth_date"]


def test_every_spelling_is_kept_as_one():
    for typed in (BORN, "S55.4.1", "ｓ５５．４．１", "昭55/04/01", "1980-04-01", "19800401", " 1980年4月1日生 "):
        assert normalized(typed, RECEIVED_ON) == BORN, typed
    assert [normalized(typed, RECEIVED_ON) for typed in ("", "　", "　　年　　月　　日")] == ["", "", ""]


def test_nothing_is_guessed():
    for typed in ("5.4.1", "55.4.1", "4/1", "昭和55年4月", "S55.2.30", "H55.4.1", "2080/4/1", "1080/4/1", "不明"):
        with pytest.raises(ValidationError, match=r"birth_date.*生年月日"):
            normalized(typed, RECEIVED_ON)


@pytest.mark.django_db
def test_it_is_encrypted_kept_out_of_reasons_and_erased_with_the_key(case):
    stored = RequesterIdentity.history.get(case=case).birth_date
    assert (born(case), case.key.decrypt(stored)) == (BORN, BORN)
    auditor = person(Role.AUDITOR)
    for reason in (f"{BORN}生まれの方", "S55.4.1生", "生年月日 1980/04/01 を確認"):
        with refused(ValidationError, match="生年月日"):
            unlock_requester(case, reason=reason, actor=auditor)
    unlock_requester(case, reason="1980/4/15の記録の確認", actor=auditor)
    withdraw_request(case, withdrawn_on=ON, on=ON, actor=SYSTEM)
    erase_request(closed(again(case)), on=date(2030, 4, 1), actor=SYSTEM)
    with pytest.raises(CaseKeyErased):
        RequesterIdentity.objects.get(case=case).opened("birth_date")


@pytest.mark.django_db
def test_an_edit_keeps_or_empties_it_and_a_wrong_one_stays_in_its_field(case):
    office, url = signed_in(Role.OFFICE), reverse("edit_requester", args=[case.pk])
    page = office.post(url, PERSON | {"birth_date": "55.4.1", "lock": case.lock})
    assert (page.status_code, 'value="55.4.1"' in page.text) == (422, True)
    assert office.post(url, PERSON | {"birth_date": BORN, "lock": case.lock}).status_code == 303
    assert born(case) == BORN
    assert born(edit_requester(case, person=PERSON | {"birth_date": ""}, lock=again(case).lock, actor=SYSTEM)) == ""


@pytest.mark.django_db
def test_the_department_sees_it_with_the_name_of_the_person_represented():
    values = {"requester_kind": requester_kind("任意代理人", is_representative=True)}
    proofs = [Proof(proof_kind(proves), RECEIVED_ON) for proves in (Proves.IDENTITY, Proves.AUTHORITY)]
    case = received(values=values, proofs=proofs, person={"principal_name": "見本　太郎", "birth_date": BORN})
    (referral,) = asked(case)
    clerk = signed_in(Role.CLERK, referral.department)
    assert BORN not in clerk.get(referral.get_absolute_url()).text
    assert BORN in clerk.post(reverse("identify_person", args=[referral.pk]), {"purpose": "対象文書の検索"}).text
    assert Look.objects.at_names().filter(case=case).count() == 1
