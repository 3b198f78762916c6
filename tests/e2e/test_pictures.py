"""The homes, an approval and the READMEs' tour on the samples of today; the other pictures are taken in a flow."""

import pytest
from django.core.management import call_command
from PIL import Image
from playwright.sync_api import expect

from registry.records.models import LinkageVersion
from tests.e2e import pictures
from tests.e2e.access import axe_findings
from tests.e2e.filing import open_from_the_menu
from tests.e2e.leading import follow
from tests.printing.papers import poppler, text_of
from tests.wards import add_samples

pytestmark = pytest.mark.sweep

HOMES = {
    "clerk-home": "shuno-tanto",
    "office-home": "kokai-tanto",
    "council-home": "shingikai",
}
TOUR = {
    "tour-review": ("kokai-tanto", "健康診査の受診勧奨"),
    "tour-returned": ("shuno-tanto", "スマートフォン決済"),
    "tour-meeting": ("shingikai", "第3回審議会"),
}


def test_the_homes_of_the_demo_have_work_and_no_axe_finding(ward, settings, tmp_path):
    settings.HISTORY_ANCHOR = tmp_path / "anchor.txt"
    add_samples()
    for name, username in HOMES.items():
        page = ward.window(username)
        page.goto("/", wait_until="networkidle")
        assert page.get_by_role("region", name="要対応").get_by_role("link").count() > 0
        assert axe_findings(page) == []
        ward.picture(page, name)
    ward.picture(page, "public-home", at="/public/search/?q=住民税")

    head = ward.window("shuno-kacho")
    head.goto("/")
    head.get_by_role("listitem").filter(has_text="案件を承認する").get_by_role("link").last.click()
    expect(head.locator(".margin-sheet").first).to_contain_text("第５号様式")
    ward.picture(head, "head-approve")

    answer_the_question(ward)
    take_the_tour(ward)
    print_the_form(tmp_path / "form5.pdf")


def answer_the_question(ward):
    page = ward.window("kokai-tanto")
    page.goto("/")
    open_from_the_menu(page, "外部委託")
    follow(page.get_by_role("link", name="集計", exact=True))
    page.get_by_label("行", exact=True).select_option(label="部")
    page.get_by_label("列", exact=True).select_option(label="要配慮個人情報")
    follow(page.get_by_role("button", name="集計", exact=True))
    expect(page.locator(".tally tr.is-total td").last).to_have_text("611")
    ward.picture(page, "tour-answer")


def take_the_tour(ward):
    for name, (username, words) in TOUR.items():
        page = ward.window(username)
        page.goto("/")
        page.get_by_role("listitem").filter(has_text=words).first.get_by_role("link").last.click()
        expect(page.get_by_role("heading", level=1)).to_contain_text(words)
        ward.picture(page, name)
    page = ward.window("kansa")
    page.goto("/", wait_until="networkidle")
    assert axe_findings(page) == []
    page.get_by_label("業務・相手方の名称など").fill("健診予約")
    page.get_by_role("button", name="変更履歴を検索").click()
    expect(page.get_by_text("番地に誤記があったため")).to_be_visible()
    ward.picture(page, "tour-history")


def print_the_form(path):
    record = LinkageVersion.objects.get(partner_name="見本収納センター")
    call_command("print_sheet", "linkage-record", str(record.pk), out=path)
    pdf = path.read_bytes()
    assert "第５号様式" in text_of(pdf)
    if album := pictures.folder():
        poppler(pdf, "pdftoppm", "-r", "100", "-H", "620", "-png", "-singlefile", "-", path.with_suffix(""))
        Image.open(path.with_suffix(".png")).save(album / "tour-form5.webp", lossless=True)
        pictures.lighten(album / "tour-form5.webp")
