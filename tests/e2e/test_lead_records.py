"""From the home page a clerk files an 外部委託 and a 電算結合 by primary buttons; the head comments and approves."""

import re

import pytest
from playwright.sync_api import expect

from records.models import Proposal
from tests.e2e.filing import accept_for_the_council, field, fill, open_waiting, state, take_step
from tests.e2e.keyboard import with_the_pointer
from tests.e2e.leading import Walk

pytestmark = pytest.mark.main_flow

TITLE = "納付案内の電話業務の委託（見本）"
PARTNER = "見本コールセンター株式会社"
OUTSOURCING = {
    "委託理由": "納付の案内を早期に行い、滞納を防ぐため。",
    "委託内容": "電話による納付の案内",
    "委託先の住所": "見本町1丁目1番1号",
    "委託期間の初日": "R9.4.1",
    "委託期間の末日": "R10.3.31",
    "取り扱う個人情報": "氏名、電話番号、未納額",
    "個人情報の保護": "契約に特記事項を付す。",
}
REASON = "開始日も確認してください。"
COMMENT = "案内の対象者を記載してください。"


def test_a_clerk_files_an_outsourcing_and_a_linkage_in_seven_pages(ward):
    page = ward.window("shuno-tanto")
    walk = Walk(page)
    walk.start("必要な手続を調べる")
    page.get_by_label("事業者に委託する").check()
    page.get_by_label("回線で接続する").check()
    fill(page, {"相手方の名称": PARTNER})
    page.get_by_label("どの業務で行いますか").select_option(index=1)
    page.get_by_role("group", name="名簿やデータベース").get_by_label("はい").check()
    page.get_by_role("group", name="マイナンバー").get_by_label("いいえ").check()
    page.get_by_label("1,000人以上").check()
    walk.next("必要な手続を確認")

    expect(page.get_by_role("region", name="その他の手続")).to_contain_text("個人情報ファイル簿に掲載する対象です")
    fill(page, {"件名": TITLE})
    ward.picture(page, "found-procedures")
    walk.next("案件を作成")

    expect(page.locator("#editor-form .in:visible")).to_have_count(12)
    fill(page, OUTSOURCING)
    expect(page.locator(".secs [aria-current]")).to_contain_text("入力済み")
    ward.picture(page, "record-editor")
    walk.next("保存して次へ")

    expect(field(page, "相手方の住所")).to_have_value(OUTSOURCING["委託先の住所"])
    fill(page, {"提供を受ける個人情報": "案内の結果"})
    walk.next("保存して次へ")
    expect(page.get_by_text("未保存の入力")).to_have_count(0)
    walk.next("承認依頼")

    expect(state(page)).to_have_text("課長承認待ち")
    assert walk.loads <= 7
    ward.picture(page, "proposal-steps")
    ward.settle()
    proposal = Proposal.objects.get(title=TITLE)
    outsourcing, linkage = proposal.records()
    assert (proposal.status, proposal.further_procedures) == ("awaiting_head", ["file"])
    assert (linkage.partner, linkage.activity) == (outsourcing.partner, outsourcing.activity)
    assert (linkage.partner.name, linkage.provided_items) == (PARTNER, outsourcing.items)

    head = ward.window("shuno-kacho")
    head.goto(f"/proposals/{proposal.pk}/send_back/")
    fill(head, {"理由": REASON})
    with_the_pointer(head.locator('.sheet [data-field="work"]'))
    head.get_by_label("委託内容へのコメント").fill(COMMENT)
    head.get_by_role("button", name="コメントを保存").click()
    expect(head.get_by_role("region", name="1　外部委託記録票")).to_contain_text(COMMENT)
    expect(field(head, "理由")).to_have_value(re.compile(f"委託内容：{COMMENT}\n{REASON}$"))

    head.goto(proposal.get_absolute_url())
    take_step(head, "承認")
    expect(state(head)).to_have_text("提出済")
    office = ward.window("kokai-tanto")
    open_waiting(office, TITLE)
    accept_for_the_council(office)
    ward.settle()
    assert [record.route for record in Proposal.objects.get(title=TITLE).records()] == ["consultation"] * 2
