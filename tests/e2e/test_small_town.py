"""From `--new-ward` to the first decision letter, as a town with one officer and no 審議会."""

import re
from io import StringIO

import pytest
from django.core.management import call_command
from django.db import connections
from django.urls import reverse
from playwright.sync_api import expect

from nerima_privacy.serve import make_administrator
from tests import migrated
from tests.e2e import test_request_case as request
from tests.e2e.access import axe_findings
from tests.e2e.conftest import WardOffice
from tests.e2e.databases import connected_to, copy_of
from tests.e2e.filing import field, fill
from tests.e2e.leading import Walk, follow
from tests.e2e.serving import served
from tests.e2e.test_moving_in import FOREIGN, PASSWORD, City, open_the_menu, today
from tests.printing.papers import fold

OFF = re.compile(
    r".{0,12}(?:審議会|記録票|外部委託|電算結合|保護評価|自己点検|研修|監査(?!委員|、検査)|状況調査).{0,12}"
)


@pytest.fixture
def town(django_db_setup, django_db_blocker, profiles, monkeypatch):
    """What `serve --new-ward` leaves."""
    monkeypatch.setattr("getpass.getpass", lambda prompt: PASSWORD)
    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    with django_db_blocker.unblock(), copy_of(migrated.template()) as empty, connected_to(empty):
        make_administrator()
        call_command("seed_layouts", stdout=StringIO())
        with served() as (address, application):
            office = City(address, profiles, application)
            yield office
            office.close()
    connections.close_all()
    assert office.complaints == [], "\n".join(office.complaints)


def answer_the_questions(page):
    page.get_by_label("自治体の名称は何ですか").fill("見本町")
    page.get_by_label("担当する課の名称は何ですか").fill("総務課")
    for answer in ("町", "1人", "紙や文書管理システム", "ない", "条例で短縮"):
        page.get_by_label(answer, exact=True).check()
    page.get_by_label("条例の日数").fill("15")
    page.keyboard.press("Tab")
    for words in ("15日で計算", "「町長」「町民」", "自分の入力を承認する手順は省きます", "メニュー（6項目）"):
        expect(page.locator("#outlook")).to_contain_text(words)


@pytest.mark.sweep
def test_a_town_issues_its_first_annual_report_within_six_pages_and_finds_it_on_the_public_site(town):
    start = Walk(page := town.window())
    page.get_by_label("利用者名").fill("kanri")
    page.get_by_label("パスワード").fill(PASSWORD)
    start.next("ログイン")
    start.next("初期設定を続ける")
    answer_the_questions(page)
    start.next("この内容で開始")

    walk = Walk(page)
    walk.start("前年度の運用状況")
    figures = {"開示等請求の件数": 4, "開示等請求の請求者数": 3, "審査請求の件数": 0, "業務の登録数": 212}
    figures |= {"個人情報ファイルの登録数": 48, "公表しているファイル数": 31, "事故の件数": 1, "漏えい等報告の件数": 0}
    for label, number in figures.items():
        field(page, label).fill(str(number))
    (second := WardOffice.window(town, "kanri")).goto(page.url)  # only such a window has axe
    assert axe_findings(second) == []
    walk.next("保存して内容を確認")
    field(page, "決裁日").fill(today())
    field(page, "決裁者").fill("総務課長")
    walk.next("発行してPDFを作成")
    expect(page.get_by_text("発行済", exact=True)).to_be_visible()
    walk.next("公表ページに掲載")
    follow(page.get_by_role("button", name="このサーバーから公開"))
    assert walk.loads <= 6, walk.visited
    walk.start("公表ページを開く")
    expect(page.get_by_role("article")).to_contain_text("請求件数は4件で、請求者は3人だった")
    expect(page.get_by_role("article")).not_to_contain_text(re.compile("不明|移行値|未確定"))
    assert page.url.startswith(f"{town.address}/public/reports/")


@pytest.mark.sweep
def test_a_town_issues_its_first_decision_letter_within_ten_pages(town):
    walk = Walk(page := town.window())
    page.get_by_label("利用者名").fill("kanri")
    page.get_by_label("パスワード").fill(PASSWORD)
    walk.next("ログイン")
    walk.next("初期設定を続ける")
    (second := WardOffice.window(town, "kanri")).goto(page.url)  # only such a window has axe
    assert axe_findings(second) == []
    answer_the_questions(page)
    town.texts.clear()
    walk.next("この内容で開始")
    expect(page.get_by_role("region", name="利用開始の準備")).to_contain_text("開示等請求の期限")
    second.goto("/")
    assert axe_findings(second) == []

    walk.start("請求を受付")
    request.fill_receipt(page, residence="町民", address="見本町9丁目9番地")
    field(page, "一覧にない課の名称").fill("住民課")
    walk.next("受付")

    page.get_by_label("保有している", exact=True).check()
    request.fill_document(page, request.TITLE)
    walk.next("回答")

    request.choose_result(page)
    fill(page, {"庁舎の所在地": "見本町1番地", "担当課の電話番号": "000-0000", "町長の氏名": "見本 太郎"})
    request.fill_first_letter(page)
    expect(field(page, "開始時刻")).to_have_value("9")
    assert "○○" not in page.locator("#rows").inner_text()
    walk.next("下書きを保存")
    field(page, "決裁日").fill(today())
    field(page, "決裁者").fill("総務課長")
    walk.next("発出してPDFを作成")
    request.say_posted(page)

    letter = town.paper(page, re.compile("^PDF出力$"))
    assert [words for words in ("見本町長見本太郎", "見本町1番地", request.TITLE) if fold(words) not in letter] == []
    assert walk.loads <= 10, walk.visited
    request.hand_out(page)

    page.goto("/")
    open_the_menu(page)
    told = [(place, text) for place, text in town.texts if place != reverse("choose_modules")]
    said = {(words, place) for place, text in told for one in (OFF, FOREIGN) for words in one.findall(text)}
    assert sorted(said) == []
