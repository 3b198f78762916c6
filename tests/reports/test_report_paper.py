"""運用状況の紙: the report of 令和3年度 against its source line by line, and what its figures lead to."""

import re
from datetime import date
from io import BytesIO, StringIO

import pytest
from django.core.management import call_command
from django.urls import reverse
from docx import Document

from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from nerima_core.printing.layouts import read_seeds
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from nerima_privacy.reports import sheets
from nerima_privacy.reports.annual import annual_report
from nerima_privacy.reports.facts import facts_of, stocks
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.services.annual import edit_annual_report
from nerima_privacy.reports.texts import FIGURES, WORDS, pieces, unknown_places
from registry.activities.services import abolish_activity
from registry.file_register.kinds import PublicRegister
from registry.file_register.models import PublicEntry
from tests.ending import end_transaction
from tests.exported import read_table
from tests.file_register.factories import entry_of_old, registered_file
from tests.printing.papers import fold, source, text_of
from tests.registry.factories import registered_activity
from tests.reports.factories import issued
from tests.wards import standing_ward

pytestmark = pytest.mark.django_db
HEAD = "番号種別内容原因所管"  # on each page of 表6; the source has it once
# What the paper prints otherwise than its source, each (in the source, on the paper, why).
DIFFERENCES = [
    ("種別内容原因所管", HEAD, "the source gives the first column of 表6 no heading"),
    ("9【3年4月】", "9紛失(8)【3年4月】", "the heading 紛失 (8) is lost in the source; its eight rows say 紛失"),
    ("(40名分)。同上", "(40名分)同上", "row 22 alone ends with a full stop after its bracket"),
]
URL = "/reports/"
MOST_ON_THE_PAGE, MOST_IN_THE_DATA = 40, 20
LINK = re.compile(r'<a href="([^"]+)">([0-9,]+)</a>')


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    """The demo ward of Nerima."""
    with standing_ward("nerima", django_db_blocker):
        yield


def expected_lines():
    """The lines of the source as the paper has them."""
    lines = [fold(line) for line in source("annual-report-2021").splitlines()]
    for there, here, _ in DIFFERENCES:
        assert sum(there in line for line in lines) == 1
        lines = [line.replace(there, here) for line in lines]
    return [line for line in lines if line]


def test_the_printed_report_says_line_by_line_what_its_source_says(ward, tmp_path):
    path = tmp_path / "report.pdf"
    call_command("annual_report", "2021", format="pdf", out=str(path), stdout=StringIO())
    first, *others = fold(text_of(path.read_bytes())).split(HEAD)
    printed = first + HEAD + "".join(others)
    for line in expected_lines():
        assert printed.startswith(line)
        printed = printed.removeprefix(line)
    assert printed == ""


@pytest.mark.sweep
def test_every_figure_leads_to_a_list_of_as_many_rows(ward):
    office = Visitor(User.objects.filter(assignments__role=Role.OFFICE).earliest("pk"))
    page = office.get(f"{reverse('annual_report')}?year=2021").content.decode()
    paper = page[page.index('<article class="sheet') : page.index("</article>")].replace("&amp;", "&")
    found = {url: int(number.replace(",", "")) for url, number in LINK.findall(paper)}
    persons = {url: number for url, number in found.items() if "/rows/" in url}
    assert sorted(persons.values()) == [398_074, 1_710_634]
    assert len(found) > 20
    for url, number in found.items():
        table = read_table("a.csv", office.get(f"{url}&export=csv-utf8").content)
        if url in persons:
            place = next(at for at, name in enumerate(table.columns) if "人数" in name)
            counted = [row.cells[place].replace(",", "") for row in table.rows]
            assert sum(int(one) for one in counted if one.isdecimal()) == number
        else:
            assert len(table.rows) == number, url


def test_a_figure_that_nobody_knows_is_called_unknown_and_never_0(ward):
    report = AnnualReport.objects.of_year(1999)
    told = sheets.values(report)
    assert {told["figures"][code] for code in ("requests", "activities", "linkages", "provision_persons")} == {None}
    text = fold(re.sub("<[^>]+>", "", sheets.fragment(report, told)))
    for words in (
        "開示等請求件数は不明である。", "登録数は不明である", "外部提供の延べ人数は不明である",
        "第三者点検の実施状況は不明である", "事務処理ミスの件数は不明である",
    ):  # fmt: skip
        assert fold(words) in text
    assert "0件" not in text


def test_from_2023_the_report_speaks_of_the_act(ward):
    report = AnnualReport.objects.of_year(2024)
    text = fold(re.sub("<[^>]+>", "", sheets.fragment(report, sheets.values(report))))
    assert "1保有個人情報の開示等請求の処理状況" in text
    entries = PublicEntry.objects.as_of(date(2025, 3, 31)).filter(register="act").count()
    assert f"個人情報ファイル簿を公表しているものは{entries}件" in text
    assert entries > 0
    assert "年度に個人情報保護委員会へ報告した漏えい等の数は不明" in text  # nobody has written a log of the year
    assert "第68条" not in text  # the figure also counts reports under 第26条 and the guideline
    assert "個人情報の保護に関する法律" in text
    assert [word for word in ("条例", "仮", "見本", "自己情報") if word in text] == []


def test_the_register_of_small_files_is_not_counted_as_the_acts(ward):
    def published():
        return facts_of(2024).with_figures_of_the_act().number("published_files")

    before = published()
    entry_of_old(registered_file(), register=PublicRegister.ORDINANCE)
    assert published() == before
    entry_of_old(registered_file(), register=PublicRegister.ACT)
    assert published() == before + 1


def test_the_page_counts_a_year_again_only_after_a_change(ward):
    office = Visitor(User.objects.filter(assignments__role=Role.OFFICE).earliest("pk"))

    def figures():
        return office.client.get(URL, {"year": 2023, "export": "csv-utf8"}).content

    end_transaction()
    ResultCache.forget_all()
    first = statements(lambda: office.get(f"{URL}?year=2023"))
    assert statements(lambda: office.get(f"{URL}?year=2023")) <= first - 10
    before = figures()
    registered_activity()
    end_transaction()
    after = figures()
    ResultCache.forget_all()
    assert before != after == figures()


def test_a_business_counts_for_the_year_if_it_is_in_force_on_march_31(ward):
    before = stocks(2023)[2023]["activities"]
    for abolished_on, more in ((date(2024, 3, 31), 0), (date(2024, 4, 1), 1)):
        abolish_activity(registered_activity(), on=abolished_on, reason="終了", actor=SYSTEM)
        assert stocks(2023)[2023]["activities"] == before + more, abolished_on


def test_the_words_of_a_year_are_printed_and_its_figures_stay_those_of_the_registers(ward):
    texts = {"activities": "登録は{業務の登録数}だった。", "linkages": ""}
    report = edit_annual_report(2021, texts=texts, lock=AnnualReport.objects.of_year(2021).lock, actor=SYSTEM)
    assert report.texts == texts
    text = re.sub("<[^>]+>", "", sheets.fragment(report, sheets.values(report)))
    assert "登録は498件だった。" in text
    assert "結合件数は" not in text


def test_the_same_report_is_a_word_file_with_its_tables(ward):
    office = Visitor(User.objects.filter(assignments__role=Role.OFFICE).earliest("pk"))
    answer = office.get(reverse("export_annual_report", args=[2021]))
    document = Document(BytesIO(answer.content))
    texts = [paragraph.text for paragraph in document.paragraphs]
    assert any("開示等請求件数は335件で、請求者は108人だった。" in text for text in texts)
    assert texts.count("表6 個人情報に係る事務処理ミス") == 1
    cells = [[cell.text for cell in row.cells] for table in document.tables for row in table.rows]
    assert ["合 計", "108", "335"] in cells
    assert ["健康増進法に基づく健康増進事業に関する事務", "健康推進課", "令和4年3月29日"] in cells
    assert [row[0] for row in cells if len(row) == 5 and row[0].isdecimal()] == [str(one) for one in range(1, 29)]


def test_the_tables_are_files_too(ward):
    office = Visitor(User.objects.filter(assignments__role=Role.OFFICE).earliest("pk"))
    url = f"{reverse('annual_report')}?year=2021&export="
    for kind in ("csv-utf8", "xlsx"):
        table = read_table("a.xlsx" if kind == "xlsx" else "a.csv", office.get(url + kind).content)
        rows = [list(row.cells) for row in table.rows]
        assert ["表2　開示等請求処理状況", "開示請求", "部分開示", "件数 (件)", "116"] in rows
        assert ["", "", "目的外利用の延べ人数", "人", "1710634"] in rows
        assert ["", "", "審査請求の件数", "件", "3"] in rows
        incidents = read_table(
            "a.xlsx" if kind == "xlsx" else "a.csv", office.get(f"{url}{kind}&table=incidents").content
        )
        assert len(incidents.rows) == 28


def test_the_page_asks_as_much_of_a_full_year_as_of_an_empty_one(ward):
    office = Visitor(User.objects.filter(assignments__role=Role.OFFICE).earliest("pk"))
    ResultCache.forget_all()
    full, empty = (statements(lambda year=year: office.get(f"{URL}?year={year}")) for year in (2021, 2022))
    assert empty <= full <= MOST_ON_THE_PAGE
    assert statements(lambda: annual_report(2021)) <= MOST_IN_THE_DATA


@pytest.mark.parametrize("seed", [seed for seed in read_seeds() if seed["code"] == sheets.CODE])
def test_every_place_in_the_wording_stands_for_something(seed):
    phrases = seed["wording"]["phrases"]
    for text in phrases.values():
        left = [name for name in unknown_places(text) if name not in {"{number}", "{heading}", "{kind}", "{count}"}]
        assert left == []


def test_a_figure_in_a_sentence_is_its_number_with_the_unit():
    values = {"figures": {"linkages": 1077}, "label": "令和3年度"}
    found = pieces("{年度}の件数は{結合件数}。", values, {"linkages": "/x/"})
    assert [(piece.text, piece.url) for piece in found] == [
        ("令和3年度", ""), ("の件数は", ""), ("1,077", "/x/"), ("件", ""), ("。", ""),
    ]  # fmt: skip
    assert unknown_places("{件}と{結合件数}") == ["{件}"]
    assert unknown_places("｛年度｝の件数は{結合件数") == ["{"]
    assert pieces("｛年度｝", values, {})[0].text == "令和3年度"
    assert not set(FIGURES) & set(WORDS)


def test_the_page_of_an_issued_report_counts_its_year_once(ward):
    office = Visitor(User.objects.filter(assignments__role=Role.OFFICE).earliest("pk"))
    issued(2021)
    assert statements(lambda: office.get(f"{URL}?year=2021")) <= MOST_ON_THE_PAGE
