"""税務課 audits 収納課: planned by the office, written up by the auditor, put right, told to the council."""

import re

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from nerima_core.common.wareki import format_date
from nerima_core.files.services import content_of
from oversight.audits.models import AuditFinding, AuditPaper
from tests.audits.factories import picture
from tests.e2e.filing import field, heading
from tests.e2e.leading import home_link
from tests.printing.papers import fold, text_of

pytestmark = pytest.mark.sweep


AUDIT = "区民部 収納課"
FINDING = "年度内に課内研修が行われていない。"


def press(page, name):
    """The button that sends the form."""
    page.get_by_role("main").get_by_role("button", name=name, exact=True).click()


def plan(page):
    """収納課 into the plan of the year, with an auditor of its own refused and one of 税務課 taken."""
    page.goto("/audits/")
    page.get_by_role("link", name="監査を計画").click()
    field(page, "監査対象").select_option(AUDIT)
    field(page, "方法").select_option("相互監査")
    field(page, "監査予定日").fill(format_date(timezone.localdate()))
    press(page, "登録")
    page.get_by_role("link", name="監査員を指名").click()
    field(page, "利用者から選択").select_option("収納課 担当")
    press(page, "指名")
    expect(page.get_by_role("group", name="入力の誤り")).to_contain_text("この監査を行えません")
    field(page, "利用者から選択").select_option("税務課 担当")
    with page.expect_navigation():  # the form itself names the department
        press(page, "指名")
    expect(page.get_by_role("main")).to_contain_text("区民部 税務課")


def write_up(page):
    """The auditor finds the audit on the own first page, and one thing that is not done."""
    page.goto("/")
    home_link(page, AUDIT).click()
    page.get_by_role("link", name="結果を入力").click()
    field(page, "監査実施日").fill(format_date(timezone.localdate()))
    for mark in "アイウエオカキクケコサシスセソタ":
        field(page, f"{mark}の結果").select_option("行っていない" if mark == "セ" else "行っている")
        field(page, f"{mark}の確認資料").fill("登録票と決裁文書")
    press(page, "保存")
    page.get_by_role("link", name="指摘事項を登録").click()
    field(page, "指摘事項").fill(FINDING)
    press(page, "追加")
    expect(page.get_by_role("link", name=FINDING)).to_be_visible()


def put_right(page):
    """The department reports from its first page, with a picture as its proof."""
    page.goto("/")
    home_link(page, FINDING, exact=True).click()
    page.get_by_role("link", name="改善を報告").click()
    field(page, "改善の内容").fill("課内研修を行った。")
    field(page, "改善した日").fill(format_date(timezone.localdate()))
    proof = {"name": "名簿.png", "mimeType": "image/png", "buffer": picture().content}
    field(page, "改善を示す資料").set_input_files(proof)
    press(page, "報告")
    expect(heading(page)).to_have_text("指摘事項")


def tell_the_council(page):
    """The paper is drafted from the results, its blank filled in, and issued."""
    page.goto("/audits/")
    page.get_by_role("link", name="資料を作成").click()
    press(page, "下書き作成")
    page.get_by_role("link", name="未記入の箇所を入力").click()
    overview = field(page, "実施概要")
    overview.fill(overview.input_value().replace("（記入してください）", "区の手引"))
    press(page, "保存")
    page.get_by_role("link", name="発出", exact=True).click()
    press(page, "発出してPDFを作成")
    page.get_by_label("会議での配付").check()
    press(page, "送付を登録")
    expect(page.locator(".chip", has_text="発出済").first).to_be_visible()


def test_an_audit_goes_from_the_plan_to_the_council(ward):
    office, auditor, audited = (ward.window(name) for name in ("kokai-tanto", "zeimu-tanto", "shuno-tanto"))
    plan(office)
    write_up(auditor)
    office.reload()
    press(office, "結果を確定")
    put_right(audited)
    office.goto("/")
    home_link(office, FINDING, exact=True).click()
    press(office, "改善を確認")
    expect(office.locator(".chip", has_text="改善済").first).to_be_visible()
    tell_the_council(office)
    ward.settle()
    assert AuditFinding.objects.get().status == "done"
    told = AuditPaper.objects.get(fiscal_year__gt=2012).file
    # The finding ends the paper; below it stands only the anchor of the trail.
    assert re.search(
        rf"{re.escape(fold(FINDING))}[^。]*の履歴[\d,]+件末尾[0-9a-f]{{32}}$", fold(text_of(content_of(told)))
    )
