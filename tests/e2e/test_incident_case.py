"""健康推進課 reports a mis-sent mail: of 100 persons it is not reported to the state. Other tests share its steps."""

import re
from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from incidents.models import Incident, Statement
from nerima_core.common.wareki import format_date
from tests.e2e.filing import field, heading
from tests.e2e.leading import follow

TITLE = "講座の受講者あての一斉メールの誤送信"
SUMMARY = "受講者にメールを一斉送信する際、同報者のメールアドレスをBCCに設定すべきところ、TOに設定し、送信"
CAUSE = "メール送信時の内容確認が不十分であったため"
ACCOUNT = {
    "title": "メールの誤送信について",
    "summary": "受講者へのメールを、他の受信者のアドレスが見える状態で送信しました。",
    "data_items": "メールアドレス",
    "state": "受信した方に、メールの削除をお願いしました。",
    "cause": "送信前の確認が不十分でした。",
    "contact": "健康推進課\n電話　03-0000-1234",
}


def day(ago):
    """A day before today, as people type it."""
    return format_date(timezone.localdate() - timedelta(days=ago))


def report(page, persons):
    """A department's report, from its first page to the page of the case."""
    page.goto("/incidents/")
    page.get_by_role("link", name="事故を報告").click()
    field(page, "件名").fill(TITLE)
    field(page, "種別").select_option("誤送信")
    field(page, "発生日").fill(day(3))
    field(page, "発覚日").fill(day(2))
    page.locator("[name=actor]").select_option("ward")
    field(page, "内容").fill(SUMMARY)
    field(page, "対象の人数").fill(persons)
    field(page, "人数の確度").select_option("exact")
    page.get_by_role("button", name="課に報告").click()  # a city has its own office
    expect(heading(page)).to_have_text(TITLE)


def wait_for_the_form(page):
    """Until the page of a form is there, down to its button: a click does not wait for what it opens."""
    expect(page.get_by_role("button", name="保存")).to_be_visible()


def take_over(page):
    """The office finds the case in its log, accepts it and writes down why it happened."""
    page.goto("/incidents/")
    page.get_by_role("link", name=TITLE, exact=True).click()
    page.get_by_role("button", name="受付").click()
    page.get_by_role("link", name="事故を編集").click()
    wait_for_the_form(page)
    unfold(page)
    field(page, "要配慮個人情報").select_option("含まない")
    field(page, "特定個人情報").select_option("含まない")
    field(page, "個人情報の項目").fill("メールアドレス")
    field(page, "原因").fill(CAUSE)
    page.get_by_role("button", name="保存").click()
    expect(heading(page)).to_have_text(TITLE)


def answer(page, persons):
    """Answer the two questions that the facts leave open."""
    for name in ("risks_property", "is_wrongful"):
        page.locator(f"[name={name}][value=no]").check()
    assert f"本人の数は{persons}名分" in page.get_by_role("main").inner_text()
    page.get_by_role("button", name="この判定で確定").click()
    expect(page.get_by_text("報告義務の判定を保存しました。")).to_be_visible()


def unfold(page):
    folded = page.locator("main details:not([open]) > summary:not(.btn):visible")  # a button would add a row
    while folded.count():
        folded.first.click()


def write_account(page, **parts):
    """Fill in what any paper needs of the account, and confirm it."""
    button = page.get_by_role("button", name="この内容で確定")
    button.wait_for()
    for summary in page.locator("main details:not([open]):has([name=contact]) > summary").all():
        summary.click()
    for name, text in (ACCOUNT | parts).items():
        page.locator(f"main [name={name}]").fill(text)
    for choice in page.locator("[name=damage][value=none]").all():
        choice.check()
    follow(button)


def draft(page, kind, law="", *, is_first_for_outside=False):
    """A drafted sheet, on the page on which it is read. The first for outsiders leads to the account before."""
    page.get_by_role("link", name=re.compile(r"^書類( \d+)?$")).click()
    page.get_by_role("region", name="書類").get_by_role("link", name="書類を作成").click()
    field(page, "種類").select_option(kind)
    if law:
        field(page, "法律").select_option(label=law)
    page.get_by_role("button", name="下書き作成").click()
    if is_first_for_outside:
        write_account(page)
        draft(page, kind)
    expect(page.locator(".chip", has_text="下書き").first).to_be_visible()


def fill_gaps(page, words):
    """Every blank of a 速報 gets `words`. Any other paper lacks only its number and its addressee."""
    url = page.url
    follow(page.get_by_role("link", name="編集", exact=True))
    for box in page.locator("input[name^=blank_]:visible").all():
        box.fill(box.input_value() or words)
    for choice in page.locator("[name=addressee]").all()[:1]:
        choice.check()
    for number in page.locator("input[name=number]").all():
        number.fill(f"見本第{Statement.objects.count()}号")  # one that is used twice is questioned
    follow(page.get_by_role("button", name="保存").first)
    page.goto(url)


def issue(page):
    """The sheet goes out, and the way leads back to the case."""
    follow(page.get_by_role("link", name="確認して発出"))
    for tick in page.locator("[name=reread]").all():  # the office entered the data items after the summary
        tick.check()
    page.get_by_role("button", name="発出してPDFを作成").click()
    expect(page.get_by_text("を発出しました。")).to_be_visible()
    page.locator("[name=way]").first.check()
    page.get_by_role("button", name="送付を登録").click()
    expect(page.get_by_text("送付を登録しました。")).to_be_visible()


@pytest.mark.sweep
def test_a_mail_to_100_persons_owes_nothing_under_head_4_and_is_closed(ward):
    clerk, office = ward.window("suishin-tanto"), ward.window("kokai-tanto")
    report(clerk, "100")
    expect(clerk.locator("main .btn-p")).to_have_text("経緯を入力")
    take_over(office)
    answer(office, "100")
    expect(office.get_by_role("region", name="対応の手順")).to_contain_text("いずれの号にも非該当")
    draft(office, "審議会への報告", is_first_for_outside=True)
    fill_gaps(office, "なし")
    issue(office)
    office.get_by_role("link", name="対応を終了").click()  # the form in place is that of 公表
    field(office, "再発防止策を定めない理由").fill("手順は改定済みのため")
    office.get_by_role("button", name="対応を終了").click()
    expect(office.locator(".chip", has_text="終了").first).to_be_visible()
    ward.settle()
    assert [row.kind for row in Incident.objects.get(title=TITLE).statements.all()] == ["incident-report"]
