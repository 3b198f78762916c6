"""The year of safeguards by primary buttons: from the office's start to the evidence for an inspector."""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from nerima_core.common import fiscal_year
from oversight.safeguards.models import SelfCheckAnswer
from tests.assessments.factories import work
from tests.e2e.drafts import person
from tests.e2e.leading import Walk
from tests.e2e.rows import add_row

pytestmark = [pytest.mark.sweep, pytest.mark.by_keyboard]


def test_the_year_takes_a_department_and_its_head_eight_pages(ward, tmp_path):
    today = timezone.localdate()
    year = fiscal_year.of(today)
    work(person("shuno-tanto").assignments.get().department, name="地方税の収納に関する事務")
    desk = ward.window("kokai-tanto")
    office = Walk(desk)
    desk.get_by_role("link", name="点検・報告").click()
    office.next(f"{fiscal_year.label(year)}を開始")
    for duty in ("事務取扱担当者の指定を管理する", "研修の受講を管理する", "自己点検を行う"):
        desk.get_by_label(duty).check()
    office.next("保存")
    office.next("研修を計画")
    desk.get_by_label("研修の名称").fill("基礎研修")
    desk.get_by_label("受講の期限").fill(str(fiscal_year.last_day(year)))
    office.next("登録")

    page = ward.window("shuno-tanto")
    clerk = Walk(page)
    clerk.start("事務取扱担当者の指定")
    add_row(page, "職員")
    for at, name in enumerate(("見本Ａ", "見本Ｂ")):
        row = page.get_by_role("group", name=f"{at + 1}行目")
        row.get_by_label("職員番号").fill(f"010{at}")
        row.get_by_label("氏名").fill(name)
    clerk.next("登録")

    desk.reload()
    office.next("受講記録を取り込む")
    office.next("受講記録を取り込む")
    (listed := tmp_path / "受講者.csv").write_text(
        f"ユーザーID,状態,修了日\n100,修了,{today}\n101,修了,{today}\n", "cp932"
    )
    desk.get_by_label("受講者の一覧").set_input_files(listed)
    office.next("内容を確認")
    office.next("この内容で取り込む（新規2件、変更0件）")
    expect(desk.get_by_text("新規2件").first).to_be_visible()
    desk.get_by_role("link", name="受講記録の一覧へ").click()

    clerk.next("自己点検に回答")
    page.get_by_role("radio", name="否").first.check()
    page.get_by_label("項目1の改善策").fill("保有する項目を見直す。")
    page.get_by_label("項目1の改善の期限").fill(str(today + timedelta(days=30)))
    for choice in page.get_by_role("radio", name="適", exact=True).all()[1:]:
        choice.check()
    clerk.next("承認依頼")
    head = Walk(ward.window("shuno-kacho"))
    head.start("の自己点検（収納課）")
    head.next("承認")
    expect(head.page.get_by_text("承認し、提出しました。")).to_be_visible()
    assert clerk.loads + head.loads <= 8

    desk.get_by_role("main").get_by_role("link", name="安全管理措置").click()
    for words in ("指定済 延べ2人", "受講済 2/2", "提出済"):
        expect(desk.get_by_role("row").filter(has_text="収納課")).to_contain_text(words)
    paper = desk.request.get(office.primary("実施記録をPDF出力").get_attribute("href"))
    assert paper.body().startswith(b"%PDF")
    ward.settle()
    assert SelfCheckAnswer.objects.unmet().get().status == "open"
