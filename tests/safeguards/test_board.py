"""The board, the draft and the command say the same as the lists that they open."""

import json
from datetime import date
from io import StringIO

import pytest
from django.core.management import CommandError, call_command
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization import reassignment
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.web.linked_counts import Figure
from nerima_privacy.reports.models import VisitFinding
from oversight.audits.models import AuditItem, Register
from oversight.audits.precheck import precheck, without_training
from oversight.audits.rotation.schedule import Schedule
from oversight.audits.services.findings import add_finding
from oversight.audits.services.results import answer_audit, settle_audit
from oversight.safeguards.board.report import draft_answers
from oversight.safeguards.board.rows import read_board
from oversight.safeguards.models import Designation, Duty
from oversight.safeguards.services import plans
from registry.records.contracts.services.supervision import add_supervision
from tests.assessments.factories import assessed, work
from tests.audits import factories as audits
from tests.audits.factories import found
from tests.home.dashboards import groups, tasks
from tests.organization.factories import DepartmentFactory
from tests.printing.papers import text_of
from tests.records.contracts import contract
from tests.reports.factories import matter
from tests.safeguards import factories as made
from tests.safeguards.conftest import TODAY, YEAR, page_after, signed_in
from tests.writes import refused

NA = "not_applicable"
LISTS = ["designation_list", "trainee_list", "self_check_list", "remedy_list", "log_period_list", "log_review_list"]


def states(year=YEAR):
    call_command("safeguards_status", str(year), "--format", "json", stdout=(out := StringIO()))
    return {
        one["name"]: [one[duty]["state"] for duty in Duty.values] for one in json.loads(out.getvalue())["departments"]
    }


def test_the_command_gives_each_state_and_a_duty_counts_only_while_it_is_switched_on(ward):
    assert states() == {
        "税務課": ["done", "done", "done", "done", NA, NA],
        "収納課": ["overdue", "overdue", "overdue", "overdue", NA, NA],
        "保育課": [NA, NA, "overdue", NA, NA, NA],
        "情報公開課": [NA, NA, "overdue", NA, NA, NA],
    }
    assert states(YEAR - 1)["収納課"] == [NA] * 6
    assert len(groups(ward.clerk, only="s")) == 2
    plans.plan_safeguards(ward.plan, values=dict.fromkeys(Duty.values, False), lock=1, actor=ward.office, on=TODAY)
    form = signed_in(ward.office).get(reverse("plan_safeguards", args=[YEAR])).context["form"]
    assert form.initial["logs_from"] == date(YEAR, 10, 1)
    assert (states()["収納課"], groups(ward.clerk, only="s")) == ([NA] * 6, [])
    with pytest.raises(CommandError, match="まだ始まっていません"):
        states(YEAR + 1)


def assert_figures_equal_their_lists(client):
    board = read_board(YEAR, TODAY)
    figures = {cell.listed for row in board.rows for cell in row.cells.values()}
    figures |= {fact.figure for answer in draft_answers(board) for fact in answer.facts}
    assert figures >= {figure for total in board.totals.values() for figure in total[:4]}
    assert {one.url: client.get(f"{one.url}&format=json").json()["count"] for one in figures} == {
        one.url: one.count for one in figures
    }
    return board


DECEMBER = {"on": date(YEAR, 12, 1), "actor": SYSTEM, "reason": "組織改正"}


def test_each_figure_equals_its_list_after_a_merger(ward):
    found(ward.tax)
    before = read_board(YEAR, TODAY).totals[Duty.TRAINING]
    reorganize([ward.tax, ward.late], [NewDepartment("税務収納課", ward.tax.parent)], **DECEMBER)
    merged = assert_figures_equal_their_lists(signed_in(ward.office)).totals[Duty.TRAINING]
    assert [(one.done.count, one.due.count) for one in (before, merged)] == [(3, 5), (2, 4)]  # one served both
    assert states()["税務収納課"][:4] == ["overdue"] * 4


@pytest.mark.sweep
@pytest.mark.both_engines
def test_so_it_does_before_and_after_a_split(ward):
    found(ward.tax)
    assert_figures_equal_their_lists(client := signed_in(ward.office))
    key = reassignment.key_of(Designation, "department")
    choices = {f"{key}:{pk}": 0 for pk in Designation.objects.values_list("pk", flat=True)}
    choices[f"organization.Assignment.department:{ward.tax_clerk.assignments.get().pk}"] = 0
    parts = [NewDepartment(name, ward.tax.parent) for name in ("課税課", "税制課")]
    reorganize([ward.tax], parts, choices=choices, **DECEMBER)
    assert_figures_equal_their_lists(client)
    assert (states()["課税課"][:4], states()["税制課"][:4]) == (["done"] * 4, [NA, NA, "done", "done"])


def test_the_answers_to_the_commission_have_the_boards_figures_and_open_the_rows_that_they_count(ward):
    day, client = date(YEAR, 9, 10), signed_in(ward.office)
    audit, _ = (audits.planned(one, fiscal_year=YEAR, planned_on=day) for one in (ward.tax, ward.late))
    answer_audit(audit, held_on=day, remarks="", answers={}, lock=audit.lock, actor=SYSTEM, on=TODAY)
    add_finding(audit, item=None, text="施錠の記録がない", due_on=TODAY, actor=SYSTEM, on=TODAY)
    settle_audit(audit, actor=SYSTEM, on=TODAY)
    audits.trained(ward.tax, day)
    twice = work(ward.nursery, name="保育に関する事務")
    for on in (date(YEAR - 1, 5, 1), date(YEAR, 5, 1), day):
        assessed(twice, AssessmentLevel.ALL, on, on=TODAY, reviewed_on=on, review_body="点検委員会")
    pages = [client.get(reverse("commission_answers"), {"year": YEAR, "of": of}) for of in ("enforcement", "my_number")]
    rows = [row for page in pages for row in page.context["rows"] if row.url and row.number is not None]
    assert [client.get(f"{row.url}&format=json").json()["count"] for row in rows] == [row.number for row in rows]
    told = {row.question: Figure(row.number, row.url) for row in rows}
    board = assert_figures_equal_their_lists(client)
    held = next(fact.figure for answer in draft_answers(board) for fact in answer.facts if fact.unit == "回")
    figures = [held, board.totals[Duty.TRAINING].done, board.totals[Duty.AUDIT].done]
    assert figures == [told[row.question] for row in rows if row.part == "研修と監査"]
    assert [one.count for one in (*figures, told["年度に受けた第三者点検"])] == [1, 3, 1, 2]


def test_an_audits_precheck_knows_the_attendance_that_the_board_shows(ward):
    days = date(YEAR, 4, 1), TODAY
    assert [without_training(one, [one.pk], *days).exists() for one in (ward.tax, ward.nursery)] == [False, True]


def test_an_audits_precheck_reads_the_self_checks_and_log_reviews(ward):
    def found(department, day=TODAY):
        items = [AuditItem(register=one) for one in (Register.SELF_CHECKS, Register.LOG_REVIEWS)]
        return [(len(one.faults), one.notes[0].partition("：")[2]) for one in precheck(department, day, SYSTEM, items)]

    assert found(ward.tax) == [(1, "対象1件、提出済1件"), (0, "対象1件、点検済1件")]  # its 否
    assert found(ward.late) == [(1, "対象1件、提出済0件"), (1, "対象1件、点検済0件")]
    assert found(ward.late, date(YEAR, 11, 1)) == [(0, "対象1件、提出済0件"), (0, "対象0件、点検済0件")]


def test_the_draft_answers_only_what_its_figures_say(ward):
    answers = {one.question: one.answer for one in draft_answers(read_board(YEAR, TODAY))}
    assert [answers[one] for one in ("研修の実施", "監査の実施", "責任者の設置")] == ["一部未完了", "要確認", "要確認"]
    assert {one.answer for one in draft_answers(read_board(YEAR - 1, TODAY))} == {"要確認"}


def test_a_department_sees_its_own_row_and_people_only(ward):
    client = signed_in(ward.head)
    for name in ("safeguard_board", *LISTS):
        rows = client.get(reverse(name), {"format": "json"}).json()["rows"]
        assert all("収納課" in row["所管課"] for row in rows), name
        if name != "safeguard_board":
            assert client.get(reverse(name), {"format": "json", "section": ward.tax.pk}).json()["count"] == 0
    assert "実施済／対象" not in client.get(reverse("safeguard_board")).text
    for url in (
        reverse("safeguard_department"),
        reverse("record_attendance"),
        reverse("print_designations", args=[YEAR]),
    ):
        assert client.get(url, {"section": ward.tax.pk}).status_code == 404


def test_the_queries_do_not_grow_with_departments_people_or_courses(ward):
    client = signed_in(ward.office)

    def counts():
        found = {}
        for name in ("safeguard_board", *LISTS):
            with CaptureQueriesContext(connection) as queries:
                assert client.get(reverse(name)).status_code == 200
            found[name] = len(queries)
        return found

    client.get(reverse("safeguard_board"))
    made.designate(ward.nursery, "0031")  # the board is not kept while this transaction has written
    few = counts()
    for at in range(2):
        section = DepartmentFactory(name=f"第{at}課", parent=ward.tax.parent)
        plans.send_self_checks(ward.plan, actor=SYSTEM, on=TODAY)
        made.designate(section, f"9{at}")
        made.attend(made.course(ward.plan, title=f"研修{at}"), f"9{at}")
        made.answered(ward.plan, section, unmet=1)
        made.review(made.system(section), date(YEAR, 10, 31))
    assert counts() == few


def test_who_is_behind_is_reminded_once_a_day(ward):
    client, url = signed_in(ward.office), reverse("remind_safeguards", args=[YEAR])
    assert ward.late.pk in client.get(url).context["form"]["departments"].initial
    assert "1課に督促しました" in page_after(client, url, {"departments": [ward.late.pk], "note": "至急"}).text
    text = Notice.objects.filter(user=ward.head).latest("pk").text
    assert all(words in text for words in ("未受講 2人", "10月分", "至急"))
    assert "本日既に督促" in client.post(url, {"departments": [ward.late.pk]}).text


def test_a_closed_year_takes_nothing_until_it_is_reopened(ward):
    plans.close_safeguards(ward.plan, actor=ward.office, on=TODAY)
    assert groups(ward.clerk, only="s") == []
    with refused(DomainError, "締め切られています"):
        made.attend(ward.course, "0021")
    plans.reopen_safeguards(ward.plan, reason="追加の受講", actor=ward.office)
    assert made.attend(ward.course, "0021") == 1


def test_the_rotation_learns_of_a_no(ward):
    lines = Schedule(TODAY).lines(with_concerns=True)
    assert {line.department.name: line.concerns for line in lines if line.concerns} == {"税務課": {"自己点検の否": 1}}


def test_the_papers_hold_the_evidence_of_whom_the_reader_may_see(ward):
    def printed(user, name):
        content = signed_in(user).get(reverse(name, args=[YEAR])).content
        return "".join(text_of(content).split())

    leaver = Designation.objects.get(number="0012")
    leaver.valid_to = TODAY
    leaver.save_as(SYSTEM, action="edit_designation")
    visit = matter(TODAY, kind="visit", on=TODAY)
    VisitFinding(matter=visit, department=ward.tax, text="入退室の記録").save_as(SYSTEM, action="add_visit_finding")
    checks = [{"item": "無断で再委託しない", "result": "unmet", "note": ""}]
    values = {"kind": "inspection", "on": TODAY, "by_whom": "係長", "text": "作業場所を確認", "checks": checks}
    add_supervision(contract(ward.tax, "見本の委託"), values=values, actor=SYSTEM)
    whole, own = printed(ward.office, "print_safeguard_evidence"), printed(ward.clerk, "print_safeguard_evidence")
    assert [one for one in ("概要", "見本0012", "見本0021", "記録簿を作成する", "突合") if one not in whole] == []
    for words in ("年度内に解除した指定", "名簿から外れた職員の受講", "入退室の記録", "否無断で再委託しない"):
        assert (words in whole, words in own) == (True, False), words
    assert ("見本0021" in own, "見本0012" in own, "概要" in own) == (True, False, False)
    paper = printed(ward.tax_clerk, "print_designations")
    assert all(one in paper for one in ("事務取扱担当者指定書", "税務課長", made.WORK, "見本0013"))


def test_handlers_are_not_due_before_their_file_is_held(ward):
    work(ward.tax, name="給付金に関する事務", held_from=TODAY)
    assert [task.day for task in tasks(ward.tax_clerk, "safeguards")] == [TODAY]
    assert states()["税務課"][0] == "open"


def test_nobody_is_asked_to_name_handlers_for_work_that_has_ended(ward):
    ended = work(ward.tax, name="給付金に関する事務")
    assert tasks(ward.tax_clerk, "safeguards")
    ended.store_as(SYSTEM, action="edit_assessed_work", ended_on=TODAY)
    assert tasks(ward.tax_clerk, "safeguards") == []


def test_closing_a_year_names_what_is_open_and_what_is_not_due_yet(ward):
    text = signed_in(ward.office).get(reverse("close_safeguards", args=[YEAR])).text
    assert [words for words in ("4月15日", "自己点検 3課", "ログの点検 1課") if words not in text] == []
