"""From the home page a clerk files a 電算結合 by the interview; the head returns it, and approves it mended."""

import re

import pytest
from playwright.sync_api import expect

from records.models import Proposal
from tests.e2e.filing import accept_for_the_council, downloaded, field, fill, open_waiting, state, take_step
from tests.e2e.keyboard import with_the_pointer
from tests.e2e.leading import Walk, follow
from tests.printing.papers import fold, text_of

pytestmark = pytest.mark.main_flow

TITLE = "預貯金のオンライン照会（見本）"
CHOICES = [
    {"回線": "LGWAN", "頻度": "毎日", "どこまで": "未確認", "停止": "紙や郵送で代替"},
    {"閲覧しますか": "閲覧しない", "操作の記録": "所管課が毎月", "消去": "契約の終了時", "条件": "誓約書"},
]
REASON = "開始日も確認してください。"
COMMENT = "照会の対象者を記載してください。"


def choose(page, choices):
    for question, choice in choices.items():
        page.get_by_role("group", name=question).get_by_label(choice, exact=True).check()


def test_a_clerk_files_a_linkage_in_eight_pages_and_the_head_sees_every_answer(ward):
    page = ward.window("shuno-tanto")
    walk = Walk(page)

    def go_on():
        expect(page.locator("main").locator(".note-warn, .note-err, .field-notes, .miss")).to_have_count(0)
        walk.next("次へ")

    walk.start("回線で接続する")
    page.get_by_label("どの業務で行いますか").select_option(index=1)
    fill(page, {"何のために行いますか": "滞納者の預貯金をオンラインで照会し、財産調査の期間を短縮する。"})
    choose(page, {"名簿やデータベース": "いいえ"})
    page.get_by_text("案件の件名を付ける").click()
    fill(page, {"件名": TITLE})
    go_on()
    fill(page, {"相手方の名称": "見本照会サービス株式会社", "相手方の住所": "見本町1-1", "いつからですか": "R29.4.1"})
    choose(page, {"クラウドサービス": "保存しない"})
    go_on()
    page.locator("[name=provided_items]").fill("氏名、住所")
    fill(page, {"相手方から受け取る項目は何ですか": "口座の有無", "およそ何人分ですか": "約20,000人"})
    choose(page, {"要配慮個人情報": "含まない", "特定個人情報": "含まない"})
    go_on()
    choose(page, CHOICES[0])
    expect(page.get_by_text("LGWANにより送受信する。")).to_be_visible()
    ward.picture(page, "interview-choices")
    go_on()
    choose(page, CHOICES[1])
    go_on()

    expect(page.get_by_role("region", name="提出前の点検")).to_contain_text("1件 未確認")
    checked = page.locator(".ans > dl dd > span").all_inner_texts()
    assert {"約20,000人", *CHOICES[0].values(), *CHOICES[1].values()} <= {one.strip() for one in checked}
    walk.next("承認依頼")
    assert walk.loads <= 8
    expect(state(page)).to_have_text("課長承認待ち")
    ward.picture(page, "proposal-steps")
    ward.settle()
    proposal = Proposal.objects.get(title=TITLE)

    head = ward.window("shuno-kacho")
    head.goto(f"/proposals/{proposal.pk}/approve/")
    assert head.locator(".ans > dl dd > span").all_inner_texts() == checked
    head.get_by_role("link", name="結合年月日").click()
    head.get_by_label("結合年月日へのコメント").fill("4月からで間違いありませんか。")
    follow(head.get_by_role("button", name="コメントを保存"))
    follow(head.get_by_role("link", name="差戻し", exact=True))
    fill(head, {"理由": REASON})
    with_the_pointer(head.locator('.sheet [data-field="purpose"]'))
    head.get_by_label("電算結合の目的へのコメント").fill(COMMENT)
    head.get_by_role("button", name="コメントを保存").click()
    expect(head.get_by_role("region", name="1　電算結合記録票")).to_contain_text(COMMENT)
    expect(field(head, "理由")).to_have_value(re.compile(f"電算結合の目的：{COMMENT}\n{REASON}$"))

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
