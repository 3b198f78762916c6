"""The margin of an activity and of a file names the person and the step behind each cell."""

from datetime import date
from types import SimpleNamespace

import pytest
from django.utils import timezone

from nerima_core.exchange.lives import Entry, Life
from nerima_core.history.write_context import SYSTEM
from registry.activities import corrections
from registry.activities import services as activities
from registry.activities.collecting import FormEntry, edit_collecting_forms
from registry.activities.entry_updates import queries
from registry.activities.entry_updates.jobs import finish_without_job
from registry.activities.entry_updates.services import undo_entry_update, update_entries
from registry.activities.migrating import ActivityWriter
from registry.activities.transfers.services import complete_due_transfers, transfer_activity
from registry.activity_filing.comment_services import reply_to_comment
from registry.file_register.migrating import FileWriter
from registry.file_register.services.corrections import correct_personal_file
from registry.file_register.services.drafting import edit_personal_file
from registry.file_register.services.steps import register_personal_file, revise_personal_file
from registry.filing.procedure import transitions
from registry.filing.timeline import timeline_of
from tests.audits.sheet_history.pages import history_of
from tests.file_register.factories import changed_file, policy, registered_file
from tests.organization.one_officer import choose_one_officer
from tests.registry.answers import return_filing
from tests.registry.custom_fields.factories import custom_field
from tests.registry.factories import activity_draft, registered_activity

CREATED = ("作成", "システム")
CHANGED = ("第2版の編集", "起案者")
APRIL = date(2025, 4, 1)


@pytest.fixture(autouse=True)
def in_april(travel):
    travel(APRIL)


def approved(ward, draft):
    return transitions.approve(transitions.submit(draft, actor=ward.clerk, to="awaiting_head"), actor=ward.head)


def present(version):
    return timeline_of(version).versions(version).as_of(timezone.localdate()).get()


def credits(ward, version, *keys):
    page = history_of(present(version), ward.auditor)
    return [page.credit(key) for key in keys]


def update_all(ward, on=None):
    today = timezone.localdate()
    ((cause, entries),) = queries.waiting(today).items()
    chosen = [entry.key for entry in entries]
    return update_entries(cause=cause.key, chosen=chosen, on=on or today, reason="名称の変更", actor=ward.office)


def import_over(ward, writer, identity, **values):
    versions = list(identity.versions.filter(status="registered").order_by("valid_from"))
    life = Life(values, versions[0].registered_on, versions[0].valid_from, entry=Entry(identity, versions))
    writer.write([life], actor=ward.office, reason="台帳.csv")


def test_each_cell_of_an_activity(ward, travel):
    own = custom_field("activity")
    first = registered_activity(ward.department)
    draft = activities.revise_activity(first, reason="法改正のため", actor=ward.clerk)
    values = dict.fromkeys(["name", "purpose", "subjects", "items", "collection_note", "media", own.name], "別の記載")
    values |= {"number_as_printed": "9004-07", "responsible": "収納課長", "persons": "50人", "item_kinds": ["health"]}
    values |= {"has_sensitive": True, "has_deceased": False, "started_on": "H13.4.1"}
    draft = activities.edit_activity(draft, values=values, lock=draft.lock, actor=ward.clerk)
    edit_collecting_forms(draft, entries=[FormEntry("申請書")], lock=draft.lock, actor=ward.clerk)
    second = activities.register_activity(approved(ward, draft), on=APRIL, actor=ward.office)
    page = history_of(second, ward.auditor)
    assert own.name in page.printed
    others = {key: page.margin[key] for key in page.printed if page.credit(key) != CHANGED}
    assert {key: line for key, line in others.items() if "自動表示" not in line} == {
        "department": "作成 R7.4.1 システム",
        "registered_on": "登録 R7.4.1 システム",
        "changed_on": "登録 R7.4.1 情報公開課 審査者",
        "abolished_on": "記入なし",
    }
    kinds = page.cell("item_kinds")
    assert (kinds.removed, kinds.added) == (["戸籍等事項、生活状況"], ["心身健康"])
    assert kinds.panel[0].endswith("理由 法改正のため 承認 収納課 承認者 R7.4.1")
    assert page.cell("changed_on").panel[0].endswith("承認 記録なし")

    travel(date(2025, 5, 1))
    ward.department.store_as(SYSTEM, action="edit_organization", head_title="収納担当課長")
    update = update_all(ward)
    assert credits(ward, first, "responsible", "forms") == [("一括反映", "審査者"), CHANGED]
    undo_entry_update(update, reason="誤り", actor=ward.office)
    assert credits(ward, first, "responsible") == [CHANGED]
    transfer_activity(present(first), department=ward.other, on=date(2025, 5, 1), reason="移管", actor=ward.office)
    assert credits(ward, first, "department", "forms") == [("移管", "審査者"), CHANGED]
    why = {"reason": "誤記のため", "actor": ward.office}
    moved = corrections.correct_activity(present(first), values={own.name: "正"}, lock=present(first).lock, **why)
    corrections.correct_collecting_forms(moved, entries=[FormEntry("届出書")], lock=present(first).lock, **why)
    import_over(ward, ActivityWriter(), first.activity, media="電子")
    activities.abolish_activity(present(first), on=date(2026, 4, 1), **why)
    assert credits(ward, first, own.name, "forms", "media", "abolished_on") == [
        (step, "審査者") for step in ["訂正", "訂正", "取込み", "業務の廃止"]
    ]


def test_each_cell_of_a_file(ward, travel):
    own = [custom_field("file", is_public=True).name, custom_field("file", "保管場所").name]
    activity = registered_activity(ward.department)
    counter = policy(publishes_small=False, request_office="本庁舎")
    first = registered_file(ward.department, activities=[activity.activity], kind="manual", has_manual_twin=None)
    draft = revise_personal_file(first, reason="法改正のため", actor=ward.clerk)
    texts = "name organ_name purpose items scope collection_method recipients special_procedure proposal_office"
    texts += " anonymised_summary anonymised_office anonymised_period remarks"
    values = dict.fromkeys([*texts.split(), *own], "別の記載")
    values |= dict.fromkeys(["has_sensitive", "has_ordinance_sensitive", "has_manual_twin", "invites_proposals"], True)
    values |= {"kind": "computer", "request_office": "本庁舎", "section_name": ward.department.full_name}
    edit_personal_file(draft, values=values, lock=draft.lock, actor=ward.clerk)
    second = register_personal_file(approved(ward, draft), on=APRIL, actor=ward.office)
    page = history_of(second, ward.auditor)
    assert {*own, "twin"} < set(page.printed)
    assert {key: page.credit(key) for key in page.printed} == dict.fromkeys(page.printed, CHANGED)
    assert page.credit("activities") == page.credit("held_from") == CREATED

    travel(date(2025, 5, 1))
    correct_personal_file(second, values={"scope": "正"}, lock=second.lock, reason="誤記のため", actor=ward.office)
    counter.store_as(SYSTEM, action="edit_reference", request_office="西庁舎")
    update_all(ward)
    travel(date(2025, 6, 1))
    transfer_activity(activity, department=ward.other, on=date(2025, 6, 1), reason="移管", actor=ward.office)
    import_over(ward, FileWriter(), first.file, remarks="取り込んだ備考")
    assert credits(ward, first, "scope", "request_office", "section_name", "remarks") == [
        (step, "審査者") for step in ["訂正", "一括反映", "移管", "取込み"]
    ]
    assert credits(ward, first, "purpose", "activities") == [CHANGED, CREATED]


def test_what_the_system_writes_on_its_day_is_credited_to_whoever_ordered_it(ward, travel):
    activity = registered_activity(ward.department)
    counter = policy(publishes_small=False, request_office="本庁舎")
    file = registered_file(ward.department, activities=[activity.activity], request_office="本庁舎")
    counter.store_as(SYSTEM, action="edit_reference", request_office="西庁舎")
    may = date(2025, 5, 1)
    update_all(ward, on=may)
    transfer_activity(activity, department=ward.other, on=may, reason="移管", actor=ward.office)
    travel(may)
    finish_without_job(timezone.now())
    complete_due_transfers(may)
    page = history_of(present(file), ward.auditor).cell("request_office")
    assert page.margin["request_office"] == "一括反映（予約） R7.4.1 情報公開課 審査者"
    assert "実施 システム R7.5.1" in page.panel[0]
    assert page.margin["department"] == "移管（予約） R7.4.1 情報公開課 審査者"


def test_a_withheld_text_is_not_a_change_of_the_printed_cell(ward):
    withheld = {"withheld_parts": ["items"], "published_items": "1氏名", "withholding_reason": "支障があるため"}
    second = changed_file(registered_file(ward.department, **withheld), APRIL, items="1氏名、2内偵の結果")
    page = history_of(second, ward.auditor).cell("items")
    assert page.credit("items") == CREATED
    assert "内偵" not in "".join(page.panel)
    assert page.credit("internal_items") == ("第2版の編集", "システム")


def test_a_merged_version_credits_both_authors_and_shows_nothing_of_a_hidden_one(ward):
    first = registered_activity(ward.department)
    for actor, day, field in [(ward.colleague, date(2025, 10, 1), "media"), (ward.clerk, date(2025, 6, 1), "purpose")]:
        draft = activities.revise_activity(first, reason=f"{actor.name}の理由", actor=actor, starts_on=day)
        activities.edit_activity(draft, values={field: "別の記載"}, lock=draft.lock, actor=actor)
        activities.register_activity(approved(ward, draft), on=day, actor=ward.office)
    page = history_of(first, ward.auditor).on("R7.10.1")
    assert [page.credit(key) for key in ("purpose", "media", "name")] == [CHANGED, ("第3版の編集", "同僚"), CREATED]
    assert "理由 同僚の理由 承認 収納課 承認者" in page.cell("media").panel[0]
    outside = history_of(first, ward.stranger).on("R7.10.1").cell("media")
    assert outside.margin["media"] == "閲覧できない版での記入"
    assert "同僚" not in outside.text


def test_a_correction_after_a_return_quotes_the_comment_to_those_who_could_read_it(ward):
    draft = approved(ward, activity_draft(ward.department))
    line = SimpleNamespace(version=draft, key="purpose", label="業務の目的", text=draft.purpose)
    draft = return_filing(draft, reason="", comments=[(line, "対象も記載")], actor=ward.office)
    activities.edit_activity(draft, values={"purpose": "改めた目的"}, lock=draft.lock, actor=ward.clerk)
    version = activities.register_activity(approved(ward, draft), on=APRIL, actor=ward.office)
    for reader in (ward.auditor, ward.clerk):
        page = history_of(version, reader).cell("purpose")
        assert page.credit("purpose") == ("差戻し後の修正", "起案者")
        assert "審査者のコメント「対象も記載」" in page.panel[0]


def test_a_planned_change_is_counted_and_lends_its_reason_to_no_correction(ward):
    first = registered_activity(ward.department)
    june = date(2025, 6, 1)
    draft = activities.revise_activity(first, reason="法改正のため", actor=ward.clerk, starts_on=june)
    draft = activities.edit_activity(draft, values={"purpose": "改めた目的"}, lock=draft.lock, actor=ward.clerk)
    line = SimpleNamespace(version=draft, key="purpose", label="業務の目的", text=draft.purpose)
    draft = return_filing(approved(ward, draft), reason="", comments=[(line, "対象も記載")], actor=ward.office)
    activities.edit_activity(draft, values={"media": "別の記載"}, lock=draft.lock, actor=ward.clerk)
    activities.register_activity(approved(ward, draft), on=june, actor=ward.office)
    page = history_of(first, ward.auditor)
    assert "理由 記録なし" in page.cell("media").panel[0]
    assert "作成後の変更 1件" in page.text


def test_a_change_without_a_head_names_who_registered_it_and_keeps_its_replies(ward):
    draft = activities.revise_activity(registered_activity(ward.department), reason="法改正のため", actor=ward.clerk)
    draft = activities.edit_activity(draft, values={"media": "別の記載"}, lock=draft.lock, actor=ward.clerk)
    line = SimpleNamespace(version=draft, key="purpose", label="業務の目的", text=draft.purpose)
    for comment, reply in [("対象も記載", "別欄に記載"), ("効果も記載", "効果は未定")]:
        draft = transitions.submit(draft, actor=ward.clerk, to="submitted")
        draft = return_filing(draft, reason="", comments=[(line, comment)], actor=ward.office)
        reply_to_comment(draft, comment=draft.comments.latest("pk").pk, reply=reply, actor=ward.clerk)
    draft = transitions.submit(draft, actor=ward.clerk, to="submitted")
    version = activities.register_activity(draft, on=APRIL, actor=ward.office)
    page = history_of(version, ward.auditor)
    assert "別の記載" in page.panel[0]
    assert page.panel[0].endswith("承認 記録なし 登録 情報公開課 審査者 R7.4.1")
    _, first, _ = page.cell("purpose").panel
    assert "コメント 対象も記載" in first
    assert first.endswith("回答 別欄に記載")
    paper = page.evidence()
    assert [text for text in ("対象も記載", "別欄に記載", "変更年月日：令和7年4月1日") if text not in paper] == []


def test_an_abolition_has_its_own_steps_and_the_approval_of_its_request(ward):
    choose_one_officer(has_one_officer=False, head_approves_filings=True)
    version, day = registered_activity(ward.department), date(2025, 11, 1)
    request = activities.request_activity_abolition(version, on=day, reason="事業の終了", actor=ward.clerk)
    activities.register_activity(transitions.approve(request, actor=ward.head), on=day, actor=ward.office)
    page = history_of(version, ward.auditor)
    assert page.cell("abolished_on").panel[0].endswith("承認 収納課 承認者 R7.4.1")
    assert "（業務の廃止の申請から廃止の登録まで）" in page.text
    assert "廃止の課長承認" in page.text
    assert "承認" not in history_of(version, ward.stranger).cell("abolished_on").panel[0]
