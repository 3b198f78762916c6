"""The pages of the safeguards, in a year under way."""

from datetime import timedelta

from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from oversight.safeguards.models import CourseAttendance, Designation
from oversight.safeguards.services import self_checks
from tests.e2e.drafts import person
from tests.e2e.page import Page
from tests.safeguards import factories as made


def safeguards():
    """収納課 has not answered, 税務課 waits for its head, 戸籍住民課 has one 否 to remedy and one to be confirmed."""
    today, office, clerk = timezone.localdate(), "kokai-tanto", "shuno-tanto"
    own, tax, family = (person(one).assignments.get().department for one in (clerk, "zeimu-tanto", "koseki-tanto"))
    plan = made.plan()
    made.designate(own, "1001", "1002")
    course, system = made.course(plan), made.system(own)
    made.attend(course, "1001")
    review = made.review(system, today - timedelta(days=1), anomalies="時間外の照会", action_taken="確認した。")
    draft, waiting = plan.sheets.get(department=own), made.answered(plan, tax, unmet=1, approved=False)
    first, second = made.answered(plan, family, unmet=2).answers.unmet()
    self_checks.report_remedy(second, improvement="記録簿を作成", improved_on=today, lock=0, actor=SYSTEM, on=today)
    year = [plan.fiscal_year]
    lists = ("designation_list", "trainee_list", "self_check_list", "remedy_list", "log_period_list", "log_review_list")
    steps = ("plan_safeguards", "remind_safeguards", "close_safeguards", "reopen_safeguards", "plan_course")
    return [
        *[Page(name, office) for name in ("safeguard_board", "designate_staff", *lists)],
        *[Page(name, clerk) for name in ("safeguard_board", "safeguard_department", "record_attendance", "home")],
        *[Page(name, office, year) for name in (*steps, "safeguard_report")],
        *[Page(f"{step}_designation", clerk, [Designation.objects.earliest("pk").pk]) for step in ("edit", "cancel")],
        *[Page(name, office, [course.pk]) for name in ("edit_course", "cancel_course", "import_attendance")],
        Page("cancel_attendance", clerk, [CourseAttendance.objects.get().pk]),
        Page("answer_self_check", clerk, [draft.pk]),
        *[Page(name, "zeimu-kacho", [waiting.pk]) for name in ("view_selfcheck", "return_self_check")],
        *[Page(name, "koseki-tanto", [first.pk]) for name in ("view_selfcheckanswer", "report_remedy")],
        Page("move_remedy_due", office, [first.pk]),
        *[Page(name, office, [second.pk]) for name in ("view_selfcheckanswer", "return_remedy")],
        *[Page(name, office, [review.pk]) for name in ("dismiss_log_anomaly", "undo_anomaly_dismissal")],
        Page("record_log_review", clerk, [system.pk]),
        *[
            Page(name, clerk, [review.pk])
            for name in ("view_logreview", "edit_log_review", "cancel_log_review", "report_log_incident")
        ],
        Page("link_log_incident", clerk, [review.pk]),
    ]
