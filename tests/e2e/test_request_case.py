"""What the office and the departments do with a request in the browser; test_lead_disclosures.py has the main flow."""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from tests.disclosures.factories import PERSON as SAMPLE
from tests.disclosures.factories import SUBJECT
from tests.e2e.filing import field, heading
from tests.e2e.leading import Walk, follow, home_link

PERSON = SAMPLE | {"name": "見本　はるか"}  # nobody of the demo ward, whom the office would be asked about
TITLE = "健康相談票（見本）"
WITHHELD = "同席した見本　次郎の氏名"


def press(page, label):
    """The page's only primary button, which must read `label`."""
    button = page.locator("main .btn-p:visible")
    expect(button).to_have_text([label])
    follow(button)


def fill_receipt(page, residence="区民", address=PERSON["address"]):
    """A person's own 開示請求, which the form assumes."""
    field(page, "受付の方法").select_option("窓口")
    field(page, "氏名").fill(PERSON["name"])
    field(page, "住所または居所").fill(address)
    field(page, "電話番号").fill(PERSON["phone"])
    field(page, "住所による区分").select_option(residence)
    field(page, "請求する個人情報の内容").fill(SUBJECT)
    page.get_by_role("combobox", name="書類").first.select_option("個人番号カード")


def receive(page, **person):
    """From the paper form at the counter to the page of the request."""
    page.goto("/")
    page.get_by_role("main").get_by_role("link", name="請求を受付").click()
    fill_receipt(page, **person)
    press(page, "受付")
    expect(heading(page)).to_contain_text("開示請求")
    return page.url, heading(page).inner_text()


def refer(page):
    """The office asks both departments at once."""
    field(page, "照会する課1").select_option("健康推進課")
    field(page, "照会する課2").select_option("収納課")
    press(page, "照会")
    expect(page.get_by_role("link", name="（回答待ち）")).to_have_count(2)


def answer(
    page,
    title,
    is_held,
    ground="　文例：他の個人の氏名など",
    reason="相談に同席した親族の氏名です。",
    office="情報公開課",
):
    """From a department's home to its answer; it learns whose records they are only by asking."""
    page.goto("/")
    home_link(page, title, exact=True).click()
    expect(page.get_by_text(SUBJECT)).to_be_visible()
    assert not [words for words in PERSON.values() if words in page.content()]
    press(page, "回答")
    held = page.get_by_label("保有している" if is_held else "保有していない", exact=True)
    held.check()
    page.get_by_role("button", name="対象者を表示").click()
    expect(page.get_by_text(PERSON["name"])).to_be_visible()
    expect(held).to_be_checked()
    if is_held:
        fill_document(page, TITLE, WITHHELD, ground, reason)
    else:
        field(page, "保有していない理由").fill("作成していないため。")
    press(page, f"{office}に回答")
    expect(page.get_by_text("回答済").first).to_be_visible()


def fill_document(page, title, part="", ground="", reason=""):
    """The first document of an answer, with the first purpose that its department has registered."""
    page.get_by_role("textbox", name="文書の件名").fill(title)
    page.get_by_role("textbox", name="枚数").fill("3")
    for purpose in page.get_by_role("combobox", name="利用目的").all():
        purpose.select_option(index=1)
    page.get_by_role("radio", name="ある" if part else "ない", exact=True).check()
    if part:
        page.get_by_role("textbox", name="開示しない部分").fill(part)
        page.get_by_role("combobox", name="条文・文例").select_option(label=ground)
        page.get_by_role("textbox", name="理由").fill(reason)


def fill_first_letter(page, number="8総第1号"):
    """The office's first letter asks for its days, hours and postage, and for a purpose that no register names."""
    field(page, "文書番号").fill(number)
    for box in page.locator("#rows textarea:visible").all():
        box.fill("見本")
    today = timezone.localdate()
    typed = (today, today + timedelta(days=30), "9", "17時", "３", "110円")
    for box, value in zip(page.locator("main [name^=blank_]").all(), typed, strict=True):
        if not box.input_value():  # the hours, where the public page names them
            box.fill(str(value))


def choose_result(page, result="全部開示"):
    """Choose the result, and wait for the letter's fields, which the choice replaces."""
    expect(page.locator("[name=kind]:checked")).to_have_count(0)
    page.get_by_label(result, exact=True).check()
    expect(page.locator(".htmx-request")).to_have_count(0)


def adopt_partial_disclosure(page):
    choose_result(page, "部分開示")
    confirm_titles(page)


def confirm_titles(page):
    boxes = page.locator("[name=checked_titles]")
    expect(boxes.first).to_be_visible()
    for box in boxes.all():
        box.check()


def decide_and_notify(page):
    """部分開示 of what the departments found; its letter is filled in, read on the screen and issued."""
    adopt_partial_disclosure(page)
    fill_first_letter(page)
    press(page, "決定して保存")
    press(page, "発出してPDFを作成")
    say_posted(page)


def say_posted(page):
    page.get_by_label("郵送", exact=True).check()
    press(page, "送付を登録")


def hand_out(page, years="5"):
    """The copy is fetched at the counter and paid for; with `years` the request is closed."""
    follow(page.get_by_role("link", name="請求者が来庁した"))
    expect(page.locator("[name=sheets]")).not_to_have_value("")
    method = page.get_by_label("写しの交付（窓口）", exact=True)
    label = "写しの交付を登録" if method.is_checked() else "実施を登録"
    if not method.is_checked():
        method.check()
    if not page.locator("[name=fee]").input_value():  # the municipality has entered no prices
        page.locator("[name=fee]").fill("30")
    page.get_by_label("運転免許証").check()
    page.get_by_label("受け取った").check()
    for confirmation in page.locator("[name=is_early_confirmed]").all():
        confirmation.check()
    if page.locator("[name=retention_years]").is_hidden():
        page.locator("summary", has_text="保存年限").click()
    field(page, "保存年限（年）").fill(years)
    Walk(page, start="").next(label)
    expect(page.locator(".head .chip")).to_have_text("終了" if years else "決定済")


@pytest.mark.sweep
def test_a_request_is_extended_and_then_withdrawn(ward):
    office = ward.window("kokai-tanto")
    receive(office)
    deadline = office.get_by_role("region", name="決定の期限").locator("strong").first
    before = deadline.inner_text()
    office.get_by_text("事情が変わったとき").click()
    office.get_by_role("link", name="期限までに決定できない").click()
    field(office, "延長する日数").fill("20")
    field(office, "延長の理由").fill("対象となる文書が多く、確認に時間がかかるため。")
    office.get_by_label("下記の日に送付済み").check()
    press(office, "延長")
    expect(deadline).not_to_have_text(before)
    office.get_by_text("事情が変わったとき").click()
    office.get_by_role("link", name="取下げ").click()
    field(office, "保存年限（年）").fill("")  # with it, the withdrawal would close the request too
    press(office, "取下げを登録")
    expect(office.locator(".head .chip")).to_have_text("取下げ")
    expect(office.locator("main .btn-p")).to_have_text(["終了"])
