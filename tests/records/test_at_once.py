"""同時の書込み: sixteen people at once, on the real database with a connection each."""

import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.core.exceptions import ValidationError
from django.db import connection, connections

from nerima_core.history.errors import StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from nerima_core.organization.rules import NotPermitted
from registry.records.contracts.services.partners import create_partner
from registry.records.interview.cells import question_of
from registry.records.interview.services import answer_questions
from registry.records.models import LinkageVersion, OutsourcingVersion, Partner, Proposal
from registry.records.proposals.services.drafting import add_records, create_proposal, edit_record
from registry.records.proposals.services.settling import accept_proposal, decide_proposal
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from tests.organization.factories import person
from tests.records.factories import COUNCIL_DATE, accepted, add_sheet, draft, section, submitted, the_record
from tests.registry.factories import registered_activity

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.both_engines]
WRITERS = 16


def all_at_once(work):
    """Run work(0) … work(15) in threads that start together; the results, or the exceptions, in their order."""
    start = threading.Barrier(WRITERS)

    def run(number):
        try:
            start.wait(timeout=30)
            return work(number)
        except Exception as error:
            return error
        finally:
            connections.close_all()

    with ThreadPoolExecutor(WRITERS) as pool:
        return list(pool.map(run, range(WRITERS)))


def test_sixteen_clerks_write_a_file_each_and_none_is_told_to_wait():
    department = section("収納課")
    clerks = [person(Role.CLERK, department).pk for _ in range(WRITERS)]

    def write(number):
        clerk = User.objects.get(pk=clerks[number])
        proposal = create_proposal(title=f"案件{number}", department=department, actor=clerk)
        add_records(proposal, kind=LINKAGE, activities=[], actor=clerk)
        return proposal

    results = all_at_once(write)
    assert [type(result) for result in results] == [Proposal] * WRITERS
    assert Proposal.objects.count() == Proposal.history.count() == WRITERS
    names = {row.pk: row.actor_name for row in Proposal.history.all()}
    assert len(set(names.values())) == WRITERS  # each in their own name
    assert LinkageVersion.objects.count() == WRITERS


def test_of_sixteen_edits_of_one_sheet_one_is_saved_and_the_others_see_both_versions():
    record = the_record(draft())

    def save(number):
        return edit_record(record, values={"purpose": f"目的{number}"}, lock=record.lock, actor=SYSTEM)

    results = all_at_once(save)
    saved = [result for result in results if isinstance(result, LinkageVersion)]
    stale = [result for result in results if isinstance(result, StaleEdit)]
    assert (len(saved), len(stale)) == (1, WRITERS - 1)
    record.refresh_from_db()
    assert record.purpose == saved[0].purpose
    assert {refusal.current.purpose for refusal in stale} == {record.purpose}


def test_a_file_is_accepted_once_however_many_officers_press_at_once():
    proposal, office = submitted(), section("情報公開課")
    officers = [person(Role.OFFICE, office).pk for _ in range(WRITERS)]
    results = all_at_once(lambda number: accept_proposal(proposal, actor=User.objects.get(pk=officers[number])))
    assert [type(result) for result in results].count(Proposal) == 1
    assert [type(result) for result in results].count(NotPermitted) == WRITERS - 1
    assert Proposal.history.filter(action="accept_proposal").count() == 1


def test_the_shared_text_of_a_file_is_saved_whole_even_when_two_sheets_are_saved_at_once():
    proposal = draft()
    for name in ("見本の業務", "見本の別の業務"):
        add_sheet(proposal, LINKAGE, activity_name=name)
    records = proposal.records()

    def save(number):
        record = records[number % 3]
        values = {"purpose": f"目的{number}", "provided_items": f"項目{number}"}
        page = {"questions": [question_of(record, name) for name in values], "values": values, "answers": {}}
        return answer_questions(record, **page, lock=record.lock, actor=SYSTEM, fills_earlier=True)

    results = all_at_once(save)
    assert {type(result) for result in results} == {list, StaleEdit}
    texts = {(record.purpose, record.provided_items) for record in Proposal.objects.get(pk=proposal.pk).records()}
    assert len(texts) == 1


def test_the_database_is_the_real_one_with_a_connection_for_each_thread():
    seen = all_at_once(lambda number: (connection.ensure_connection(), id(connection.connection))[1])
    assert len(set(seen)) > 1
    assert connection.settings_dict["NAME"] != ":memory:"


@pytest.mark.sweep
def test_of_sixteen_files_about_one_business_and_one_partner_one_is_decided():
    registered_activity(number_as_printed="1309-14")
    files = [accepted(OUTSOURCING, activity_number="1309-14").pk for _ in range(WRITERS)]

    def decide(number):
        proposal = Proposal.objects.get(pk=files[number])
        return decide_proposal(proposal, council_date=COUNCIL_DATE, consultation_number="5", actor=SYSTEM)

    results = all_at_once(decide)
    assert sorted(type(result).__name__ for result in results) == ["Proposal"] + ["SamePairInForce"] * (WRITERS - 1)
    assert OutsourcingVersion.objects.filter(valid_from__isnull=False).count() == 1


SPELLINGS = ("見本ネット株式会社", "見本ネット(株)")


def test_sixteen_acceptances_of_one_new_partner_register_it_once():
    proposals = [
        submitted(department=section(f"第{number}課"), partner_name=SPELLINGS[number % 2]) for number in range(WRITERS)
    ]
    results = all_at_once(lambda number: accept_proposal(proposals[number], actor=SYSTEM))
    assert results == proposals
    assert {the_record(proposal).partner for proposal in proposals} == {Partner.objects.get()}


def test_of_sixteen_registrations_of_one_partner_one_is_saved_and_the_others_are_rejected():
    results = all_at_once(lambda number: create_partner(values={"name": SPELLINGS[number % 2]}, actor=SYSTEM))
    assert [result for result in results if not isinstance(result, ValidationError)] == [Partner.objects.get()]
