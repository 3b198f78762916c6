"""戻る: the browser's "back" brings what was typed while one is signed in, and no page once one has signed out."""

import re

import pytest
from playwright.sync_api import expect

from tests.conftest import PROFILE, chromium
from tests.e2e.filing import field
from tests.e2e.profiles import Profiles


@pytest.fixture
def profiles(playwright):
    """With the pages that a browser keeps whole for "back"; Playwright switches them off."""
    running = chromium(playwright, "chromium", ignore_default_args=["--disable-back-forward-cache"])
    yield Profiles(running, **PROFILE)
    running.close()


def test_back_brings_what_was_typed_but_nothing_after_signing_out(ward):
    page = ward.window("shuno-tanto", own=True)
    page.on("dialog", lambda dialog: dialog.accept())  # leaving what is typed asks first
    page.goto("/proposals/new/")
    field(page, "件名").fill("書きかけの件名")
    page.get_by_role("link", name="業務登録").first.click()
    page.wait_for_url("**/activities/?own=1")
    page.evaluate("history.back()")
    expect(field(page, "件名")).to_have_value("書きかけの件名")
    page.goto("/proposals/")
    page.get_by_role("button", name="ログアウト").click()
    page.wait_for_url("**/login/")
    for address in ("/proposals/", "/proposals/new/"):
        page.evaluate("history.back()")
        expect(page).to_have_url(re.compile(f"/login/.next={address}$"))
