"""監査 finds a change that somebody made, sees the sheet before and after it, takes the proof along, plans an audit."""

from zipfile import ZipFile

import pytest
from django.db.models import Max, Min
from playwright.sync_api import expect

from audits.models import IndexedChange
from audits.trail.indexing import told
from history.links import Link
from records.models import LinkageVersion
from tests.e2e.drafts import person
from tests.e2e.filing import field, heading, open_from_the_menu, sign_in, sign_out, task_row
from tests.e2e.test_mutual_audit import plan

pytestmark = pytest.mark.main_flow


def index_a_sample():
    """The first and the last change of each table, from where the desk goes on; the whole trail takes seconds."""
    ends = Link.objects.order_by().values("table").annotate(first=Min("sequence"), last=Max("sequence"))
    sample = Link.objects.filter(sequence__in=[row[end] for row in ends for end in ("first", "last")])
    IndexedChange.objects.bulk_create(told(list(sample)))


def test_the_auditor_finds_a_correction_and_takes_its_evidence_along(ward):
    index_a_sample()
    record = LinkageVersion.objects.filter(valid_from__isnull=False).earliest("pk")
    record.purpose = "あとで直した目的"
    record.save_as(person("kokai-tanto"), action="correct_record", reason="誤記のため")
    page = ward.window()
    sign_in(page, "kansa")
    page.get_by_role("main").get_by_role("link", name="変更履歴", exact=True).first.click()
    page.get_by_text("検索条件", exact=True).click()
    field(page, "キーワード（対象・変更内容）").fill("直した目的")
    field(page, "台帳").select_option("記録票")
    field(page, "理由・取込みのファイル").fill("誤記")
    page.get_by_role("button", name="絞り込む").click()
    ward.picture(page, "auditor-changes")
    page.get_by_role("rowheader").get_by_role("link").click()
    expect(heading(page)).to_have_text(str(record))
    expect(page.locator(".chip", has_text="検証済")).to_be_visible()
    expect(page.get_by_role("region", name="基準日の印刷プレビュー")).to_contain_text("あとで直した目的")
    with page.expect_download() as found:
        page.get_by_role("link", name="証拠ファイル").click()
    assert "verify.py" in ZipFile(found.value.path()).namelist()

    open_from_the_menu(page, "履歴の検証")
    plan(page)
    open_from_the_menu(page, "ホーム")
    expect(task_row(page, "監査を実施する").last).to_contain_text("区民部 収納課")
    sign_out(page)
