"""A change says what changed, and from when, and nothing else."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing.models import SheetLayout
from registry.activities.consistency import queries
from registry.activities.models import PlanChange
from registry.activities.services import register_activity
from registry.filing.plan_changes import services as plans
from registry.filing.plan_changes.change_menu import plan_url
from registry.filing.timeline import Plan
from registry.records.filings.links import question_url
from registry.records.filings.services import change_title
from registry.records.models import OutsourcingVersion
from registry.records.papers import packet
from registry.records.proposals.services import settling, steps
from registry.records.proposals.services.errors import RecordContradictory
from registry.records.register.services.amending import correct_record
from registry.records.register.services.record_ends import end_record
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING, kind_of
from registry.records.states import Route, Status
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records import contracts
from tests.records import factories as made
from tests.records.contracts import approve_as_shown
from tests.records.fragments import sheet_fragment
from tests.records.registers import SOON, Activity, File
from tests.records.test_filings import CATEGORIES, cell, clerk_of, press
from tests.registry.factories import registered_activity, submitted_change_of
from tests.reverses.running import clock
from tests.visiting import Visitor, words_of

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
OWN_DAY = {"changed_on", "applied_on"}


def change(record, key, day=SOON, **typed):
    """File it from the cell. Returns the draft and the clerk's sheet."""
    clerk = clerk_of(record.proposal)
    question = clerk.open(question_url(record, cell=key))
    page = press(clerk, question, "変更の案件を作成", **{"starts_on": str(day), "reason": "見直しのため"} | typed)
    assert page.status == 200, str(page)
    return record.replaced_by.get(), page


def accept(proposal, **choices):
    proposal = steps.approve_proposal(
        steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate()
    )
    for use in proposal.outofpurposeuseversions.all():
        steps.confirm_provision(use, actor=SYSTEM)
    routes = dict.fromkeys(proposal.records(), Route.NOTIFICATION)
    settling.accept_proposal(proposal, actor=SYSTEM, routes=routes, **choices)
    return proposal.records()


def running(kind=OUTSOURCING, **values):
    period = {} if kind is LINKAGE else {"period_from": "", "period_to": "", "continues_from": "令和5年6月1日"}
    return accept(made.draft(kind, **made.UNDER_THE_ACT.get(kind.code, {}) | period | values))[0]


def marked_cells(page):
    rows = page.root.xpath("//tr[@id][.//*[contains(@class, 'chg') or @class='earlier'][not(.//a)]]")
    return {row.get("id").removeprefix("cell-") for row in rows} - OWN_DAY


def printed(record):
    return words_of(html.fromstring(sheet_fragment(record)))


def marked_for_the_council(record):
    sheet = html.fromstring(packet._record(record, timezone.localdate(), "", marks_changes=True).fragment)
    return set(sheet.xpath("//td[@data-field][.//*[contains(@class, 'chg')]]/@data-field")) - OWN_DAY


def margin_credits(record, user):
    url = reverse("record_history", args=[kind_of(record), record.pk])
    history = Visitor(user).open(url).response.context["history"]
    return {(line.key, line.credit) for line in history.margin if line.is_changed}


@pytest.mark.parametrize("code", KINDS)
@pytest.mark.parametrize("is_older_layout", [False, True])
def test_one_cell_alone_is_marked_for_everybody(code, is_older_layout):
    kind = KINDS[code]
    if is_older_layout:
        period = {} if kind is LINKAGE else {"period_from": "", "period_to": "", "continues_from": "令和4年4月1日"}
        record = made.the_record(made.proposal_in(Status.DECIDED, kind, **period))
    else:
        record = running(kind)
    draft, sheet = change(record, "responsible", responsible="別の課長")
    assert marked_cells(sheet) == marked_for_the_council(draft) == {"responsible"}
    if is_older_layout and kind.has_grounds:
        return  # the ordinance's grounds have to be replaced before it is handed on
    office = person(Role.OFFICE)
    steps.approve_proposal(steps.request_approval(draft.proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    assert marked_cells(Visitor(office).open(reverse("accept_proposal", args=[draft.proposal_id]))) == {"responsible"}
    assert {key for key, _ in margin_credits(draft, office) - margin_credits(record, office)} - OWN_DAY == {
        "responsible"
    }


@pytest.mark.parametrize("register", [Activity, File])
def test_so_is_one_cell_of_an_activity_or_a_file(register):
    entry = register()
    entry.draft = entry.change_of(entry.version, purpose="別の目的")
    assert marked_cells(entry.clerk.open(entry.url("check"))) == {"purpose"}
    entry.hand_in()
    assert marked_cells(Visitor(person(Role.OFFICE)).open(entry.url("accept"))) == {"purpose"}


def test_one_more_item_leaves_the_period_and_folds_the_earlier_findings():
    record = running(items="氏名、年齢")
    draft, sheet = change(record, "items", items="氏名、電話番号", **CATEGORIES)
    assert "令和5年6月1日以降継続" in cell(sheet, "period_from")
    # The change answers 含む, and does not yet say how those items are handled.
    assert [finding.name for finding in sheet.response.context["filing"].findings] == ["配慮を要する項目"]
    assert sheet.root.xpath("//details[@id='earlier-findings'][not(@open)]//li")
    (accepted,) = accept(draft.proposal)
    assert (accepted.valid_from, "当初" in printed(accepted)) == (SOON, False)
    assert f"（変更 {format_date(SOON)}）" in printed(accepted)
    clerk = clerk_of(record.proposal)
    listed = reverse("outsourcing_list", query={"as_of": SOON, "columns": ["期間", "開始年度"]})
    (row,) = clerk.client.get(f"{listed}&format=json").json()["rows"]
    assert (row["期間"], row["開始年度"]) == ("R5.6.1から", "令和5年度")
    assert "R5.6.1から" in words_of(clerk.open(listed).root.xpath("//tbody/tr")[0])
    for day in (SOON - timedelta(days=1), SOON):
        related = clerk.open(reverse("view_partner", args=[record.partner_id], query={"as_of": day}))
        assert related.root.xpath("//td[normalize-space() = 'R5.6.1から']")

    second, _ = change(accepted, "work", SOON + timedelta(days=30), work="別の作業")
    assert "令和5年6月1日以降継続" in printed(second)
    record.refresh_from_db()
    why = {"reason": "誤記", "evidence": "契約書", "actor": person(Role.OFFICE)}
    correct_record(record, values={"continues_from": "令和5年5月1日"}, lock=record.lock, **why)
    assert "令和5年5月1日以降継続" in printed(made.the_record(second.proposal))


def test_a_finding_that_the_change_causes_is_shown():
    _, sheet = change(running(items="氏名"), "items", items="氏名、病歴", sensitive_data="no", number_data="none")
    assert "項目に「病歴」" in sheet.root.get_element_by_id("checks").text_content()


def test_an_added_item_that_the_activity_lacks_is_a_finding():
    activity = registered_activity(made.section("収納課"), items="1氏名、2電話番号、3親族", number_as_printed="9004-07")
    record = running(items="氏名、年齢", activity_number="9004-07", activity_name=activity.name)
    draft, sheet = change(record, "items", items="1氏名、2年齢、3電話番号、4口座番号の下4桁、5親族", **CATEGORIES)
    assert "変更で追加した「口座番号の下4桁」が、" in words_of(sheet.root.xpath("//*[@data-foreseen]")[0])
    assert "他の登録との整合" in [finding.name for finding in sheet.response.context["filing"].findings]
    assert "指摘なし" not in sheet.response.text
    (widened,) = accept(draft.proposal)
    later, sheet = change(widened, "work", SOON + timedelta(days=7), work="別の作業")
    assert "変更で追加した" not in sheet.response.text
    accept(later.proposal)
    history = clerk_of(record.proposal).open(reverse("proposal_history", args=[draft.proposal_id])).response
    assert history.context["entries"][0].action_label == "後の版の受理"

    def owed():
        found = queries.of_departments(None, SOON, SYSTEM)
        return [misfit.remedies[0].url for misfit in found if misfit.rule.code.startswith("among-items")]

    assert owed() == [reverse("revise_activity", args=[activity.pk])]
    register_activity(
        submitted_change_of(activity, items="氏名、電話番号、親族、口座番号の下4桁"), on=SOON, actor=SYSTEM
    )
    assert owed() == []


def test_an_unchanged_renewal_of_a_migrated_contract_is_no_change_and_asks_for_its_signature(monkeypatch):
    department = made.section("収納課")
    contracts.contract(department, "見本の委託")
    batch = contracts.requested(department, person(Role.CLERK, department))
    approve_as_shown(batch, actor=person(Role.HEAD, department))
    renewal = OutsourcingVersion.objects.get(valid_from=contracts.NEXT)
    assert ("（変更" in printed(renewal), f"{format_date(contracts.NEXT)}以降継続" in printed(renewal)) == (False, True)
    assert "（更新 当初の開始 令和" in printed(renewal)
    monkeypatch.setattr(timezone, "now", clock(contracts.NEXT))
    found = queries.of_departments(None, contracts.NEXT, SYSTEM)
    assert [misfit.row for misfit in found if misfit.rule.code == "unsigned"] == [renewal]


@pytest.mark.parametrize(("kind", "field"), [(LINKAGE, "linked_on"), (OUTSOURCING, "continues_from")], ids=["l", "o"])
def test_a_coming_start_is_put_off_to_a_month_in_one_way(kind, field):
    record = running(kind, **{field: PartialDate.of(SOON)})
    clerk = clerk_of(record.proposal)
    month = (SOON + timedelta(days=100)).replace(day=1)
    words = format_date(month).removesuffix("1日")
    question = clerk.open(question_url(record, field=field))
    refused = press(clerk, question, "変更の案件を作成", reason="延期", **{field: words})
    assert (refused.status, record.replaced_by.exists()) == (422, False)

    form = press(clerk, question, "日付の変更")
    assert form.url == plan_url(Plan(record, SOON))
    for year in (f"{month.year + 1}年", f"{month.year + 1}年度"):
        assert "月まで入力" in " ".join(press(clerk, form, "申請", on=year, reason="延期").complaints())
    press(clerk, form, "申請", on=words, reason="延期")
    request = plans.approve_plan_change(PlanChange.objects.get(), actor=person(Role.HEAD, record.owner))
    plans.accept_plan_change(request, actor=SYSTEM)
    record.refresh_from_db()
    assert (record.valid_from, getattr(record, field).text, f"{words}へ" in request.title) == (month, words, True)
    plans.undo_plan_change(request, reason="誤り", actor=SYSTEM)
    record.refresh_from_db()
    assert getattr(record, field) == PartialDate.of(SOON)


def test_a_change_cannot_put_a_linkage_s_start_off():
    record = running(LINKAGE, linked_on=PartialDate.of(SOON))
    proposal = made.change_of(record, changed_on=PartialDate.of(SOON), linked_on=PartialDate.of(SOON + timedelta(90)))
    with pytest.raises(RecordContradictory, match="日付の変更"):
        steps.request_approval(proposal, actor=SYSTEM)


def test_a_change_does_not_take_the_title_that_was_typed_for_the_one_before():
    proposal = made.change_of(running(LINKAGE), changed_on=PartialDate.of(SOON), partner_address="見本市新町1")
    proposal.store_as(SYSTEM, action="edit_proposal", title="相手方の住所の変更について")
    (record,) = accept(proposal)
    assert change_title(record) == f"{record.activity_name}に係る電算結合（変更）"


def test_a_consent_s_day_is_labelled_on_the_sheets_submitted_since_the_layout_has_the_label():
    layout = SheetLayout.objects.get(code=OUTSOURCING.sheet_code, valid_to=None)
    wording = layout.wording
    earlier = {name: text for name, text in wording["phrases"].items() if name != "permitted_on"}
    layout.store_as(SYSTEM, action="load_demo", wording=wording | {"phrases": earlier})
    rows = [{"name": "見本運送", "work": "配送", "permitted_on": "R5.5.10"}]
    old = running(subcontracts=rows)
    layout.store_as(SYSTEM, action="load_demo", wording=wording, revised_at=timezone.now())
    assert "配送 令和5年5月10日" in printed(old)
    draft, _ = change(old, "purpose", purpose="別の目的")
    assert "配送 承諾日 令和5年5月10日" in printed(draft)
    assert marked_for_the_council(draft) == {"purpose"}


def ended(record):
    last_day = SOON + timedelta(days=200)
    proposal = end_record(record, title="終了", ends_on=last_day, reason="廃止のため", actor=SYSTEM)
    return made.the_record(proposal)


def test_the_end_of_a_changed_record_prints_the_period_as_the_change_does():
    (changed,) = accept(change(running(), "purpose", purpose="別の目的")[0].proposal)
    sheet = printed(ended(changed))
    assert [words in sheet for words in ("令和5年6月1日以降継続", "（終了", "（変更")] == [True, True, False]


@pytest.mark.parametrize(("kind", "field"), [(LINKAGE, "linked_on"), (OUTSOURCING, "continues_from")], ids=["l", "o"])
@pytest.mark.parametrize("is_end", [False, True])
def test_a_moved_start_reaches_the_sheets_that_are_not_in_force(kind, field, is_end):
    record = running(kind, **{field: PartialDate.of(SOON)})
    later = ended(record) if is_end else change(record, "purpose", SOON + timedelta(days=100), purpose="別の目的")[0]
    clerk = clerk_of(record.proposal)
    day = SOON + timedelta(days=20)
    press(clerk, clerk.open(plan_url(Plan(record, SOON))), "申請", on=str(day), reason="延期")
    request = plans.approve_plan_change(PlanChange.objects.get(), actor=person(Role.HEAD, record.owner))
    plans.accept_plan_change(request, actor=SYSTEM)
    sheet = printed(made.the_record(later.proposal))
    assert (format_date(day) in sheet, format_date(SOON) in sheet) == (True, False)


def test_a_grouped_row_names_the_contract_whose_day_it_shows(monkeypatch):
    department = made.section("収納課")
    clerk = person(Role.CLERK, department)
    contracts.contract(department, "先の委託")
    contracts.contract(department, "後の委託", contracts.LAST + timedelta(days=5))
    approve_as_shown(contracts.requested(department, clerk), actor=person(Role.HEAD, department))
    monkeypatch.setattr(timezone, "now", clock(contracts.NEXT + timedelta(days=10)))
    (row,) = [task for task in tasks(clerk, "misfits") if task.title.startswith("契約内容が未登録")]
    assert "先の委託　ほか1件" in row.detail
