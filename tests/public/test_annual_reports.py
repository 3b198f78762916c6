"""公表した運用状況: an issued report for everybody, as it was issued, where the ward has decided so."""

import csv
from datetime import date
from urllib.parse import quote

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_privacy.bench.timing import statements
from tests.ending import end_transaction
from tests.exported import read_table
from tests.file_register.factories import counted, published, registered_file
from tests.organization.factories import DepartmentFactory
from tests.printing.papers import text_of
from tests.public.factories import public_policy, ward
from tests.registry.factories import registered_activity
from tests.reports.factories import declared, issued, table_issued
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db
LIST, PAGE, PDF = reverse("public_report_list"), reverse("public_report", args=[2024]), "/public/reports/2024.pdf"
PICTURES, CSV, JSON = f"{PAGE}pictures/", "/public/reports/2024.csv", "/public/reports/2024.json"
STATEMENTS = 8


def issued_report():
    """令和6年度, with one business in it."""
    seed_layouts(SYSTEM)
    ward()
    registered_activity(on=date(2024, 5, 1))
    declared(activities=2024)
    table_issued()
    end_transaction()  # the trail has a hash to print
    return issued()


class TestAnIssuedReport:
    _rows, _ = shared(issued_report, scope="class")

    def test_an_issued_report_is_read_and_printed_as_it_was_issued(self, client):
        public_policy(publishes_reports=True)
        registered_activity(on=date(2024, 6, 1), name="あとから登録した業務")
        for url in (reverse("public_front"), LIST):
            assert f'href="{PAGE}"' in client.get(url).content.decode()
        for text in (client.get(PAGE).text, text_of(client.get(PDF).content).replace("\n", "")):
            assert ("登録数は1件である" in text, text.count("検証用ハッシュ値です")) == (True, 1)

    def test_an_organ_has_one_line_on_the_page_and_in_the_files(self, client):
        public_policy(publishes_reports=True)
        published(counted(registered_file(DepartmentFactory(), organ_name="練馬区長"), "5,000人"))
        found = {picture["label"]: picture["rows"] for picture in client.get(JSON).json()["pictures"]}
        assert found["公表している帳簿"] == [{"label": "練馬区長", "values": [1, 1]}]
        table = csv.reader(client.get(CSV).content.decode().splitlines())
        assert [(row[2], row[4]) for row in table if row[0] == "公表している帳簿"] == [("練馬区長", "1")] * 2
        (line,) = client.get(PICTURES).context["pictures"][1].lines
        assert (line.label, [cell.number for cell in line.cells]) == ("練馬区長", [1, 1])
        assert all(f"organ={quote(name)}" in client.get(PICTURES).text for name in ("区長", "練馬区長"))

    def test_its_pictures_say_what_it_said_and_what_is_published_and_are_open_data(
        self, client, django_assert_num_queries
    ):
        public_policy(publishes_reports=True)
        registered_activity(on=date(2024, 6, 1), name="あとから登録した業務")
        with django_assert_num_queries(STATEMENTS):
            page = client.get(PICTURES).content.decode()
        assert "最も多いのは「業務の登録数」で、1件です。" in page
        assert 'href="/public/activities/?as_of=R7.3.31&amp;organ=' in page
        found = {one["label"]: one["rows"] for one in client.get(JSON).json()["pictures"]}
        assert found["登録と記録"][:2] == [
            {"label": "業務の登録数", "values": [1]},
            {"label": "個人情報ファイルの登録数", "values": [None]},
        ]
        assert sum(row["values"][0] for row in found["公表している帳簿"]) == 2
        assert '<h2 id="h-requests">開示等請求</h2>' in page
        assert "数は不明です。" in page
        cells = [row.cells[2:] for row in read_table("a.csv", client.get(CSV).content).rows]
        assert ["業務の登録数", "件数", "1"] in map(list, cells)
        assert ["電算結合の件数", "件数", "不明"] in map(list, cells)

    def test_without_the_ward_s_decision_no_report_is_read(self, client):
        public_policy()
        assert "現在公表していません" in client.get(LIST).content.decode()
        assert {client.get(url).status_code for url in (PAGE, PDF, PICTURES, CSV, JSON)} == {404}
        assert PAGE not in client.get(reverse("public_front")).content.decode()

    def test_the_list_of_two_reports_asks_as_much_as_that_of_one(self, client):
        public_policy(publishes_reports=True)
        asked = [statements(lambda: client.get(LIST))]
        table_issued(2023)
        issued(2023)
        asked.append(statements(lambda: client.get(LIST)))
        assert reverse("public_report", args=[2023]) in client.get(LIST).content.decode()
        assert asked[0] == asked[1] <= 7


def test_a_report_that_is_not_issued_is_none(client, open_ward):
    public_policy(publishes_reports=True)
    assert "運用状況はありません" in client.get(LIST).content.decode()
    assert client.get(PAGE).status_code == 404
