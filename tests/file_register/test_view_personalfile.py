"""個人情報ファイルのページ and its 履歴: what is in force on a day, why it is published, and what may be done next."""

from datetime import date
from itertools import product

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from registry.file_register.services.steps import abolish_personal_file
from tests.audits.sheet_history.pages import HistoryPage
from tests.file_register.factories import change_of, changed_file, counted, file_in, published, registered_file
from tests.registry.factories import registered_activity
from tests.registry.small_ward import SmallWard
from tests.wards import shared

pytestmark = pytest.mark.django_db
_rows, ward = shared(lambda: SmallWard(file_in, "draft", "submitted", "registered", "withdrawn", with_layouts=True))


def url(version, name="view_personalfile"):
    return reverse(name, args=[version.file_id])


def labels(answer):
    page = answer.context["page"]
    return [button.label for button in (*page.buttons, *page.public_buttons)]


def test_is_missing_for_who_may_not_see_it(ward):
    cases = [
        ("担当", "draft", 200),
        ("情報公開課", "draft", 200),
        ("監査", "draft", 200),
        ("他課の担当", "draft", 404),
        ("管理者", "submitted", 404),
        ("他課の担当", "registered", 200),
        ("管理者", "registered", 200),
    ]
    for page, (who, status, code) in product(["view_personalfile", "personal_file_history"], cases):
        assert ward.client(who).get(url(ward.versions[status], page)).status_code == code, (page, who, status)


def test_shows_the_version_in_force_on_the_day_asked_for(ward):
    version = registered_file(ward.department, scope="はじめの範囲")
    changed_file(version, date(2026, 4, 1), scope="改めた範囲")
    client = ward.client("他課の担当")
    assert "はじめの範囲" in client.get(url(version), {"as_of": "R8.3.31"}).content.decode()
    assert "はじめの範囲" not in client.get(url(version), {"as_of": "R8.4.1"}).content.decode()


def test_shows_the_ordinances_items_before_the_law_and_the_sheet_since(ward):
    version = registered_file(ward.department, on=date(2020, 4, 1))
    client = ward.client("担当")
    old = client.get(url(version), {"as_of": "R5.3.31"})
    assert [line.label for line in old.context["page"].old_lines] == [
        "個人情報ファイルの名称", "利用目的", "記録項目", "記録される個人の範囲",
    ]  # fmt: skip
    assert 'data-sheet="file-entry"' not in old.content.decode()
    assert 'data-sheet="file-entry"' in client.get(url(version), {"as_of": "R5.4.1"}).content.decode()


def test_says_why_with_the_article_and_what_is_to_be_done(ward):
    version = counted(ward.versions["registered"], "1,000人")
    page = ward.client("担当").get(url(version)).content.decode()
    assert "本人の数が1,000人以上" in page
    assert "法第75条第1項、法第74条第2項第9号、令第20条第2項" in page
    assert "公表が必要です" not in page  # only the office can publish
    assert "公表が必要です" in ward.client("情報公開課").get(url(version)).content.decode()
    published(version)
    assert "公表が必要です" not in ward.client("情報公開課").get(url(version)).content.decode()


def test_compares_a_change_with_what_it_replaces(ward):
    business = registered_activity(ward.department).activity
    version = registered_file(ward.department, has_sensitive=False, activities=[business])
    change_of(version, has_sensitive=True, exclusions=["mailing"])
    differences = ward.client("担当").get(url(version)).context["page"].differences
    assert [line.label for line in differences] == ["要配慮個人情報", "掲載しないファイルの事由"]
    assert (differences[0].before, differences[0].after) == ("含まない", "含む")


def test_links_the_businesses_by_number_and_name(ward):
    numbered = registered_activity(ward.department, number_as_printed="1309-14", name="指導の業務").activity
    nameless = registered_activity(ward.department, name="番号のない業務").activity
    version = registered_file(ward.department, activities=[numbered, nameless])
    page = ward.client("担当").get(url(version))
    assert page.text.index(">1309-14　指導の業務</a>") < page.text.index(">番号のない業務</a>")
    assert reverse("view_activity", args=[numbered.pk]) in page.content.decode()


def test_offers_each_person_the_steps_that_are_open_to_them(ward):
    for who, status, expected in [
        ("担当", "draft", ["編集", "取下げ", "情報公開課へ提出"]),
        ("担当", "submitted", ["取下げ"]),
        ("担当", "withdrawn", []),
        ("情報公開課", "submitted", ["取下げ", "差戻し", "登録"]),
        ("担当", "registered", []),
        ("情報公開課", "registered", ["公表を記録"]),
        ("他課の担当", "registered", []),
        ("監査", "registered", []),
    ]:
        assert labels(ward.client(who).get(url(ward.versions[status]))) == expected, (who, status)


def test_offers_correction_and_removal_of_an_open_entry_only(ward):
    version = ward.versions["registered"]
    published(version)
    office = ward.client("情報公開課")
    page = office.get(url(version))
    assert (labels(page), page.context["page"].menu.options[-1].step) == ([], "消除を記録")
    version = changed_file(version, date(2024, 4, 1), purpose="別の目的")
    assert labels(office.get(url(version))) == ["修正を記録"]
    abolish_personal_file(version, on=date(2026, 4, 1), reason="事業の終了", actor=SYSTEM)
    assert labels(office.get(url(version))) == ["消除を記録"]


def test_staff_read_what_the_public_register_leaves_out(ward):
    version = registered_file(
        ward.department,
        items="1氏名、2庁内の項目",
        recipients="庁内の提供先",
        withheld_parts=["items", "recipients"],
        published_items="1氏名",
        withholding_reason="支障",
    )
    for who in ("担当", "情報公開課", "監査"):
        answer = ward.client(who).get(url(version))
        assert [(line.label, line.text) for line in answer.context["page"].withheld] == [
            ("記録項目（一部を掲載しない）", "1氏名、2庁内の項目"),
            ("記録情報の経常的提供先（掲載しない）", "庁内の提供先"),
        ]
        assert "庁内の提供先" in answer.content.decode()
        assert "庁内の提供先" not in "".join(line.text for line in answer.context["entry"].lines)


def test_says_nothing_of_items_left_out_where_none_is(ward):
    assert "公表しない事項" not in ward.client("監査").get(url(ward.versions["registered"])).content.decode()


def test_history_has_every_write_of_the_file_newest_first(ward):
    version = counted(ward.versions["registered"], "1,000人")
    published(version)
    abolish_personal_file(version, on=date(2026, 4, 1), reason="事業の終了", actor=SYSTEM)
    page = HistoryPage(ward.client("担当"), url(version, "personal_file_history"))
    steps = [line.split()[1] for line in page.steps]
    assert steps[0] == "個人情報ファイルの廃止"
    assert {"作成", "本人の数の記入", "個人情報ファイル簿への掲載"} <= set(steps)


def test_history_hides_a_draft_of_others(ward):
    version = ward.versions["registered"]
    change_of(version, scope="まだ見せない範囲")
    page = ward.client("他課の担当").get(url(version, "personal_file_history")).content.decode()
    assert "まだ見せない範囲" not in page


def test_asks_the_same_statements_however_many_versions_and_counts(ward):
    client, figures = ward.client("担当"), []
    version = ward.versions["registered"]
    for year in (2024, 2025, 2026):
        with CaptureQueriesContext(connection) as statements:
            client.get(url(version))
        figures.append(len(statements))
        version = changed_file(version, date(year, 4, 1), scope=f"{year}年の範囲")
        counted(version, "1,000人", date(year, 4, 1))
    assert len(set(figures)) == 1
    assert figures[0] <= 18  # a plain query for each of its misfit rules
