"""A list shows its search, its day and its main button, and folds the rest without scripts."""

from django.http import QueryDict
from playwright.sync_api import expect

from tests.e2e import access
from tests.e2e.leading import follow


def test_rarer_controls_are_folded_and_a_condition_in_use_is_not(ward):
    page = ward.window("kokai-tanto", java_script_enabled=False)
    page.goto("/requests/")
    controls = page.locator(".list-head, .list-controls").locator(":is(a, button, summary, select):visible")
    assert [text.strip() for text in controls.all_inner_texts()] == [
        "一覧",
        "集計",
        "その他の操作",
        "請求を受付",
        "絞り込む",
        "条件・表示・出力",
    ]
    page.get_by_label("基準日").fill("R6.4.1")
    page.get_by_text("条件・表示・出力").click()
    (status,) = page.locator("#list-status").select_option(index=1)
    follow(page.get_by_role("button", name="絞り込む").last)
    expect(page.locator("#list-status:visible")).to_have_value(status)
    expect(page.get_by_label("基準日")).to_have_value("R6.4.1")
    expect(page.locator("#list-department")).to_be_hidden()


def test_a_column_is_loaded_when_the_keyboard_unfolds_it_and_keeps_the_focus(ward):
    page = ward.window("kokai-tanto")
    page.goto("/outsourcings/?pick=1&f.要配慮個人情報=0&f.件名.has=委託")
    held = []
    page.route("**/outsourcings/?*", lambda route: held.append(route), times=1)
    with page.expect_request("**/outsourcings/?*"):
        page.locator("#picker summary", has_text="要配慮個人情報").first.press("Enter")
    page.keyboard.press("Tab")
    expect(page.get_by_role("link", name="選択肢を表示")).to_be_focused()
    held[0].continue_()
    expect(page.get_by_role("checkbox", name="なし")).to_be_checked()
    page.keyboard.press("Tab")
    page.keyboard.press("Space")
    assert access.findings_of_a_new_state(page, with_tree=True) == []
    follow(page.get_by_role("button", name="条件を適用"))
    sent = QueryDict(page.url.partition("?")[2])
    assert dict(sent.lists()) == {"f.要配慮個人情報": ["1", "0"], "f.件名.has": ["委託"]}


def test_the_open_panel_sends_both_days_of_a_period_of_which_one_was_changed(ward):
    page = ward.window("kokai-tanto")
    page.goto("/register-changes/?year=2022&pick=1")
    page.locator("#year").select_option(label="日付を指定")
    page.get_by_label("期間の初日").fill("R4.10.1")
    follow(page.get_by_role("button", name="条件を適用"))
    expect(page.get_by_label("期間の初日")).to_have_value("R4.10.1")
    expect(page.get_by_label("期間の末日")).to_have_value("R5.3.31")
