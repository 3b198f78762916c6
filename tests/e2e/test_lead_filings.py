"""A 業務 and its file from each role's home to the public ファイル簿, with the page loads counted."""

import re

import pytest
from playwright.sync_api import expect

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Ward
from registry.filing.procedure import transitions
from tests.e2e.access import axe_findings
from tests.e2e.filing import downloaded, field, fill
from tests.e2e.leading import Walk, follow
from tests.e2e.test_moving_in import PASSWORD, today
from tests.e2e.test_small_town import answer_the_questions, town
from tests.printing.papers import fold, text_of
from tests.registry.factories import activity_draft

__all__ = ["town"]
pytestmark = pytest.mark.sweep

ACTIVITY, FILE = "補聴器購入費の助成に関する業務", "補聴器購入費の助成ファイル"
ITEMS = "氏名、住所、聴力"
OFFICE = "総務課\n見本町1番地"


def group(page, name):
    return page.get_by_role("group", name=re.compile(f"^{name}"))


def take_task(page):
    """From the home, by the button of the filing's task."""
    walk = Walk(page)
    follow(page.get_by_role("listitem").filter(has_text=ACTIVITY).locator("a.btn").first)
    return walk


def approve_and_register(ward, seen):
    """The office's walk, and the head's loads."""
    head = take_task(ward.window("shuno-kacho"))
    expect(head.page.get_by_role("article", name="業務登録票")).to_contain_text(seen)
    other_tab = ward.window("shuno-kacho")
    other_tab.goto(head.page.url)
    follow(other_tab.get_by_role("navigation", name="様式").get_by_role("button", name=FILE))
    expect(other_tab.get_by_role("article", name="単票")).to_contain_text(seen)
    assert axe_findings(head.page) == []
    head.next("承認")
    office = take_task(ward.window("kokai-tanto"))
    office.next("登録")
    return office, head.loads


@pytest.mark.quick
def test_an_activity_with_its_file_is_published_in_eleven_screens_and_changed_in_twelve(ward):
    Ward.objects.get().store_as(SYSTEM, action="edit_master", reason="見本", head_approves_filings=True)
    clerk = Walk(page := ward.window("shuno-tanto"))
    clerk.start("個人情報を扱う業務を始める")
    fill(page, {"業務の名称": ACTIVITY, "業務の目的": "助成金を支給するため", "対象者": "助成の申請者"})
    page.get_by_role("textbox", name="記録項目").fill(ITEMS)
    group(page, "要配慮個人情報").get_by_label("あり").check()
    page.get_by_label("本人から").check()
    page.get_by_label("システムやExcelで探せる").check()
    fill(page, {"人数": "12,000人", "開示請求等を受理する組織の名称および所在地": OFFICE})
    fill(page, {"記録情報の経常的提供先": "なし"})
    page.evaluate("scrollTo(0, 0)")  # axe takes a link that is scrolled under the top bar for too small
    assert axe_findings(page) == []
    clerk.next("登録票を確認")
    expect(page.get_by_role("main")).to_contain_text("個人情報ファイル簿に掲載")
    clerk.next("承認依頼")
    office, heads = approve_and_register(ward, ITEMS)
    office.start("公表ページ")
    expect(office.page.get_by_role("main")).to_contain_text(FILE)
    assert "/public/" in office.page.url
    assert clerk.loads + heads + office.loads <= 11
    sheet = fold(text_of(downloaded(office.page, office.page.get_by_role("link", name="単票（PDF）"))))
    assert [one for one in (FILE, ITEMS, OFFICE) if fold(one) not in sheet] == [], sheet

    clerk = Walk(page := ward.window("shuno-tanto"))
    clerk.start("登録した内容を変更する")
    field(page, "変更する業務・個人情報ファイル・記録票").select_option(label=ACTIVITY)
    clerk.next("選択")
    follow(page.locator("#cell-items").get_by_role("link", name="変更"))
    for category in ("要配慮個人情報", "特定個人情報"):
        group(page, category).get_by_label("含まない").check()
    page.get_by_role("textbox", name="記録項目").fill(f"{ITEMS}、電話番号")
    fill(page, {"変更の理由": "連絡先を追加するため"})
    assert axe_findings(page) == []
    clerk.next("次へ")
    clerk.next("承認依頼")
    office, heads = approve_and_register(ward, "電話番号")
    assert clerk.loads + heads + office.loads <= 12


@pytest.mark.parametrize("has_scripts", [True, False])
def test_the_comments_of_a_return_are_answered_on_their_cells(ward, has_scripts):
    def check(page):
        if has_scripts:
            page.evaluate("scrollTo(0, 0)")  # axe takes a link that is scrolled under the top bar for too small
            assert axe_findings(page) == []

    department = Department.objects.get(name="収納課", valid_to=None)
    transitions.submit(activity_draft(department, name=ACTIVITY), actor=SYSTEM)
    page = take_task(ward.window("kokai-tanto", java_script_enabled=has_scripts)).page
    for label in ("業務の目的", "収集の方法"):
        follow(page.get_by_role("button", name=re.compile(f"^コメント ?：{label}")))
        page.locator("[name=comment]").fill("具体的に記載してください。")
    check(page)
    follow(page.get_by_role("button", name="差戻し"))

    clerk = take_task(page := ward.window("shuno-tanto", java_script_enabled=has_scripts))
    check(page)
    page.get_by_role("textbox", name="業務の目的").fill("助成金を支給するため")
    follow(page.get_by_role("button", name="修正を保存"))
    expect(page.locator("#cell-purpose")).to_contain_text("対応済")
    page.locator("summary", has_text="修正せずに回答").click()
    fill(page, {"修正しない理由": "要綱のとおりです。"})
    follow(page.get_by_role("button", name="回答を保存"))
    check(page)
    clerk.next("提出")


def test_the_only_officer_of_a_town_publishes_a_file_in_five_pages(town):
    start = Walk(page := town.window())
    fill(page, {"利用者名": "kanri", "パスワード": PASSWORD})
    start.next("ログイン")
    start.next("初期設定を続ける")
    answer_the_questions(page)
    start.next("この内容で開始")

    walk = Walk(page)
    walk.start("名簿やデータベースを作る")
    fill(page, {"個人情報ファイルの名称": FILE, "人数": "1,200人"})
    page.get_by_label("システムやExcelで探せる").check()
    fill(page, {"利用目的": "助成のため", "記録範囲": "申請者", "記録項目": ITEMS})
    fill(page, {"記録情報の収集方法": "本人からの申請", "開示請求等を受理する組織の名称および所在地": OFFICE})
    fill(page, {"記録情報の経常的提供先": "なし"})
    page.get_by_label("含む", exact=True).first.check()
    group(page, "条例要配慮個人情報").get_by_label("含まない").check()
    walk.next("単票を確認")
    fill(page, {"決裁日": today(), "決裁者": "総務課長"})
    walk.next("登録")
    walk.start("公表ページ")
    expect(page.get_by_role("main")).to_contain_text(FILE)
    assert "/public/" in page.url
    assert walk.loads <= 5, walk.visited
