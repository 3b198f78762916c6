"""管理者の一日: somebody new comes, forgets the password and is let in again; the rest: test_reorganize."""

import pytest
from playwright.sync_api import expect

from tests.e2e.filing import field, heading

pytestmark = pytest.mark.main_flow


NAME, PASSWORD = "shuno-shinjin", "kagi-wa-hitotsu"


@pytest.fixture(autouse=True)
def _locks(settings):
    settings.AXES_ENABLED = True


def try_password(page, password):
    """Through the sign-in page, wherever that leads."""
    page.goto("/login/")
    page.get_by_label("利用者名").fill(NAME)
    page.get_by_label("パスワード").fill(password)
    page.get_by_role("button", name="ログイン", exact=True).click()


def add_person(page):
    """A name that may sign in, and what it is there for: a person without 担当 sees nothing."""
    page.goto("/")
    page.get_by_role("main").get_by_role("link", name="担当と異動").click()
    page.get_by_role("link", name="利用者を追加").click()
    page.get_by_label("利用者名").fill(NAME)
    page.get_by_label("氏名・表示名").fill("収納課 新人")
    page.get_by_label("新しいパスワード").fill(PASSWORD)
    page.get_by_role("button", name="登録", exact=True).click()
    expect(heading(page)).to_have_text("担当の登録")
    page.get_by_label("所属").select_option("区民部 収納課")
    page.get_by_role("combobox", name="役割").select_option("所管課 担当")
    page.get_by_label("理由").fill("新規採用")
    page.get_by_role("button", name="登録", exact=True).click()
    expect(page.get_by_text("担当「収納課 新人：区民部 収納課 所管課 担当」を登録しました。")).to_be_visible()


def test_a_new_person_is_added_locked_out_and_let_in_again(ward):
    admin, newcomer = ward.window("kanri"), ward.window()
    add_person(admin)
    for _ in range(5):
        try_password(newcomer, "chigau")
    expect(newcomer.get_by_role("main")).to_contain_text("15分")
    ward.picture(admin, "admin-people", at="/people/")

    admin.goto("/people/")
    admin.get_by_role("row", name=NAME).get_by_role("link", name="ログイン").click()
    field(admin, "理由").fill("本人が窓口で申し出た")
    admin.get_by_role("button", name="停止を解除").click()
    expect(heading(admin)).to_have_text("担当と異動")
    try_password(newcomer, PASSWORD)
    expect(newcomer.locator(".who")).to_contain_text("区民部 収納課")
