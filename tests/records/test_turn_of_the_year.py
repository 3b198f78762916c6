"""What the pages say of contracts that were renewed, dropped, forgotten or given to another company."""

from datetime import date

from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import PartialDate
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities.transfers.services import transfer_activity
from registry.filing.plan_changes import services as plans
from registry.filing.timeline import Plan
from registry.records.contracts import yearly_contracts
from registry.records.contracts.services import renewals
from registry.records.importing.services.completion import missing_fields
from registry.records.models import OutsourcingVersion, RenewalBatch
from registry.records.proposals.services import settling, steps
from registry.records.register.services.record_ends import end_record
from registry.records.register.services.reversals import undo_completion, undoable_fields
from registry.records.sheets.kinds import OUTSOURCING
from registry.records.states import Route
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records import factories as made
from tests.records import test_company_periods as periods
from tests.records.contracts import approve_as_shown
from tests.records.test_company_periods import (
    APRIL,
    MARCH,
    NEW,
    OLD,
    VISITED,
    accept,
    change,
    correct,
    submit,
    text,
    url_of,
)
from tests.visiting import Visitor
from tests.writes import refused, rolled_back

pytestmark = periods.pytestmark
_rows = periods.rows
built_ward = periods.built_ward
ward = periods.ward
LAST_DAY = date(2026, 3, 31)
LATE = date(2026, 4, 2)


def renew(ward, record):
    marks = {record.pk: renewals.RenewalInput("renew", "新第1号", APRIL, date(2027, 3, 31))}
    batch = renewals.renew_contracts(ward.department, marks=marks, lock=0, actor=ward.clerk)
    return renewals.request_renewal(batch, actor=ward.clerk)


def renewed(ward, record):
    approve_as_shown(renew(ward, record), actor=ward.head)
    return record.replaced_by.get()


def end(ward, record, day):
    return end_record(record, title="終了", ends_on=day, reason="直営", actor=ward.clerk)


def settle(proposal):
    settling.accept_proposal(proposal, routes=dict.fromkeys(proposal.records(), Route.NOTIFICATION), actor=SYSTEM)


def links(user, row):
    return Visitor(user).open(row.get_absolute_url()).root.xpath("//a/@href")


def assert_dropped(ward, sheet, words):
    page = text(ward.head, RenewalBatch.objects.get().get_absolute_url())
    assert words in page
    assert "この契約のみ取消し" not in page
    assert words in text(ward.clerk, sheet.proposal.get_absolute_url())


def test_a_renewal_that_an_end_overtakes_is_void_everywhere(ward):
    sheet = renewed(ward, ward.record)
    proposal = steps.request_approval(end(ward, sheet, LAST_DAY), actor=SYSTEM)
    ward.travel(LATE)
    office = person(Role.OFFICE)
    assert len(tasks(office, "watched_misfits", LATE)) == 2  # the end to be approved, and the inspection's fault
    steps.approve_proposal(proposal, actor=SYSTEM, on=timezone.localdate())
    assert len(tasks(office, "watched_misfits", LATE)) == 1
    assert "効力を生じないことになります" in text(office, reverse("accept_proposal", args=[proposal.pk]))
    settle(proposal)
    assert yearly_contracts.contracts_of(ward.department, LATE) == []
    assert periods.findings() == {("certificate", OLD)}
    assert_dropped(ward, sheet, "効力発生前に終了")


def test_calling_a_renewal_off_says_that_the_old_contract_needs_its_end(ward):
    sheet = renewed(ward, ward.record)
    request = plans.submit_plan_change(Plan(sheet, APRIL, False), on=None, chosen=[], reason="直営", actor=ward.head)
    assert "前の契約の終了は登録されません" in text(ward.clerk, request.get_absolute_url())
    plans.accept_plan_change(request, actor=person(Role.OFFICE))
    assert_dropped(ward, sheet, "取りやめ")


def test_the_renewal_of_an_imported_sheet_keeps_its_visit_and_its_blanks_in_sight(ward):
    values = {"contract_renewal": "yearly", "contract_to": PartialDate.of(LAST_DAY), "last_inspected_on": VISITED}
    imported = made.the_record(made.migrated(OUTSOURCING, department=ward.department, **values))
    sheet = renewed(ward, imported)
    ward.travel(LATE)
    assert "実地検査1件" in "".join(text(ward.clerk, sheet.proposal.get_absolute_url()).split())
    assert len(tasks(ward.clerk, "incomplete_records", LATE)) == 1
    assert url_of("complete_record", imported) in links(ward.clerk, sheet)
    submit(ward.clerk, url_of("complete_record", imported), responsible="収納課長", clauses_signed_on="R7.4.1")
    sheet.refresh_from_db()
    assert (sheet.responsible, sheet.clauses_signed_on.is_blank) == ("収納課長", True)
    undo_completion(imported, names=undoable_fields(imported, "undo_completion"), reason="誤り", actor=ward.clerk)
    sheet.refresh_from_db()
    assert "responsible" in missing_fields(sheet)


def test_the_pages_of_a_contract_that_changed_hands_name_the_company_they_mean(ward):
    sheet = accept(change(ward, partner_name=NEW, contract_number="新第1号").proposal)
    ward.travel(LATE)
    assert f"終了の案件を作成（{NEW}）" in Visitor(ward.clerk).open(ward.record.get_absolute_url()).response.text
    assert f"{sheet.subject}（{NEW}）" in text(ward.clerk, url_of("end_record", sheet))
    assert "令和8年4月1日からの記録" in text(ward.clerk, url_of("supervision", sheet))
    assert "特記事項の締結日が未登録" in text(ward.clerk, sheet.proposal.get_absolute_url())
    assert "証明書が未登録" in text(ward.clerk, ward.old.get_absolute_url())
    old_url, new_url = (url_of("record_contract", record) + "?stage=end" for record in (ward.record, sheet))
    assert old_url in links(ward.clerk, sheet.proposal)
    assert submit(ward.clerk, new_url, return_certificate_on="R8.4.2").status == 422
    submit(ward.clerk, new_url, return_certificate_on="R8.4.2", is_early=True)
    submit(ward.clerk, old_url, return_certificate_on="R8.4.2")
    assert not OutsourcingVersion.objects.filter(return_certificate_on__start="").exists()
    assert "証明書が未登録" not in text(ward.clerk, ward.old.get_absolute_url())


def test_a_forgotten_contract_is_one_task_and_asks_for_no_certificate(ward):
    ward.travel(LATE)
    assert [len(tasks(ward.clerk, code, LATE)) for code in ("renewals", "misfits")] == [1, 0]
    assert "証明書を登録" not in text(ward.clerk, ward.record.proposal.get_absolute_url())
    renewed(ward, ward.record)
    assert "証明書を登録" not in text(ward.clerk, ward.record.proposal.get_absolute_url())


def test_a_change_from_the_first_day_holds_when_the_head_approves_it_after_that_day(ward):
    sheet = change(ward, record=renewed(ward, ward.record), partner_name=NEW)
    steps.request_approval(sheet.proposal, actor=SYSTEM)
    ward.travel(LATE)
    settle(steps.approve_proposal(sheet.proposal, actor=SYSTEM, on=timezone.localdate()))
    assert OutsourcingVersion.objects.as_of(APRIL).get() == sheet


def test_a_waiting_renewal_renews_nothing_that_was_overtaken_meanwhile(ward):
    batch = renew(ward, ward.record)
    transfer = {"department": made.section("国保課"), "on": date(2026, 2, 2), "reason": "移管"}
    writes = {
        "an earlier change": lambda: accept(change(ward, MARCH, items="氏名").proposal),
        "a change of the same day": lambda: accept(change(ward, partner_name=NEW).proposal),
        "an end": lambda: accept(end(ward, ward.record, MARCH)),
        "a corrected day": lambda: correct(ward.record, period_to=PartialDate.of(MARCH)),
        "a transfer": lambda: transfer_activity(ward.activity, actor=person(Role.OFFICE), **transfer),
    }
    for name, write in writes.items():
        with rolled_back(name):
            write()
            with refused(DomainError):
                approve_as_shown(batch, actor=ward.head)
    correct(ward.record, responsible="正しい課長")
    approve_as_shown(batch, actor=ward.head)
    assert OutsourcingVersion.objects.as_of(APRIL).get().responsible == "正しい課長"
