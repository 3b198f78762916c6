"""年度の表: the printed table of the real year against its source, and what 「同上」 may look back on."""

from datetime import date
from functools import cache
from io import BytesIO

import pytest
from django.urls import reverse
from docx import Document
from hypothesis import given
from hypothesis import strategies as st

from incidents.models import Incident, IncidentStatus, YearlyTable
from incidents.public_explanation.months import table_month
from incidents.publication import sheets as yearly_table
from incidents.publication import yearly
from nerima_core.common import wareki
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from nerima_core.printing.layouts import read_seeds
from nerima_privacy.bench.visitors import Visitor
from tests.incidents.tables import RESTORED, figures
from tests.printing.papers import fold, pages_of, source, text_of
from tests.wards import standing_ward

pytestmark = pytest.mark.django_db

TODAY = date(2026, 4, 1)
HEAD = "番号種別内容原因所管"
# What the paper prints otherwise than its source, each (in the source, on the paper, why). Folding has made brackets
# of one width already: the source writes （1名分） and (1名分) without a rule, the paper always the full width.
DIFFERENCES = [
    ("事務処理ミス種別内容", "事務処理ミス番号種別内容", "the source gives its first column no heading"),
    ("9【3年4月】", "9紛失(8)【3年4月】", "the heading 紛失 (8) is lost in the source; its eight rows say 紛失"),
    ("(40名分)。同上", "(40名分)同上", "row 22 alone ends with a full stop after its bracket"),
]  # fmt: skip


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    """The demo ward of Nerima."""
    with standing_ward("nerima", django_db_blocker):
        yield


def expected():
    """The source's table as the paper has it."""
    told = fold(source("incident-table-2021"))
    for there, here, _ in DIFFERENCES:
        assert told.count(there) == 1
        told = told.replace(there, here)
    return told


@cache
def layout():
    return next(seed for seed in read_seeds() if seed["code"] == yearly_table.CODE)


def test_the_files_of_an_unpublished_table_say_that_they_are_drafts(ward, client):
    client.force_login(User.objects.get(username="kokai-tanto"))
    assert "下書き" in text_of(yearly_table.printed(YearlyTable(fiscal_year=2024), TODAY, False))
    word = client.get(reverse("export_incident_year", args=[2024])).getvalue()
    assert "下書き" in [one.text for one in Document(BytesIO(word)).paragraphs]
    for table in (YearlyTable(fiscal_year=2021), YearlyTable(fiscal_year=2024, issued_on=TODAY)):
        assert yearly_table.draft_mark(table) == ""


def causes(rows, **more):
    """The column 原因 of each printed table."""
    filled = [
        {"kind": "紛失", "month": "", "actor": "", "summary": "", "figures": [], "departments": []}
        | {"number": number, "cause": cause}
        for number, cause in enumerate(rows, start=1)
    ]
    given = {"year": "令和3年度", "breaks": [], "rows": filled} | more
    return [[row["cause"] for row in table["rows"]] for table in yearly_table.context(given, layout())["tables"]]


def test_the_printed_table_says_what_its_source_says_but_for_the_known_differences(ward):
    table = YearlyTable.objects.get()
    pages = [fold(page) for page in text_of(yearly_table.printed(table, TODAY, False)).split("\f")[:-1]]
    first, *others = "".join(pages).removeprefix("個人情報に係る事務処理ミス").split(HEAD)
    assert {page.count(HEAD) for page in pages} == {1}  # the source has the header only once
    assert first + HEAD + "".join(others) == expected()


def test_the_printed_table_changes_nothing_in_the_sample_ward(ward, run):
    answer, code = run(RESTORED)
    assert (code, figures(answer)) == (0, {"rows": 28, "new": 0, "changed": 0, "same": 28, "wrong": 0})
    assert {note["column"] for note in answer["notes"]} == {"原因"}


def test_the_table_fills_its_pages_and_none_begins_with_the_same_as_above(ward):
    row = {"kind": "紛失", "month": "", "actor": "", "figures": [], "departments": [], "cause": "確認不足"}
    rows = [row | {"number": number, "summary": "書類を紛失した。" * 12} for number in range(1, 26)]
    table = YearlyTable(fiscal_year=2022, printed={"year": "令和4年度", "breaks": [7], "rows": rows})
    pages = [fold(page) for page in pages_of(yearly_table.printed(table, TODAY, False))]
    assert [page.count(HEAD) for page in pages] == [1, 1, 1]
    first, second, _ = (page.count("書類を紛失した。" * 12) for page in pages)
    assert 0 <= second - first <= 2  # the title takes the room of a row or two
    assert [page.count("確認不足") for page in pages] == [2, 1, 1]  # after the break, too
    assert all(page.index("確認不足") < page.index("同上") for page in pages)


def test_a_new_table_names_the_kind_again_on_its_second_page(ward):
    row = {
        "kind": "誤廃棄",
        "month": "",
        "actor": "",
        "figures": [],
        "departments": [],
        "summary": "書類を紛失した。" * 12,
    }
    rows = [row | {"number": number, "cause": f"原因{number}"} for number in range(1, 12)]
    for year, count in ((2021, 0), (2025, 1)):
        table = YearlyTable(fiscal_year=year)
        table.printed = yearly_table.as_it_stands(table, []) | {"rows": rows}
        assert fold(pages_of(yearly_table.printed(table, TODAY, False))[1]).count("誤廃棄") == count


def test_the_word_file_is_one_table_with_every_cause_in_words(ward):
    office = Visitor(User.objects.filter(assignments__role=Role.OFFICE).earliest("pk"))
    document = Document(BytesIO(office.get(reverse("export_incident_year", args=[2021])).content))
    (table,) = document.tables
    rows = yearly_table.values(YearlyTable.objects.get())["rows"]
    assert [row.cells[3].text for row in table.rows] == ["原因", *(row["cause"] for row in rows)]
    assert document.core_properties.author == "練馬区"


def test_the_same_as_above_crosses_kinds_but_no_break_and_never_stands_for_nothing():
    rows = ["甲", "甲", "乙", "乙", "乙", "", ""]
    assert causes(rows) == [["甲", "同上", "乙", "同上", "同上", "", ""]]
    assert causes(rows, breaks=[2, 5]) == [["甲"], ["甲", "乙", "同上"], ["乙", "", ""]]
    assert causes(rows, page_starts=[4]) == [["甲", "同上", "乙"], ["乙", "同上", "", ""]]
    assert causes(rows, in_full=True) == [rows]


@given(
    st.lists(st.sampled_from(["甲", "乙", ""]), min_size=1, max_size=12),
    st.sets(st.integers(2, 12)),
    st.sets(st.integers(2, 12)),
)
def test_the_same_as_above_read_back_in_its_own_table_gives_every_cause(rows, breaks, starts):
    read = []
    for table in causes(rows, breaks=sorted(breaks), page_starts=sorted(starts)):
        for place, cause in enumerate(table):
            assert place or cause != "同上"
            read.append(read[-1] if cause == "同上" else cause)
    assert read == rows


@pytest.mark.parametrize(
    ("day", "words"),
    [
        ("令和3年5月", "3年5月"),
        ("令和4年1月12日", "4年1月"),
        ("令和元年5月", "元年5月"),
        ("平成31年4月", "平成31年4月"),
        ("令和3年", "3年"),
        ("令和3年度", "3年度"),
        ("", ""),
    ],
)
def test_the_month_leaves_out_the_era_of_today_and_names_every_other(day, words):
    assert table_month(wareki.parse(day)) == words


def test_an_issued_table_goes_on_saying_what_it_said(ward):
    table = YearlyTable.objects.get()
    row = Incident.objects.earliest("pk")
    row.status, row.cancel_reason = IncidentStatus.CANCELLED, "事故ではなかった"
    row.save_as(SYSTEM, action="cancel_incident", reason="誤り")
    assert len(yearly.lines(2021)) == 27
    assert len(yearly_table.values(table)["rows"]) == 28
    assert len(yearly_table.as_it_stands(table)["rows"]) == 27


def test_a_year_without_cases_says_so():
    given = {"year": "令和5年度", "breaks": [], "rows": []}
    found = yearly_table.context(given, layout())
    assert (found["tables"], "はない" in found["lead"]) == ([], True)
