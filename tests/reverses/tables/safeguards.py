"""安全管理措置: the year, the roster, courses, self-checks and log reviews."""

from datetime import date, timedelta

from nerima_core.exchange.rows import Record, RowLocation
from oversight.safeguards import attendance
from oversight.safeguards.models import CourseAttendance, Designation
from oversight.safeguards.services import courses, logs, plans, roster, self_checks
from oversight.safeguards.services.self_checks import ItemAnswer
from tests.incidents.factories import IncidentKindFactory
from tests.records.factories import token
from tests.reverses.pairs import REASON, Pair, in_turn, start
from tests.reverses.remains import returned
from tests.reverses.tables.incidents import CANCELLED_INCIDENT, cancel_result, report_of
from tests.reverses.ward import DAY
from tests.safeguards import factories

FIRST_DAY, LAST_DAY = date(2026, 2, 1), date(2026, 2, 28)


@start(on=DAY)
def plan(w):
    w.plan = factories.plan(DAY, logs_from=FIRST_DAY)
    w.sheet = w.plan.sheets.get(department=w.department)


@start(plan)
def staff(w):
    factories.designate(w.department, "0011")


@start(staff)
def course(w):
    w.course = factories.course(w.plan)


def import_attendance(w):
    resource = attendance.AttendanceResource(token())
    options = attendance.options_for(w.course, DAY)
    rows = [Record(RowLocation("", 1), {"職員番号": "0011"})]
    checked = resource.check_records(rows, [*options.constants, "職員番号"], options, today=DAY)
    resource.write(checked.written, actor=w.office, reason="")


def cancel_attendance(w):
    courses.cancel_attendance(CourseAttendance.objects.standing().get(), reason=REASON, actor=w.office)


@start(plan)
def filled(w):
    first, *others = self_checks.answers_of(w.sheet, DAY)
    said = {row.item_id: ItemAnswer("met") for row in others}
    said[first.item_id] = ItemAnswer("unmet", "記録簿を作成する。", DAY + timedelta(days=7))
    self_checks.answer_self_check(w.sheet, answers=said, lock=w.sheet.lock, on=DAY, actor=w.clerk)
    w.remedy = w.sheet.answers.get(reply="unmet")


def submit(w):
    self_checks.submit_self_check(w.sheet, on=DAY, actor=w.clerk)


def give_back(w):
    self_checks.return_self_check(w.sheet, reason=REASON, on=DAY, actor=w.office)


@start(filled)
def submitted(w):
    submit(w)


def approve(w):
    self_checks.approve_self_check(w.sheet, on=DAY, actor=w.head)


@start(submitted)
def approved(w):
    approve(w)


def report_remedy(w):
    w.remedy.refresh_from_db()
    given = {"improvement": "記録簿を作成した。", "improved_on": DAY, "lock": w.remedy.lock}
    self_checks.report_remedy(w.remedy, on=DAY, actor=w.clerk, **given)


def return_remedy(w):
    self_checks.return_remedy(w.remedy, reason=REASON, on=DAY, actor=w.office)


@start(approved)
def remedied(w):
    report_remedy(w)


@start(plan)
def system(w):
    w.system = factories.system(w.department)


@start(system)
def anomaly(w):
    w.kind = IncidentKindFactory(name="不正な閲覧")
    w.review = factories.review(w.system, LAST_DAY, anomalies="時間外の閲覧", action_taken="本人に確認した。")


PAIRS = [
    Pair(
        "close_safeguards",
        plan,
        lambda w: plans.close_safeguards(w.plan, on=DAY, actor=w.office),
        lambda w: plans.reopen_safeguards(w.plan, reason=REASON, actor=w.office),
    ),
    Pair(
        "designate_staff",
        plan,
        lambda w: factories.designate(w.department, "0011", actor=w.clerk),
        lambda w: roster.cancel_designation(Designation.objects.standing().get(), reason=REASON, actor=w.clerk),
    ),
    Pair(
        "plan_course",
        staff,
        lambda w: factories.course(w.plan),
        lambda w: courses.cancel_course(w.result, reason=REASON, actor=w.office),
    ),
    Pair("record_attendance", course, lambda w: factories.attend(w.course, "0011", actor=w.clerk), cancel_attendance),
    Pair("import_attendance", course, import_attendance, cancel_attendance),
    Pair(
        "submit_self_check",
        filled,
        submit,
        give_back,
        stays=returned(
            "SelfCheck.return_reason: '' -> *",
            "list self_check_list.提出の状況: * -> '差戻し'",
            "task self_checks of *.state: * -> '差戻し'",
        ),
    ),
    Pair(
        "approve_self_check",
        submitted,
        approve,
        in_turn(give_back, submit),
        stays={"SelfCheckAnswer.status: '' -> 'open'": "a 否 keeps its progress, and is listed again once approved"},
    ),
    Pair(
        "report_remedy",
        approved,
        report_remedy,
        return_remedy,
        stays=returned(
            "SelfCheckAnswer.return_reason: '' -> *",
            "list remedy_list.状態: * -> '差戻し'",
            "task self_check_remedies of *.state: * -> '差戻し'",
        )
        | {"SelfCheckAnswer.improvement: '' -> *": "the report stays in the form, to be corrected"},
    ),
    Pair(
        "confirm_remedy",
        remedied,
        lambda w: self_checks.confirm_remedy(w.remedy, actor=w.office),
        in_turn(return_remedy, report_remedy),
    ),
    Pair(
        "record_log_review",
        system,
        lambda w: factories.review(w.system, LAST_DAY),
        lambda w: logs.cancel_log_review(w.result, reason=REASON, actor=w.clerk),
    ),
    Pair(
        "dismiss_log_anomaly",
        anomaly,
        lambda w: logs.dismiss_log_anomaly(w.review, reason=REASON, actor=w.office),
        lambda w: logs.undo_anomaly_dismissal(w.review, reason=REASON, actor=w.office),
    ),
    Pair(
        "report_log_incident",
        anomaly,
        lambda w: logs.report_log_incident(w.review, **report_of(w)),
        cancel_result,
        stays=CANCELLED_INCIDENT
        | {
            "LogReview.incident_id: None -> *": "the incident can be restored; while it is cancelled, it does not count"
        },
    ),
]
