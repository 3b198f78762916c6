"""A department sees whose records it is asked for, while it is asked; and its answer is due before the decision."""

from datetime import date

import pytest
from django.urls import reverse

from disclosures.cases.services.erasing import erase_request
from disclosures.decisions.forms.referring import ReferRequestForm
from disclosures.decisions.services.deciding import withdraw_request
from disclosures.decisions.services.referring import remove_referral, return_referral
from disclosures.models import Look, Proves
from disclosures.requesters.services.people import Proof
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.disclosures.factories import PERSON, RECEIVED_ON, proof_kind, received, requester_kind
from tests.disclosures.standing import again, closed
from tests.disclosures.steps import ON, answered, asked
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory
from tests.wards import shared

pytestmark = pytest.mark.django_db


def reveal(client, referral, purpose="対象文書の検索"):
    return client.post(reverse("identify_person", args=[referral.pk]), {"purpose": purpose})


def is_refused(client, referral):
    before = Look.objects.at_names().count()
    response = reveal(client, referral)
    is_silent = PERSON["name"] not in response.text and Look.objects.at_names().count() == before
    return is_silent and response.status_code in (403, 404, 422)


_case, case = shared(received)


def test_the_department_reads_name_and_address_for_a_logged_purpose(case):
    (referral,) = asked(case)
    clerk = signed_in(Role.CLERK, referral.department)
    page = clerk.get(referral.get_absolute_url()).text
    assert ("対象者を表示" in page, PERSON["name"] in page) == (True, False)
    assert reveal(clerk, referral, purpose="").status_code == 422
    response = reveal(clerk, referral)
    assert [words in response.text for words in PERSON.values()] == [True, True, False]  # not the telephone
    assert "no-store" in response.headers["Cache-Control"]
    look = Look.objects.at_names().get()
    assert (look.purpose, look.user.assignments.get().department) == ("対象文書の検索", referral.department)


def test_of_a_representative_only_the_principal_is_shown():
    values = {"requester_kind": requester_kind("任意代理人", is_representative=True)}
    proofs = [Proof(proof_kind(proves), RECEIVED_ON) for proves in (Proves.IDENTITY, Proves.AUTHORITY)]
    (referral,) = asked(received(values=values, proofs=proofs, person={"principal_name": "見本　太郎"}))
    page = reveal(signed_in(Role.HEAD, referral.department), referral).text
    assert "見本　太郎" in page
    assert not [words for words in PERSON.values() if words in page]


def test_nobody_else_and_no_department_that_is_no_longer_asked(case):
    referral, other = asked(case, DepartmentFactory(name="健康推進課"), DepartmentFactory(name="収納課"))
    clerk, neighbour = (signed_in(Role.CLERK, one.department) for one in (referral, other))
    strangers = [signed_in(role, referral.department) for role in (Role.ADMIN, Role.AUDITOR)]
    strangers.append(signed_in(Role.IT, other.department))  # that of the asked department is its staff
    assert all(is_refused(client, referral) for client in (neighbour, signed_in(Role.CLERK), *strangers))
    answered(referral)
    assert is_refused(clerk, referral)
    assert "対象者を表示" not in clerk.get(referral.get_absolute_url()).text
    return_referral(referral, reason="再確認", due_on=ON, on=ON, actor=SYSTEM)
    assert PERSON["name"] in reveal(clerk, referral).text
    remove_referral(other, reason="照会先の誤り", on=ON, actor=SYSTEM)
    assert is_refused(neighbour, other)
    withdraw_request(case, withdrawn_on=ON, on=ON, actor=SYSTEM)
    assert is_refused(clerk, referral)
    erase_request(closed(again(case)), on=date(2030, 4, 1), actor=SYSTEM)
    assert is_refused(clerk, referral)


def test_the_default_due_date_lies_before_the_decision():
    monday = date(2024, 6, 3)
    defaults = {
        date(2024, 7, 3): date(2024, 6, 10),
        None: date(2024, 6, 10),  # a 補正 is open
        date(2024, 6, 14): date(2024, 6, 7),  # halfway is a Saturday
        date(2024, 6, 7): date(2024, 6, 5),
        date(2024, 6, 4): monday,
        date(2024, 5, 31): monday,  # overdue
    }
    assert {day: ReferRequestForm(on=monday, decide_by=day)["due_on"].initial for day in defaults} == defaults
