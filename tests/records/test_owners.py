"""Whose a record, a proposal or a consent is after its activity has moved, whatever state it was in on that day."""

import csv
from collections import Counter
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone
from lxml import html

from incidents.cases.forms.registered import registered_fields
from incidents.cases.links import linked
from incidents.models import Incident
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import Department, Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from registry.activities.models import ActivityVersion
from registry.activities.services import abolish_activity, register_activity, revise_activity
from registry.activities.signals import activity_moved
from registry.activities.transfers.services import complete_due_transfers, transfer_activity, undo_activity_transfer
from registry.file_register.services.steps import abolish_personal_file, revise_personal_file
from registry.filing.procedure.corrections import correct_abolition, undo_abolition
from registry.records import upgrading
from registry.records.contracts.services import renewals
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.models import Proposal
from registry.records.models.record_versions import OWNER
from registry.records.proposals.services import steps, undoing
from registry.records.register import hits
from registry.records.register.services import amending, record_ends
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING
from registry.records.states import Route
from tests.file_register.factories import registered_file
from tests.home.dashboards import groups
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.contracts import LAST, NEXT, TODAY, approve_as_shown, contract, requested
from tests.records.factories import section, the_record
from tests.records.test_comments import signed_in
from tests.registry.factories import registered_activity, submitted_activity
from tests.reverses.running import clock
from tests.wards import shared
from tests.writes import nothing_written, refused, rolled_back

pytestmark = pytest.mark.django_db
NUMBER, REASON = "9004-06", "見本の理由"
DAY = timedelta(days=1)
WHY = {"reason": REASON, "actor": SYSTEM}


def build():
    old, new = section("収納課"), section("税務課")
    version = registered_activity(old, number_as_printed=NUMBER)
    business = ActivityReference(version.activity_id, version.name, NUMBER)
    giver, record = person(Role.CLERK, old), the_record(made.migrated(department=old, business=business))
    end = record_ends.end_record(record, title="終了", ends_on=TODAY - timedelta(days=10), reason=REASON, actor=giver)
    return SimpleNamespace(
        old=old,
        new=new,
        version=version,
        business=business,
        giver=giver,
        taker=person(Role.CLERK, new),
        office=person(Role.OFFICE),
        ended=record,
        end=made.accepted_under_the_act(end, Route.NOTIFICATION),
    )


_rows, ward = shared(build)


def fresh(row):
    return type(row).objects.get(pk=row.pk)


def move(ward, to=None, on=TODAY):
    return transfer_activity(ward.version, department=to or ward.new, on=on, **WHY)


def who_may(ward, action, row):
    return [name for name in ("giver", "taker") if rules.may_on(fresh(getattr(ward, name)), action, row)]


def told(user, words):
    return [notice.url for notice in user.notices.filter(text__contains=words)]


def owner(record):
    """As the row, the lists' expression and the permission filter all say."""
    record, rows = fresh(record), type(record).objects.filter(pk=record.pk)
    assert rows.filter(record.owned_by([record.owner.pk])).values_list(OWNER, flat=True).get() == record.owner.pk
    return record.owner


def test_the_contract_that_an_undone_renewal_revives_is_the_new_departments(ward, monkeypatch):
    earlier, head = contract(ward.old, "移管する委託", business=ward.business), person(Role.HEAD, ward.old)
    staying = contract(ward.old, "業務のない委託")
    batch = approve_as_shown(requested(ward.old, ward.giver), actor=head)
    move(ward, on=NEXT)
    assert who_may(ward, "end_record", earlier) == ["giver"]
    then = timezone.now() + (NEXT - TODAY) + timedelta(days=9)
    monkeypatch.setattr(timezone, "now", lambda: then)
    complete_due_transfers(timezone.localdate())
    renewals.undo_renewal(batch, reason=REASON, actor=fresh(head))

    assert (owner(earlier), owner(staying)) == (ward.new, ward.old)
    assert told(ward.taker, "前の内容に戻りました") == [earlier.get_absolute_url()]
    for user in (ward.taker, ward.giver):
        (group,) = groups(fresh(user), only="renewals")
        assert [(task.day, "外部委託1件" in task.detail) for task in group.rows] == [(LAST, True)]
    page = reverse("end_record", args=[OUTSOURCING, earlier.pk])
    assert [signed_in(user).get(page).status_code for user in (ward.taker, ward.giver)] == [200, 403]


@pytest.mark.usefixtures("layouts")
def test_the_record_whose_end_is_undone_is_the_new_departments_and_so_is_the_end(ward):
    move(ward)
    undoing.undo_acceptance(ward.end, reason=REASON, actor=ward.office)
    assert (fresh(ward.ended).in_force(TODAY), owner(ward.ended)) == (True, ward.new)
    assert [len(told(user, "受理が取り消されました")) for user in (ward.giver, ward.taker)] == [0, 1]
    assert who_may(ward, "withdraw_proposal", ward.end) == ["taker"]
    steps.withdraw_proposal(ward.end, reason=REASON, actor=ward.taker)
    for action in ("revise_record", "end_record"):
        page = reverse(action, args=[LINKAGE, ward.ended.pk])
        assert [signed_in(user).get(page).status_code for user in (ward.taker, ward.giver)] == [200, 403]


@pytest.mark.usefixtures("layouts")
def test_a_closed_proposal_is_the_new_departments_and_stays_in_sight_of_the_one_that_filed_it(ward):
    move(ward)
    assert (fresh(ward.end).department, owner(the_record(ward.end))) == (ward.old, ward.new)
    assert who_may(ward, "number_proposal", ward.end) == ["taker"]
    ask = reverse("ask_inquiry", args=[ward.end.pk])
    for user in (ward.giver, ward.taker):
        client = signed_in(user)
        page = client.get(ward.end.get_absolute_url()).text
        assert ("移管後の所管課" in page, ask in page) == (True, user == ward.taker)
        assert client.get(the_record(ward.end).get_absolute_url()).status_code == 200
    listed = client.get(reverse("proposal_list")).context["rows"]
    assert {row.owner for row in listed} == {ward.new}


def test_what_was_withdrawn_goes_on_with_the_new_department_and_the_new_provider(ward):
    draft = made.draft(department=ward.old, activity_number=NUMBER, partner_name="別の相手方")
    use = made.withdrawn(OUT_OF_PURPOSE, providing_number=NUMBER, providing_department=ward.old)
    steps.withdraw_proposal(draft, reason=REASON, actor=ward.giver)
    move(ward)
    assert who_may(ward, "undo_withdrawal", draft) == ["taker"]
    assert undoing.undo_withdrawal(draft, reason=REASON, actor=ward.taker).department == ward.new
    undoing.undo_withdrawal(use, reason=REASON, actor=ward.office)
    assert who_may(ward, "confirm_provision", the_record(use)) == ["taker"]


@pytest.mark.postgresql_sweep
def test_an_undone_transfer_gives_back_what_was_revived_or_given_up_meanwhile(ward):
    use = made.withdrawn(OUT_OF_PURPOSE, providing_number=NUMBER, providing_department=ward.old)
    lasting = the_record(made.migrated(department=ward.old, business=ward.business, partner_name="別の相手方"))
    transfer = move(ward)
    undoing.undo_acceptance(ward.end, reason=REASON, actor=ward.office)
    change = amending.revise_record(lasting, title="変更", reason=REASON, actor=ward.taker, starts_on=None)
    steps.withdraw_proposal(change, reason=REASON, actor=ward.taker)
    undo_activity_transfer(transfer, **WHY)
    assert {owner(ward.ended), fresh(ward.end).owner, fresh(change).owner} == {ward.old}
    assert the_record(use).providing_department == ward.old


def test_a_department_that_never_had_the_activity_keeps_what_it_has_filed(ward):
    others = dict.fromkeys((section("学務課"), ward.new))
    for one in others:
        others[one] = the_record(made.decided(department=one, activity_number=NUMBER, partner_name=one.name))
    transfer = move(ward)
    assert [owner(record) for record in others.values()] == list(others)
    undo_activity_transfer(transfer, **WHY)
    assert [owner(record) for record in others.values()] == list(others)


def test_it_follows_through_a_renaming_and_further_transfers(ward):
    week = timedelta(days=7)
    (renamed,) = reorganize([ward.old], [NewDepartment("納税課", ward.old.parent)], on=TODAY - 2 * week, **WHY)
    move(ward, on=TODAY - week)
    onward = move(ward, third := section("学務課"))
    assert (owner(ward.ended), fresh(ward.end).owner) == (third, third)
    undo_activity_transfer(onward, **WHY)
    assert owner(ward.ended) == ward.new
    move(ward, renamed)
    assert who_may(ward, "number_proposal", ward.end) == ["giver"]


def test_what_the_old_department_files_or_is_migrated_under_it_later_is_the_new_departments(ward):
    move(ward)
    late = made.decided(department=ward.old, activity_number=NUMBER, partner_name="別の相手方")
    assert owner(the_record(late)) == ward.new
    migrated = made.migrated(OUTSOURCING, department=ward.old, business=ward.business, subject="見本の委託")
    assert (owner(the_record(migrated)), who_may(ward, "complete_record", migrated)) == (ward.new, ["taker"])


@pytest.mark.postgresql_sweep
def test_an_upgrade_brings_along_what_an_earlier_release_left_behind(ward, monkeypatch):
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(activity_moved, "send", lambda *args, **kwargs: [])
        move(ward)
    undoing.undo_acceptance(ward.end, reason=REASON, actor=ward.office)
    assert owner(ward.ended) == ward.old
    upgrading.after_migrate("default")
    assert (owner(ward.ended), Proposal.objects.get(pk=ward.end.pk).department) == (ward.new, ward.new)
    with nothing_written():
        upgrading.after_migrate("default")


@pytest.mark.parametrize("is_undone", [True, False])
def test_a_transfer_that_an_abolition_held_back_takes_effect_with_its_undo_or_correction(ward, monkeypatch, is_undone):
    record = the_record(made.migrated(OUTSOURCING, department=ward.old, business=ward.business))
    move(ward, on=TODAY + DAY)
    abolish_activity(fresh(ward.version), on=TODAY, **WHY)
    now = timezone.now
    monkeypatch.setattr(timezone, "now", lambda: now() + 2 * DAY)
    if is_undone:
        undo_abolition(ward.version, **WHY)
    else:
        correct_abolition(ward.version, on=TODAY + 9 * DAY, abolition_reason=REASON, **WHY)
        with refused(ValidationError, "先に移管を取り消して"):
            correct_abolition(ward.version, on=TODAY, abolition_reason=REASON, **WHY)
    assert who_may(ward, "end_record", fresh(record)) == ["taker"]


def test_a_change_that_a_coming_successor_has_begun_goes_with_a_transfer_and_comes_back(ward):
    heir = section("納税課")
    reorganize([ward.old], [heir], on=TODAY + 40 * DAY, **WHY)
    change = revise_activity(
        ActivityVersion.objects.get(department=heir), reason=REASON, actor=person(Role.CLERK, heir)
    )
    transfer = move(ward)
    assert fresh(change).department == ward.new
    undo_activity_transfer(transfer, **WHY)
    assert fresh(change).department == heir


def test_a_files_abolition_is_corrected_past_a_transfer_and_back_which_can_still_be_undone(ward):
    version = registered_file(ward.old, activities=[ward.version.activity])
    abolish_personal_file(version, on=TODAY - DAY, **WHY)
    transfer = move(ward)
    moved = correct_abolition(version, on=TODAY + DAY, abolition_reason=REASON, **WHY)
    with rolled_back():
        draft = revise_personal_file(moved, reason=REASON, actor=person(Role.CLERK, ward.new))
        correct_abolition(moved, on=TODAY - DAY, abolition_reason=REASON, **WHY)
        assert fresh(draft).replaces == version
    back = correct_abolition(moved, on=TODAY - DAY, abolition_reason=REASON, **WHY)
    assert (moved.department, back, back.valid_to, back.department) == (ward.new, version, TODAY - DAY, ward.old)
    undo_activity_transfer(transfer, **WHY)
    assert [one.valid_to for one in version.file.versions.filter(status="registered")] == [TODAY - DAY]


def holders(version, *days):
    return [version.activity.versions.as_of(day).get().department.name for day in days]


@pytest.mark.parametrize("days", [-5, 0, 5])
def test_a_first_draft_follows_a_renaming_before_on_or_after_its_first_day(ward, days):
    version, day = submitted_activity(section("保育課")), TODAY + days * DAY
    reorganize([version.department], [NewDepartment("こども課", ward.old.parent)], on=TODAY, **WHY)
    register_activity(version, on=day, actor=SYSTEM)
    assert holders(version, day, TODAY + 5 * DAY) == ["保育課" if days < 0 else "こども課", "こども課"]


@pytest.mark.parametrize("days", [-5, 5])
def test_the_office_is_asked_who_gets_a_first_draft_whose_department_is_split(ward, days):
    version, day = submitted_activity(section("保育課")), TODAY + days * DAY
    parts = [NewDepartment(name, ward.old.parent) for name in ("入園課", "保育園課")]
    reorganize([version.department], parts, on=TODAY, **WHY)
    with refused(DomainError, "引き継ぐ課を選択"):
        register_activity(version, on=day, actor=SYSTEM)
    client, url = signed_in(ward.office), reverse("register_activity", args=[version.pk])
    form = client.post(url, {"on": str(day)}).context["form"]
    assert ([*form.errors], len(form.fields["heir"].queryset)) == (["heir"], 2)
    assert (
        client.post(url, {"on": str(day), "heir": form.fields["heir"].queryset.get(name="保育園課").pk}).status_code
        == 303
    )
    assert holders(version, day, TODAY + 5 * DAY) == ["保育課" if days < 0 else "保育園課", "保育園課"]


def named_on(ward, route, column, day, **query):
    """Return the departments in that column of the list's export. Its tally must count the same."""
    client = signed_in(query.pop("user", ward.office))
    url = reverse(route, query={"as_of": str(day), **query})
    lines = client.get(f"{url}&export=csv-utf8").content.decode("utf-8-sig").splitlines()
    names = [row[column].split()[-1] for row in csv.DictReader(lines)]
    tally = html.fromstring(client.get(f"{url}&tally={column}").text).xpath("//*[@aria-labelledby='tally']//tbody/tr")
    assert {name.text.split()[-1]: int(count.text_content()) for name, count in tally[:-1]} == Counter(names)
    return names


@pytest.mark.both_engines
def test_lists_and_tallies_name_the_department_of_the_day(ward, monkeypatch):
    day = TODAY + 30 * DAY
    made.migrated(OUTSOURCING, department=ward.old, business=ward.business)
    made.migrated(OUT_OF_PURPOSE, providing_department=ward.old, providing_business=ward.business)
    registered_file(ward.old, activities=[ward.version.activity])
    lists = {OUTSOURCING.list_page: "所管課名", OUT_OF_PURPOSE.list_page: "提供する課", "personal_file_list": "所管課"}
    move(ward, on=day)
    for today in (TODAY + DAY, day):
        monkeypatch.setattr(timezone, "now", clock(today))
        complete_due_transfers(today)
        for route, column in lists.items():
            assert named_on(ward, route, column, day - DAY) == ["収納課"], route
            assert named_on(ward, route, column, day) == ["税務課"], route
        own = {"own": 1, "user": ward.taker}
        assert named_on(ward, OUTSOURCING.list_page, "所管課名", day - DAY, **own) == []
        assert named_on(ward, OUTSOURCING.list_page, "所管課名", day, **own) == ["税務課"]
    every_item = {"export": "csv-utf8", "items": "all"}
    assert "収納課" in signed_in(ward.office).get(reverse(OUTSOURCING.list_page), every_item).content.decode()


@pytest.mark.both_engines
def test_a_list_names_the_successor_and_leaves_another_departments_record_alone(ward):
    other = section("国保課")
    made.migrated(OUTSOURCING, department=other, business=ward.business)
    registered_file(other)
    move(ward)
    for on, name in ((TODAY + DAY, "保険課"), (TODAY + 2 * DAY, "年金課")):
        before = Department.objects.as_of(on - DAY).get(parent=other.parent)
        reorganize([before], [NewDepartment(name, other.parent)], on=on, **WHY)
    for route, column in ((OUTSOURCING.list_page, "所管課名"), ("personal_file_list", "所管課")):
        names = [named_on(ward, route, column, TODAY + days * DAY) for days in range(3)]
        assert names == [["国保課"], ["保険課"], ["年金課"]]


@pytest.mark.both_engines
def test_a_search_hit_and_an_incident_s_contract_name_the_department_that_has_it(ward, monkeypatch):
    record = the_record(made.migrated(OUTSOURCING, department=ward.old, business=ward.business))
    incident = Incident(outsourcing=record.outsourcing)
    move(ward, on=TODAY + DAY)
    reorganize([ward.new], [NewDepartment("納税課", ward.new.parent)], on=TODAY + 2 * DAY, **WHY)
    for days, name in enumerate(["収納課", "税務課", "納税課"]):
        day = TODAY + days * DAY
        hit = hits.alone(OUTSOURCING.code)(fresh(ward.office), [record.outsourcing_id], [], day)[0]
        monkeypatch.setattr(timezone, "now", clock(day))
        suggested = registered_fields()["outsourcing"].prepare_value(record.outsourcing)
        labels = [hit[record.outsourcing_id].department, suggested, linked(incident)[0].words]
        assert [name in label for label in labels] == [True] * 3, labels
