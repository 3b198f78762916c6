"""An undo leaves what was there before its step, or is refused with what was built on that step."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import PartialDate
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities.entry_updates import queries
from registry.activities.entry_updates.services import undo_entry_update, update_entries
from registry.records.contracts.services import renewals
from registry.records.contracts.services.contracts import record_contract
from registry.records.contracts.services.partners import edit_partner
from registry.records.contracts.services.successions import undo_partner_rename
from registry.records.contracts.yearly_contracts import contracts_of
from registry.records.filings.links import question_url
from registry.records.models import OutsourcingVersion, Partner
from registry.records.proposals.services import settling, steps
from registry.records.proposals.services.undoing import undo_acceptance
from registry.records.register.services.reversals import undo_contract, undo_migration
from registry.records.sheets.kinds import OUTSOURCING, PROVISION
from tests.organization.factories import person
from tests.records import contracts
from tests.records import factories as made
from tests.records.registers import SOON
from tests.records.test_filings import CATEGORIES, clerk_of, press
from tests.records.test_one_change import accept, running
from tests.records.test_one_partner import NEW_NAME, OLD
from tests.records.test_partner_renames import choice, register
from tests.visiting import Visitor
from tests.writes import refused

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
TODAY, WHY = timezone.localdate(), {"reason": "誤りのため"}
OLD_NAME, NEW_ADDRESS = OLD["partner_name"], "見本市新町1"


def yearly_contract(subject):
    term = {"contract_renewal": "yearly", "contract_to": PartialDate.of(contracts.LAST)}
    return running(subject=subject, department=made.the_section(), items="氏名", **term)


def file_change(record, key, day=SOON, **typed):
    clerk = clerk_of(record.proposal)
    question = clerk.open(question_url(record, cell=key))
    press(clerk, question, "変更の案件を作成", starts_on=str(day), reason="見直しのため", **typed)
    return record.replaced_by.get(status="draft")


def accept_new_details(record, **typed):
    draft = file_change(record, "partner", partner_change="same", **typed)
    return accept(draft.proposal, partner_updates={draft: True})[0]


def update_all():
    ((cause, entries),) = queries.waiting(TODAY).items()
    chosen = [entry.key for entry in entries]
    return update_entries(cause=cause.key, chosen=chosen, on=cause.since, actor=person(Role.OFFICE), **WHY)


def printed_partner():
    return list(OutsourcingVersion.objects.as_of(TODAY).values_list("partner_name", "partner_address"))


@pytest.mark.parametrize("is_whole", [False, pytest.param(True, marks=pytest.mark.sweep)])
def test_a_renewal_is_undone_although_a_change_within_the_term_came_between(is_whole):
    record, other = yearly_contract("封入の委託"), yearly_contract("印刷の委託")
    department = record.proposal.department
    head = person(Role.HEAD, department)
    batch = contracts.approve_as_shown(contracts.requested(department, person(Role.CLERK, department)), actor=head)
    (change,) = accept(file_change(record, "items", items="氏名、住所", **CATEGORIES).proposal)
    line = "" if is_whole else f"?line={batch.lines.get(record=record).pk}"
    visitor = Visitor(head)
    page = visitor.open(reverse("undo_renewal", args=[batch.pk]) + line)
    assert press(visitor, page, "承認の取消し", **WHY).status == 200
    in_force = set(OutsourcingVersion.objects.as_of(contracts.NEXT))
    assert in_force == {change, other if is_whole else other.replaced_by.get()}
    assert change in [one.record for one in contracts_of(department, TODAY)]
    renewals.submit_renewal(contracts.marked(department, head), actor=head)
    assert change.replaced_by.get(valid_from=contracts.NEXT).items == "氏名、住所"


def test_a_renewal_whose_change_was_accepted_is_not_undone_by_halves():
    record = yearly_contract("封入の委託")
    head = person(Role.HEAD, record.proposal.department)
    batch = contracts.marked(record.proposal.department, head, {record: "change"})
    renewals.submit_renewal(batch, actor=head)
    proposal = settling.accept_proposal(batch.lines.get().proposal, actor=SYSTEM)
    with refused(DomainError, f"「{proposal}」は、承認の後に受理されています"):
        renewals.undo_renewal(batch, actor=head, **WHY)


def test_a_new_name_is_accepted_again_after_its_acceptance_was_undone():
    change = accept_new_details(running(**OLD), partner_name=NEW_NAME, partner_address=NEW_ADDRESS)
    undo_acceptance(change.proposal, actor=SYSTEM, **WHY)
    office = Visitor(person(Role.OFFICE))
    page = office.open(reverse("accept_proposal", args=[change.proposal_id]))
    assert press(office, page, "受理", **choice(page, "変更する")).status == 200
    assert register() == [(NEW_NAME, NEW_ADDRESS)]


@pytest.mark.sweep
def test_a_new_name_is_filed_anew_after_its_acceptance_was_undone():
    record = running(**OLD)
    typed = {"partner_name": NEW_NAME, "partner_address": NEW_ADDRESS}
    proposal = undo_acceptance(accept_new_details(record, **typed).proposal, actor=SYSTEM, **WHY)
    steps.withdraw_proposal(proposal, actor=person(Role.OFFICE), **WHY)
    accept_new_details(record, **typed)
    assert register() == [(NEW_NAME, NEW_ADDRESS)]


@pytest.mark.parametrize("name", [NEW_NAME, OLD_NAME])
def test_an_undone_acceptance_takes_back_a_first_address(name):
    change = accept_new_details(
        running(**OLD | {"partner_address": ""}), partner_name=name, partner_address=NEW_ADDRESS
    )
    assert register() == [(name, NEW_ADDRESS)]
    undo_acceptance(change.proposal, actor=SYSTEM, **WHY)
    assert list(Partner.objects.values_list("name", "address", "former_names", "detail_changes")) == [
        (OLD_NAME, "", [], [])
    ]


@pytest.mark.sweep
def test_an_undone_acceptance_leaves_a_later_renaming():
    change = accept_new_details(running(**OLD), partner_name=NEW_NAME)
    partner = Partner.objects.get()
    edit_partner(partner, values={"name": "見本第三株式会社"}, lock=partner.lock, on=SOON, actor=person(Role.OFFICE))
    undo_acceptance(change.proposal, actor=SYSTEM, **WHY)
    partner.refresh_from_db()
    assert [row["name"] for row in partner.former_names] == [OLD_NAME]
    assert [(row["old_name"], row["new_name"]) for row in partner.detail_changes] == [(OLD_NAME, partner.name)]


def test_an_acceptance_whose_name_went_into_other_sheets_is_undone_after_that_update():
    running(PROVISION, department=made.section("税務課"), **OLD)
    change = accept_new_details(running(**OLD), partner_name=NEW_NAME)
    update = update_all()
    with refused(DomainError, f"「{update}」"):
        undo_acceptance(change.proposal, actor=SYSTEM, **WHY)
    undo_entry_update(update, actor=person(Role.OFFICE), **WHY)
    undo_acceptance(change.proposal, actor=SYSTEM, **WHY)
    assert (register(), queries.waiting(TODAY)) == ([tuple(OLD.values())], {})


def test_a_partner_that_an_acceptance_added_goes_with_it_unless_it_is_named_elsewhere():
    first = running(**OLD)
    second = running(PROVISION, **OLD)
    undo_acceptance(first.proposal, actor=SYSTEM, **WHY)
    assert register() == [tuple(OLD.values())]
    undo_acceptance(running(**OLD | {"partner_name": NEW_NAME}).proposal, actor=SYSTEM, **WHY)
    assert list(Partner.objects.all()) == [second.partner]


def test_a_partner_that_a_migration_or_a_contract_added_goes_with_its_undo():
    office = person(Role.OFFICE)
    undo_migration(made.the_record(made.migrated(OUTSOURCING)), actor=office, **WHY)
    record = running(partner_name="未定", partner_address="")
    record_contract(record, values=OLD, lock=record.lock, actor=person(Role.CLERK, record.owner))
    assert register() == [tuple(OLD.values())]
    undo_contract(record, names=list(OLD), actor=office, **WHY)
    assert register() == []


@pytest.mark.parametrize("address", [OLD["partner_address"], NEW_ADDRESS])
def test_an_undone_renaming_leaves_the_sheets_too_and_a_new_address_stays(address):
    office, partner = person(Role.OFFICE), running(**OLD).partner
    partner = edit_partner(partner, values={"name": NEW_NAME, "address": address}, lock=0, on=TODAY, actor=office)
    update_all()
    assert printed_partner() == [(NEW_NAME, address)]
    partner = undo_partner_rename(partner, lock=partner.lock, actor=office, **WHY)
    if address == NEW_ADDRESS:
        assert [row["new_address"] for row in partner.detail_changes] == [NEW_ADDRESS, ""]
        update_all()
    assert (printed_partner(), register(), queries.waiting(TODAY)) == ([(OLD_NAME, address)], [(OLD_NAME, address)], {})


@pytest.mark.sweep
def test_the_update_to_a_new_address_still_waits_after_the_renaming_beside_it_was_undone():
    office, partner = person(Role.OFFICE), running(**OLD).partner
    partner = edit_partner(partner, values={"name": NEW_NAME, "address": NEW_ADDRESS}, lock=0, on=TODAY, actor=office)
    undo_partner_rename(partner, lock=partner.lock, actor=office, **WHY)
    update_all()
    assert printed_partner() == [(OLD_NAME, NEW_ADDRESS)]


def test_a_slip_in_the_day_of_a_change_costs_no_last_day():
    last = PartialDate.of(contracts.LAST)
    record = running(OUTSOURCING, period_from="令和5年6月1日", period_to=last, continues_from="")
    draft = file_change(record, "items", contracts.LAST + timedelta(days=9), items="氏名、口座番号", **CATEGORIES)
    clerk = clerk_of(draft.proposal)
    press(clerk, clerk.open(question_url(draft, day="1")), "保存", period_from=str(SOON))
    draft.refresh_from_db()
    assert (draft.period_from.start, draft.period_to, draft.period_began.text) == (SOON, last, "令和5年6月1日")
