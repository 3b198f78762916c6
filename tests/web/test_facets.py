"""Conditions, sorting and 集計 by a list's columns, as a person and a program ask for them."""

import io
from datetime import date

import pytest
from django.db import connection
from django.http import QueryDict
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from lxml import html
from openpyxl import load_workbook

from disclosures.models import Look, RequesterIdentity
from nerima_core.common.tables.reader import read_book
from nerima_core.organization.models import Role
from nerima_core.web.columns import Column
from nerima_core.web.facets.queries import ListQuery
from nerima_privacy.bench.pages import rows_a_page
from tests.exported import read_as_shown
from tests.incidents.factories import IncidentKindFactory, reported
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, DivisionFactory, OrganFactory
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


def build():
    board = DivisionFactory(name="教育部", parent=OrganFactory(name="教育委員会"))
    tax = DepartmentFactory(name="収納課", parent=DivisionFactory(name="区民部"))
    sent, lost = IncidentKindFactory(name="誤送付"), IncidentKindFactory(name="紛失")
    reported(tax, title="甲（ＡＢＣ）", occurred_on="R6.3.31", kind=sent, has_special_care=True)
    reported(tax, title="乙 100%", occurred_on="令和6年", kind=sent, has_special_care=False)
    reported(DepartmentFactory(name="学務課", parent=board), title="丙", occurred_on="R6.4.2", kind=lost)
    return signed_in(Role.OFFICE), signed_in(Role.CLERK, tax)


_rows, clients = shared(build)


@pytest.fixture
def office(clients):
    return clients[0]


def get(client, query):
    return client.get(f"{reverse('incident_list')}?{query.removeprefix('?')}")


def titles(client, query):
    return "".join(row.title[0] for row in get(client, query).context["rows"])


def page(client, query):
    return html.fromstring(get(client, query).text)


@pytest.mark.both_engines
def test_each_kind_of_condition_and_both_orders(office):
    wanted = {
        "f.件名.has=ＡＢＣ (": "甲", "f.件名.has=ABC": "甲", "f.件名.has=%25": "乙",
        "f.種別=誤送付&f.種別=紛失": "丙甲乙",
        "f.種別=誤送付&f.年度=2024": "乙", "f.発生.to=令和6年3月": "甲", "f.発生.from=令和6年度": "丙乙",
        "f.要配慮個人情報=0": "乙", "f.要配慮個人情報=1&f.要配慮個人情報.empty=1": "丙甲", "f.部=区民部&q=乙": "乙",
        "f.実施機関=教育委員会": "丙", "f.所管.has=学務": "丙", "sort=発生": "甲乙丙", "sort=-要配慮個人情報": "甲乙丙",
        "sort=要配慮個人情報": "乙甲丙", "sort=-所管": "丙甲乙", "sort=所管": "甲乙丙",
    }  # fmt: skip
    assert {query: titles(office, query) for query in wanted} == wanted


def test_a_computed_column_is_asked_in_the_same_way():
    rows = [("第10回", 7, date(2024, 4, 1)), ("第2回", 12, None), ("", None, date(2024, 3, 31))]
    columns = [Column(name, lambda row, at=at: row[at]) for at, name in enumerate("回数日")]
    view = type("View", (), {"with_details": staticmethod(list), "present": staticmethod(list)})
    wanted = {"sort=回": [1, 0, 2], "sort=-数": [1, 0, 2], "f.数.from=１０件": [1], "f.数.to=7&f.数.empty=1": [0, 2]}
    wanted |= {"f.日=2023": [2], "f.日.from=R6.4": [0], "f.日.empty=0": [0, 2], "f.回.has=２": [1]}
    found = {query: ListQuery(QueryDict(query), columns, rows, view).result() for query in wanted}
    assert {query: [rows.index(row) for row in result] for query, result in found.items()} == wanted


def test_conditions_are_chips_and_stay_in_every_link_and_form(office):
    with rows_a_page(1):
        shown = page(office, "f.種別=誤送付&f.発生.from=R5.4.1&sort=件名&page=2")
    chips = shown.xpath("//*[@class='fchip cond']")
    assert [chip[0].text for chip in chips] == ["種別：誤送付", "発生：令和5年4月1日から"]
    assert set(QueryDict(chips[0][1].get("href")[1:])) == {"f.発生.from", "sort"}
    assert " ".join(shown.xpath("//h1/following-sibling::span")[0].text_content().split()) == "3件中 2件"
    assert shown.xpath("//form[@id='list-tools']/input/@name") == ["f.種別", "f.発生.from", "sort"]
    assert "page" not in (address := shown.xpath("//input[@name='address']/@value")[0])
    assert QueryDict(address.partition("?")[2])["f.種別"] == "誤送付"
    (turn,) = shown.xpath("//th[@aria-sort='ascending']/a/@href")
    assert QueryDict(turn[1:]).dict() == {"f.種別": "誤送付", "f.発生.from": "R5.4.1", "sort": "-件名"}
    numbers = shown.xpath("//nav[@aria-label='ページ']/span/a")
    assert [(one.text, one.get("aria-current")) for one in numbers] == [("1", None), ("2", "page")]


def test_the_form_sends_several_conditions_and_the_url_keeps_only_those(office):
    (form,) = page(office, "pick=1&q=甲").xpath("//form[@id='picker']")
    sent = dict(form.form_values()) | {"f.種別": "誤送付", "f.発生.to": "R6.3", "apply": "1"}
    url = office.get(reverse("incident_list"), sent)["Location"]
    assert QueryDict(url.partition("?")[2]).dict() == {"q": "甲", "f.種別": "誤送付", "f.発生.to": "R6.3"}


def count_queries(client, query):
    get(client, query)  # fills the caches
    with CaptureQueriesContext(connection) as queries:
        get(client, query)
    return len(queries)


def test_the_panel_counts_only_the_open_column(office):
    closed = count_queries(office, "")
    assert [count_queries(office, f"pick={name}") - closed for name in ("件名", "種別", "部")] == [0, 1, 1]


def test_a_folded_column_keeps_its_condition_and_loads_its_counts_under_the_others(office):
    (form,) = page(office, "pick=件名&f.種別=紛失&f.発生.from=R6.4").xpath("//form[@id='picker']")
    assert {pair for pair in form.form_values() if pair[1]} == {("f.種別", "紛失"), ("f.発生.from", "R6.4")}
    (url,) = form.xpath(".//fieldset[legend='種別']/div/@hx-get")
    labels = page(office, url).xpath("//form[@id='picker']//details[@open]//label")
    assert [label.text_content().strip() for label in labels] == ["紛失1件", "誤送付1件"]


def test_without_javascript_folded_columns_list_their_declared_choices_uncounted(office):
    (form,) = page(office, "pick=all").xpath("//form[@id='picker']")
    labels = form.xpath(".//fieldset[legend='要配慮個人情報' or legend='種別']//label")
    texts = {label.text_content().strip() for label in labels}
    assert texts >= {"あり", "なし", "誤送付2件", "紛失1件"}
    assert form.xpath(".//@hx-get") == []


def test_what_is_not_understood_is_said_stays_typed_and_gives_no_file(office):
    shown = page(office, "f.発生.from=R6.2.30&f.ない=1&export=xlsx&apply=1")
    assert shown.xpath("//details[@open]//input[@aria-invalid]/@value")[0] == "R6.2.30"
    assert shown.xpath("string(//*[@id='facet-errors'])").count("適用していません") == 2
    for query in ("f.発生.from=R7.1.1&f.発生.to=R6.1.1", "f.年度=x", "f.要配慮個人情報=2", "as_of=x"):
        answer = get(office, f"{query}&format=json")
        assert (answer.status_code, len(answer.json()["errors"])) == (400, 1)


@pytest.mark.parametrize("query", ["tally=旧列", "tally=部&across=旧列"])
def test_a_tally_by_a_column_that_is_gone_is_named_and_gives_no_file(office, query):
    shown = page(office, f"{query}&export=xlsx")
    assert "「旧列」の集計は、適用していません" in shown.xpath("string(//*[@id='facet-errors'])")
    assert get(office, f"{query}&format=json").status_code == 400
    assert "旧列" not in shown.xpath("//form[@id='picker' or @id='list-tools']//input/@value")


def test_a_sort_by_a_column_that_is_gone_is_named_and_keeps_the_files(office):
    shown = page(office, "sort=-旧列")
    assert "「旧列」の並べ替えは、適用していません" in shown.xpath("string(//*[@id='facet-errors'])")
    assert shown.xpath("//form[@id='list-tools']/input[@name='sort']") == []
    assert get(office, "sort=-旧列&format=json").json() == get(office, "format=json").json()


def test_counts_and_choices_tell_nothing_of_rows_out_of_sight(clients):
    office, clerk = clients
    groups = "//section[@aria-labelledby='tally']//tbody/tr"
    counted = [[one.text_content().split() for one in page(client, "tally=部").xpath(groups)] for client in clients]
    assert counted == [[["区民部", "2"], ["教育部", "1"], ["合計", "3"]], [["区民部", "2"], ["合計", "2"]]]
    assert titles(office, page(office, "tally=部").xpath(f"{groups}//a/@href")[1]) == "丙"
    text = get(clerk, "pick=all&f.種別=誤送付").text
    assert ("2件中" in text, [word for word in ("教育", "学務", "紛失") if word in text]) == (True, [])


def test_an_encrypted_column_is_not_offered_whether_declared_or_not():
    for model, value in ((RequesterIdentity, "name"), (RequesterIdentity, str), (Look, "purpose")):
        query = ListQuery(QueryDict("sort=欄&f.欄.has=x"), [Column("欄", value)], model.objects.all(), None)
        assert (query.offered, query.sorted_by, list(query.errors)) == ({}, "", [""])


def test_files_and_json_have_the_same_rows_and_state_their_conditions(office):
    query = "f.部=区民部&sort=発生&status=reported"
    content = get(office, f"{query}&export=xlsx").content
    rows, conditions = (list(sheet.values) for sheet in load_workbook(io.BytesIO(content)))
    assert conditions[0] == ("一覧", "事故の一覧。発生の昇順。")
    assert conditions[2:] == [("条件", "所管課から報告"), ("条件", "部：区民部"), ("件数", 2)]
    assert [sheet.name for sheet in read_book("a.xlsx", content).sheets] == ["事故"]
    answer = get(office, f"{query}&format=json").json()
    shown = read_as_shown("a.xlsx", content)
    assert answer["columns"] == list(rows[0])
    assert [list(row.values()) for row in answer["rows"]] == [list(row.cells) for row in shown.rows]
    assert answer["columns"] == get(office, "format=json").json()["columns"]
    chosen = get(office, "columns=部&columns=要配慮個人情報&format=json").json()["rows"][0]
    assert chosen == {"件名": "丙", "要配慮個人情報": "未確認", "部": "教育部"}
