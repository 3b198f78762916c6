"""A chart and a roster as offices keep them: what the reader does not know is asked about, once."""

import json
from contextlib import suppress
from datetime import date
from io import StringIO

import pytest
from django.core.management import call_command

from nerima_core.exchange.models import RunState
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Assignment, Department, Role, Ward
from tests.exchange.test_import_register import upload
from tests.exchange.test_review import QUESTIONS, Page
from tests.organization.factories import DepartmentFactory, OrganFactory, UserFactory, person

pytestmark = pytest.mark.django_db
BUREAU = "局,部,課\n見本建設局,,\n見本建設局,,見本道路課\n見本建設局,下水道部,\n見本建設局,下水道部,見本管路課\n"


@pytest.fixture
def mayor():
    return OrganFactory(name="市長")


@pytest.fixture
def run(tmp_path):
    def command(code, text, *flags):
        (tmp_path / "表.csv").write_text(text)
        out = StringIO()
        with suppress(SystemExit):
            call_command("import_register", code, str(tmp_path / "表.csv"), *flags, stdout=out)
        return json.loads(out.getvalue())

    return command


def review(client, code, text):
    upload(client, text.encode(), "表.csv", code=code)
    return Page(client)


def paths():
    return {"/".join(unit.name for unit in reversed(row.lineage)) for row in Department.objects.sections()}


def test_a_division_that_is_said_to_be_the_heads_stays_in_its_bureau(run, mayor):
    assert [one["column"] for one in run("departments", BUREAU)["questions"]] == ["実施機関"]
    assert run("departments", BUREAU, "--match", "実施機関:下水道部=市長")["errors"] == []
    assert paths() == {"市長/見本建設局/見本道路課", "市長/見本建設局/下水道部/見本管路課"}


@pytest.mark.parametrize("flags", [[], ["--match", "実施機関:下水道部=市長"]])
def test_a_chart_without_any_organ_says_that_one_is_needed_first(run, flags):
    assert "先に「組織」で登録する" in run("departments", BUREAU, *flags)["errors"][0]["message"]


@pytest.mark.parametrize(
    "line",
    [
        "見本市 行政組織（つづき）,",
        ",組織図（つづき）",
        "市長部局（続き）,",
        "見本市の組織,",
        "機構図,令和8年4月1日現在",
    ],
)
def test_a_line_that_is_no_known_name_is_asked_about_once_and_can_be_left_out(client, mayor, line):
    client.force_login(person(Role.ADMIN, mayor))
    page = review(client, "departments", f"部,課\n総務部,総務課\n{line}\n,人事課\n{line}\n,財政課\n")
    (question,) = page.texts(f"{QUESTIONS}//ol/li")
    assert "組織の名称ですか" in question
    page.press("除外", QUESTIONS)
    assert (page.run.status, page.run.new) == (RunState.READY, 4)


@pytest.mark.parametrize(
    "rows",
    [
        ",人事課\n,見本市役所\n,財政課",
        ",人事課\n,わたしたちの組織\n部,課\n,財政課",
        ",わたしたちの組織\n,人事課\n,わたしたちの組織\n,財政課",
        "総務部,人事課\n,わたしたちの組織\n総務部,財政課",
        ",人事課\n,財政課\n,\n,わたしたちの組織",
    ],
)
def test_a_lone_line_among_the_sections_is_asked_about_where_it_stands_apart(client, mayor, rows):
    Ward(name="見本市").save_as(SYSTEM, action="edit_organization")
    client.force_login(person(Role.ADMIN, mayor))
    page = review(client, "departments", f"部,課\n総務部,総務課\n{rows}\n")
    (question,) = page.texts(f"{QUESTIONS}//ol/li")
    assert "組織の名称ですか" in question
    page.press("除外", QUESTIONS)
    assert (page.run.status, page.run.new) == (RunState.READY, 4)


def test_a_unit_beside_a_break_or_with_the_municipalitys_name_is_not_asked_about(run, mayor):
    Ward(name="見本市").save_as(SYSTEM, action="edit_organization")
    chart = "部,課\n健康部,健康課\n,保健所\n,\n市民部,市民課\n,支所\n部,課\n,会計室\n,見本市立図書館\n"
    assert (run("departments", chart)["questions"], len(paths())) == ([], 6)


def test_a_section_below_the_head_is_not_moved_without_a_question_once_there_is_a_chart(run, mayor):
    assert run("departments", "部,課\n総務部,総務課\n－,会計課\n")["errors"] == []
    person(Role.CLERK, Department.objects.get(name="会計課"))
    assert run("departments", "部,課\n総務部,会計課\n")["wrong"] == 1
    assert paths() == {"市長/総務部/総務課", "市長/会計課"}


def test_an_unusual_name_is_taken_once_it_is_confirmed_and_usual_ones_are_not_asked_about(run, mayor):
    chart = "部,課\n総務部,\n,総務課（本庁舎）\n,しごと応援\n総務部（つづき）,人事課\n危機管理監,\n,防災課\n"
    assert run("departments", chart)["questions"] == []
    assert paths() == {
        "市長/総務部/総務課（本庁舎）",
        "市長/総務部/しごと応援",
        "市長/総務部/人事課",
        "市長/危機管理監/防災課",
    }
    unusual = "部,課\nまちづくり,\n,計画課\n"
    assert run("departments", unusual)["wrong"] == 1
    assert run("departments", unusual, "--accept", "")["errors"] == []
    assert "市長/まちづくり/計画課" in paths()


def test_a_section_below_the_head_is_placed_by_the_chart_which_asks_where_it_has_two(run, mayor):
    office = DepartmentFactory(name="総務課", parent=mayor)
    person(Role.OFFICE, office)
    chart = "実施機関,部,課\n市長,総務部,総務課\n市長,福祉部,総務課\n教育委員会,教育部,総務課\n"
    assert run("departments", chart)["wrong"] == 1
    assert run("departments", chart, "--match", "上位の組織:市長 総務課=市長 総務部 総務課")["errors"] == []
    office.refresh_from_db()
    assert (office.full_name, len(paths())) == ("総務部 総務課", 3)


def test_a_section_that_the_chart_lists_below_the_head_stays_there(run, mayor):
    DepartmentFactory(name="総務課", parent=mayor)
    answer = run("departments", "実施機関,部,課\n市長,－,総務課\n市長,福祉部,総務課\n")
    assert (answer["questions"], paths()) == ([], {"市長/総務課", "市長/福祉部/総務課"})


def roles():
    rows = Assignment.objects.exclude(role=Role.ADMIN)
    return {(row.user.username, row.department.full_name, row.role) for row in rows}


@pytest.mark.parametrize("header", ["職員番号,氏名,所属,役割", "職員コード,職員氏名,所属部署,職名"])
def test_a_roster_is_read_as_a_table_of_moves_is(run, section, header):
    person(Role.ADMIN, section)
    roster = (
        f"{header}\n101,見本 一,収納課,担当\n102,見本 二,収納課,課長\n103,見本 三,収納課,係長\n104,見本 四,収納課長,\n"
    )
    answer = run("users", roster)
    assert (answer["errors"], answer["questions"]) == ([], [])
    expected = zip(("101", "102", "103", "104"), (Role.CLERK, Role.HEAD, Role.CLERK, Role.HEAD), strict=True)
    assert roles() == {(number, "区民部 収納課", role) for number, role in expected}
    assert run("users", roster)["same"] == 4


def test_a_sign_in_name_and_a_role_come_before_a_number_and_a_title_and_a_division_tells_namesakes(run, section):
    person(Role.ADMIN, section)
    DepartmentFactory(
        name="収納課", parent=DepartmentFactory(kind="division", name="税務部", parent=section.parent.parent)
    )
    assert (
        run("users", "職員番号,ユーザーID,氏名,部,課,職名,権限\n101,ichi,見本 一,税務部,収納課,課長,監査\n")["errors"]
        == []
    )
    assert roles() == {("ichi", "税務部 収納課", Role.AUDITOR)}


def test_an_answer_about_a_move_holds_when_its_day_is_given_later(client, section):
    client.force_login(person(Role.ADMIN, section))
    mover = person(Role.CLERK, section)
    DepartmentFactory(name="税務課", parent=section.parent)
    page = review(client, "users", f"利用者名,氏名,所属,役割\n{mover.username},{mover.name},税務課,担当\n")
    assert "--" not in page.texts(QUESTIONS)[0]
    page.press("確定", QUESTIONS, choice="終了")
    page.press("設定", QUESTIONS, choice="R6.4.1")
    assert page.run.status == RunState.READY


def test_a_question_about_a_foreign_number_names_no_option(client, section):
    client.force_login(person(Role.OFFICE, section))
    (question,) = review(client, "partners", "管理番号,名称\n999,株式会社見本\n").texts(f"{QUESTIONS}//ol/li")
    assert ("「列の対応」" in question, "--" in question) == (True, False)


@pytest.mark.parametrize("since", [None, date(2020, 4, 1)])
def test_aprils_roster_moves_the_mover_and_leaves_the_others_as_they_are(client, section, since):
    client.force_login(person(Role.ADMIN, section))
    mover, stayer = person(Role.CLERK, section), person(Role.CLERK, section)
    stayer.assignments.get().store_as(SYSTEM, action="edit_organization", reason="試験", valid_from=since)
    idle = UserFactory()
    DepartmentFactory(name="税務課", parent=section.parent)
    rows = [(mover, "税務課,担当"), (stayer, f"{section.name},担当"), (idle, ",")]
    lines = "".join(f"{user.username},{user.name},{post}\n" for user, post in rows)
    page = review(client, "users", f"利用者名,氏名,所属,役割\n{lines}")
    page.press("確定", QUESTIONS, choice="終了")
    page.press("設定", QUESTIONS, choice="R6.4.1")
    assert (page.run.status, page.run.new, page.run.changed) == (RunState.READY, 1, 0)


def test_a_user_of_a_division_is_told_that_a_section_is_needed_and_can_be_left_out(client, section):
    client.force_login(person(Role.ADMIN, section))
    lines = f"bucho,見本 部長,{section.parent.name},課長\nichi,見本 一郎,{section.name},担当\n"
    page = review(client, "users", f"利用者名,氏名,所属,役割\n{lines}")
    (question,) = page.texts(f"{QUESTIONS}//ol/li")
    assert f"「{section.parent.name}」は部です。課を指定してください" in question
    page.press("除外", QUESTIONS)
    assert (page.run.status, page.run.new) == (RunState.READY, 1)
