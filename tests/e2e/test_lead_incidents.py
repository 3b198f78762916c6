"""From the home page by primary buttons: a mail to 150 taxpayers is reported, told, published and closed."""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from incidents.models import Incident
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Mode
from nerima_core.files.services import content_of
from tests.dispatches.desk import choose
from tests.e2e.filing import field
from tests.e2e.leading import Walk
from tests.printing.papers import fold, text_of

TITLE, NOTE = "滞納者一覧のメール誤送信（見本）", "滞納者の一覧を、別の事業者にメールで送ってしまった。"
CAUSE, DELETED = "送信前の宛先の確認が不十分でした。", "受信者に削除を依頼し、削除を確認しました。"
EVENT, MEASURE = "受信者からの連絡で判明", "外部へのメールは、送信前に2人で宛先を確認します。"
SUMMARY = "一覧表を、誤って別の事業者に電子メールで送信しました。"
TELEPHONE = "03-0000-1234"


def report(walk):
    page, today = walk.page, timezone.localdate()
    walk.start("事故を報告")
    expect(page.get_by_text("情報公開課に電話で連絡する。")).to_be_in_viewport()
    for actor, is_asked in (("contractor", True), ("ward", False)):
        page.locator("[name=actor]").select_option(actor)
        for name in ("outsourcing", "department_knew_on"):
            expect(page.locator(f"[name={name}]")).to_be_visible(visible=is_asked)
    field(page, "件名").fill(TITLE)
    field(page, "種別").select_option("誤送信")
    field(page, "発生日").fill(format_date(today - timedelta(days=1)))
    field(page, "発覚日").fill(format_date(today))
    field(page, "内容").fill(NOTE)
    field(page, "対象の人数").fill("150")
    field(page, "人数の確度").select_option("exact")
    field(page, "個人情報の項目").fill("氏名、住所、税額")
    for label in ("要配慮個人情報", "特定個人情報", "財産的被害のおそれ", "不正の目的のおそれ"):
        page.get_by_role("group", name=label).locator("[value=no]").check()
    page.locator("[name=leakage]").select_option("yes")
    assert walk.primary("情報公開課に報告").evaluate("one => one.getBoundingClientRect().bottom + scrollY") <= 768
    walk.next("情報公開課に報告")


def visit(walk):
    """From the home page to the incident, by its task."""
    walk.page.goto("/")
    walk.start(TITLE)


def fill(walk, **texts):
    for name, text in texts.items():
        walk.page.locator(f"main [name={name}]:visible").fill(text)


def save(office, head, approval="決裁"):
    """Have the papers of the form approved here, if a head does that."""
    office.next("保存して決裁依頼" if head else "保存して確認")
    if head:
        visit(head)
        head.next(approval)
        visit(office)


def issue(office, way):
    if office.page.locator("main [name=approver]").count():
        fill(office, approved_on=format_date(timezone.localdate()), approver="総務部長")
    office.next("発出してPDFを作成")
    office.page.get_by_label(way, exact=True).check()
    office.next("送付を登録")


def send_online(office, head, way):
    """Send a report or a release, which takes one step once a head has approved it here."""
    if not head:
        return issue(office, way)
    office.page.get_by_label(way, exact=True).check()
    return office.next("発出して送付を登録")


def write_the_prompt_report(office, picture):
    today = timezone.localdate()
    office.page.get_by_text("未入力の項目（判明している場合に入力）").click()
    fill(office, number="見本第1号", text_events=f"{format_date(today)} {EVENT}", fact_recovery_note=DELETED)
    fill(office, text_cause=CAUSE, text_measures=MEASURE, measures_due_on=format_date(today + timedelta(days=30)))
    office.page.get_by_role("radio", name="確認されていない").check()
    for box in office.page.locator("main input[name^=blank_]").all():
        box.fill(box.input_value() or "見本")
    office.page.keyboard.press("Tab")
    expect(office.page.locator("#paper")).to_contain_text(DELETED)
    picture(office.page, "office-incident")


def take_to_the_end(clerk, office, head, picture):
    report(clerk)
    visit(office)
    office.next("受付して判定を確定")
    write_the_prompt_report(office, picture)
    save(office, head)
    send_online(office, head, "報告フォーム")
    fill(office, summary=SUMMARY, state=DELETED, cause=CAUSE, measures=MEASURE, data_items="氏名、住所、税額")
    fill(office, contact=f"収納課\n電話　{TELEPHONE}", course="本日｜受信者から連絡があり、誤送信が分かりました。")
    office.next("この内容で確定")
    office.page.get_by_label("対象となる皆様").check()
    fill(office, number="見本第2号")
    office.page.get_by_label("プレスリリースも併せて起案する").check()
    expect(office.page.locator("#paper .sheet")).to_have_count(2)
    save(office, head, "2件を決裁")
    issue(office, "郵送")
    office.page.get_by_label("全文を掲載する").check()
    send_online(office, head, "ホームページ")
    fill(office, number="見本第3号", text_finder="メールの受信者", text_media="電子メール")
    save(office, head)
    send_online(office, head, "報告フォーム")
    office.next("対応を終了")
    return clerk.loads + office.loads + (head.loads if head else 0)


@pytest.mark.main_flow
@pytest.mark.parametrize(("mode", "most"), [(Mode.IN_APPLICATION, 31), (Mode.RECORDED, 20)])
def test_a_leak_is_told_once_and_closed_in_few_screens(ward, mode, most):
    choose(mode)
    clerk = Walk(ward.window("shuno-tanto"))
    office = Walk(ward.window("kokai-tanto"), start="")
    head = Walk(ward.window("kokai-kacho"), start="") if mode == Mode.IN_APPLICATION else None
    assert take_to_the_end(clerk, office, head, ward.picture) <= most
    ward.settle()
    incident = Incident.objects.get(title=TITLE, status="closed")
    texts = {row.kind: fold(text_of(content_of(row.file))) for row in incident.statements.all()}
    assert len(texts) == 4
    assert all(fold(DELETED) in text for text in texts.values())
    for kind in ("incident-notice", "press-release"):
        assert "滞納" not in texts[kind]
        assert all(fold(words) in texts[kind] for words in (CAUSE, TELEPHONE, SUMMARY))
        assert EVENT not in texts[kind]
    assert all(fold(words) in texts["leak-report-final"] for words in (CAUSE, EVENT, MEASURE, "通知済み150名"))
