"""In every workbook a figure is a number, a code is a text, and each cell looks as it does in the CSV."""

import re
from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.common.tables.writer import xlsx_bytes
from nerima_core.organization.models import Role, User
from nerima_privacy.bench.visitors import Visitor
from tests.exchange.test_plausible_values import store
from tests.exported import read_table
from tests.organization.factories import person
from tests.wards import standing_ward
from tests.web.test_every_column import lists

CODE_HEADING = re.compile("番号|利用者名")
FIGURE = re.compile("[0-9,]+[件人名課回円枚日]?分?")
REPORTS = (
    "request_figures",
    "annual_report",
    "annual_report_trends",
    "annual_report_pictures",
    "commission_answers",
)


def sheet_of(content):
    return load_workbook(BytesIO(content)).active


def test_only_an_exact_figure_becomes_a_number_and_it_reads_back_as_it_was_worded():
    numbers = {"0": 0, "-3": -3, "1234": 1234, "1,710,634人": 1710634, "498件（移行値）": 498, "18人（対象20人）": 18}
    texts = ["約100人", "1,000人以上", "不明", "007", "9" * 16, "=1+1"]
    rows = [[FigureText(text), "4217"] for text in (*numbers, *texts, "")]
    content = xlsx_bytes(["数", "番号"], rows)
    assert list(sheet_of(content).values)[1:] == [(value, "4217") for value in (*numbers.values(), *texts, None)]
    assert [list(row.cells) for row in read_table("a.xlsx", content).rows] == rows


@pytest.mark.django_db
def test_the_carried_over_figures_add_up():
    store(
        "yearly_figures", ["年度", "開示等請求の件数"], ["令和元年度", "1200"], ["令和2年度", "30"], ["令和3年度", "4"]
    )
    office = Visitor(person(Role.OFFICE))
    for query in ("export=xlsx", "export=xlsx&items=all"):
        sheet = sheet_of(office.get(f"/reports/carried-over/?{query}").content)
        assert sum(cell.value for (cell,) in sheet["B2:B4"]) == 1234


@pytest.mark.django_db
def test_a_blank_table_keeps_what_is_typed_as_text_except_a_count(client):
    client.force_login(person(Role.OFFICE))
    sheet = sheet_of(client.get(reverse("blank_table", args=["outsourcings"])).getvalue())
    formats = {cell.value: sheet.column_dimensions[cell.column_letter].number_format for cell in sheet[1]}
    assert (formats["契約番号"], formats["件数・人数"]) == ("@", "General")


@pytest.mark.sweep
@pytest.mark.django_db
class TestOnTheDemoWard:
    @pytest.fixture(scope="class")
    @classmethod
    def _ward(cls, django_db_setup, django_db_blocker):
        with standing_ward("nerima", django_db_blocker):
            yield

    @pytest.mark.usefixtures("_ward")
    def test_no_list_or_report_has_a_figure_as_text_or_a_code_as_a_number(self):
        office = User.objects.get(username="kokai-tanto")
        pages = [(f"{url}?", user) for url, user in lists() if not url.startswith("/masters/")]
        pages += [(f"{reverse(name)}?year=2021&", office) for name in REPORTS]
        wrong = set()
        numbers = 0
        for url, user in pages:
            content = Visitor(user).get(f"{url}export=xlsx").content
            if not content.startswith(b"PK"):
                continue
            for heading, *cells in sheet_of(content).iter_cols(values_only=True):
                has_number = any(isinstance(cell, int) for cell in cells)
                has_figure_text = any(isinstance(cell, str) and FIGURE.fullmatch(cell) for cell in cells)
                is_code = CODE_HEADING.search(heading)
                numbers += has_number
                if (is_code and has_number) or (not is_code and has_figure_text):
                    wrong.add((url, heading))
        assert wrong == set()
        assert numbers > len(REPORTS)
