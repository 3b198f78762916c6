"""From the home page by primary buttons: an incident of 150 persons is reported and told."""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from common.wareki import format_date
from files.services import content_of
from incidents.models import Incident
from tests.e2e.filing import field
from tests.e2e.leading import Walk
from tests.printing.papers import fold, text_of

TITLE = "督促状の誤送付（見本）"
CAUSE = "封入後の宛名の確認が不十分であったため"


def report(walk, figures):
    page = walk.page
    walk.start("事故を報告")
    field(page, "件名").fill(TITLE)
    field(page, "報告する課").select_option(label="区民部 収納課")
    field(page, "種別").select_option("誤送付")
    field(page, "発生日").fill(format_date(timezone.localdate() - timedelta(days=3)))
    field(page, "発覚日").fill(format_date(timezone.localdate() - timedelta(days=1)))
    field(page, "内容").fill("封入のずれにより、督促状を別人に送付した。")
    field(page, "件数・人数").fill(figures)
    field(page, "個人情報の項目").fill("氏名、住所、税額")
    for label in ("要配慮個人情報", "特定個人情報", "財産的被害のおそれ", "不正の目的のおそれ"):
        field(page, label).select_option("no")
    walk.next("報告")


def issue(walk, button, number, **texts):
    """Draft a paper, fill its gaps, look at it and issue it."""
    walk.next(button)
    field(walk.page, "文書番号").fill(number)
    for box in walk.page.locator("main textarea:visible").all():
        key = box.get_attribute("name").removeprefix("text_")
        if key in texts:
            box.fill(texts[key])
    for box in walk.page.locator("main input[name^=blank_]").all():
        box.fill(box.input_value() or "見本")
    if "cause" in texts:
        walk.page.get_by_label("確認されていない").check()
    walk.next("保存して確認")
    expect(walk.page.locator(".sheet")).to_contain_text(number)
    walk.next("発出")


@pytest.mark.main_flow
def test_the_office_takes_an_incident_of_150_persons_to_both_reports_and_the_notice(ward):
    walk = Walk(ward.window("kokai-tanto"))
    report(walk, "150名分")
    walk.next("この判定で確定")
    ward.picture(walk.page, "office-incident")
    issue(walk, "速報を作成", "見本第1号")
    issue(walk, "通知文を作成", "見本第2号", cause=CAUSE, other="誤って届いた督促状は、職員が回収に伺います。")
    rest = {"finder": "本人以外の住民", "media": "紙", "events": "住民からの連絡で発覚し、同日から回収を開始した。"}
    rest |= {"measures": "封入後に2人で宛名を照合する。", "other": "なし"}
    walk.next("「直ちに公表」に決定")
    issue(walk, "確報を作成", "見本第3号", **rest)
    assert walk.loads <= 14
    walk.primary("公表日を登録")
    ward.settle()
    incident = Incident.objects.get(title=TITLE, filed_on=timezone.localdate(), cause=CAUSE)
    texts = {row.kind: fold(text_of(content_of(row.file))) for row in incident.statements.all()}
    assert set(texts) == {"leak-report-prompt", "incident-notice", "leak-report-final"}
    assert all(incident.receipt_number in text for text in texts.values())
    assert all(words in texts["leak-report-final"] for words in (CAUSE, fold("本人（150名）に通知")))
    assert [(one.audience, one.persons) for one in incident.tellings.all()] == [
        ("state", None), ("persons", 150), ("state", None),
    ]  # fmt: skip
