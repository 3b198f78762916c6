"""事故の表の再取込み: a table that comes again corrects its own cases, whatever numbers its rows have by now."""

import re
from datetime import date

import pytest

from incidents.cases.repeats import repeats
from incidents.cases.services.reporting import close_incident
from incidents.models import CauseCode, Incident, IncidentDepartment
from nerima_core.common.tables.writer import csv_bytes
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.incidents.factories import answered, known
from tests.incidents.pages import signed_in
from tests.incidents.tables import HEADER, RESTORED, figures, ward_kinds
from tests.organization.factories import DepartmentFactory, OrganFactory
from tests.wards import shared

pytestmark = pytest.mark.django_db
ROW = ("1", "誤送付", "【3年5月】 通知を同封し、送付（2名分）", "確認不足", "生活衛生課")


_kinds, kinds = shared(ward_kinds)


def struck(table, number):
    """The table without one row, those behind it numbered anew."""
    head, *rows = table.splitlines()
    rows = [row for row in rows if row.split("\t")[0] != str(number)]
    told = [re.sub(r"^\d+", str(place), row) for place, row in enumerate(rows, start=1)]
    return "\n".join([head, *told]).replace("紛失 (8)", "紛失 (7)") + "\n"


def facts():
    return list(Incident.objects.order_by("pk").values_list("pk", "summary", "occurred_on", "cause", "lock"))


def test_a_table_with_a_row_struck_out_overwrites_no_case_and_makes_no_double(run):
    run(RESTORED)
    before = facts()
    answer, code = run(struck(RESTORED, 10))
    assert (code, figures(answer)) == (0, {"rows": 27, "new": 0, "changed": 0, "same": 27, "wrong": 0})
    assert facts() == before
    moved = [note for note in answer["notes"] if note["column"] == "番号"]
    assert [note["row"] for note in moved] == list(range(11, 29))
    assert moved[0]["message"] == f"番号が変わった、同じ内容の事故（管理番号{before[10][0]}）と読みました。"


def test_in_a_renumbered_table_another_text_is_no_correction_unless_it_names_its_case(run):
    run(RESTORED)
    before = facts()
    table = struck(RESTORED, 10).replace("医療費支払通知書」を紛失", "医療費のお知らせ」を紛失")
    answer, code = run(table)
    assert (code, figures(answer)["wrong"], facts()) == (1, 1, before)
    (error,) = answer["errors"]
    assert (error["row"], error["column"]) == (12, "番号")
    assert f"11番だった事故（管理番号{before[10][0]}）を修正する行か" in error["message"]
    unnumbered = table.replace("\n11\t", "\n\t")
    (twin,) = run(unnumbered, "--dry-run")[0]["errors"]
    assert "「医療費支払通知書」を紛失" in twin["message"]
    accepted = run(unnumbered, "--dry-run", "--accept", twin["column"])[0]
    assert figures(accepted) == {"rows": 27, "new": 1, "changed": 0, "same": 26, "wrong": 0}


def test_a_table_may_bring_the_codes_of_causes_and_gives_them_to_cases_that_are_there(run):
    code = CauseCode(name="送付物の確認不足", position=1).save_as(SYSTEM, action="edit_reference")
    run([ROW])
    assert Incident.objects.get().cause_code is None
    coded = "\t".join([*HEADER, "原因の分類"]) + "\n" + "\t".join([*ROW, "{}"]) + "\n"
    answer, exit_code = run(coded.format("ない分類"))
    assert (exit_code, "「送付物の確認不足」" in answer["errors"][0]["message"]) == (1, True)
    assert figures(run(coded.format(code.name))[0])["changed"] == 1
    assert Incident.objects.get().cause_code == code
    assert figures(run([ROW])[0])["same"] == 1  # a table without the column leaves them
    again = known("R3.6.10", cause_code=code)
    told = repeats(again, list(again.departments.all()), SYSTEM).lines
    assert told[0] == "送付物の確認不足：24か月で2回目"


def test_a_correction_takes_the_title_and_the_sight_of_the_case_along(run):
    first, second = DepartmentFactory(name="生活衛生課"), DepartmentFactory(name="保健予防課")
    run([ROW])
    case = Incident.objects.get()
    assert (case.title, case.department) == ("誤送付（生活衛生課）", first)
    assert run([(ROW[0], "紛失", *ROW[2:4], "保健予防課")])[0]["changed"] == 1
    case = Incident.objects.get()
    assert (case.title, case.department) == ("紛失（保健予防課）", second)
    assert signed_in(Role.CLERK, first).get(case.get_absolute_url()).status_code == 404
    assert signed_in(Role.CLERK, second).get(case.get_absolute_url()).status_code == 200


def test_a_title_that_somebody_wrote_and_the_department_that_reported_stay(kinds, run):
    section = DepartmentFactory(name="生活衛生課")
    given = {"occurred_on": "R3.5.10", "department_knew_on": "R3.5.10", "summary": "通知を同封し、送付"}
    case = known(department=section, kind=kinds[1], cause="確認不足", title="通知の封入誤り", **given)
    close_incident(case, on=date(2021, 6, 1), actor=SYSTEM)
    row = (str(case.pk), *ROW[1:4], "保健予防課")
    answer, code = run(csv_bytes(["管理番号", *HEADER[1:]], [row], "utf-8").content.decode())
    assert (code, answer["changed"]) == (0, 1)
    case.refresh_from_db()
    assert (case.title, case.department) == ("通知の封入誤り", section)


def test_a_name_means_the_department_that_bore_it_when_the_case_occurred(run):
    organs = [OrganFactory(name=name) for name in ("区長", "教育委員会")]
    then = DepartmentFactory(name="生活衛生課", parent=organs[0], valid_to=date(2023, 4, 1))
    DepartmentFactory(name="生活衛生課", parent=organs[1], valid_from=date(2023, 4, 1))
    run([ROW])
    assert Incident.objects.get().department == then
    run([(*ROW[:4], "保健予防課")])
    run([ROW])
    assert Incident.objects.get().department == then
    assert {row.department for row in IncidentDepartment.objects.filter(name="生活衛生課")} == {then}


@pytest.mark.both_engines
def test_a_name_that_two_bore_when_the_case_occurred_is_not_that_of_the_one_left_today(run):
    for organ, end in (("区長", None), ("教育委員会", date(2023, 4, 1))):
        DepartmentFactory(name="生活衛生課", parent=OrganFactory(name=organ), valid_to=end)
    run([ROW])
    assert Incident.objects.get().department is None


def test_a_figure_that_leaves_an_answer_to_the_law_does_not_correct_a_closed_case(kinds, run):
    given = {"kind": kinds[1], "summary": "通知を送付", "cause": "確認不足", "has_my_number": False}
    case = answered(
        known("R6.5.10", department=DepartmentFactory(name="学務課"), figures="100名分", **given), date(2024, 5, 10)
    )
    close_incident(case, on=date(2024, 6, 1), actor=SYSTEM)
    row = ("", "誤送付", "【6年5月】 通知を送付（5,000名分）", "確認不足", "学務課")
    answer, code = run([row])
    assert (code, answer["wrong"]) == (1, 1)
    assert "規則第43条第4号は「非該当」と判定されていますが、本人の数は5,000名分です" in answer["errors"][0]["message"]
    assert figures(run([(*row[:2], row[2].replace("5,000", "99"), *row[3:])])[0])["changed"] == 1
