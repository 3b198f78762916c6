"""A request at the counter, from its form to the copy that is fetched; afterwards nothing kept says who asked."""

import logging
import re

import pytest
from django.core import mail
from django.utils import timezone
from playwright.sync_api import expect

from common.wareki import format_date
from disclosures.models import DisclosureRequest, Referral
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import PERSON as SAMPLE
from tests.disclosures.factories import SUBJECT
from tests.e2e.filing import downloaded, field, heading
from tests.printing.papers import fold, text_of

PERSON = SAMPLE | {"name": "見本　はるか"}  # nobody of the demo ward, whom the office would be asked about
TITLE = "健康相談票（見本）"
WITHHELD = "同席した見本　次郎の氏名"
SECRETS = [*PERSON.values(), SUBJECT, TITLE, WITHHELD]


def receive(page, residence="区民", address=PERSON["address"]):
    """From the paper form at the counter to the page of the request."""
    page.goto("/")
    page.get_by_role("link", name="開示等請求", exact=True).click()
    page.get_by_role("link", name="請求を受け付ける").click()
    field(page, "請求の種類").select_option("開示請求")
    field(page, "請求者の区分").select_option("本人")
    field(page, "氏名").fill(PERSON["name"])
    field(page, "住所または居所").fill(address)
    field(page, "電話番号").fill(PERSON["phone"])
    field(page, "住所による区分").select_option(residence)
    field(page, "請求する個人情報の内容").fill(SUBJECT)
    page.get_by_role("combobox", name="書類").first.select_option("個人番号カード")
    page.get_by_role("button", name="受け付ける").click()
    expect(heading(page)).to_contain_text("開示請求")
    return page.url, heading(page).inner_text()


def refer(page):
    """The office asks both departments at once."""
    page.get_by_role("link", name="照会する").click()
    field(page, "照会する課1").select_option("健康推進課")
    field(page, "照会する課2").select_option("収納課")
    page.get_by_role("button", name="照会する").click()
    expect(page.get_by_text("回答待ち")).to_have_count(2)


def answer(page, title, is_held, ground="　文例：ほかの個人の氏名など", reason=""):
    """From the first page of a department to its answer; it reads what is asked for and not who asks."""
    page.goto("/")
    page.get_by_role("link", name=title, exact=True).click()
    page.get_by_role("link", name="回答する", exact=True).click()
    expect(page.get_by_text(SUBJECT)).to_be_visible()
    assert not [words for words in PERSON.values() if words in page.content()]
    page.get_by_label("保有している" if is_held else "保有していない", exact=True).check()
    if is_held:
        page.get_by_role("textbox", name="文書の件名").first.fill(TITLE)
        page.get_by_role("textbox", name="枚数").first.fill("3")
        page.get_by_role("textbox", name="開示しない部分").first.fill(WITHHELD)
        page.get_by_role("combobox", name="条文・文例").first.select_option(label=ground)
        if reason:  # a 文例 brings its own
            page.get_by_role("textbox", name="理由").first.fill(reason)
    page.get_by_role("button", name="回答する").click()
    expect(page.get_by_text("回答ずみ").first).to_be_visible()


def decide(page):
    """部分開示 of what the departments found."""
    page.get_by_role("link", name="決定する").click()
    page.get_by_label("部分開示").check()
    page.get_by_role("button", name="決定する").click()
    expect(page.get_by_text("決定ずみ")).to_be_visible()


def notify(page):
    """The 決定通知書, drafted from the decision, read on the screen and issued; gives back what its PDF says."""
    page.get_by_role("region", name="通知書等").get_by_role("link", name="作る").click()
    page.get_by_role("button", name="下書きを作る").click()
    expect(page.get_by_role("link", name="発出する")).to_be_visible()
    page.get_by_role("link", name="編集", exact=True).click()
    field(page, "文書番号").fill("8総第1号")
    for box in page.locator("main textarea").all():
        text = box.input_value()
        if "（記入してください）" in text:
            box.fill(text.replace("（記入してください）", "見本"))
    page.get_by_role("button", name="保存").click()
    page.get_by_role("link", name="発出する").click()
    page.get_by_role("button", name="発出する").click()
    expect(page.locator(".chip", has_text="発出済").first).to_be_visible()
    return fold(text_of(downloaded(page, page.get_by_role("link", name="PDF"))))


def hand_out(page):
    """The copy is fetched at the counter and paid for."""
    page.get_by_role("link", name=re.compile("^実施を書く")).click()
    page.get_by_label("写しの交付（窓口）").check()
    field(page, "写しの枚数").fill("3")
    field(page, "費用（円）").fill("30")
    page.get_by_role("button", name="保存").click()
    page.get_by_role("link", name=re.compile("^受取りを書く")).click()
    page.get_by_role("button", name="保存").click()
    expect(page.get_by_text(f"30円　{format_date(timezone.localdate())}に受取り")).to_be_visible()


def close(page):
    """Nothing is left to do, and the years begin after which it is erased."""
    page.get_by_role("link", name="終了にする").click()
    field(page, "保存年限（年）").fill("5")
    page.get_by_role("button", name="終了にする").click()
    expect(page.locator(".head .chip")).to_have_text("終了")


@pytest.mark.main_flow
def test_a_request_at_the_counter_is_answered_in_part_and_its_copy_fetched(ward, caplog):
    caplog.set_level(logging.INFO)
    office = ward.window("kokai-tanto")
    address, title = receive(office)
    refer(office)
    answer(ward.window("suishin-tanto"), title, is_held=True)
    answer(ward.window("shuno-tanto"), title, is_held=False)
    office.reload()
    ward.picture(office, "office-request")
    decide(office)
    notice = notify(office)
    assert all(fold(words) in notice for words in (PERSON["name"], PERSON["address"], TITLE, WITHHELD, "審査請求"))
    office.goto(address)
    hand_out(office)
    close(office)

    stranger = ward.window("hoiku-tanto")
    assert stranger.goto(address).status == 404
    stranger.goto("/")
    expect(stranger.get_by_role("main")).not_to_contain_text(title)

    ward.settle()
    case = DisclosureRequest.objects.latest("pk")
    assert (case.status, case.withholdings.get().ground.code) == ("closed", "78-1-2")
    assert [row.is_held for row in Referral.objects.filter(case=case).order_by("pk")] == [True, False]
    told = {"database": whole_database(), "logs": caplog.text, "mails": str([one.message() for one in mail.outbox])}
    assert [(place, words) for place, text in told.items() for words in SECRETS if words in text] == []


@pytest.mark.sweep
def test_a_request_is_extended_and_then_withdrawn(ward):
    office = ward.window("kokai-tanto")
    receive(office)
    deadline = office.get_by_role("region", name="決定の期限")
    before = deadline.locator("strong").first.inner_text()
    deadline.get_by_role("link", name="延長する").click()
    field(office, "延長する日数").fill("20")
    field(office, "延長の理由").fill("対象となる文書が多く、確認に時間がかかるため。")
    office.get_by_role("button", name="延長する").click()
    expect(deadline.locator("strong").first).not_to_have_text(before)
    office.get_by_role("link", name="取下げ").click()
    office.get_by_role("button", name=re.compile("取下げ")).click()
    expect(office.locator(".head .chip")).to_have_text("取下げ")
    expect(office.get_by_role("link", name="決定する")).to_have_count(0)
