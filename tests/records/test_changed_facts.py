"""A sheet that is not yet in force follows the facts that it was made from."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from councils.agenda.services.agenda import put_on_agenda
from councils.models import BlockKind
from councils.papers.packet_digest import contents_digest
from councils.papers.services import distribute, require_distributable
from nerima_core.common.countdown import Countdown
from nerima_core.common.wareki import PartialDate
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import FactsChanged
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, OrganizationChange, Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.rules import NotPermitted
from nerima_core.organization.staff_moves.cancellations import cancel_change
from nerima_privacy.bench.timing import statements
from registry.activities.consistency import queries
from registry.activities.consistency.rules import all_rules
from registry.activities.corrections import correct_activity
from registry.activities.services import register_activity
from registry.activities.transfers.services import transfer_activity, undo_activity_transfer
from registry.records.consistency_rules import ChangedFacts
from registry.records.contracts.follow_ups import UnsignedContracts
from registry.records.contracts.services import partners, renewals, successions
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.models import OutsourcingVersion
from registry.records.proposals.services import settling, steps
from registry.records.register import facts
from registry.records.register.services import amending
from registry.records.register.services.refreshes import refresh_record
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING
from registry.records.states import Route
from tests.councils.factories import TermFactory, meeting_of
from tests.disclosures.letters import blank_pdf
from tests.dispatches.test_changed_facts import version
from tests.ending import end_transaction
from tests.home.dashboards import groups
from tests.incidents.pages import boxes
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.contracts import LAST, NEXT, TODAY, approve_as_shown, contract, requested
from tests.records.test_renewals import TABLE, WHY, successor, table_of
from tests.registry.answers import dismiss_as_shown
from tests.registry.factories import registered_activity, submitted_change_of
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.web.test_page_versions import version_in
from tests.writes import nothing_written, refused, rolled_back

pytestmark = pytest.mark.django_db
OLD, NEW, MAY = "見本甲株式会社", "見本乙株式会社", NEXT + timedelta(days=40)


def build():
    seed_layouts(SYSTEM)
    own, other = made.section("収納課"), made.section("保育課")
    activity = registered_activity(own, name="収納の業務", number_as_printed="9004-06")
    old, new = (
        partners.create_partner(values={"name": name, "address": f"{name}の住所"}, actor=SYSTEM) for name in (OLD, NEW)
    )
    values = {name: made.OUTSOURCING_VALUES[name] for name in ("work", "items", "protection")}
    values |= {"partner_name": OLD, "partner_address": old.address, "responsible": own.head_title}
    record = contract(
        own, "封入の委托", business=ActivityReference(activity.activity_id, activity.name, "9004-06"), **values
    )
    people = {"clerk": person(Role.CLERK, own), "head": person(Role.HEAD, own), "office": person(Role.OFFICE)}
    return SimpleNamespace(own=own, other=other, activity=activity, old=old, new=new, record=record, **people)


_rows, ward = shared(build)


def fresh(row):
    return type(row).objects.get(pk=row.pk)


def renew(ward, choice="renew"):
    approve_as_shown(requested(fresh(ward.own), ward.clerk, {ward.record: choice}), actor=ward.head)
    if choice == "change":  # as a draft, whose facts may still change
        steps.return_proposal(successor(ward.record).proposal, reason=WHY, actor=ward.office)
    return successor(ward.record)


def merge(ward, on=LAST):
    successions.succeed_partner(ward.old, successor=ward.new, on=on, reason=WHY, actor=ward.office)


def unmerge(ward):
    successions.undo_partner_succession(ward.old, reason=WHY, actor=ward.office)


def edit_partner(ward, **values):
    partners.edit_partner(ward.old, values=values, lock=fresh(ward.old).lock, on=TODAY, actor=ward.office)


def rename_section(ward):
    reorganize([ward.own], [NewDepartment("納税課", ward.own.parent, "納税課長")], on=NEXT, actor=SYSTEM, reason=WHY)


def transfer(ward, on=NEXT):
    return transfer_activity(ward.activity, department=ward.other, on=on, reason=WHY, actor=SYSTEM)


def correct(ward, record, **values):
    given = {"reason": WHY, "evidence": "契約書", "lock": fresh(record).lock}
    amending.correct_record(record, values=values, **given, actor=ward.office)


def tasks(user, day=None):
    """Without the signature that every new contract is asked for."""
    rows = [task for group in groups(user, day, only="misfits") for task in group.rows]
    return {task.url: task for task in rows if task.state[1] != UnsignedContracts.label}


def differences(day=TODAY):
    found = [one for one in queries.of_departments(None, day, SYSTEM) if one.rule.code.startswith("facts-")]
    return {change.label: change.after.replace("\u3000", " ") for one in found for change in one.fact}


def test_the_table_and_the_head_see_the_successor_and_the_new_sheet_names_it(ward, client):
    client.force_login(ward.clerk)
    typed = table_of(client)
    merge(ward)
    with nothing_written():
        page = client.post(TABLE, typed).text
    assert ("新しい記録票の内容が変わりました" in page, f"委託先の名称：{NEW}" in page) == (True, True)
    url = client.post(TABLE, table_of(client))["Location"]
    client.force_login(ward.head)
    page = client.get(url)
    assert f"委託先の名称：{NEW}" in page.text
    with rolled_back():
        unmerge(ward)
        with refused(DomainError, "内容が変わりました"):
            renewals.approve_renewal(page.context["batch"], version=page.context["version"], actor=ward.head)
    renewals.approve_renewal(page.context["batch"], version=page.context["version"], actor=ward.head)
    sheet = successor(ward.record)
    assert (sheet.partner, sheet.partner_name, sheet.partner_address) == (ward.new, NEW, ward.new.address)
    assert (fresh(ward.record).partner_name, tasks(ward.clerk), tasks(ward.clerk, MAY)) == (OLD, {}, {})
    client.force_login(ward.office)
    undo = html.fromstring(client.get(reverse("undo_partner_succession", args=[ward.old.pk])).text)
    assert undo.xpath("//*[@aria-labelledby='h-remainders']//a/@href") == [sheet.get_absolute_url()]
    unmerge(ward)
    assert differences() == {"委託先の名称": OLD, "委託先の住所": ward.old.address}
    task = tasks(ward.clerk)[sheet.get_absolute_url()]
    assert (task.day, task.countdown) == (LAST, Countdown.to(LAST, TODAY))


def test_the_heads_old_page_is_refused_with_what_has_changed_since(ward, client):
    def slip():
        correct(ward, ward.record, subject="別の件名")

    client.force_login(ward.head)
    with rolled_back():
        typed = table_of(client)
        slip()
        with nothing_written():
            assert "新しい記録票の内容が変わりました" in client.post(TABLE, typed).text
            del typed["facts"]
            assert client.post(TABLE, typed).status_code == 422
    batch = requested(ward.own, ward.clerk)
    approve = reverse("approve_renewal", args=[batch.pk])

    def shown_after(change):
        end_transaction()
        page = client.get(batch.get_absolute_url())
        change()
        end_transaction()
        with nothing_written():
            response = client.post(approve, version_in(page, approve) | {"version": page.context["version"]})
        assert response.status_code == 409
        return [(one.before, one.after) for one in response.context["stale_page"].changes]

    assert shown_after(lambda: merge(ward)) == [(OLD, NEW), (ward.old.address, ward.new.address)]
    assert ("封入の委托", "別の件名") in shown_after(slip)
    assert shown_after(lambda: unmerge(ward)) == [("新しい記録票で変更", "現在の記録票のとおり")]
    page = client.get(batch.get_absolute_url())
    client.post(approve, version_in(page, approve) | {"version": page.context["version"]})
    assert successor(ward.record).subject == "別の件名"


def printed(sheet):
    return fresh(sheet).department_name.replace("\u3000", " "), fresh(sheet).responsible


def cancel(ward):
    cancel_change(OrganizationChange.objects.get(), actor=SYSTEM, reason=WHY)


def test_a_sheet_that_begins_with_a_move_prints_the_new_section_and_goes_back_with_the_undo(ward):
    correct(ward, ward.record, responsible="見本の担当課長")
    past, renamed = printed(ward.record), (f"{ward.own.parent.name} 納税課", "納税課長")
    for choice in ("renew", "change"):
        with rolled_back(choice):
            sheet = renew(ward, choice)
            moved = transfer(ward)
            assert (printed(sheet), differences()) == ((ward.other.full_name, ward.other.head_title), {})
            undo_activity_transfer(moved, reason=WHY, actor=SYSTEM)
            assert printed(sheet) == past
            rename_section(ward)
            assert (printed(sheet), printed(ward.record), differences()) == (renamed, past, {})
            cancel(ward)
            transfer(ward, MAY)
            assert (printed(sheet), differences()) == (past, {})


def test_an_undone_transfer_does_not_make_a_persons_own_wording_outdated(ward):
    sheet = renew(ward)
    correct(ward, sheet, department_name=ward.other.full_name)
    undo_activity_transfer(transfer(ward), reason=WHY, actor=SYSTEM)
    assert differences() == {}


def test_the_cancellation_of_a_reorganization_names_the_sheets_and_notifies_their_section(ward, client):
    rename_section(ward)
    sheet = renew(ward)
    assert (sheet.responsible, differences()) == ("納税課長", {})
    client.force_login(person(Role.ADMIN))
    page = client.get(reverse("cancel_reorganization", args=[OrganizationChange.objects.get().pk]))
    assert "効力発生前の記録票1件「封入の委托」" in page.text
    cancel(ward)
    assert (printed(sheet), tasks(ward.clerk)) == (printed(ward.record), {})
    assert ward.clerk.notices.get(text__contains="組織改正の取消しにより").url == sheet.get_absolute_url()


def test_an_address_that_is_entered_later_is_missing_from_the_sheet_unless_somebody_left_it_out(ward):
    edit_partner(ward, address="")
    correct(ward, ward.record, partner_address="")
    sheet = renew(ward)
    edit_partner(ward, address="移転先")
    assert differences() == {"委託先の住所": "移転先"}
    correct(ward, refresh_record(sheet, actor=ward.clerk), partner_address="")
    assert differences() == {}


def test_a_corrected_slip_is_marked_on_the_renewed_sheet_and_one_button_takes_it(ward, client):
    sheet = renew(ward)
    correct(ward, sheet, items="氏名のみ")
    correct(ward, ward.record, subject="封入の委託", items="氏名、住所", contract_number="旧第2号")
    assert differences() == {"件名": "封入の委託"}
    stranger = person(Role.CLERK, ward.other)
    with refused(NotPermitted):
        refresh_record(sheet, actor=stranger)
    client.force_login(ward.clerk)
    (panel,) = html.fromstring(client.get(sheet.get_absolute_url()).text).xpath("//*[@aria-labelledby='changed-facts']")
    assert [words in panel.text_content() for words in ("作成時：封入の委托", "現在：封入の委託")] == [True, True]
    assert "data-misfit" not in client.get(client.post(panel.xpath(".//form/@action")[0])["Location"]).text
    now = fresh(sheet)
    assert (now.subject, now.items, now.contract_number) == ("封入の委託", "氏名のみ", sheet.contract_number)
    assert (now.status, now.valid_from) == ("notified", NEXT)
    with refused(DomainError, "最新の内容です"):
        refresh_record(sheet, actor=ward.clerk)


def test_every_fact_is_compared_and_none_that_changes_after_the_first_day(ward):
    def rename_activity(on):
        register_activity(submitted_change_of(ward.activity, name="徴収の業務"), on=on, actor=SYSTEM)

    def correct_name():
        values = {"values": {"name": "徴収の業務"}, "lock": fresh(ward.activity).lock}
        correct_activity(ward.activity, **values, reason=WHY, actor=ward.office)

    def retitle():
        section = Department.objects.get(pk=ward.own.pk)
        section.head_title = "収納担当課長"
        section.save_as(SYSTEM, action="reorganize", reason=WHY)

    sheet, head = renew(ward), "個人情報保護管理責任者"
    for change, expected in [
        (lambda: merge(ward, NEXT), {"委託先の名称": NEW, "委託先の住所": ward.new.address}),
        (lambda: edit_partner(ward, name="見本丙株式会社"), {"委託先の名称": "見本丙株式会社"}),
        (lambda: edit_partner(ward, address="移転先"), {"委託先の住所": "移転先"}),
        (lambda: rename_activity(NEXT), {"業務の名称": "徴収の業務"}),
        (correct_name, {"業務の名称": "徴収の業務"}),
        (retitle, {head: "収納担当課長"}),
        (lambda: (merge(ward, MAY), rename_activity(MAY)), {}),
    ]:
        with rolled_back():
            change()
            assert differences() == differences(MAY) == expected
            if expected:
                refresh_record(sheet, actor=ward.office)
                assert differences() == {}


def test_a_sheet_in_force_stays_as_it_was_and_keeps_its_task_until_it_is_changed(ward, client, monkeypatch):
    sheet = renew(ward)
    merge(ward)
    later = timezone.now() + (MAY - TODAY)
    monkeypatch.setattr(timezone, "now", lambda: later)
    correct(ward, ward.record, subject="封入の委託")
    assert (list(differences(MAY)), tasks(ward.clerk, MAY)[sheet.get_absolute_url()].day) == (
        ["委託先の名称", "委託先の住所"],
        LAST,
    )
    with refused(DomainError, "効力が生じた"):
        refresh_record(sheet, actor=ward.clerk)
    client.force_login(ward.clerk)
    page = client.get(sheet.get_absolute_url()).text
    assert (f"現在：{NEW}" in page, reverse("refresh_record", args=[OUTSOURCING, sheet.pk]) in page) == (True, False)
    change = amending.revise_record(sheet, title="変更", reason=WHY, actor=ward.clerk, starts_on=MAY)
    assert made.the_record(change).partner == ward.new
    accept(ward, change)
    assert tasks(ward.clerk, MAY) == {}


def accept(ward, proposal):
    steps.approve_proposal(steps.request_approval(proposal, actor=ward.clerk), actor=ward.head, on=timezone.localdate())
    settling.accept_proposal(proposal, routes={made.the_record(proposal): Route.NOTIFICATION}, actor=ward.office)


def test_a_proposal_is_neither_approved_nor_accepted_while_a_sheet_differs(ward, client):
    sheet = renew(ward, "change")
    proposal = steps.request_approval(made.edited(sheet, responsible="見本の担当課長").proposal, actor=ward.clerk)
    edit_partner(ward, address="移転先")
    with refused(DomainError, "対応不要にはできません"):
        dismiss_as_shown(sheet, rule="facts-outsourcing", reason=WHY, actor=ward.clerk)
    with refused(FactsChanged, "委託先の住所"):
        steps.approve_proposal(proposal, actor=ward.head, on=timezone.localdate())
    client.force_login(ward.head)
    for url in (proposal.get_absolute_url(), reverse("approve_proposal", args=[proposal.pk])):
        page = client.get(url).text
        assert ("作成した後に、委託先の住所が変わりました" in page, "対応不要とする" in page) == (True, False)
    refresh_record(sheet, actor=ward.clerk)
    transfer(ward)
    assert printed(sheet) == (ward.other.full_name, "見本の担当課長")
    steps.approve_proposal(proposal, actor=ward.head, on=timezone.localdate())
    client.force_login(ward.office)
    url = reverse("accept_proposal", args=[proposal.pk])
    form = boxes(client, url) | version(client, url)
    merge(ward)
    with refused(FactsChanged, "委託先の名称"):
        settling.accept_proposal(proposal, actor=ward.office)
    response = client.post(url, form)
    assert (response.status_code, NEW in response.text) == (409, True)


def test_no_packet_is_made_from_a_sheet_that_differs(ward, client):
    sheet = renew(ward, "change")
    proposal = steps.approve_proposal(
        steps.request_approval(sheet.proposal, actor=ward.clerk), actor=ward.head, on=timezone.localdate()
    )
    proposal = settling.accept_proposal(proposal, routes={fresh(sheet): Route.REPORT}, actor=ward.office)
    meeting = meeting_of(TermFactory(), held_on=TODAY + timedelta(days=9))
    put_on_agenda(meeting, proposal, kind=BlockKind.REPORT, actor=SYSTEM)
    distribute(meeting, blank_pdf(), note="", source_digest=contents_digest(meeting), actor=SYSTEM)
    merge(ward)
    with pytest.raises(DomainError, match="委託先の名称"):
        require_distributable(meeting)
    client.force_login(ward.office)
    step = client.get(meeting.get_absolute_url()).context["packet"].step
    assert (step.done, "委託先の名称" in step.note) == (False, True)
    assert "委託先の名称" in client.get(reverse("view_agenda", args=[meeting.pk])).text
    refresh_record(fresh(sheet), actor=ward.office)
    require_distributable(meeting)


def test_a_use_names_the_section_that_provides_on_its_first_day(ward):
    values = made.UNDER_THE_ACT["out-of-purpose"] | {
        "period_from": PartialDate.of(NEXT),
        "period_to": PartialDate.of(MAY),
    }
    values |= {"providing_number": "9004-06", "providing_activity_name": ward.activity.name}
    values |= {"providing_department": ward.own, "providing_department_name": ward.own.full_name}
    use = made.the_record(made.draft(OUT_OF_PURPOSE, department=ward.other, **values))
    rename_section(ward)
    assert fresh(use).providing_department_name.endswith("納税課")


def test_a_draft_does_not_hide_a_lapsed_contract(ward):
    url = ward.record.get_absolute_url()
    with rolled_back():
        requested(ward.own, ward.clerk)
        assert (tasks(ward.clerk), tasks(ward.clerk, MAY)[url].day) == ({}, LAST)
    sheet = renew(ward, "change")
    assert [tasks(user, day)[url].day for user in (ward.clerk, ward.head) for day in (TODAY, MAY)] == [LAST] * 4
    assert str(tasks(ward.clerk, MAY)[url].countdown) == "41日超過"
    assert [one.rule.code for one in queries.of_user(ward.office, MAY)] == ["renewal"]
    accept(ward, made.edited(sheet, items="氏名").proposal)
    assert tasks(ward.clerk, MAY) == {}


def test_a_sheet_whose_sources_never_changed_is_not_read_and_more_that_differ_cost_no_more_queries(ward):
    with rolled_back():
        renew(ward)
        assert not ChangedFacts(OUTSOURCING).rows(TODAY).exists()
    counts = []
    for more in (0, 3):
        with rolled_back():
            for number in range(more):
                contract(ward.own, f"委託{number}", partner_name=OLD)
            renew(ward)
            merge(ward)
            assert len(tasks(ward.clerk)) == OutsourcingVersion.objects.filter(valid_from=NEXT).count() == more + 1
            counts.append(statements(lambda: queries.of_user(ward.clerk, TODAY)))
    assert counts[0] == counts[1]


@pytest.mark.both_engines
def test_a_page_asks_only_the_rules_that_its_loaded_row_can_break(ward):
    sheet = renew(ward)
    assert queries.marks(ward.office, sheet, TODAY) == []
    merge(ward)
    (mark,) = queries.marks(ward.office, sheet, TODAY)
    assert mark.misfit.rule.code == "facts-outsourcing"
    shown = [rule for rule in all_rules().values() if OutsourcingVersion in rule.pages()]
    sheet.valid_to = TODAY - timedelta(days=800)
    sheet.valid_from = TODAY - timedelta(days=900)
    assert statements(lambda: queries.marks(ward.office, sheet, TODAY)) <= 2 < len(shown)


def test_the_undo_of_a_renaming_lists_the_sheets_that_keep_the_wrong_name(ward, client):
    edit_partner(ward, name="見本丙株式会社")
    sheet = renew(ward)
    client.force_login(ward.office)
    undo = html.fromstring(client.get(reverse("undo_partner_rename", args=[ward.old.pk])).text)
    assert undo.xpath("//*[@aria-labelledby='h-remainders']//a/@href") == [sheet.get_absolute_url()]
    successions.undo_partner_rename(ward.old, reason=WHY, lock=fresh(ward.old).lock, actor=ward.office)
    assert (fresh(sheet).partner_name, [*tasks(ward.clerk)]) == ("見本丙株式会社", [sheet.get_absolute_url()])


@pytest.mark.parametrize("moved", ["own", "other"])
def test_a_cancelled_reorganization_leaves_a_sheet_as_it_was_also_where_that_was_outdated(ward, moved):
    sheet = renew(ward, "change")
    fresh(ward.own).store_as(SYSTEM, action="edit_organization", head_title="収納担当課長")
    before, new = printed(sheet), NewDepartment("納税課", ward.own.parent, "納税課長")
    reorganize([getattr(ward, moved)], [new], on=NEXT, actor=SYSTEM, reason=WHY)
    assert printed(sheet)[1] == ("納税課長" if moved == "own" else before[1])
    cancel(ward)
    assert (printed(sheet), facts.outdated([fresh(sheet)], TODAY)) == (before, [{"responsible": "収納担当課長"}])
