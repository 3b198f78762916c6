"""健康推進課 reports a mis-sent mail: of 101 persons it is reported to the state and told; of 100 it is not."""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from common.wareki import format_date
from files.services import content_of
from incidents.models import Incident, Statement
from tests.e2e.filing import field, heading
from tests.printing.papers import fold, text_of

TITLE = "講座の受講者あての一斉メールの誤送信"
SUMMARY = "受講者にメールを一斉送信する際、同報者のメールアドレスをBCCに設定すべきところ、TOに設定し、送信"
CAUSE = "メール送信時の内容確認が不十分であったため"
NO_SPITE = "操作の誤りで、不正の目的はない。"


def day(ago):
    """A day before today, as people type it."""
    return format_date(timezone.localdate() - timedelta(days=ago))


def report(page, figures):
    """A department's report, from its first page to the page of the case."""
    page.goto("/")
    page.get_by_role("link", name="事故", exact=True).click()
    page.get_by_role("link", name="事故を報告する").click()
    field(page, "件名").fill(TITLE)
    field(page, "種別").select_option("誤送信")
    field(page, "発生した日").fill(day(3))
    field(page, "気付いた日").fill(day(2))
    field(page, "所管課が知った日").fill(day(2))
    field(page, "内容").fill(SUMMARY)
    field(page, "件数・人数").fill(figures)
    page.get_by_role("button", name="報告する").click()
    expect(heading(page)).to_have_text(TITLE)


def wait_for_the_form(page):
    """Until the page of a form is there, down to its button: a click does not wait for what it opens."""
    expect(page.get_by_role("button", name="保存")).to_be_visible()


def take_over(page):
    """The office finds the case in its log, accepts it and writes down why it happened."""
    page.goto("/incidents/")
    page.get_by_role("link", name=TITLE, exact=True).click()
    page.get_by_role("button", name="受け付ける").click()
    page.get_by_role("link", name="事実を直す").click()
    wait_for_the_form(page)
    for folded in page.locator("main details:not([open]) > summary").all()[
        ::-1
    ]:  # from below: the others stay in place
        folded.click()
    field(page, "要配慮個人情報").select_option("ふくまない")
    field(page, "特定個人情報").select_option("ふくまない")
    field(page, "個人情報の項目").fill("メールアドレス")
    field(page, "原因").fill(CAUSE)
    page.get_by_role("button", name="保存").click()
    expect(heading(page)).to_have_text(TITLE)


def answer(page, persons):
    """The questions, each as the facts suggest it, and the two that need a judgement."""
    page.get_by_role("link", name="報告の義務を判断する").click()
    wait_for_the_form(page)
    for question in page.get_by_role("group").all():
        words = question.inner_text()
        if "見立て：" in words:
            question.get_by_label("あたる" if "見立て：あたる" in words else "あたらない", exact=True).check()
    for head in ("規則第43条第2号", "規則第43条第3号"):
        field(page, f"{head}の理由").fill(NO_SPITE)
    assert f"本人の数は{persons}名分" in page.get_by_role("main").inner_text()
    page.get_by_role("button", name="保存").click()
    expect(heading(page)).to_have_text(TITLE)


def draft(page, kind, law=""):
    """A sheet drafted from the facts, on the page on which it is read."""
    page.get_by_role("link", name="書類を作る").click()
    field(page, "種類").select_option(kind)
    if law:
        field(page, "法律").select_option(label=law)
    page.get_by_role("button", name="事実から作る").click()
    expect(page.locator(".chip", has_text="下書き").first).to_be_visible()


def fill_gaps(page, words):
    """Every empty box of the sheet gets `words`."""
    page.get_by_role("link", name="編集", exact=True).click()
    wait_for_the_form(page)
    for box in page.locator("textarea").all():
        text = box.input_value()
        if not text.strip() or "調査中" in text or "（記入してください）" in text:
            box.fill(words)
    for number in page.locator("input[name=number]").all():
        number.fill("見本第1号")
    page.get_by_role("button", name="保存").click()
    expect(page.locator(".chip", has_text="下書き").first).to_be_visible()


def issue(page):
    """The sheet goes out, and the way leads back to the case."""
    page.get_by_role("link", name="発出する").click()
    page.get_by_role("button", name="発出する").click()
    expect(page.locator(".chip", has_text="発出済").first).to_be_visible()
    page.get_by_role("link", name=TITLE, exact=True).click()


@pytest.mark.sweep
@pytest.mark.main_flow
def test_a_mail_to_101_persons_is_reported_told_laid_before_the_council_and_closed(ward):
    clerk, office = ward.window("suishin-tanto"), ward.window("kokai-tanto")
    report(clerk, "101名分")
    take_over(office)
    answer(office, "101")
    duties = office.get_by_role("region", name="報告の期限")
    expect(duties).to_contain_text("本人の数が100人をこえる：あたる")
    expect(duties).to_contain_text("本人への通知が必要です")
    ward.picture(office, "office-incident")
    office.get_by_role("button", name="終了にする").click()
    expect(office.get_by_role("main")).to_contain_text("終了にするには")

    draft(office, "漏えい等報告（速報）", "個人情報の保護に関する法律第68条第1項")
    fill_gaps(office, "調査中")
    issue(office)
    draft(office, "漏えい等報告（確報）", "個人情報の保護に関する法律第68条第1項")
    fill_gaps(office, "なし")
    issue(office)
    draft(office, "本人への通知")
    fill_gaps(office, "なし")
    issue(office)
    draft(office, "審議会への報告")
    fill_gaps(office, "なし")
    issue(office)
    expect(duties).to_contain_text("本人に通知：")

    office.get_by_role("button", name="終了にする").click()
    expect(office.locator(".chip", has_text="終了").first).to_be_visible()
    ward.settle()
    sheets = Statement.objects.filter(incident__title=TITLE).select_related("file")
    texts = {row.kind: fold(text_of(content_of(row.file))) for row in sheets}
    assert set(texts) == {"leak-report-prompt", "leak-report-final", "incident-notice", "incident-report"}
    assert all("101名分" in text for kind, text in texts.items() if kind.startswith("leak"))
    clerk.reload()
    expect(clerk.locator(".chip", has_text="終了").first).to_be_visible()


@pytest.mark.sweep
def test_a_mail_to_100_persons_owes_nothing_under_head_4_and_is_closed(ward):
    clerk, office = ward.window("suishin-tanto"), ward.window("kokai-tanto")
    report(clerk, "100名分")
    take_over(office)
    answer(office, "100")
    duties = office.get_by_role("region", name="報告の期限")
    expect(duties).to_contain_text("報告の義務はありません。")
    expect(duties).to_contain_text("本人の数が100人をこえる：あたらない")
    office.get_by_role("button", name="終了にする").click()
    expect(office.locator(".chip", has_text="終了").first).to_be_visible()
    ward.settle()
    assert not Incident.objects.get(title=TITLE).statements.exists()
