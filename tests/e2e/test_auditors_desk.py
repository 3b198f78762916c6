"""監査 finds a change that somebody made, sees the sheet before and after it, takes the proof along, plans an audit."""

from contextlib import contextmanager
from datetime import timedelta
from zipfile import ZipFile

import pytest
from django.db.models import Max, Min
from django.urls import resolve, reverse
from django.utils import timezone
from playwright.sync_api import expect

from nerima_core.history.links import Link
from oversight.audits.models import IndexedChange
from oversight.audits.trail.indexing import told
from registry.records.models import LinkageVersion
from tests.e2e.drafts import person
from tests.e2e.filing import field, heading, open_from_the_menu, sign_in, sign_out, task_row
from tests.e2e.leading import Walk, follow
from tests.e2e.test_mutual_audit import plan


def index_a_sample():
    """The first and the last change of each table, from where the desk goes on; the whole trail takes seconds."""
    ends = Link.objects.order_by().values("table").annotate(first=Min("sequence"), last=Max("sequence"))
    sample = Link.objects.filter(sequence__in=[row[end] for row in ends for end in ("first", "last")])
    IndexedChange.objects.bulk_create(told(list(sample)))


@pytest.mark.main_flow
def test_the_auditor_finds_a_correction_and_takes_its_evidence_along(ward):
    index_a_sample()
    record = LinkageVersion.objects.filter(valid_from__isnull=False).earliest("pk")
    record.purpose = "あとで直した目的"
    record.save_as(person("kokai-tanto"), action="correct_record", reason="誤記のため")
    page = ward.window()
    sign_in(page, "kansa")
    open_from_the_menu(page, "変更履歴")
    page.get_by_label("キーワード（対象・変更内容）").fill("直した目的")
    page.get_by_text("詳細条件", exact=True).click()
    field(page, "台帳").select_option("記録票")
    field(page, "理由・取込みのファイル").fill("誤記")
    page.get_by_role("button", name="絞り込む").click()
    ward.picture(page, "auditor-changes")
    page.get_by_role("row").get_by_role("link", name=str(record)).click()
    expect(heading(page)).to_have_text(str(record))
    expect(page.get_by_role("region", name="「正誤」の内容")).to_contain_text("誤記のため")
    page.get_by_role("link", name="電算結合の目的： 正誤").click()
    expect(page.get_by_role("region", name="「電算結合の目的」の変更")).to_be_focused()
    expect(page.get_by_role("article")).to_contain_text("あとで直した目的")
    with page.expect_download() as found:
        page.get_by_role("link", name="証拠ファイル").click()
    assert "verify.py" in ZipFile(found.value.path()).namelist()

    open_from_the_menu(page, "履歴の検証")
    plan(page)
    open_from_the_menu(page, "ホーム")
    expect(task_row(page, "監査を実施する").last).to_contain_text("区民部 収納課")
    sign_out(page)


@pytest.mark.sweep
@pytest.mark.by_keyboard
def test_each_of_the_auditors_five_questions_takes_at_most_three_pages(ward):
    index_a_sample()
    page = ward.window()
    sign_in(page, "kansa")
    page.goto(reverse("linkage_list"))
    first = page.get_by_role("rowheader").get_by_role("link").first.get_attribute("href")
    record = LinkageVersion.objects.get(pk=resolve(first).kwargs["pk"])
    last = timezone.localdate().replace(day=1) - timedelta(days=1)
    record._history_date = timezone.now() - (timezone.localdate() - last)
    record.store_as(person("kokai-tanto"), action="correct_record", reason="誤記のため", purpose="先月直した目的")
    main, walk = page.get_by_role("main"), Walk(page, start=None)

    @contextmanager
    def question():
        page.goto("/")
        home = walk.loads
        yield
        assert walk.loads - home <= 3

    def open_the_history():
        walk.start("電算結合")
        follow(main.locator(f"a[href='{first}']"))
        follow(main.get_by_role("link", name="変更履歴", exact=True))

    with question():  # who changed it, when and why
        open_the_history()
        step = page.locator("#changes").get_by_role("listitem").filter(has_text="誤記のため")
        expect(step).to_contain_text(person("kokai-tanto").name)
        expect(step.locator("time")).to_contain_text(f".{last.month}.{last.day} ")
    with question():  # what was in force on a day
        open_from_the_menu(page, "電算結合")
        field(page, "基準日").fill(record.valid_from.isoformat())
        follow(main.get_by_role("button", name="絞り込む").first)
        expect(main.locator(f"a[href='{first}']")).to_be_visible()
    with question():  # what one user did last month
        follow(main.get_by_role("button", name="変更履歴を検索"))
        page.get_by_text("詳細条件", exact=True).click()
        for label, text in {"操作者": "kokai-tanto", "開始日": last.replace(day=1), "終了日": last}.items():
            page.get_by_role("search", name="変更履歴").get_by_label(label, exact=True).fill(str(text))
        follow(main.get_by_role("button", name="絞り込む"))
        expect(main.get_by_role("row").filter(has_text="先月直した目的")).to_be_visible()
    with question():  # what took effect without a second person
        walk.start("通常と異なる操作")
        expect(main.get_by_role("heading", name="別の職員の確認を経ていない操作")).to_be_visible()
    with question():  # the evidence of one record
        open_the_history()
        with page.expect_download() as found:
            main.get_by_role("link", name="証拠ファイル").click()
        assert "先月直した目的" in ZipFile(found.value.path()).read("changes.csv").decode()
