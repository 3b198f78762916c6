"""二段階認証 in the browser: an application set up from the page, then a passkey, and signing in with each."""

import pytest
from playwright.sync_api import expect

from nerima_core.organization.demo import DEMO_PASSWORD
from tests.signin.conftest import code_of

pytestmark = pytest.mark.main_flow


def sign_in(page):
    """Name and password."""
    page.goto("/login/")
    page.get_by_label("利用者名").fill("kansa")
    page.get_by_label("パスワード").fill(DEMO_PASSWORD)
    page.get_by_role("button", name="ログイン", exact=True).click()


def test_the_auditor_sets_up_an_application_and_a_passkey_and_signs_in_with_them(ward):
    ward.address = ward.address.replace("127.0.0.1", "localhost")  # passkeys belong to a name, not to a number
    page = ward.window()
    authenticator = {"protocol": "ctap2", "transport": "internal", "hasUserVerification": True, "isUserVerified": True}
    keys = page.context.new_cdp_session(page)
    keys.send("WebAuthn.enable")
    keys.send("WebAuthn.addVirtualAuthenticator", {"options": authenticator})

    sign_in(page)
    page.get_by_title("ログインの設定").click()
    page.get_by_role("link", name="認証アプリを登録").click()
    assert page.locator(".qr svg").bounding_box()["height"] > 100
    secret = page.locator(".secret").inner_text()
    page.get_by_label("確認コード").fill(code_of(secret))
    page.get_by_role("button", name="登録", exact=True).click()
    expect(page.locator(".codes li")).to_have_count(10)
    page.get_by_role("link", name="保管完了").click()

    page.get_by_role("link", name="パスキーを登録").click()
    page.get_by_role("button", name="登録", exact=True).click()
    expect(page.get_by_text("パスキー1")).to_be_visible()

    page.get_by_role("button", name="ログアウト", exact=True).click()
    sign_in(page)
    page.get_by_label("確認コード").fill(code_of(secret, steps=1))
    page.get_by_role("button", name="ログイン", exact=True).click()
    expect(page.get_by_text("前回のログイン")).to_be_visible()

    page.get_by_role("button", name="ログアウト", exact=True).click()
    sign_in(page)
    page.get_by_role("button", name="パスキーで認証").click()
    expect(page.get_by_text("前回のログイン")).to_be_visible()
