"""A layout that the reader does not recognise comes in by the operations alone."""

import re

import pytest
from playwright.sync_api import expect

from registry.activities.models import ActivityVersion
from tests.exchange.test_reading import book

pytestmark = pytest.mark.sweep


def upload(page, code, *sheets, **layout):
    page.goto(f"/imports/into/{code}/")
    file = {"name": "一覧.xlsx", "mimeType": "application/octet-stream", "buffer": book(*sheets, **layout)[1]}
    page.get_by_label("取り込むファイル").set_input_files(file)
    page.get_by_role("button", name="内容を確認").click()


def operate(page, name):
    with page.expect_navigation():
        page.get_by_role("form", name="選択範囲の操作").get_by_role("button", name=name, exact=True).click()


def test_an_unknown_layout_is_imported_by_the_five_operations(ward):
    page = ward.window("kokai-tanto")
    rows = [
        ["写", "保存用", "第1版", "控え", "見本", "配付先"],
        ["件の名", "見本甲事務", "見本乙事務", "", "見本丙事務"],
        ["係の属", "収納課", "", "", "税務課"],
        ["始めの日", "R3.4.1", "R3.4.1", "", "R4.4.1"],
        ["扱う事柄", "氏名", "住所", "所得", "電話番号"],
    ]
    upload(page, "registry", rows)
    page.get_by_role("rowheader", name="1", exact=True).click()
    operate(page, "除外")
    operate(page, "行と列を入れ替える")
    page.get_by_role("columnheader", name="A", exact=True).click()
    operate(page, "見出しにする")
    page.get_by_role("cell", name="収納課").click()
    page.keyboard.press("Shift+ArrowRight")
    expect(page.get_by_label("範囲", exact=True)).to_have_value("B3:C3")
    operate(page, "下へ引き継ぐ")
    page.get_by_label("範囲", exact=True).fill("D")
    operate(page, "前の行の続き")
    targets = {"件の名": "業務の名称", "係の属": "所管課", "始めの日": "登録年月日", "扱う事柄": "記録項目"}
    for heading, label in targets.items():
        page.get_by_label(f"「{heading}」の取込先").select_option(label)
        with page.expect_navigation():
            page.get_by_role("button", name="確定").first.click()
    page.get_by_role("button", name="この内容で取り込む（新規3件、変更0件）").click()
    expect(page.get_by_text("取込み済")).to_be_visible()
    stored = ActivityVersion.objects.filter(name__regex="^見本.事務$").order_by("pk")
    assert [(one.department.name, one.items) for one in stored] == [
        ("収納課", "氏名"), ("収納課", "住所\n所得"), ("税務課", "電話番号"),
    ]  # fmt: skip


def test_the_questions_are_answered_beside_the_sheet(ward):
    page, business = ward.window("kokai-tanto"), "軽自動車税に関する業務"
    rows = [
        ["令和7年度　外部委託一覧（区民部）"],
        ["No.", "担当課", "事務の名称", "委託", "", "期間"],
        ["", "", "", "受託者", "内容"],
        ["1", "収納課", business, "見本印刷（株）", "納税通知書の封入封かん", "R7.4.1〜R8.3.31"],
        ["2", "", "同上", "見本データ（株）", "申告書のデータ入力", "契約の日から1年"],
        ["", "", "", "", "および画像の保管"],
        ["3", "収納課", business, "見本コール（株）", "電話による納付案内", "R7.6.1〜R8.3.31", "再委託あり"],
        ["4", "", business, "見本情報（株）", "振替データの作成", "2025/4/1〜2026/3/31"],
        ["合計　4件"],
    ]
    merges = ["A1:G1", "A2:A3", "B2:B3", "C2:C3", "D2:E2", "F2:F3", "B4:B5", "B7:B8", "A9:B9"]
    upload(page, "outsourcings", [["表紙"]], rows, merges=merges)
    expect(page.get_by_role("heading", name="確認が必要 3件")).to_be_visible()
    page.get_by_role("link", name=re.compile("^修正.*F5")).click()
    expect(page.get_by_label("開始年月日の修正後の値")).to_be_focused()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text("R7.4.1～R8.3.31")
    page.keyboard.press("Enter")
    expect(page.get_by_text("修正済（ファイルの値：契約の日から1年）")).to_be_visible()
    page.get_by_role("button", name="このままにする").click()
    expect(page.get_by_role("heading", name="確認が必要 1件")).to_be_visible()
    page.locator(".asks").get_by_role("button", name="除外", exact=True).click()
    page.get_by_role("button", name="この内容で取り込む（新規4件、変更0件）").click()
    expect(page.get_by_text("取込み済")).to_be_visible()
