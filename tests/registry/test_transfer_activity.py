"""業務の移管: one business goes to another 課 with what hangs on it, and comes back when that is undone."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import connections
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common.wareki import format_date
from nerima_core.exchange import batches
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import housekeeping
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_privacy.reports.holdings import holdings
from registry.activities import services, statistics
from registry.activities.models import ActivityTransfer
from registry.activities.services import abolish_activity, register_activity
from registry.activities.transfers.services import NotTransferable, transfer_activity, undo_activity_transfer
from registry.file_register.services.steps import abolish_personal_file
from registry.filing.procedure.corrections import correct_abolition, undo_abolition, undo_registration
from registry.filing.procedure.undo_effects import UndoBlocked
from registry.records.papers.packet import record_parts
from registry.records.register.services.amending import revise_record
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING
from registry.records.sheets.registration import BATCHES
from tests.assessments.factories import work
from tests.file_register import factories as file_factories
from tests.organization.factories import DepartmentFactory, DivisionFactory, OrganFactory, person
from tests.printing.papers import text_of
from tests.records import factories as records
from tests.registry.factories import STARTS, change_of, registered_activity, submitted_change_of
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
WHY = {"reason": "事務の移管のため", "actor": SYSTEM}
NUMBER, OTHER, PAST, TODAY = "9004-06", "9004-07", date(2024, 4, 1), timezone.localdate()
SOON, AHEAD, LATER = (TODAY + timedelta(days=days) for days in (10, 30, 60))


def build():
    seed_layouts(SYSTEM)
    old = DepartmentFactory(name="収納課")
    new = DepartmentFactory(
        name="学務課", parent=DivisionFactory(name="教育部", parent=OrganFactory(name="教育委員会"))
    )
    business = registered_activity(old, number_as_printed=NUMBER)
    other = registered_activity(old, number_as_printed=OTHER, name="残る業務")
    file = file_factories.counted(file_factories.registered_file(old, activities=[business.activity]), "1,500人")
    file_factories.published(file)
    mixed = records.draft(OUTSOURCING, department=old, activity_number=NUMBER)
    records.add_sheet(mixed, OUTSOURCING, activity_number=OTHER)
    use = records.submitted(
        OUT_OF_PURPOSE, providing_number=NUMBER, providing_department=old, period_to="令和30年3月31日"
    )
    return SimpleNamespace(
        old=old,
        new=new,
        giver=person(Role.CLERK, old),
        taker=person(Role.CLERK, new),
        office=person(Role.OFFICE),
        business=business,
        file=file,
        shared_file=file_factories.registered_file(old, activities=[business.activity, other.activity], name="共用"),
        record=records.the_record(records.decided(department=old, activity_number=NUMBER)),
        draft=records.draft(department=old, activity_number=NUMBER, partner_name="別の相手方"),
        mixed=mixed,
        use=records.the_record(use),
        work=work(old, activity=business.activity),
    )


_rows, ward = shared(build)
TABLES = {
    "registry.ActivityVersion": ["department", "responsible", "valid_from", "valid_to"],
    "file_register.PersonalFileVersion": ["department", "section_name", "replaces", "valid_from", "valid_to"],
    "file_register.PublishedState": ["version"],
    "records.Proposal": ["department"],
    "records.LinkageVersion": ["transferred_to", "department_name", "responsible"],
    "records.OutsourcingVersion": ["transferred_to", "department_name"],
    "records.OutOfPurposeUseVersion": ["providing_department", "providing_department_name"],
    "assessments.WorkDepartment": ["department", "name", "is_removed"],
}


def state():
    """All that a transfer writes, but versions that never had force."""
    rows = {label: apps.get_model(label).objects.order_by("pk") for label in TABLES}
    kept = {label: one.exclude(status="withdrawn") if "Version" in label else one for label, one in rows.items()}
    return {label: list(one.values_list("pk", *TABLES[label])) for label, one in kept.items()}


def course(ward):
    rows = ward.business.activity.versions.exclude(valid_from=None).order_by("valid_from")
    return [(row.department.name, row.responsible, row.valid_from, row.valid_to) for row in rows]


def transfer(ward, on=PAST, to=None):
    return transfer_activity(ward.business, department=to or ward.new, on=on, **WHY)


def powers(ward, user):
    asked = [
        ("revise_activity", ward.business.activity.versions.as_of(timezone.localdate()).get()),
        ("revise_personal_file", ward.file.file.versions.as_of(timezone.localdate()).get()),
        ("revise_record", ward.record),
        ("edit_proposal", ward.draft),
        ("confirm_provision", ward.use),
        ("edit_assessed_work", ward.work),
    ]
    return {rules.may_on(user, action, row) for action, row in asked}


@pytest.mark.postgresql_sweep
def test_the_new_department_has_all_that_hangs_on_the_business_and_the_old_one_what_it_shares(ward):
    transfer(ward)
    assert course(ward)[1:] == [("学務課", "学務課長", PAST, None)]
    assert (powers(ward, ward.taker), powers(ward, ward.giver)) == ({True}, {False})
    assert ward.file.file.versions.as_of(TODAY).get().organ_name.endswith("教育委員会")
    assert ward.file.file.public_entries.get().version == ward.file
    assert ward.shared_file.file.versions.get().department == ward.old
    assert records.the_record(ward.draft).department_name == "教育部　学務課"
    assert records.the_record(ward.record.proposal).department_name == ward.record.department_name
    assert rules.may_on(ward.giver, "edit_record", ward.mixed.records()[0])
    assert [one.owner for one in records.carry_on(ward.mixed, "decided").records()] == [ward.new, ward.old]
    assert all(user.notices.filter(text__contains="移管されました").count() == 1 for user in (ward.giver, ward.taker))


def test_it_counts_as_no_change_and_as_a_move_between_organs(ward):
    transfer(ward)
    status = statistics.registration_status(2024)
    assert (status.balanced, status.total.changed, [move.count for move in status.moves]) == (True, 0, [1])
    assert [(one.new, one.changed, one.ended) for one in holdings(2024, date(2025, 3, 31))[:2]] == [(0, 0, 0)] * 2


@pytest.mark.postgresql_sweep
def test_an_undo_restores_every_row_whatever_the_day(ward):
    change_of(ward.business)
    file_factories.change_of(ward.file)
    before = state()
    for on in (STARTS, PAST, TODAY, AHEAD):
        with rolled_back(on):
            moved = transfer(ward, on)
            assert state() != before
            assert transfer(ward, on) == moved
            undo_activity_transfer(moved, **WHY)
            assert state() == before
            assert all("取り消されました" in user.notices.first().text for user in (ward.giver, ward.taker))
            with refused(UndoBlocked, "既に取り消されています"):
                undo_activity_transfer(moved, **WHY)


def test_a_transfer_ahead_leaves_all_with_the_old_department_until_the_worker_completes_it(ward, monkeypatch):
    transfer(ward, AHEAD)
    services.register_activity(submitted_change_of(ward.business, name="新しい名称"), on=SOON, actor=SYSTEM)
    housekeeping.tidy(timezone.now())
    assert (powers(ward, ward.giver), course(ward)[-1]) == ({True}, ("学務課", "学務課長", AHEAD, None))
    then = timezone.now() + (AHEAD - TODAY)
    monkeypatch.setattr(timezone, "now", lambda: then)
    housekeeping.tidy(then)
    assert powers(ward, ward.taker) == {True}


@pytest.mark.postgresql_sweep
def test_without_a_worker_the_first_request_that_can_write_completes_it(ward, sign_in, monkeypatch):
    moved = transfer(ward, AHEAD)
    then = timezone.now() + (LATER - TODAY)
    monkeypatch.setattr(timezone, "now", lambda: then)
    taker, page = sign_in(ward.taker), reverse("end_record", args=[LINKAGE, ward.record.pk])
    with monkeypatch.context() as standby:
        standby.setattr(type(connections["default"]), "is_read_only", True)
        assert taker.get(page).status_code == 403
    response = taker.get(page)
    assert (response.status_code, sign_in(ward.giver).get(page).status_code) == (200, 403)
    assert [(one.action, one.request_id) for one in moved.history.exclude(completed_on=None)] == [
        ("complete_activity_transfer", "")
    ]


def test_a_file_that_was_abolished_before_the_day_follows_when_it_lasts_again(ward):
    for revive in (
        lambda: undo_abolition(ward.file, **WHY),
        lambda: correct_abolition(ward.file, on=LATER, abolition_reason="終了", **WHY),
    ):
        with rolled_back():
            abolish_personal_file(ward.file, on=PAST, **WHY)
            moved = transfer(ward, TODAY)
            last = revive()
            assert (last.department, last.valid_from, last.replaces.department) == (ward.new, TODAY, ward.old)
            assert ward.taker.notices.filter(text__contains="の所管になりました").count() == 1
            undo_activity_transfer(moved, **WHY)
            assert ward.file.file.versions.as_of(TODAY).get() == ward.file


def test_a_transfer_ahead_lapses_with_an_abolition_and_returns_with_its_undo(ward):
    transfer(ward, AHEAD)
    before = course(ward)
    services.abolish_activity(ward.business, on=SOON, **WHY)
    assert not ActivityTransfer.objects.due(LATER)
    undo_abolition(ward.business, **WHY)
    assert (course(ward), ActivityTransfer.objects.due(LATER).count()) == (before, 1)


def test_it_follows_the_reorganisations_of_both_departments(ward):
    for one, name, on in [(ward.old, "納税課", AHEAD), (ward.new, "就学課", LATER)]:
        reorganize([one], [NewDepartment(name, one.parent)], on=on, **WHY)
    before = course(ward)
    for on in (PAST, AHEAD):
        with rolled_back(on):
            moved = transfer(ward, on)
            assert [row[0] for row in course(ward)[-2:]] == ["学務課", "就学課"]
            undo_activity_transfer(moved, **WHY)
            assert course(ward) == before


def test_transfers_are_undone_newest_first(ward):
    before, first = state(), transfer(ward)
    back = transfer(ward, TODAY, ward.old)
    assert powers(ward, ward.giver) == {True}
    with refused(UndoBlocked, "新しい移管から"):
        undo_activity_transfer(first, **WHY)
    undo_activity_transfer(back, **WHY)
    undo_activity_transfer(first, **WHY)
    assert state() == before


def test_it_is_not_undone_once_the_new_department_has_gone_on(ward):
    moved = transfer(ward)
    for words, go_on in [
        (
            "変更の案件",
            lambda: revise_record(ward.record, title="変更の案件", reason="変更", actor=ward.taker, starts_on=None),
        ),
        ("変更されています", lambda: records.carry_on(ward.draft, "accepted")),
        ("変更されています", lambda: abolish_personal_file(ward.file.replaced_by.get(), on=TODAY, **WHY)),
    ]:
        with rolled_back(words):
            go_on()
            with refused(UndoBlocked, words):
                undo_activity_transfer(moved, **WHY)


def test_a_day_or_a_department_that_does_not_fit_is_refused(ward):
    late = DepartmentFactory(name="新設課", valid_from=LATER)
    for on, to, words in [
        (date(2020, 1, 1), ward.new, "効力がありません"),
        (PAST, ward.old, "所管課と同じ"),
        (PAST, late, "存在する課"),
        (PAST, ward.new.parent, "存在する課"),
    ]:
        with refused(ValidationError, words):
            transfer(ward, on, to)
    transfer(ward, AHEAD)
    with refused(NotTransferable, "移管が登録されています"):
        transfer(ward, LATER, late)


def test_the_office_transfers_completes_and_undoes_from_the_page(ward, sign_in, monkeypatch, settings):
    settings.MIDDLEWARE = [
        name for name in settings.MIDDLEWARE if "RegistryMiddleware" not in name
    ]  # as after a refusal
    office, page = sign_in(ward.office), reverse("view_activity", args=[ward.business.activity_id])
    url = reverse("transfer_activity", args=[ward.business.pk])
    assert url in office.get(page).text
    assert sign_in(ward.giver).get(url).status_code == 403
    assert "元の課に残るもの：「共用」" in office.get(url).text
    assert office.post(url, {"department": ward.new.pk, "on": AHEAD.isoformat(), "reason": "移管"}).status_code == 303
    then = timezone.now() + (AHEAD - TODAY)
    monkeypatch.setattr(timezone, "now", lambda: then)
    office, args = sign_in(ward.office), [ward.business.activity_id, ActivityTransfer.objects.get().pk]
    complete, undo = (reverse(f"{verb}_activity_transfer", args=args) for verb in ("complete", "undo"))
    assert complete in office.get(page).text
    assert office.post(complete).status_code == 303
    assert "移管後の所管課" in sign_in(ward.taker).get(ward.record.get_absolute_url()).text
    assert undo in office.get(page).text
    assert (office.get(undo).status_code, office.post(undo, {"reason": "誤り"}).status_code) == (200, 303)
    assert "業務の移管の取消し" in office.get(reverse("activity_history", args=args[:1])).text


def test_a_change_whose_registration_is_undone_returns_to_the_department_that_submitted_it(ward):
    transfer(ward)
    change = submitted_change_of(ward.business.activity.versions.as_of(TODAY).get(), purpose="別の目的")
    transfer_day = transfer(ward, AHEAD, to=ward.old).on
    change = register_activity(change, on=transfer_day, actor=SYSTEM)
    assert change.department == ward.old
    change = undo_registration(change, **WHY)
    assert (change.department, change.responsible) == (ward.new, ward.new.head_title)


def test_an_abolition_is_corrected_to_a_day_before_a_coming_transfer(ward):
    transfer(ward, AHEAD)
    last = abolish_activity(ward.business, on=LATER, **WHY)
    correct_abolition(last, on=SOON, abolition_reason="終了", **WHY)
    assert [(name, end) for name, _, _, end in course(ward)] == [("収納課", SOON)]


def test_a_change_that_the_new_department_has_begun_returns_with_the_undo(ward):
    coming = transfer(ward, AHEAD)
    change = submitted_change_of(ward.business.activity.versions.as_of(AHEAD).get(), purpose="別の目的")
    assert change.department == ward.new
    undo_activity_transfer(coming, **WHY)
    change.refresh_from_db()
    assert (change.department, change.responsible) == (ward.old, ward.business.responsible)


def test_a_later_version_gets_its_own_responsible_back(ward):
    register_activity(submitted_change_of(ward.business, responsible="担当課長"), on=LATER, actor=SYSTEM)
    before = course(ward)
    undo_activity_transfer(transfer(ward, AHEAD), **WHY)
    assert course(ward) == before


def test_a_printed_record_names_the_new_department_above_its_cells_but_not_in_a_packet(ward, client):
    transfer(ward, TODAY)
    client.force_login(ward.office)
    printed = "".join(text_of(client.get(reverse("print_record", args=[LINKAGE, ward.record.pk])).content).split())
    assert f"移管後の所管課：教育部学務課（{format_date(TODAY)}現在）" in printed
    assert "収納課" in printed
    batch = BATCHES[LINKAGE.code]
    rows = batch.rows(ward.office, [ward.record.pk])
    for day, is_moved in ((TODAY, True), (TODAY - timedelta(days=1), False)):
        (sheet,) = batches.prepare(batch, rows, today=TODAY, as_of=day)
        assert ("移管後" in sheet.entry.fragment) == is_moved
    (part,) = record_parts(rows, TODAY, allow_missing=False)
    assert "学務課" not in text_of(part.pdf)


def test_a_printed_use_names_the_department_that_provides_after_a_transfer(ward, client):
    records.carry_on(ward.use.proposal, "reported")
    transfer(ward, TODAY)
    client.force_login(ward.office)
    printed = "".join(text_of(client.get(reverse("print_record", args=[OUT_OF_PURPOSE, ward.use.pk])).content).split())
    assert "移管後の提供する課：教育部学務課" in printed


def test_the_page_of_a_file_announces_a_transfer_and_shows_the_new_names_from_its_day(ward, client):
    transfer(ward, AHEAD)
    client.force_login(ward.office)
    notice = f"{format_date(AHEAD)}から、所管課が教育部 学務課に変わります。"
    for day, is_moved in ((TODAY, False), (AHEAD, True)):
        page = client.get(reverse("view_personalfile", args=[ward.file.file_id]), {"as_of": day}).text
        assert notice in page
        sheet = html.fromstring(page).xpath("string(//*[@aria-label='様式'])")
        assert ("学務課" in sheet, "学校教育支援センター" in sheet) == (is_moved, not is_moved)
    assert notice not in client.get(reverse("view_personalfile", args=[ward.shared_file.file_id])).text


def test_a_closed_proposal_still_names_the_department_that_filed_it(ward, client):
    transfer(ward)
    client.force_login(ward.office)
    page = html.fromstring(client.get(ward.record.proposal.get_absolute_url()).text)
    assert ward.old.full_name in page.xpath("string(//ol[@class='crumb'])")
    listed = html.fromstring(client.get(reverse("proposal_list")).text).text_content()
    assert f"学務課移管前：{ward.old.full_name}" in listed


def test_the_page_of_a_change_says_who_enters_a_transfer(ward, client):
    client.force_login(ward.giver)
    page = client.get(reverse("revise_activity", args=[ward.business.pk])).text
    assert "他の課への移管は、情報公開課が行います。" in page
