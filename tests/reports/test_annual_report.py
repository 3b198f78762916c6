"""運用状況 as data: table 6 of the real year from the demo ward, and null for what nobody registered."""

import json
from collections import Counter, defaultdict
from io import StringIO

import pytest
from django.core.management import CommandError, call_command

from incidents.cases.services.reporting import cancel_incident, reopen_incident
from incidents.models import Incident, IncidentKind, YearlyTable
from incidents.public_explanation.months import table_month
from incidents.public_explanation.versions import PublicExplanation
from incidents.publication import sheets as yearly_table
from incidents.publication import yearly
from nerima_core.common.fields import parse_date_input
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.reports import incident_table
from tests.exported import read_table
from tests.incidents.factories import confirmed, known, reported
from tests.wards import standing_ward

pytestmark = [pytest.mark.django_db, pytest.mark.postgresql_sweep, pytest.mark.quick]


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    """The demo ward of Nerima."""
    with standing_ward("nerima", django_db_blocker):
        yield


def report(year):
    out = StringIO()
    call_command("annual_report", str(year), format="json", stdout=out)
    return json.loads(out.getvalue())


def test_table_6_of_2021_has_its_28_rows(ward):
    rows = report(2021)["incidents"]
    assert [row["number"] for row in rows] == list(range(1, 29))
    kinds = [row["kind"] for row in rows]
    assert list(dict.fromkeys(kinds)) == ["誤交付", "誤送付", "誤廃棄", "紛失", "誤送信", "漏えい", "その他"]
    assert list(Counter(kinds).values()) == [1, 6, 1, 8, 8, 3, 1]
    assert Counter(row["actor"] for row in rows) == {"区直営": 16, "委託事業者": 6, "指定管理者": 6}


def test_figures_of_different_units_stand_apart(ward):
    sums = defaultdict(Counter)
    for row in report(2021)["incidents"]:
        for one in row["quantities"]:
            sums[one["unit"]][row["kind"]] += one["value"]
    assert list(sums["名分"].values()) == [2, 11, 8, 17, 134, 20, 36]
    assert sums["件"] == {"紛失": 1, "漏えい": 1}
    assert sums["発信履歴件"] == {"紛失": 28}


def test_the_rows_are_those_of_the_source(ward):
    rows = {row["number"]: row for row in report(2021)["incidents"]}
    assert rows[1]["month"] == "2022-01"
    assert rows[14]["departments"] == ["石神井保健相談所", "大泉保健健康相談所"]
    assert rows[24]["departments"] == ["教育指導課", "教育施策課"]
    causes = list(Incident.objects.order_by("pk").values_list("cause", flat=True))
    assert causes[8] == causes[7] == "文書の管理体制が不十分であったため"  # 「同上」 across two kinds
    assert "同上" not in causes
    assert "一齐送信" in Incident.objects.order_by("pk")[20].summary


def test_channels_stand_where_the_source_says_them_and_causes_are_marked_as_a_sample(ward):
    rows = dict(enumerate(Incident.objects.select_related("cause_code").order_by("pk"), start=1))
    assert [rows[number].channel for number in (21, 22, 23)] == ["mail_cc", "mail_to", "mail_to"]
    assert {rows[number].cause_code.name for number in (21, 22, 23)} == {"BCCの設定誤り"}
    assert (rows[7].channel, rows[7].recipient) == ("internal_post", "other_department")
    assert (rows[25].recipient, rows[2].channel, rows[28].channel) == ("unspecified", "", "")
    assert all(row.cause_code.source_note.startswith("見本") for row in rows.values() if row.cause_code)
    assert [number for number, row in rows.items() if row.cause_code is None] == [29, 30]  # those of 平成24年度


def test_table_6_is_a_csv_too(ward, tmp_path):
    path = tmp_path / "table.csv"
    call_command("annual_report", "2021", format="csv", out=str(path), stdout=StringIO())
    table = read_table("table.csv", path.read_bytes())
    assert (len(table.rows), table.columns[0]) == (28, "番号")
    assert table.rows[13].cells[3:] == ["委託事業者", "石神井保健相談所、大泉保健健康相談所", "発信履歴28件"]


def test_tables_1_to_3_of_2021_are_those_of_the_paper(ward):
    told = report(2021)
    asked, declined = told["requests"], {"accepted": 0, "refused": 1}
    assert asked["requesters"] == {"residents": 74, "others": 34, "total": 108}
    assert asked["requests"] == {"residents": 250, "others": 85, "total": 335}
    assert asked["outcomes"] == {
        "disclosure": {
            "full": 191, "partial": 116, "refused": 1, "absent": 20, "existence_refused": 1, "withdrawn": 4,
        },
        "correction": {"accepted": 0, "refused": 0}, "deletion": {"accepted": 0, "refused": 0},
        "stop_use": declined, "stop_provision": declined, "suspension": None, "total": 335,
    }  # fmt: skip
    assert told["days"] == {
        "within_1_week": 20, "within_2_weeks": 198, "took_15_days": 113, "took_20_days": 0, "extended": 0,
        "withdrawn": 4, "total": 335,
    }  # fmt: skip
    assert told["appeals"] == 3
    assert [check["holds"] for check in told["checks"]] == [True] * 5  # the last: 表6 is as it was issued


def test_a_year_that_runs_tells_what_is_pending_and_knows_the_requests_of_the_act(ward):
    told = report(2026)
    outcomes = told["requests"]["outcomes"]
    assert (outcomes["disclosure"]["partial"], outcomes["disclosure"]["pending"], outcomes["total"]) == (1, 4, 5)
    assert (outcomes["deletion"], outcomes["suspension"]) == (None, {"accepted": 0, "refused": 0})
    assert (told["days"]["pending"], told["days"]["longer"], told["days"]["total"]) == (4, 1, 5)


def test_what_nobody_registered_is_null(ward):
    told = report(2021)
    assert told["as_of"] == "2022-03-31"
    assert (told["out_of_purpose_persons"], told["provision_persons"]) == (1710634, 398074)
    assert [told[name] for name in ("activities", "files", "outsourcings", "linkages")] == [498, 287, 617, 77]
    earlier = report(1999)
    assert (earlier["incidents"], earlier["activities"], earlier["linkages"]) == (None, None, None)
    assert (earlier["requests"], earlier["days"], earlier["appeals"], earlier["checks"]) == (None, None, None, [])
    assert earlier["assessments"] is None


def test_tables_4_and_5_of_2021_are_those_of_the_paper(ward):
    vaccination = {
        "kind": "全項目再評価", "name": "予防接種に関する事務",
        "departments": ["保健予防課", "住民接種担当課"], "reviewed_on": "2021-11-17",
    }  # fmt: skip
    promotion = {
        "kind": "重点項目再評価", "name": "健康増進法に基づく健康増進事業に関する事務",
        "departments": ["健康推進課"], "reviewed_on": "2022-03-29",
    }  # fmt: skip
    assert report(2021)["assessments"] == [vaccination, promotion]
    assert report(2022)["assessments"] == []


def test_an_issued_table_is_reported_as_it_went_out_and_a_check_says_that_the_log_has_changed(ward):
    before = report(2021)
    assert before["checks"][-1] == {"rule": "公表した表6は、いまの記録と同じである", "holds": True}
    incident = reopen_incident(Incident.objects.in_fiscal_year(2021).first(), reason="確認のため", actor=SYSTEM)
    cancel_incident(incident, reason="事故ではなかった", actor=SYSTEM)
    after = report(2021)
    assert (after["incidents"], after["checks"][-1]["holds"]) == (before["incidents"], False)


def test_before_its_table_is_issued_a_year_is_reported_as_the_log_has_it():
    _, second = (reported(title=title, occurred_on="R6.5.1") for title in ("一つめ", "二つめ"))
    assert [row["number"] for row in report(2024)["incidents"]] == [1, 2]
    cancel_incident(second, reason="事故ではなかった", actor=SYSTEM)
    told = report(2024)
    assert ([row["number"] for row in told["incidents"]], told["checks"]) == ([1], [])


def test_of_a_case_that_is_not_published_the_report_says_its_number_and_kind_alone(ward, tmp_path):
    incident = reported(occurred_on="R6.5.1", kind=IncidentKind.objects.get(name="紛失"))
    incident.publication, incident.publication_ground = "withheld", "本人が分かるため"
    incident.save_as(SYSTEM, action="load_demo")
    nothing = {"month": None, "actor": None, "departments": [], "quantities": []}
    assert report(2024)["incidents"] == [{"number": 1, "kind": "紛失"} | nothing]
    path = tmp_path / "a.csv"
    call_command("annual_report", "2024", format="csv", out=str(path), stdout=StringIO())
    assert list(read_table("a.csv", path.read_bytes()).rows[0].cells) == ["1", "紛失", "", "", "", ""]


def test_a_figure_says_how_sure_it_is():
    confirmed(known(figures="約100名分\n延べ3件以上\n発信履歴28件"))
    (row,) = report(2024)["incidents"]
    assert row["quantities"] == [
        {"value": 100, "unit": "名分", "certainty": "約"},
        {"value": 3, "unit": "延べ件", "certainty": "以上"},
        {"value": 28, "unit": "発信履歴件", "certainty": "確定"},
    ]


@pytest.mark.parametrize(
    ("day", "month"),
    [
        ("R4.1.12", "2022-01"),
        ("平成31年4月", "2019-04"),
        ("令和元年5月", "2019-05"),
        ("令和3年5月初旬", "2021-05"),
        ("令和3年", "2021"),
        ("令和3年度", "2021"),
        ("2021年", "2021"),
        ("令和3年5月1日以降継続", "2021"),
    ],
)
def test_the_month_is_read_from_what_the_table_says(day, month):
    line = yearly.Line(
        1, Incident(), PublicExplanation(table_month=table_month(parse_date_input(day)), actor_kind="ward")
    )
    (row,) = yearly_table.as_it_stands(YearlyTable(fiscal_year=2021), [line])["rows"]
    assert incident_table.data_of(row)["month"] == month


@pytest.mark.parametrize("year", ["2999", "0"])
def test_a_year_to_come_or_none_is_a_wrong_call(year):
    with pytest.raises(CommandError):
        call_command("annual_report", year)
