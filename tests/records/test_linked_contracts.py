"""A contract and its 電算結合 go together, and a 変更 in the 年度更新 is approved once."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.urls import reverse

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization import reassignment
from nerima_core.organization.models import Assignment, Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from registry.activities.models import ActivityVersion, PlanChange
from registry.activities.services import request_activity_abolition
from registry.activities.transfers.services import transfer_activity
from registry.filing.plan_changes import services as plans
from registry.filing.plan_changes.change_menu import plan_url
from registry.filing.procedure import transitions
from registry.filing.timeline import Plan
from registry.records.contracts.services import contracts, renewals
from registry.records.filings.links import question_url
from registry.records.linked_contracts.services import pair_past_filings
from registry.records.linked_contracts.sheets import paired_sheet
from registry.records.models import Linkage, LinkageVersion, OutsourcingVersion, RenewalBatch, RenewalLine
from registry.records.proposals.services import drafting, settling
from registry.records.register.services import record_ends, reversals
from registry.records.register.services.endings import answer_ending, answer_of
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, kind_of
from registry.records.states import Route
from tests.audits.sheet_history.pages import history_of
from tests.councils.factories import internal_meeting
from tests.home.dashboards import groups
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.contracts import LAST, NEXT, TODAY, approve_as_shown, marked, requested
from tests.records.contracts import contract as imported_contract
from tests.records.test_filings import CATEGORIES, press
from tests.records.test_one_change import accept, marked_cells
from tests.registry.factories import registered_activity
from tests.visiting import Visitor, words_of
from tests.writes import nothing_written

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
OLD, NEW = "見本ネットサービス株式会社", "見本クラウド株式会社"
BEGAN, SOON = TODAY - timedelta(days=200), TODAY + timedelta(days=20)
YEAR_END = NEXT.replace(year=NEXT.year + 1) - timedelta(days=1)
FILE, TABLE = "変更の案件を作成", "/renewals/"


def filed(first=BEGAN, until=LAST, **of_linkage):
    own = made.section("収納課")
    activity = registered_activity(own, number_as_printed="9004-06")
    both = {"activity_name": activity.name, "activity_number": "9004-06", "partner_name": OLD} | made.CONFIRMED
    both |= {"department_name": own.sheet_name, "partner_address": "見本町1-1-1"}
    days = {"continues_from": "", "period_from": PartialDate.of(first), "period_to": PartialDate.of(LAST)}
    proposal = made.draft(OUTSOURCING, department=own, contract_renewal="yearly", **both, **days)
    days = {"linked_on": PartialDate.of(first), "linked_until": PartialDate.of(until) if until else ""}
    made.add_sheet(proposal, LINKAGE, **both | days | of_linkage)
    contract, linkage = accept(proposal)
    users = {"clerk": person(Role.CLERK, own), "head": person(Role.HEAD, own), "office": person(Role.OFFICE)}
    return SimpleNamespace(
        own=own, activity=activity, contract=contract, linkage=linkage, visitor=Visitor(users["clerk"]), **users
    )


def following(record):
    return record.replaced_by.exclude(status="withdrawn").first()


def change_cell(ward, record, key, day=SOON, **typed):
    page = ward.visitor.open(question_url(record, cell=key))
    return press(ward.visitor, page, FILE, **{"starts_on": str(day), "reason": "切替えのため"} | typed)


def to_another_partner(ward, url, button, **typed):
    page = press(ward.visitor, ward.visitor.open(url), button, partner_name=NEW, partner_address="見本町3-5-7", **typed)
    if page.status == 422:
        page = press(ward.visitor, page, button, partner_change="another")
    assert page.status == 200, str(page)
    return page


def tabs(ward, record):
    links = ward.visitor.open(record.get_absolute_url()).root.xpath("//nav[@class='sheet-tabs']/a")
    return [link.get("href") for link in links]


def task_codes(user):
    return {group.code for group in groups(user) if group.rows} & {"renewals", "ending", "drafts", "to_approve"}


def test_sheets_filed_together_are_tabs_of_each_other_also_after_the_upgrade():
    ward = filed()
    urls = [ward.contract.get_absolute_url(), ward.linkage.get_absolute_url()]
    assert tabs(ward, ward.contract) == tabs(ward, ward.linkage) == urls
    Linkage.objects.get().store_as(SYSTEM, action="load_demo", contract=None)
    assert tabs(ward, ward.contract) == []
    pair_past_filings(actor=SYSTEM)
    assert tabs(ward, ward.contract) == urls
    with nothing_written():
        pair_past_filings(actor=SYSTEM)


@pytest.mark.parametrize("differs", [{"partner_name": NEW}, {"activity_number": "", "activity_name": "別の業務"}])
def test_another_partner_or_activity_in_the_filing_is_no_pair(differs):
    filed(**differs)
    pair_past_filings(actor=SYSTEM)
    assert Linkage.objects.get().contract is None


@pytest.mark.parametrize("first", ["contract", "linkage"])
def test_another_partner_changes_both_sheets_from_one_day(first):
    ward = filed()
    url = question_url(getattr(ward, first), cell="partner")
    to_another_partner(ward, url, FILE, starts_on=str(SOON), reason="切替えのため")
    accept(following(ward.contract).proposal)
    for model in (OutsourcingVersion, LinkageVersion):
        names = [model.objects.as_of(day).get().partner_name for day in (SOON - timedelta(days=1), SOON)]
        assert (names, model.objects.as_of(SOON).get().partner_address) == ([OLD, NEW], "見本町3-5-7")
    assert paired_sheet(following(ward.contract), SOON) == following(ward.linkage)


def test_without_the_tick_the_sheets_part():
    ward = filed()
    url = question_url(ward.contract, cell="partner")
    to_another_partner(ward, url, FILE, starts_on=str(SOON), reason="切替えのため", with_pair=[])
    (changed,) = accept(following(ward.contract).proposal)
    assert (following(ward.linkage), paired_sheet(changed, SOON)) == (None, None)


def test_a_later_cell_offers_the_other_sheet_too_and_their_day_moves_together():
    ward = filed()
    change_cell(ward, ward.contract, "purpose", purpose="別の理由")
    draft = following(ward.contract)
    to_another_partner(ward, question_url(draft, cell="partner"), "保存")
    later = SOON + timedelta(days=5)
    press(ward.visitor, ward.visitor.open(question_url(draft, day="1")), "保存", period_from=str(later))
    assert (following(ward.linkage).partner_name, following(ward.linkage).changed_on.start) == (NEW, later)


def test_a_change_under_way_on_the_other_sheet_is_named_and_nothing_is_saved():
    ward = filed()
    change_cell(ward, ward.linkage, "purpose", purpose="別の目的")
    page = change_cell(ward, ward.contract, "partner", partner_address="見本町9")
    assert ("電算結合記録票は、併せて手続できません" in page.response.text, following(ward.contract)) == (True, None)


def test_changed_items_show_those_of_the_other_sheet_and_ask():
    ward = filed()
    page = change_cell(ward, ward.contract, "items", items="氏名、口座番号", **CATEGORIES)
    assert (page.status, "提供を受ける個人情報：口座の有無" in page.response.text) == (422, True)
    page = press(ward.visitor, page, FILE, with_pair="yes")
    assert page.url == question_url(following(ward.linkage), cell="items")
    press(ward.visitor, page, "保存", provided_items="氏名、住所、口座番号", **CATEGORIES)
    contract, linkage = accept(following(ward.contract).proposal)
    assert (contract.items, linkage.provided_items, linkage.valid_from) == (
        "氏名、口座番号",
        "氏名、住所、口座番号",
        SOON,
    )


@pytest.mark.parametrize(("first", "field"), [("contract", "period_to"), ("linkage", "linked_until")])
def test_a_continued_period_continues_the_other(first, field):
    ward = filed()
    page = ward.visitor.open(question_url(getattr(ward, first), continuing="1"))
    press(ward.visitor, page, FILE, reason="継続のため", **{field: str(YEAR_END)})
    sheets = accept(following(ward.contract).proposal)
    assert [(sheet.valid_from, sheet.last_day) for sheet in sheets] == [(NEXT, YEAR_END)] * 2


def test_a_moved_start_has_the_other_sheet_ticked():
    ward = filed(first=SOON)
    later = SOON + timedelta(days=7)
    press(ward.visitor, ward.visitor.open(plan_url(Plan(ward.contract, SOON))), "申請", on=str(later), reason="延期")
    plans.accept_plan_change(plans.approve_plan_change(PlanChange.objects.get(), actor=ward.head), actor=ward.office)
    assert [model.objects.get().valid_from for model in (OutsourcingVersion, LinkageVersion)] == [later] * 2


def test_a_link_with_a_day_of_its_own_is_named_when_the_contract_passes_it_and_is_called_off_with_it():
    ward = filed(first=SOON, linked_on=PartialDate.of(SOON + timedelta(days=3)))
    plan = Plan(ward.contract, SOON)
    assert list(plans.remarks([plan], SOON + timedelta(days=3))) == []
    assert "電算結合が委託より先に始まります" in "".join(plans.remarks([plan], SOON + timedelta(days=4)))
    assert [member.version for member in plans.together(plan, calls_off=True)] == [ward.contract, ward.linkage]


def test_an_end_takes_the_other_sheet_also_when_its_day_is_edited():
    ward = filed(until=None)
    page = ward.visitor.open(reverse("end_record", args=[OUTSOURCING, ward.contract.pk]))
    press(ward.visitor, page, "案件を作成", ends_on=str(TODAY), reason="廃止のため")
    end = following(ward.contract)
    page = ward.visitor.open(reverse("edit_end", args=[OUTSOURCING, end.pk]))
    press(ward.visitor, page, "保存", ends_on=str(SOON))
    assert [sheet.replaces.last_day for sheet in accept(end.proposal)] == [SOON, SOON]


@pytest.mark.parametrize("until", [LAST, None], ids=["together", "open"])
def test_a_contract_that_runs_out_takes_its_link(until):
    ward = filed(until=until)
    press(ward.visitor, ward.visitor.open(reverse("answer_ending", args=[OUTSOURCING, ward.contract.pk])), "終了する")
    assert answer_of(ward.linkage).answer == "ends" if until else following(ward.linkage).ends_on == LAST


def test_the_ends_that_come_with_an_abolition_show_no_approval_of_their_own():
    ward = filed(until=None)
    request = request_activity_abolition(ward.activity, on=TODAY, reason="事業の終了", actor=ward.clerk)
    transitions.approve(request, actor=ward.head)
    transitions.register(request, on=TODAY, actor=ward.office)
    page = ward.visitor.open(following(ward.contract).proposal.get_absolute_url()).response
    done = [step.title for step in page.context["steps"] if step.done]
    assert (done[:2], "課長の承認" in done, "紙から登録" in page.text) == (["記録票の入力", "提出"], False, False)


def test_a_pair_goes_with_its_activity_and_rests_while_its_sheets_are_in_two_sections():
    ward = filed()
    other = made.section("税務課")
    transfer_activity(ward.activity, department=other, on=TODAY, reason="移管", actor=SYSTEM)
    contract = OutsourcingVersion.objects.get()
    assert paired_sheet(contract, TODAY).owner == other
    LinkageVersion.objects.get().store_as(SYSTEM, action="load_demo", transferred_to=None)
    assert paired_sheet(contract, TODAY) is None
    assert marked(other, person(Role.CLERK, other)).lines.get().linkage is None


@pytest.mark.both_engines
def test_a_renewal_renews_the_link_and_its_undo_takes_both_back():
    ward = filed()
    assert task_codes(ward.clerk) == {"renewals"}
    page = press(ward.visitor, ward.visitor.open(TABLE), "承認依頼", renews_rest=True)
    assert "電算結合記録票も同じ" in page.response.text
    batch = approve_as_shown(RenewalBatch.objects.get(), actor=ward.head)
    renewed = LinkageVersion.objects.as_of(NEXT).get()
    assert (renewed.last_day, renewed.linked_on.start, task_codes(ward.clerk)) == (YEAR_END, BEGAN, set())
    assert "から更新" in ward.visitor.open(reverse("linkage_list")).response.text
    renewals.undo_renewal_line(batch, line=batch.lines.get().pk, reason="誤り", actor=ward.head)
    assert [model.objects.as_of(NEXT).count() for model in (OutsourcingVersion, LinkageVersion)] == [0, 0]


def test_the_history_of_a_renewed_link_names_who_entered_and_who_approved_it():
    imported_contract(made.section("税務課"), "別の契約", LAST)  # so that the two sheets have different keys
    ward = filed()
    press(ward.visitor, ward.visitor.open(TABLE), "承認依頼", renews_rest=True)
    approve_as_shown(RenewalBatch.objects.get(), actor=ward.head)
    auditor = person(Role.AUDITOR)
    lines = [history_of(following(sheet), auditor).step("年度更新").panel[0] for sheet in (ward.contract, ward.linkage)]
    of_contract, of_linkage = (line.partition(" 入力 ")[2] for line in lines)
    assert (of_linkage, ward.clerk.name in of_linkage, ward.head.name in of_linkage) == (of_contract, True, True)


def test_a_link_that_is_left_out_of_the_renewal_is_asked_about_by_itself():
    ward = filed()
    press(ward.visitor, ward.visitor.open(TABLE), "承認依頼", renews_rest=True, **{"linkage_*": []})
    approve_as_shown(RenewalBatch.objects.get(), actor=ward.head)
    assert (following(ward.linkage), task_codes(ward.clerk)) == (None, {"ending"})


@pytest.mark.parametrize("until", [LAST, None], ids=["together", "open"])
def test_an_end_in_the_renewal_ends_the_link(until):
    ward = filed(until=until)
    batch = approve_as_shown(requested(ward.own, ward.clerk, {ward.contract: "end"}), actor=ward.head)
    assert answer_of(ward.linkage).answer == "ends" if until else following(ward.linkage).status == "submitted"
    renewals.undo_renewal(batch, reason="誤り", actor=ward.head)
    assert [answer_of(ward.contract), answer_of(ward.linkage), following(ward.linkage)] == [None] * 3


def open_change(ward, **typed):
    table = ward.visitor.open(TABLE)
    return ward.visitor.press(table, table.root.xpath("//button[@name='open']")[0], {"note_*": "入札のため"} | typed)


@pytest.mark.both_engines
@pytest.mark.parametrize("until", [LAST, None], ids=["together", "open"])
def test_another_company_is_entered_in_the_renewal_and_approved_once(until):
    ward = filed(until=until)
    assert [words_of(button) for button in open_change(ward).primary()] == ["年度更新に戻る"]
    assert "変更する内容がありません" in press(ward.visitor, ward.visitor.open(TABLE), "承認依頼").response.text
    to_another_partner(ward, question_url(following(ward.contract), cell="partner"), "保存")
    assert task_codes(ward.clerk) == {"renewals"}
    page = press(ward.visitor, ward.visitor.open(TABLE), "承認依頼")
    assert (f"委託先の名称：{NEW}" in page.response.text, task_codes(ward.clerk)) == (True, set())
    head = Visitor(ward.head)
    press(head, head.open(page.url), "承認")
    proposal = following(ward.contract).proposal
    assert (proposal.status, following(ward.contract).valid_from) == ("submitted", None)
    assert "年度更新で承認" in Visitor(ward.office).open(reverse("accept_proposal", args=[proposal.pk])).response.text
    settling.accept_proposal(proposal, actor=ward.office)
    sheets = [model.objects.as_of(NEXT).get() for model in (OutsourcingVersion, LinkageVersion)]
    assert [(sheet.partner_name, sheet.last_day) for sheet in sheets] == [(NEW, YEAR_END), (NEW, until and YEAR_END)]


def test_a_cell_that_changes_after_the_head_has_read_the_page_is_shown_first():
    ward = filed()
    batch = requested(ward.own, ward.clerk, {ward.contract: "change"})
    head = Visitor(ward.head)
    page = head.open(batch.get_absolute_url())
    made.edited(following(ward.contract), items="氏名、病歴")
    refusal = press(head, page, "承認")
    assert (refusal.status, "氏名、病歴" in refusal.response.text) == (409, True)


def test_a_change_of_the_link_alone_is_a_change_and_the_head_reads_all_of_it():
    ward = filed()
    open_change(ward)
    items = "氏名、" + "".join(f"項目{number}、" for number in range(30)) + "病歴"
    made.edited(following(ward.linkage), provided_items=items)
    page = press(ward.visitor, ward.visitor.open(TABLE), "承認依頼")
    assert RenewalBatch.objects.get().status == "awaiting_head"
    shown = Visitor(ward.head).open(page.url).root.xpath("//td[1]/span[@class='two'][contains(., '：')]/text()")
    assert shown == [f"電算結合記録票の{LINKAGE.label_of('provided_items')}：{items}"]


def test_an_added_sheet_is_named_to_the_head_and_its_provider_is_asked():
    ward = filed()
    batch = requested(ward.own, ward.clerk, {ward.contract: "change"})
    provider = made.section("税務課")
    asked = person(Role.CLERK, provider)
    use = made.add_sheet(following(ward.contract).proposal, OUT_OF_PURPOSE, providing_department=provider)
    head = Visitor(ward.head)
    page = head.open(batch.get_absolute_url())
    is_named = f"{OUT_OF_PURPOSE.label}の追加：{use.shown_title}" in page.response.text
    press(head, page, "承認")
    is_asked = Notice.objects.filter(user=asked, text__contains="提供課の確認").exists()
    assert (is_named, is_asked) == (True, True)


def test_a_link_that_is_taken_out_of_the_draft_is_not_said_to_go_with_its_contract():
    ward = filed()
    batch = requested(ward.own, ward.clerk, {ward.contract: "change"})
    head = Visitor(ward.head)
    read = head.open(batch.get_absolute_url())
    drafting.remove_record(following(ward.linkage), actor=ward.clerk)
    assert press(head, read, "承認").status == 409
    page = head.open(batch.get_absolute_url())
    assert "も同じ" not in page.response.text
    assert "も同じ" not in press(head, page, "承認").response.text


def test_a_longer_term_is_a_change_and_the_table_keeps_its_draft_in_step():
    ward = filed()
    far = YEAR_END + timedelta(days=365)
    page = open_change(ward, **{"ends_on_*": format_date(far), "contract_number_*": "新第1号"})
    assert "変更前と同じ内容" not in page.response.text
    press(ward.visitor, ward.visitor.open(TABLE), "保存", **{"ends_on_*": format_date(far - timedelta(days=30))})
    sheets = following(ward.contract).proposal.records()
    assert [kind_of(sheet).period(sheet) for sheet in sheets] == [(NEXT, far - timedelta(days=29))] * 2
    press(ward.visitor, ward.visitor.open(TABLE), "保存", **{"linkage_*": []})
    assert following(ward.linkage) is None
    press(ward.visitor, ward.visitor.open(TABLE), "保存", **{"choice_*": "end"})
    assert following(ward.contract) is None


def test_a_withdrawn_renewal_withdraws_its_drafts():
    ward = filed()
    renewals.withdraw_renewal(marked(ward.own, ward.clerk, {ward.contract: "change"}), reason="誤り", actor=ward.clerk)
    assert (following(ward.contract), following(ward.linkage), task_codes(ward.clerk)) == (None, None, {"renewals"})


def test_a_version_is_compared_with_the_one_before_it_in_its_list():
    ward = filed()
    approve_as_shown(requested(ward.own, ward.clerk), actor=ward.head)
    renewed = following(ward.contract)
    to_another_partner(ward, question_url(renewed, cell="partner"), FILE, reason="入札のため")
    contract, _ = accept(following(renewed).proposal)
    page = ward.visitor.open(f"{contract.get_absolute_url()}?changes=1")
    assert {"partner", "period_from"} <= marked_cells(page)


def imported(count=1, until=LAST):
    own = made.section("収納課")
    sheets = [imported_contract(own, f"見本の委託{number}", partner_name=OLD) for number in range(count)]
    end = {"end": PartialDate.of(until)} if until else {}
    linkage = made.the_record(made.migrated(LINKAGE, department=own, partner_name=OLD, **end))
    clerk = person(Role.CLERK, own)
    return SimpleNamespace(contract=sheets[0], linkage=linkage, visitor=Visitor(clerk), head=person(Role.HEAD, own))


def test_the_renewal_pairs_an_imported_contract_with_its_link():
    ward = imported()
    press(ward.visitor, ward.visitor.open(TABLE), "保存")
    assert paired_sheet(ward.contract, TODAY) is None
    press(ward.visitor, ward.visitor.open(TABLE), "承認依頼", renews_rest=True)
    approve_as_shown(RenewalBatch.objects.get(), actor=ward.head)
    renewed = LinkageVersion.objects.as_of(NEXT).get()
    assert (renewed.last_day, paired_sheet(following(ward.contract), NEXT)) == (YEAR_END, renewed)


def test_an_unpaired_link_without_the_contracts_last_day_is_offered_unticked():
    ward = imported(until=None)
    ticks = ward.visitor.open(TABLE).root.xpath("//input[starts-with(@name, 'linkage_')]")
    assert [tick.checked for tick in ticks] == [False]
    open_change(ward)
    made.edited(following(ward.contract), partner_name=NEW)
    press(ward.visitor, ward.visitor.open(TABLE), "保存", **{"linkage_*": True})
    assert (following(ward.linkage).partner_name, following(ward.linkage).changed_on.start) == (NEW, NEXT)


def test_a_link_that_may_serve_two_contracts_is_named_and_not_taken():
    ward = imported(count=2)
    page = ward.visitor.open(TABLE)
    assert len(page.root.xpath("//tr//a[@href=$url]", url=ward.linkage.get_absolute_url())) == 2
    press(ward.visitor, page, "承認依頼", renews_rest=True)
    approve_as_shown(RenewalBatch.objects.get(), actor=ward.head)
    assert (following(ward.linkage), Linkage.objects.get().contract) == (None, None)


def test_a_new_link_takes_the_place_of_one_that_has_ended():
    ward = filed(until=None)
    accept(record_ends.end_record(ward.linkage, title="終了", ends_on=TODAY, reason="切替え", actor=ward.clerk))
    change_cell(ward, ward.contract, "purpose", purpose="別の理由")
    proposal = following(ward.contract).proposal
    same = {name: getattr(ward.linkage, name) for name in ("activity_name", "activity_number", "partner_name")}
    made.add_sheet(proposal, LINKAGE, **same, **made.CONFIRMED, linked_on=PartialDate.of(SOON))
    contract, linkage = accept(proposal)
    assert paired_sheet(contract, SOON) == linkage
    with nothing_written():
        pair_past_filings(actor=SYSTEM)


def test_a_link_that_went_to_one_half_of_a_split_section_is_out_of_the_other_halfs_reach():
    ward = filed()
    keys = [f"{reassignment.key_of(ActivityVersion, 'department')}:{ward.activity.activity_id}"]
    keys += [f"{reassignment.key_of(Assignment, 'department')}:{one.pk}" for one in Assignment.objects.all()]
    halves = [NewDepartment(name, ward.own.parent, f"{name}長") for name in ("課税課", "納税課")]
    _, other = reorganize([ward.own], halves, on=TODAY, choices=dict.fromkeys(keys, 0), actor=SYSTEM, reason="分割")
    OutsourcingVersion.objects.get().store_as(SYSTEM, action="load_demo", transferred_to=None)
    LinkageVersion.objects.get().store_as(SYSTEM, action="load_demo", transferred_to=other)
    assert paired_sheet(OutsourcingVersion.objects.get(), TODAY) is None


def test_undoing_the_answer_that_ended_both_asks_about_both_again():
    ward = filed()
    answer_ending(ward.contract, note="", day=TODAY, actor=ward.clerk, with_pair=True)
    reversals.undo_ending_answer(ward.contract, reason="誤り", actor=ward.clerk)
    assert [answer_of(ward.contract), answer_of(ward.linkage)] == [None, None]


def test_undoing_the_naming_of_a_partner_empties_every_sheet_that_it_named():
    proposal = made.draft(OUTSOURCING, continues_from="令和5年6月1日", partner_name="未定", partner_address="")
    activity = made.OUTSOURCING_VALUES["activity_name"]
    made.add_sheet(proposal, LINKAGE, partner_name="未定", partner_address="", activity_name=activity)
    contract, _ = accept(proposal)
    clerk = person(Role.CLERK, proposal.department)
    named = {"partner_name": OLD, "partner_address": "見本町1"}
    contracts.record_contract(contract, values=named, lock=contract.lock, actor=clerk)
    reversals.undo_contract(contract, names=list(named), reason="誤り", actor=person(Role.OFFICE))
    left = [(sheet.partner_name, sheet.partner_address, sheet.partner) for sheet in proposal.records()]
    assert left == [("未定", "", None)] * 2


@pytest.mark.parametrize("removed", ["contract", "linkage"])
def test_the_table_restores_a_sheet_that_was_removed_from_its_draft(removed):
    ward = filed()
    open_change(ward)
    drafting.remove_record(following(getattr(ward, removed)), actor=ward.clerk)
    press(ward.visitor, ward.visitor.open(TABLE), "保存")
    assert [sheet.replaces for sheet in RenewalLine.objects.get().proposal.records()] == [ward.contract, ward.linkage]
    assert ward.linkage.replaced_by.filter(status="draft").count() == 1


def test_a_changed_line_that_goes_to_the_council_is_in_force_only_after_its_decision():
    internal_meeting()
    ward = filed()
    approve_as_shown(requested(ward.own, ward.clerk, {ward.contract: "change"}), actor=ward.head)
    proposal = following(ward.contract).proposal
    routes = dict.fromkeys(proposal.records(), Route.CONSULTATION)
    settling.accept_proposal(proposal, actor=ward.office, routes=routes)
    assert [sheet.valid_from for sheet in proposal.records()] == [None, None]
    assert "renewals" not in task_codes(ward.clerk)
    settling.decide_proposal(proposal, council_date=TODAY, consultation_number="7", actor=ward.office)
    assert [(sheet.valid_from, sheet.last_day) for sheet in proposal.records()] == [(NEXT, YEAR_END)] * 2
    assert task_codes(ward.clerk) == set()


def test_a_changed_line_that_release_1_0_0_left_with_the_head_is_finished_with_its_link():
    ward = filed()
    batch = requested(ward.own, ward.clerk)
    batch.lines.get().store_as(SYSTEM, action="load_demo", choice="change", linkage=None)
    head = Visitor(ward.head)
    press(head, head.open(batch.get_absolute_url()), "承認")
    assert "drafts" in task_codes(ward.clerk)
    to_another_partner(ward, question_url(following(ward.contract), cell="partner"), "保存")
    sheets = accept(following(ward.contract).proposal)
    assert [(sheet.partner_name, sheet.valid_from, sheet.last_day) for sheet in sheets] == [(NEW, NEXT, YEAR_END)] * 2


def test_a_contract_moves_to_a_company_with_which_its_activity_has_another_link():
    ward = filed()
    other = {"activity_name": ward.activity.name, "activity_number": "9004-06", "partner_name": NEW}
    made.decided(LINKAGE, department=ward.own, **other)
    open_change(ward)
    to_another_partner(ward, question_url(following(ward.contract), cell="partner"), "保存")
    page = press(ward.visitor, ward.visitor.open(TABLE), "承認依頼")
    head = Visitor(ward.head)
    press(head, head.open(page.url), "承認")
    settling.accept_proposal(following(ward.contract).proposal, actor=ward.office)
    assert [link.partner_name for link in LinkageVersion.objects.as_of(NEXT)] == [NEW, NEW]
