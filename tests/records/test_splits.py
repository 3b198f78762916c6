"""After a 課 splits, what hangs on an activity is with the half that has the activity."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.history.write_context import SYSTEM, WriteContext
from nerima_core.organization import reassignment, rules
from nerima_core.organization.models import Assignment, OrganizationChange, Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.staff_moves.cancellations import cancel_change
from nerima_privacy.reports.holdings import holdings
from registry.activities.models import ActivityVersion, CollectingForm
from registry.activities.purpose_notices.services import edit_purpose_notice
from registry.activities.services import register_activity, request_activity_abolition
from registry.activities.transfers.responsible_departments import owners_after_splits_by_activity
from registry.activities.transfers.services import transfer_activity, undo_activity_transfer
from registry.activities.transfers.splits import follow_splits
from registry.file_register import duties
from registry.file_register.services.corrections import correct_personal_file
from registry.file_register.services.drafting import link_file_activity
from registry.file_register.services.steps import abolish_personal_file
from registry.filing.procedure import transitions
from registry.filing.procedure.corrections import undo_abolition
from registry.records import upgrading
from registry.records.contracts.yearly_contracts import marked_lines, open_batch
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.models import RenewalBatch
from registry.records.planning.registrations import unlinked_groups
from registry.records.planning.services.activity_transfers import follow_split
from registry.records.planning.services.linking import link_activity, sheet_key
from registry.records.proposals.services.drafting import edit_record
from registry.records.proposals.services.steps import approve_proposal, request_approval
from registry.records.register.services.amending import correct_record
from registry.records.register.services.record_ends import end_record
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING
from registry.records.states import Status
from tests.assessments.factories import work
from tests.file_register import factories as files
from tests.home.dashboards import groups
from tests.organization.factories import DepartmentFactory, person
from tests.records import contracts
from tests.records import factories as made
from tests.records.contracts import approve_as_shown
from tests.records.test_comments import signed_in
from tests.registry.factories import change_of, registered_activity, submitted_activity
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db
WHY = {"reason": "組織規則の改正による", "actor": SYSTEM}
NUMBER, SIBLING, OTHER, TODAY = "9004-06", "9004-07", "9004-08", timezone.localdate()
APRIL, AHEAD = fiscal_year.first_day(fiscal_year.of(TODAY)), TODAY + timedelta(days=30)


def build():
    seed_layouts(SYSTEM)
    old = DepartmentFactory(name="税務課")
    business, sibling, other = (registered_activity(old, number_as_printed=one) for one in (NUMBER, SIBLING, OTHER))
    file = files.counted(files.registered_file(old, activities=[business.activity]), "1,500人")
    files.published(file)
    both = made.draft(OUTSOURCING, department=old, activity_number=NUMBER, partner_name="別の相手方")
    made.add_sheet(both, OUTSOURCING, activity_number=SIBLING)
    use = made.submitted(OUT_OF_PURPOSE, providing_number=NUMBER, providing_department=old, period_to="令和30年3月31日")
    return SimpleNamespace(
        old=old,
        taker=person(Role.CLERK, old),
        neighbour=person(Role.CLERK, old),
        business=business,
        other=other,
        file=file,
        change=change_of(sibling),
        loose=files.registered_file(old, name="業務のないファイル"),
        common=files.registered_file(old, activities=[business.activity, other.activity], name="共用のファイル"),
        outsourcing=made.the_record(made.decided(OUTSOURCING, department=old, activity_number=NUMBER)),
        linkage=made.the_record(made.decided(LINKAGE, department=old, activity_number=NUMBER)),
        draft=made.draft(department=old, activity_number=NUMBER, partner_name="第三の相手方"),
        both=both,
        use=made.the_record(use),
        work=work(old, activity=business.activity),
    )


_rows, ward = shared(build)


def split(ward, on=APRIL):
    """`neighbour` and the activity `other` go to the second half, all else to the first."""
    activities, people = (reassignment.key_of(model, "department") for model in (ActivityVersion, Assignment))
    choices = {f"{activities}:{one.activity_id}": int(one == ward.other) for one in ActivityVersion.objects.all()}
    choices |= {f"{people}:{one.pk}": int(one.user == ward.neighbour) for one in Assignment.objects.all()}
    halves = [NewDepartment(name, ward.old.parent, f"{name}長") for name in ("課税課", "収納課")]
    return reorganize([ward.old], halves, on=on, choices=choices, **WHY)


def fresh(row):
    return type(row).objects.get(pk=row.pk)


def now(file):
    return file.file.versions.as_of(timezone.localdate()).get()


def powers(ward, user):
    asked = [
        ("revise_personal_file", now(ward.file)),
        ("rename_file_section", now(ward.file)),
        ("count_personal_file", ward.file.file),
        ("edit_activity", ward.change),
        ("end_record", ward.outsourcing),
        ("revise_record", ward.linkage),
        ("number_proposal", ward.linkage.proposal),
        ("edit_proposal", ward.draft),
        ("edit_proposal", ward.both),
        ("confirm_provision", ward.use),
        ("edit_assessed_work", ward.work),
    ]
    return {rules.may_on(fresh(user), action, row) for action, row in asked}


def totals():
    return [one.standing for one in holdings(fiscal_year.of(TODAY), TODAY) if one]


@pytest.mark.postgresql_sweep
def test_file_and_records_follow_their_activity_and_the_totals_stay(ward):
    before = totals()
    first, _ = split(ward)
    assert (powers(ward, ward.taker), powers(ward, ward.neighbour)) == ({True}, {False})
    assert totals() == before
    assert (now(ward.file).section_name, now(ward.file).valid_from) == (first.full_name, APRIL)
    judged = duties.with_facts(ward.file.file.versions.as_of(TODAY), TODAY).get()
    assert duties.judged(judged, day=TODAY)[1].kind == duties.DutyKind.CORRECT
    end = {"title": "終了", "ends_on": TODAY, "reason": "終了"}
    with pytest.raises(rules.NotPermitted):
        end_record(ward.outsourcing, actor=fresh(ward.neighbour), **end)
    assert end_record(ward.outsourcing, actor=fresh(ward.taker), **end).department == first
    with nothing_written():
        follow_splits(TODAY)


def test_following_an_activity_takes_no_query_for_each_other_sheet_of_its_proposals(ward, django_assert_num_queries):
    proposal = made.draft(OUTSOURCING, department=ward.old, activity_number=OTHER)
    made.add_sheet(proposal, OUTSOURCING, activity_number=SIBLING)
    write = WriteContext(SYSTEM, "reorganize", WHY["reason"])
    with CaptureQueriesContext(connection) as with_two_sheets:
        follow_split(ward.other.activity_id, {}, write)
    made.add_sheet(proposal, OUTSOURCING, activity_number=SIBLING, partner_name="三つ目の相手方")
    with django_assert_num_queries(len(with_two_sheets)):
        follow_split(ward.other.activity_id, {}, write)


def test_the_halves_of_all_activities_of_a_proposal_are_read_at_once(ward, django_assert_num_queries):
    decided = []
    for number in (SIBLING, OTHER):
        proposal = made.draft(OUTSOURCING, department=ward.old, activity_number=NUMBER, partner_name=number)
        made.add_sheet(proposal, OUTSOURCING, activity_number=number, partner_name=number)
        filed = approve_proposal(request_approval(fresh(proposal), actor=SYSTEM), actor=SYSTEM, on=made.SUBMITTED_ON)
        decided.append(made.carry_on(filed, Status.DECIDED))
    first, second = split(ward)
    one, other = ward.business.activity_id, ward.other.activity_id
    with django_assert_num_queries(2):
        found = owners_after_splits_by_activity([one, other])
    assert found == {one: {ward.old.pk: first.pk}, other: {ward.old.pk: second.pk}}
    assert [fresh(proposal).transferred_to for proposal in decided] == [first, None]


def test_only_files_that_no_half_has_alone_are_asked_about(ward):
    split(ward)
    for user in (ward.taker, ward.neighbour):
        (group,) = groups(fresh(user), only="file_duties")
        assert {task.title for task in group.rows} == {ward.loose.name, ward.common.name}
    assert not groups(fresh(ward.neighbour), only="files_at_the_office")


@pytest.mark.postgresql_sweep
def test_a_coming_split_moves_nothing_until_the_first_request_of_its_day(ward, monkeypatch):
    split(ward, AHEAD)
    assert powers(ward, ward.neighbour) == {True}
    cancel_change(OrganizationChange.objects.get(), **WHY)
    split(ward, AHEAD)
    then = timezone.now() + timedelta(days=32)
    monkeypatch.setattr(timezone, "now", lambda: then)
    signed_in(ward.neighbour).get(reverse("home"))
    assert (powers(ward, ward.taker), powers(ward, ward.neighbour)) == ({True}, {False})
    assert now(ward.file).valid_from == AHEAD


@pytest.mark.postgresql_sweep
def test_an_upgrade_follows_the_splits_of_an_earlier_release(ward, monkeypatch):
    with monkeypatch.context() as earlier:
        earlier.setattr("nerima_core.organization.reorganizing.work_moved.send", lambda *args, **kwargs: None)
        split(ward)
    assert powers(ward, ward.neighbour) == {True}
    upgrading.after_migrate("default")
    assert (powers(ward, ward.taker), powers(ward, ward.neighbour)) == ({True}, {False})


def test_a_transfer_to_the_other_half_and_its_undo_take_the_records_along(ward):
    _, second = split(ward)
    version = ward.business.activity.versions.as_of(TODAY).get()
    transfer = transfer_activity(version, department=second, on=TODAY, **WHY)
    assert (fresh(ward.outsourcing).owner, now(ward.file).department) == (second, second)
    undo_activity_transfer(transfer, **WHY)
    assert (powers(ward, ward.taker), powers(ward, ward.neighbour)) == ({True}, {False})
    assert now(ward.common).department == ward.old


def test_what_came_by_a_transfer_goes_to_the_half_too(ward):
    giver = DepartmentFactory(name="国保課")
    version = registered_activity(giver, number_as_printed="9005-01")
    record = made.the_record(made.decided(department=giver, activity_number="9005-01"))
    transfer_activity(version, department=ward.old, on=APRIL - timedelta(days=5), **WHY)
    first, _ = split(ward)
    assert fresh(record).owner == first


def test_an_activity_that_is_registered_after_the_split_takes_its_file_along(ward):
    version = submitted_activity(ward.old, number_as_printed="9005-02")
    file = files.registered_file(ward.old, name="新しいファイル")
    correct_personal_file(file, values={}, activities=[version.activity], lock=file.lock, **WHY)
    _, second = split(ward)
    register_activity(version, on=TODAY, actor=SYSTEM, heir=second)
    assert now(file).department == second


@pytest.mark.parametrize("way", ["link", "correction", "revival"])
def test_a_file_that_gets_its_activity_after_the_split_follows_at_once(ward, way):
    activity = ward.business.activity
    if way == "revival":
        link_file_activity(ward.loose, activity=activity, actor=SYSTEM)
        abolish_personal_file(ward.loose, on=APRIL - timedelta(days=5), **WHY)
    first, _ = split(ward)
    if way == "link":
        link_file_activity(ward.loose, activity=activity, actor=SYSTEM)
    elif way == "correction":
        correct_personal_file(ward.loose, values={}, activities=[activity], lock=ward.loose.lock, **WHY)
    else:
        undo_abolition(ward.loose, **WHY)
    assert (now(ward.loose).department, now(ward.loose).activities) == (first, [activity])


def test_the_half_that_ends_its_activity_leaves_a_common_file_to_the_other(ward):
    _, second = split(ward)
    version = ward.business.activity.versions.as_of(TODAY).get()
    request = request_activity_abolition(version, on=TODAY, reason="終了", actor=fresh(ward.taker))
    transitions.register(transitions.approve(request, actor=SYSTEM), on=TODAY, actor=SYSTEM, publish=True)
    left = now(ward.common)
    assert (left.department, left.section_name, left.activities) == (second, second.full_name, [ward.other.activity])


def test_the_other_half_does_not_reach_a_notice_through_the_version_before_the_split(ward):
    form = CollectingForm(version=ward.business, name="申告書").save_as(SYSTEM, action="edit_collecting_forms")
    split(ward)
    notice = {"purpose_notice": "課税のため", "notice_exception": "", "lock": form.lock}
    with pytest.raises(rules.NotPermitted):
        edit_purpose_notice(form, actor=fresh(ward.neighbour), **notice)
    edit_purpose_notice(form, actor=fresh(ward.taker), **notice)
    assert CollectingForm.objects.filter(purpose_notice="課税のため").count() == 2


@pytest.mark.parametrize("way", ["link", "correction", "edit"])
def test_a_sheet_that_gets_its_activity_after_the_split_follows_at_once(ward, way):
    filed = made.decided if way == "correction" else made.draft
    loose = {"activity_number": "", "activity_name": ward.business.name, "partner_name": "第四の相手方"}
    sheet = made.the_record(filed(LINKAGE, department=ward.old, **loose))
    first, _ = split(ward)
    sheet, taker, values = fresh(sheet), fresh(ward.taker), {"activity_number": NUMBER}
    if way == "link":
        sheet.proposal.store_as(SYSTEM, action="start_registration", new_activity=ward.business.activity)
        (group,) = unlinked_groups(sheet.proposal, [sheet], taker)
        link_activity(sheet.proposal, sheet=sheet_key(group), activity=str(ward.business.activity_id), actor=taker)
    elif way == "correction":
        correct_record(sheet, values=values, lock=sheet.lock, reason="記入漏れ", actor=person(Role.OFFICE))
    else:
        slip = edit_record(sheet, values={"activity_number": OTHER}, lock=sheet.lock, actor=taker)
        assert edit_record(slip, values=values, lock=slip.lock, actor=taker).lock == fresh(sheet).lock
    assert fresh(sheet).owner == first


@pytest.mark.parametrize("has_loose", [False, True])
def test_each_half_goes_on_with_its_own_lines_of_an_open_renewal(ward, has_loose):
    its = [(ward.business, NUMBER), (ward.other, OTHER), (ward.business, NUMBER)]
    one, other, third = (
        contracts.contract(ward.old, f"委託{at}", business=ActivityReference(version.activity_id, version.name, number))
        for at, (version, number) in enumerate(its)
    )
    if has_loose:
        contracts.contract(ward.old, "業務のない委託")
    contracts.requested(ward.old, ward.taker)
    halves = split(ward)
    batches = [open_batch(half, TODAY) for half in halves]
    assert [{line.record for line in marked_lines(batch)} for batch in batches] == [{one, third}, {other}]
    assert RenewalBatch.objects.filter(status="awaiting_head", department=ward.old).count() == has_loose
    heads = [fresh(person(Role.HEAD, half)) for half in halves]
    assert [rules.may_on(head, "return_renewal", batches[0]) for head in heads] == [True, False]
    with nothing_written():
        follow_splits(TODAY)
    for head, batch in zip(heads, batches, strict=True):
        assert all(line.proposal for line in marked_lines(approve_as_shown(batch, actor=head)))
