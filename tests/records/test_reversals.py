"""The undos of the steps on one record: each is offered on its page, needs a reason and restores what was before."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.fields import parse_date_input
from nerima_core.common.tables.writer import csv_bytes
from nerima_core.common.wareki import PartialDate
from nerima_core.exchange import importing, registers
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.records.contracts.services import contracts, supervision
from registry.records.importing.services import completion
from registry.records.models import Confirmation, OutsourcingVersion
from registry.records.proposals.services import drafting, settling, steps
from registry.records.register.services import amending, endings, reversals
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, kind_of
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.cast import REASON
from tests.records.factories import the_record
from tests.registry.factories import registered_activity
from tests.writes import refused

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


def clerk_of(record):
    return person(Role.CLERK, record.proposal.department)


def undo(client, action, record, actor, **typed):
    """By the button on the record's page, and never without a reason; returns whether the page still offers it."""
    with refused(ReasonRequired):
        getattr(reversals, action)(record, reason="", actor=actor, **typed)
    url = reverse(action, args=[record.pk] if action == "undo_provider_answer" else [kind_of(record), record.pk])
    client.force_login(actor)
    assert url in client.get(record.get_absolute_url()).text
    assert client.get(url).status_code == 200
    assert client.post(url, {"reason": REASON, **typed}).status_code == 303
    record.refresh_from_db()
    return url in client.get(record.get_absolute_url()).text


def test_a_removed_sheet_returns_to_its_draft_and_is_withdrawn_with_it(client):
    record = the_record(made.draft())
    clerk, proposal = clerk_of(record), record.proposal
    drafting.remove_record(record, actor=clerk)
    client.force_login(clerk)
    assert "削除の取消し" in client.get(reverse("proposal_history", args=[proposal.pk])).text
    assert not undo(client, "undo_record_removal", record, clerk)
    proposal = steps.withdraw_proposal(proposal, reason=REASON, actor=clerk)
    assert (proposal.records(), proposal.removed_records()) == ([record], [])
    with refused(DomainError, "案件が下書きの間に限られます"):
        reversals.undo_record_removal(record, reason=REASON, actor=clerk)


def test_a_removed_change_does_not_return_beside_another():
    record = the_record(made.decided())
    clerk = clerk_of(record)
    removed = drafting.remove_record(the_record(made.change_of(record)), actor=clerk)
    made.change_of(record)
    with refused(DomainError, "この記録には手続中の変更があります"):
        reversals.undo_record_removal(removed, reason=REASON, actor=clerk)


def test_the_provider_takes_its_answer_back_and_learns_of_a_return(client):
    use = the_record(made.submitted(OUT_OF_PURPOSE))
    provider, office = person(Role.CLERK, use.providing_department), person(Role.OFFICE)
    steps.confirm_provision(use, actor=provider, note="支障なし")
    assert not undo(client, "undo_provider_answer", use, provider)
    assert (use.confirmation, use.confirmation_note) == (Confirmation.PENDING, "")
    with refused(DomainError, "提供する課の確認が済んでいません"):
        settling.accept_proposal(use.proposal, actor=office)
    with refused(reversals.NothingToReverse):
        reversals.undo_provider_answer(use, reason=REASON, actor=provider)
    steps.return_proposal(use.proposal, reason=REASON, actor=office)
    assert "差し戻されました" in Notice.objects.get(user=provider).text


def test_a_record_said_to_end_is_asked_about_again(client):
    today = timezone.localdate()
    record = the_record(made.migrated(end=PartialDate.of(today + timedelta(days=20))))
    clerk = clerk_of(record)
    endings.answer_ending(record, note="今年度で終了", day=today, actor=clerk)
    assert not undo(client, "undo_ending_answer", record, clerk)
    assert list(endings.ending(LINKAGE, today, 30)) == [record]


def test_chosen_fields_of_a_contract_are_emptied_also_in_a_change_but_not_what_was_approved_or_corrected(client):
    record, office = the_record(made.decided(OUTSOURCING, contract_method="入札")), person(Role.OFFICE)
    values = {
        "contract_number": "第1号",
        "contract_renewal": "yearly",
        "return_certificate_on": parse_date_input("R5.4.1"),
    }
    record = contracts.record_contract(record, values=values, lock=record.lock, actor=office)
    change = made.change_of(record)
    amending.correct_record(record, values={"contract_number": "第2号"}, reason=REASON, lock=record.lock, actor=office)
    for name in ("contract_method", "contract_number"):
        with refused(reversals.NothingToReverse):
            reversals.undo_contract(record, names=[name], reason=REASON, actor=office)
    assert undo(client, "undo_contract", record, clerk_of(record), names=["return_certificate_on"])
    for row in (record, the_record(change)):
        assert (row.return_certificate_on.is_blank, row.contract_renewal) == (True, "yearly")


def test_what_a_department_completed_is_missing_again(client):
    record = the_record(made.migrated(PROVISION))
    clerk, missing = clerk_of(record), completion.missing_fields(record)
    completion.complete_record(record, values={"items": "氏名", "kinds": ["health"]}, lock=0, actor=clerk)
    assert not undo(client, "undo_completion", record, clerk, names=["items", "kinds"])
    assert completion.missing_fields(record) == missing


def imported(office):
    header = ["業務の名称", "所管課", "件名", "委託先の名称", "開始年月日"]
    content = csv_bytes(header, [["見本の業務", "収納課", "封入委託", "見本社", "R3.4.1"]], "utf-8").content
    (register,) = (one for one in registers.every() if one.list_url == OUTSOURCING.list_page)
    table = importing.read("a.csv", content)
    resource, checked = importing.check(register, table, today=timezone.localdate(), locking=True)
    assert [(draft.outcome, draft.faults) for draft in checked.drafts] == [("new", [])]
    resource.write(checked.written, actor=office, reason="a.csv")
    return OutsourcingVersion.objects.latest("pk")


@pytest.mark.both_engines
def test_a_record_migrated_by_mistake_leaves_the_register_and_can_be_imported_again(client):
    registered_activity(made.section("収納課"), name="見本の業務")
    office = person(Role.OFFICE)
    record = imported(office)
    assert not undo(client, "undo_migration", record, office)
    assert (record.valid_from, record.status, record.proposal.status) == (None, "withdrawn", "withdrawn")
    assert client.get(reverse("outsourcing_list"), {"state": "all"}).context["rows"] == []
    assert client.get(record.proposal.get_absolute_url()).status_code == 200
    assert imported(office) != record


def test_a_migration_is_undone_only_after_what_rests_on_it_and_a_struck_entry_can_be_restored(client):
    record, office = the_record(made.migrated(OUTSOURCING)), person(Role.OFFICE)
    change = made.change_of(record)
    with refused(DomainError, "変更または終了"):
        reversals.undo_migration(record, reason=REASON, actor=office)
    steps.withdraw_proposal(change, reason=REASON, actor=clerk_of(record))
    values = {"kind": "manager", "on": timezone.localdate(), "text": "常駐"}
    entry = supervision.add_supervision(record, values=values, actor=SYSTEM)
    with refused(DomainError, "監督の記録"):
        reversals.undo_migration(record, reason=REASON, actor=office)
    supervision.correct_supervision(entry, values={}, is_struck=True, reason=REASON, lock=0, actor=office)
    client.force_login(office)
    page = client.get(reverse("supervision", args=[OUTSOURCING, record.pk]))
    assert reverse("correct_supervision", args=[entry.pk]) in page.text
    assert reversals.undo_migration(record, reason=REASON, actor=office).valid_from is None
