"""請求の受付: a number, a deadline, and nothing in the database that names who asks."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from disclosures.cases.services.receiving import edit_request, receive_request
from disclosures.deadlines.terms import TooLongAfterDisclosure
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, Intake, Proves, TermPolicy
from disclosures.requesters.services.people import NotProven, Proof, edit_requester, look_at_requester, unlock_requester
from nerima_core.common.regime import Regime
from nerima_core.history.casekeys import CaseKeyErased
from nerima_core.history.errors import ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import (
    PERSON,
    RECEIVED_ON,
    SUBJECT,
    proof_kind,
    received,
    reference,
    requester_kind,
    terms,
    ticket,
)
from tests.organization.factories import DepartmentFactory, person
from tests.writes import rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


def test_each_year_counts_its_requests_from_one():
    first, second = received(), received()
    next_year = received(date(2025, 4, 1))
    assert [case.number for case in (first, second, next_year)] == [
        "令和6年度第1号", "令和6年度第2号", "令和7年度第1号",
    ]  # fmt: skip


def test_the_deadline_is_counted_at_once():
    assert received().due_on == date(2024, 7, 3)


def test_neither_name_nor_address_nor_subject_stands_in_the_database_or_its_trail():
    case = received()
    values = {"is_resident": False}
    moved = PERSON | {"address": "中野区中野九丁目99番99号"}
    case = edit_requester(case, person=moved, lock=case.lock, actor=SYSTEM)
    edit_request(
        case,
        kind=case.kind,
        information="",
        values=values,
        subject=SUBJECT,
        proofs=None,
        lock=case.lock,
        on=RECEIVED_ON,
        actor=SYSTEM,
    )
    database = whole_database()
    assert case.kind in database  # the reader reads
    for text in (*PERSON.values(), moved["address"], SUBJECT, "花子"):
        assert text not in database


def test_who_reads_name_and_address_is_written_down():
    case, clerk = received(), person(Role.OFFICE)
    shown = look_at_requester(case, purpose="電話での連絡", actor=clerk)
    assert shown["name"] == PERSON["name"]
    assert [(look.user, look.purpose) for look in case.looks.all()] == [(clerk, "電話での連絡")]


def test_an_auditor_reads_them_with_a_reason_alone():
    case, auditor = received(), person(Role.AUDITOR)
    with pytest.raises(NotPermitted):
        look_at_requester(case, purpose="確認", actor=auditor)
    with pytest.raises(ReasonRequired):
        unlock_requester(case, reason="　", actor=auditor)
    assert not case.looks.exists()
    assert unlock_requester(case, reason="苦情の調査のため", actor=auditor)["address"] == PERSON["address"]
    assert (case.looks.get().purpose, "苦情の調査" in whole_database()) == ("苦情の調査のため", False)


def test_a_destroyed_key_leaves_number_and_days():
    case = received()
    case.key.erase(timezone.now())
    case = DisclosureRequest.objects.get(pk=case.pk)
    with pytest.raises(CaseKeyErased):
        case.opened("subject")
    assert (case.number, case.received_on) == ("令和6年度第1号", RECEIVED_ON)


def test_one_person_files_many_requests():
    first = received()
    second = received(same_as=first)
    assert first.requester == second.requester
    assert received().requester != first.requester


def test_what_cannot_be_is_refused_at_its_box_and_nothing_is_kept():
    terms()
    terms(RequestKind.CORRECTION, after_disclosure_days=90, after_disclosure_article="法第90条第3項")
    cases = [
        ({"received_on": RECEIVED_ON + timedelta(days=1)}, "received_on"),
        ({"kind": RequestKind.DELETION}, "kind"),
        ({"kind": RequestKind.CORRECTION}, "disclosed_on"),
        ({"subject": "あ" * 10_001}, "subject"),
        ({"person": {"name": ""}}, "name"),
        ({"subject": ""}, "subject"),
    ]
    for given, field in cases:
        with rolled_back(field):
            with pytest.raises(ValidationError) as refusal:
                receive_request(ticket(**given), on=RECEIVED_ON, actor=SYSTEM)
            assert field in refusal.value.message_dict
            assert not DisclosureRequest.objects.exists()


def test_a_kind_of_person_that_the_day_does_not_know_is_refused():
    agent = requester_kind("任意代理人", is_representative=True, valid_from=date(2023, 4, 1))
    reference(
        TermPolicy, kind=RequestKind.DISCLOSURE, regime=Regime.ORDINANCE, days=15, article="条例", basis="条例",
        valid_to=date(2023, 4, 1),
    )  # fmt: skip
    day = date(2023, 3, 31)
    with pytest.raises(ValidationError, match="この区分で請求できません"):
        receive_request(ticket(day, values={"requester_kind": agent}), on=day, actor=SYSTEM)


def test_a_representative_shows_the_authority_at_the_counter_and_may_send_it_later_by_post():
    terms()
    agent = requester_kind("任意代理人", is_representative=True)
    given = {"person": {"principal_name": "見本　太郎"}}
    with pytest.raises(NotProven, match="代理権"):
        received(values={"requester_kind": agent}, **given)
    posted = received(values={"requester_kind": agent, "intake": Intake.POST}, **given)
    assert posted.status == "open"


def test_a_letter_of_attorney_is_made_within_thirty_days():
    terms()
    paper = proof_kind(Proves.AUTHORITY, fresh_days=30)
    agent = requester_kind("任意代理人", is_representative=True)
    given = {"values": {"requester_kind": agent}, "person": {"principal_name": "見本　太郎"}}
    shown = Proof(proof_kind(), RECEIVED_ON)
    fresh, old = (Proof(paper, RECEIVED_ON, RECEIVED_ON - timedelta(days=days)) for days in (30, 31))
    assert received(proofs=[shown, fresh], **given).proofs.count() == 2
    with pytest.raises(ValidationError, match="請求の前30日以内"):
        received(proofs=[shown, old], **given)


def test_a_correction_too_long_after_the_disclosure_is_told_and_taken_only_knowingly():
    terms(RequestKind.CORRECTION, after_disclosure_days=90, after_disclosure_article="法第90条第3項")
    late = {"disclosed_on": RECEIVED_ON - timedelta(days=94)}  # the ninetieth day is a Thursday
    asked = ticket(kind=RequestKind.CORRECTION, values=late)
    with pytest.raises(TooLongAfterDisclosure, match="90日以内"):
        receive_request(asked, on=RECEIVED_ON, actor=SYSTEM)
    taken = receive_request(asked, on=RECEIVED_ON, actor=SYSTEM, is_late_checked=True)
    assert taken.disclosed_on == late["disclosed_on"]


def test_only_the_office_receives():
    department = DepartmentFactory()
    for role in (Role.CLERK, Role.HEAD, Role.IT, Role.SECRETARIAT, Role.ADMIN, Role.AUDITOR):
        with rolled_back(role), pytest.raises(NotPermitted):
            received(actor=person(role, department))
