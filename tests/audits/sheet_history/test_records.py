"""The margin of a 記録票 names the person and the step behind each cell."""

from datetime import date, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common.fields import parse_date_input
from nerima_core.history.write_context import SYSTEM, request_id
from nerima_core.organization.models import Role
from nerima_core.organization.paper_approvals import PaperApproval
from oversight.audits.services.trail_checks import check_trail
from oversight.audits.sheet_history.links import history_url
from oversight.audits.trail import indexing
from registry.activities.transfers.services import transfer_activity
from registry.filing.plan_changes import services as plans
from registry.filing.timeline import Plan
from registry.records.contracts.services import renewals
from registry.records.contracts.services.contracts import record_contract
from registry.records.filings.question_groups import day_field
from registry.records.filings.services import reply_to_comment
from registry.records.interview.cells import cell_of
from registry.records.proposals.services import drafting, settling, steps
from registry.records.register.services import amending
from registry.records.register.services.reversals import undo_contract, undoable_fields
from registry.records.review.services.comments import Place, comment_on_proposal
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE
from registry.records.states import Route
from tests.audits.sheet_history.pages import HistoryPage, history_of
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.organization.one_officer import choose_one_officer
from tests.records import contracts
from tests.records.contracts import approve_as_shown
from tests.records.factories import CONFIRMED, UNDER_THE_ACT, VALUES, migrated, the_record
from tests.registry.factories import registered_activity

CREATED = ("作成", "起案者")
CHANGED = ("第2版の編集", "同僚")
CHANGE_DAY = date(2023, 10, 1)
NAMES = {
    "activity_number": "9004-07",
    "department_name": "別の部　別の課",
    "activity_name": "別の業務",
    "purpose": "改めた目的",
    "responsible": "別の課長",
}
GROUNDS = {"kinds": ["living"], "ground_law": "別の法律", "use_forms": ["other"], "use_forms_other": "口頭"}
EVERY_CELL = {
    "linkage": {"linked_until": "R20.3.31", "partner_address": "別の住所", "received_items": "残高"},
    "out-of-purpose": {
        **GROUNDS,
        "providing_number": "9004-08",
        "providing_department_name": "別の提供課",
        "providing_activity_name": "別の提供業務",
    },
    "outsourcing": {
        "subject": "別の件名",
        "work": "別の内容",
        "partner_address": "別の住所",
        "items": "氏名",
        "media": "紙",
        "volume": "100件",
        "subcontracts": [{"name": "見本運送", "work": "配送", "permitted_on": ""}],
        "contract_number": "第2号",
        "protection": "別の措置",
    },
    "provision": {**GROUNDS, "partner_address": "別の住所", "items": "氏名", "demanded_measures": "別の措置"},
}


def edit(record, actor, **values):
    record.refresh_from_db()
    return drafting.edit_record(record, values=values, lock=record.lock, actor=actor)


def drafted(ward, kind=LINKAGE, **values):
    """It is saved in two parts, as by the interview's pages."""
    proposal = drafting.create_proposal(title="最初の案件", department=ward.department, actor=ward.clerk)
    (record,) = drafting.add_records(proposal, kind=kind, activities=[], actor=ward.clerk)
    if kind is OUT_OF_PURPOSE:
        values["providing_department"] = ward.other
    edit(record, ward.clerk, purpose="書きかけ")
    return edit(record, ward.clerk, **VALUES[kind.code] | UNDER_THE_ACT.get(kind.code, {}) | CONFIRMED | values)


def submit(ward, record):
    return steps.approve_proposal(
        steps.request_approval(record.proposal, actor=ward.clerk), actor=ward.head, on=timezone.localdate()
    )


def accept(ward, record, route=Route.NOTIFICATION):
    proposal = submit(ward, record)
    for use in proposal.outofpurposeuseversions.all():
        steps.confirm_provision(use, actor=SYSTEM)
    return the_record(settling.accept_proposal(proposal, actor=ward.office, routes={record: route}))


def change(ward, record, **values):
    proposal = amending.revise_record(
        record, title="変更の案件", reason="法改正のため", actor=ward.colleague, starts_on=CHANGE_DAY
    )
    return edit(the_record(proposal), ward.colleague, **values)


def correct(ward, record, **values):
    record.refresh_from_db()
    return amending.correct_record(record, values=values, reason="誤記のため", lock=record.lock, actor=ward.office)


@pytest.mark.parametrize("code", KINDS)
def test_each_cell_is_credited_to_the_change_and_then_to_each_other_way(ward, travel, code):
    travel(date(2023, 9, 1))
    activity = registered_activity(ward.department, number_as_printed="9004-07")
    first = accept(ward, drafted(ward, KINDS[code]))
    second = accept(ward, change(ward, first, **NAMES, **EVERY_CELL[code]))
    page = history_of(second, ward.auditor)
    assert len(page.printed) >= 9
    credited = {key: CREATED if key == "period_from" else CHANGED for key in page.printed}
    assert {key: page.credit(key) for key in page.printed} == credited
    assert page.credit("sensitive_data") == CREATED
    assert "理由 法改正のため 承認 収納課 承認者 R5.9.1" in page.cell("purpose").panel[0]
    earlier = page.on("R5.9.30")
    assert {earlier.margin[key] for key in earlier.printed} == {"作成 R5.9.1 起案者", "記入なし"}
    planned = "第2版（令和5年10月1日から・予定）"
    assert planned in earlier.cell("purpose").panel[0]
    assert earlier.link(planned).credit("purpose") == CHANGED
    on_paper = page.link("印刷プレビュー").panel
    assert sum("理由 法改正のため 承認 収納課 承認者" in line for line in on_paper) >= len(page.printed)

    travel(date(2023, 11, 1))
    correct(ward, second, responsible="正しい課長")
    transfer_activity(activity, department=ward.other, on=date(2023, 11, 1), reason="事務の移管", actor=ward.office)
    page = history_of(second, ward.auditor)
    assert page.margin["responsible"] == "正誤 R5.11.1 情報公開課 審査者"
    assert page.panel[0].endswith("理由 誤記のため 承認 記録なし")
    assert page.credit("transferred_to") == ("移管", "審査者")
    assert page.credit("purpose") == CHANGED
    assert history_of(the_record(migrated(KINDS[code])), ward.auditor).credit("purpose") == ("移行", "システム")


@pytest.mark.parametrize(("code", "cell"), [("linkage", "linked_on"), ("outsourcing", "council_date")])
def test_the_councils_decision_is_credited_to_whoever_entered_it(ward, travel, code, cell):
    travel(date(2022, 1, 24))
    record = accept(ward, drafted(ward, KINDS[code]), Route.CONSULTATION)
    today = timezone.localdate()
    settling.decide_proposal(record.proposal, council_date=today, consultation_number="5", actor=ward.office)
    page = history_of(record, ward.auditor)
    assert page.credit(cell) == ("審議会の決定の記入", "審査者")
    assert page.cell(cell).panel[0].endswith("承認 記録なし")


def test_the_first_draft_is_one_step_but_a_colleague_is_named(ward):
    record = accept(ward, edit(drafted(ward), ward.colleague, purpose="<b>同僚の目的</b>"))
    page = history_of(record, ward.auditor)
    assert (page.credit("purpose"), page.credit("partner")) == (("下書きの編集", "同僚"), CREATED)
    assert [line.split()[1] for line in page.steps] == ["受理", "課長承認", "承認依頼", "下書きの編集", "作成"]
    assert "欄の変更なし 3件（承認依頼から受理まで）" in page.text
    rewritten, original = page.panel
    assert "承認者" in rewritten
    assert original.endswith("承認 記録なし")
    assert "書きかけ" not in page.text
    assert "<b>同僚" not in page.text


def test_each_correction_after_a_return_has_the_comment_of_that_return(ward):
    record = drafted(ward)
    for comment, purpose in [("効果も記載", "経費を削減する。"), ("対象も記載", "郵送の経費を削減する。")]:
        proposal = submit(ward, record)
        places = [Place("purpose", "目的", "")]
        comment_on_proposal(proposal, part=record, places=places, texts={"purpose": comment}, actor=ward.office)
        steps.return_proposal(proposal, reason="コメントのとおり", actor=ward.office)
        edit(record, ward.clerk, purpose=purpose, responsible="別の課長")
    assert history_of(record, ward.auditor).panel[0].endswith("承認 記録なし")
    page = history_of(accept(ward, record), ward.auditor)
    second, first, _ = page.panel
    assert page.credit("purpose") == ("差戻し後の修正", "起案者")
    assert "理由 情報公開課 審査者のコメント「対象も記載」 承認 収納課 承認者" in second
    assert "理由 情報公開課 審査者のコメント「効果も記載」 承認" in first
    assert page.added[0] == "郵送の"
    assert "理由 記録なし" in page.cell("responsible").panel[0]


def test_a_correction_without_a_comment_borrows_no_reason(ward):
    record = drafted(ward)
    steps.return_proposal(submit(ward, record), reason="全体の見直し", actor=ward.office)
    first = accept(ward, edit(record, ward.clerk, partner_address="別の住所"))
    corrected, *original = history_of(first, ward.auditor).panel
    assert "理由 記録なし" in corrected
    assert {line.split()[0] for line in original} == {"作成時の「相手方の住所」", "作成時の「相手方の名称」"}
    assert "理由" not in "".join(original)


@pytest.mark.parametrize("code", KINDS)
def test_the_day_of_a_change_is_not_a_rewritten_start(ward, travel, code):
    travel(date(2023, 9, 1))
    first = accept(ward, drafted(ward, KINDS[code]))
    second = change(ward, first, responsible="別の課長")
    name = day_field(second)
    accept(ward, edit(second, ward.colleague, **{name: "R5.10.15"}))
    page = history_of(first, ward.auditor)
    assert "別の" in page.panel[0]
    assert "案件 変更の案件 版全体の理由 法改正のため" in page.panel[0]
    assert page.root.xpath("//ol[@class='edits']//a/@href") == [reverse("view_proposal", args=[second.proposal_id])]
    day = page.cell(cell_of(second, name) if code == LINKAGE.code else "starts_on")
    assert "第2版の編集" in day.panel[0]
    assert (day.removed, day.added) == ([], ["令和5年10月15日"])
    assert "最後の内容だけを表示します" in page.link("印刷プレビュー").text


def test_a_reply_and_a_comment_that_the_same_save_settled_on_another_sheet(ward):
    record = drafted(ward, linked_until="R20.3.31")
    (other,) = drafting.add_records(record.proposal, kind=LINKAGE, activities=[], actor=ward.clerk)
    edit(
        other,
        ward.clerk,
        **VALUES["linkage"] | CONFIRMED | {"partner_name": "別の会社"} | UNDER_THE_ACT.get("linkage", {}),
    )
    proposal = submit(ward, record)
    for part, name, text in [(other, "purpose", "効果も記載"), (record, "provided_items", "必要ですか")]:
        places = [Place(name, "欄", "")]
        comment_on_proposal(proposal, part=part, places=places, texts={name: text}, actor=ward.office)
    steps.return_proposal(proposal, reason="コメントのとおり", actor=ward.office)
    settled, kept = proposal.comments.all()
    with request_id("first"):
        edit(record, ward.clerk, purpose="改めた目的")
        settled.store_as(ward.clerk, action="answer_comments", state="done")
    with request_id("second"):
        edit(record, ward.clerk, responsible="別の課長")
    reply_to_comment(proposal, comment=kept.pk, reply="連絡に使用", actor=ward.colleague)
    page = history_of(record, ward.auditor)
    assert "審査者のコメント「効果も記載」" in page.cell("purpose").panel[0]
    assert "理由 記録なし" in page.cell("responsible").panel[0]
    assert [key for key, line in page.margin.items() if "回答あり" in line] == ["items"]
    reply = page.cell("items").panel[0]
    assert "同僚 コメント 必要ですか 情報公開課 審査者" in reply
    assert reply.endswith("回答 連絡に使用")
    assert "連絡に使用" not in history_of(other, ward.auditor).cell("items").text
    paper = page.evidence()
    assert [text for text in ("効果も記載", "連絡に使用", "令和20年3月31日") if text not in paper] == []


def test_a_copy_another_spelling_and_a_text_typed_back_are_no_changes(ward):
    first = accept(ward, drafted(ward, linked_on="令和4年6月1日", linked_until="令和20年3月31日"))
    second = change(ward, first, linked_on="2022/6/1", linked_until="R20.3.31", purpose="迷った目的")
    edit(second, ward.clerk, purpose=first.purpose)
    page = history_of(accept(ward, second), ward.auditor)
    assert [key for key, line in page.margin.items() if "第2版" in line] == ["changed_on"]
    assert not [line for line in page.steps if "結合年月日" in line or "末日" in line]


def test_a_draft_is_not_on_the_sheet_in_force_and_is_hidden_from_other_departments(ward):
    first = accept(ward, drafted(ward))
    withdrawn = change(ward, first, purpose="取り下げた目的")
    steps.withdraw_proposal(withdrawn.proposal, reason="中止のため", actor=ward.clerk)
    draft = change(ward, first, purpose="未公開")
    page = history_of(first, ward.auditor)
    assert page.credit("purpose") == CREATED
    assert [line.split()[1] for line in page.steps[:3]] == [
        "変更案の編集（下書き）",
        "取下げ",
        "変更案の編集（取下げ）",
    ]
    assert "未公開" in page.step("下書き").added
    client = history_of(first, ward.stranger).client
    asked = page.step_links[0].get("href").partition("#")[0]
    text = client.get(f"{page.path}{asked}&version={draft.pk}").text
    assert [word for word in ("未公開", "同僚", "中止", "最初の案件", "証拠ファイル", "保存値") if word in text] == []
    assert client.get(history_url(draft)).status_code == 404


@pytest.mark.both_engines
def test_a_number_typed_in_may_is_not_part_of_januarys_renewal(ward, travel):
    travel(date(2027, 1, 12))
    last = date(2027, 3, 31)
    filled = {"work": "封入", "items": "氏名", "protection": "特記事項", "responsible": "収納課長"}
    same, grown, ended = (
        contracts.contract(ward.department, subject, last, end=parse_date_input("R9.3.31"), **filled)
        for subject in "甲乙丙"
    )
    year = (date(2027, 4, 1), date(2028, 3, 31))
    marks = {
        same.pk: renewals.RenewalInput("renew", "", *year),
        grown.pk: renewals.RenewalInput("change", "", *year, "項目の追加"),
        ended.pk: renewals.RenewalInput("end"),
    }
    batch = renewals.renew_contracts(ward.department, marks=marks, lock=0, actor=ward.clerk)
    edit(grown.replaced_by.get(), ward.clerk, items="氏名、電話番号")
    renewals.request_renewal(batch, actor=ward.clerk)
    travel(date(2027, 1, 13))
    approve_as_shown(batch, actor=ward.head)
    travel(date(2027, 1, 20))
    changed = grown.replaced_by.get()
    settling.accept_proposal(changed.proposal, actor=ward.office)
    travel(date(2027, 5, 10))
    renewed = same.replaced_by.get()
    record_contract(renewed, values={"contract_number": "五月番号"}, lock=renewed.lock, actor=ward.colleague)

    page = history_of(renewed, ward.auditor)
    assert page.margin["contract"] == "契約内容の登録 R9.5.10 収納課 同僚"
    assert page.margin["period_from"] == "年度更新 R9.1.13 収納課 承認者"
    assert page.panel[0].endswith("契約番号 五月番号 理由 記録なし 承認 記録なし")
    (january,) = page.step("年度更新").panel
    assert "契約番号" not in january
    assert january.endswith("入力 収納課 起案者 R9.1.12 承認 収納課 承認者 R9.1.13")
    assert page.on(last).credit("contract") == ("移行", "システム")
    item = history_of(changed, ward.auditor).cell("items")
    assert item.added == ["電話番号"]
    assert item.panel[0].endswith("理由 項目の追加 承認 収納課 承認者 R9.1.13")
    (end,) = history_of(ended, ward.auditor).step("年度更新").panel
    assert "終了する" in end
    assert end.endswith("承認 収納課 承認者 R9.1.13")

    undo_contract(renewed, names=undoable_fields(renewed, "undo_contract"), reason="別の契約の番号", actor=ward.clerk)
    page = history_of(renewed, ward.auditor)
    assert page.credit("contract") == ("年度更新", "承認者")
    assert page.step("取消し").removed == ["五月番号"]


def test_a_late_entry_on_the_version_before_names_that_version(ward, travel):
    travel(date(2027, 1, 12))
    former = contracts.contract(ward.department, "封入", date(2027, 3, 31), end=parse_date_input("R9.3.31"))
    marks = {former.pk: renewals.RenewalInput("renew", "", date(2027, 4, 1), date(2028, 3, 31))}
    batch = renewals.renew_contracts(ward.department, marks=marks, lock=0, actor=ward.clerk)
    approve_as_shown(renewals.request_renewal(batch, actor=ward.clerk), actor=ward.head)
    travel(date(2027, 4, 9))
    former.refresh_from_db()
    values = {"return_certificate_on": parse_date_input("R9.4.2")}
    record_contract(former, values=values, lock=former.lock, actor=ward.clerk)

    page = history_of(former.replaced_by.get(), ward.auditor)
    assert "契約内容の登録（対象：第1版）" in page.steps[0]
    assert not any("対象：" in step for step in [*page.steps[1:], *page.on(date(2027, 3, 31)).steps])


def test_the_approver_of_a_paper_approval_is_not_the_officer_who_typed_it(ward):
    running = contracts.contract(ward.department, "委託")
    record = drafted(ward)
    steps.request_approval(record.proposal, actor=ward.clerk)
    choose_one_officer()
    officer = person(Role.OFFICE)
    approval = PaperApproval(contracts.TODAY, "紙の課長")
    steps.approve_proposal(record.proposal, actor=officer, on_paper=approval, on=timezone.localdate())
    renewals.submit_renewal(contracts.marked(ward.department, officer), actor=officer, on_paper=approval)
    for version, cell in [(record, "purpose"), (running.replaced_by.get(), "contract")]:
        assert "紙の課長決裁" in history_of(version, ward.auditor).cell(cell).panel[0].partition(" 承認 ")[2]


def test_a_moved_day_has_the_approval_of_its_request(ward, travel):
    travel(date(2023, 9, 1))
    record = accept(ward, drafted(ward, linked_on="R5.10.1"))
    request = plans.submit_plan_change(
        Plan(record, CHANGE_DAY), on=date(2023, 11, 1), chosen=[], reason="延期", actor=ward.clerk
    )
    travel(date(2023, 9, 5))
    plans.accept_plan_change(plans.approve_plan_change(request, actor=ward.head), actor=ward.office)
    page = history_of(record, ward.auditor)
    assert page.added == ["令和5年11月1日"]
    assert page.panel[0].endswith("理由 延期 入力 収納課 起案者 R5.9.1 承認 収納課 承認者 R5.9.5")


def test_two_corrections_stay_two_lines_and_cost_no_query(ward):
    record = accept(ward, change(ward, accept(ward, drafted(ward)), purpose="改めた目的"))
    client = history_of(record, ward.auditor).client
    counts = []
    for name in ["甲", "乙", "丙"]:
        correct(ward, record, responsible=name)
        with CaptureQueriesContext(connection) as queries:
            page = HistoryPage(client, history_url(record))
        counts.append(len(queries))
    assert page.added == ["丙", "乙", "甲"]
    assert counts[0] == counts[-1] <= 15


def test_a_day_without_a_version_and_a_day_that_is_none_are_named(ward):
    page = history_of(accept(ward, drafted(ward)), ward.auditor)
    assert "令和2年1月1日に効力のある版はありません" in page.on("R2.1.1").text
    assert page.on("someday").root.xpath("//details[@open]//input[@aria-invalid]/@value") == ["someday"]


@pytest.mark.both_engines
def test_the_chip_is_green_only_while_a_verification_covers_the_last_change(ward, settings, tmp_path):
    settings.HISTORY_ANCHOR = tmp_path / "anchor"

    def chip():
        end_transaction()
        (found,) = history_of(record, ward.auditor).root.xpath("//*[contains(@class, 'chip')][contains(., '検証')]")
        return "c-ok" in found.classes, found.text_content().rpartition("：")[2].strip()

    record = accept(ward, drafted(ward))
    assert chip() == (False, "未検証")
    check_trail(in_full=True, actor=SYSTEM, begun_at=timezone.now())
    assert chip() == (True, "異常なし")
    record._history_date = timezone.now() - timedelta(days=1)
    record.store_as(ward.office, action="correct_record", reason="誤記のため", responsible="別の課長")
    assert chip() == (False, "最新の変更は次回の検証で確認")


def test_a_line_of_the_global_list_opens_its_step_on_the_sheet(ward):
    record = correct(ward, accept(ward, drafted(ward)), responsible="甲")
    correct(ward, record, partner_address="乙")
    client = history_of(record, ward.auditor).client
    unsigned = client.get(reverse("recorded_changes", args=["records.linkageversion", record.pk]))
    assert "履歴に異常があります" in unsigned.text
    end_transaction()
    indexing.complete()
    (url,) = html.fromstring(client.get(reverse("change_list"), {"q": "甲"}).text).xpath("//tbody//td[3]/a/@href")
    assert HistoryPage(client, client.get(url).url).added == ["甲"]
