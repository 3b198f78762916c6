"""From the home page a clerk files a 電算結合 by the interview; the head returns it, and approves it mended."""

import re

import pytest
from playwright.sync_api import expect

from registry.records.models import Proposal
from tests.e2e.filing import (
    CHOICES,
    accept_for_the_council,
    choose,
    describe_linkage,
    downloaded,
    field,
    fill,
    open_waiting,
    state,
    take_step,
)
from tests.e2e.leading import Walk, follow
from tests.printing.papers import fold, text_of

pytestmark = pytest.mark.main_flow

TITLE = "預貯金のオンライン照会（見本）"
REASON = "開始日も確認してください。"
COMMENT = "照会の対象者を記載してください。"


def file_linkage(ward, page):
    """From the home to 回答の確認."""
    walk = Walk(page)
    walk.start("回線で接続する")
    field(page, "業務").select_option(index=1)
    fill(page, {"案件の件名": TITLE})
    purpose = "滞納者の預貯金をオンラインで照会し、財産調査の期間を短縮する。"
    describe_linkage(page, purpose, "見本照会サービス株式会社", "R29.4.1")
    choose(page, {"名簿の作成": "いいえ"})
    walk.next("記録票を確認")
    return walk


def test_a_clerk_files_a_linkage_on_one_page_and_the_head_sees_every_answer(ward):
    walk = file_linkage(ward, page := ward.window("shuno-tanto"))
    expect(page.locator("#checks > summary")).to_contain_text("未確認 1件")
    checked = page.locator(".ans > dl dd > span").all_inner_texts()
    assert {"約20,000人", *CHOICES.values()} <= {one.strip() for one in checked}
    walk.next("承認依頼")
    assert walk.loads <= 4
    expect(state(page)).to_have_text("課長承認待ち")
    ward.picture(page, "proposal-steps")
    ward.settle()
    proposal = Proposal.objects.get(title=TITLE)

    head = ward.window("shuno-kacho")
    head.goto(f"/proposals/{proposal.pk}/approve/")
    assert head.locator(".ans > dl dd > span").all_inner_texts() == checked
    fill(head, {"差戻しの理由": REASON})
    for label, text in {"結合年月日": "4月からで間違いありませんか。", "電算結合の目的": COMMENT}.items():
        follow(head.get_by_role("button", name=re.compile(f"^コメント ?：{label}")))
        expect(head.locator("[name=comment]")).to_be_focused()
        head.keyboard.insert_text(text)
    follow(head.get_by_role("button", name="コメントを保存"))
    expect(head.locator("#cell-purpose")).to_contain_text(COMMENT)
    expect(field(head, "差戻しの理由")).to_have_value(REASON)
    follow(head.get_by_role("button", name="差戻し", exact=True))

    page.goto(f"/proposals/{proposal.pk}/resume/")
    page.locator("#cell-linked_on summary").click()
    page.locator("#cell-linked_on").get_by_label("修正しない理由").fill("相手方に確認済みです。")
    follow(page.get_by_role("button", name="回答を保存"))
    expect(page.get_by_role("link", name="コメントに対応（残り1件）")).to_be_visible()
    plain = ward.window("shuno-tanto", java_script_enabled=False)
    plain.goto(f"/proposals/{proposal.pk}/resume/")
    purpose = plain.get_by_role("textbox", name="電算結合の目的")
    expect(purpose).to_be_focused()
    purpose.fill("区税の滞納者の預貯金を照会する。")
    follow(plain.get_by_role("button", name="修正を保存"))
    follow(plain.get_by_role("button", name="承認依頼"))

    head.goto(proposal.get_absolute_url())
    take_step(head, "承認")
    expect(state(head)).to_have_text("提出済")
    office = ward.window("kokai-tanto")
    open_waiting(office, TITLE)
    accept_for_the_council(office)
    ward.settle()
    assert [record.route for record in Proposal.objects.get(title=TITLE).records()] == ["consultation"]
    office.goto(proposal.get_absolute_url())
    sheet = fold(text_of(downloaded(office, office.get_by_role("link", name="様式をPDF出力"))))
    assert [
        one for one in ("電算結合記録票", "見本照会サービス株式会社", "口座の有無") if fold(one) not in sheet
    ] == [], sheet


def test_a_contract_and_its_linkage_take_two_pages_and_what_is_typed_is_kept(ward):
    walk = Walk(page := ward.window("shuno-tanto"))
    walk.start("事業者に委託する")
    assert page.evaluate("document.documentElement.scrollHeight") < 768 * 1.75
    field(page, "業務").select_option(index=1)
    expect(page.get_by_text("業務登録の内容から選択する")).to_be_visible()
    fill(page, {"件名": "納税通知書の印刷・封入委託", "委託理由": "大量の通知書を、期限までに発送するため。"})
    expect(page.locator(".saved-form")).to_contain_text("に一時保存")
    page.on("dialog", lambda dialog: dialog.accept())
    page.reload()
    page.get_by_role("button", name="一時保存を復元").click()
    expect(field(page, "件名")).to_have_value("納税通知書の印刷・封入委託")

    fill(page, {"委託内容": "通知書の印刷・封入", "委託先の名称": "見本印刷株式会社"})
    fill(page, {"期間の初日": "R29.4.1", "末日": "R30.3.31", "渡す項目": "氏名、住所", "件数・人数": "約12万人"})
    expect(page.get_by_role("group", name="電算結合の終了")).to_be_hidden()
    choose(page, {"病歴・障害など": "含まない", "マイナンバー": "含まない", "受渡しの方法": "回線・クラウド"})
    choose(page, {"電算結合の終了": "委託とともに終了する", "名簿の作成": "いいえ"})
    ward.picture(page, "interview-choices")
    walk.next("記録票を確認")
    page.go_back()
    page.wait_for_url("**/outsourcing/*/questions/")
    expect(field(page, "件名")).to_have_value("納税通知書の印刷・封入委託")
    walk.next("記録票を確認")
    fill(page, {"受け取る項目": "なし"})
    walk.next("記録票を確認")
    walk.next("承認依頼")
    expect(state(page)).to_have_text("課長承認待ち")
