"""The pages of the safeguards."""

from django.urls import path

from safeguards.views import board, logs, people, self_checks
from web.menu import in_menu

urlpatterns = in_menu(
    "safeguard_board",
    path("", board.BoardView.as_view(), name="safeguard_board"),
    path("department/", board.DepartmentView.as_view(), name="safeguard_department"),
    path("<int:year>/plan/", board.PlanView.as_view(), name="plan_safeguards"),
    path("<int:year>/remind/", board.RemindView.as_view(), name="remind_safeguards"),
    path("<int:year>/close/", board.CloseView.as_view(), name="close_safeguards"),
    path("<int:year>/reopen/", board.ReopenView.as_view(), name="reopen_safeguards"),
    path("<int:year>/report/", board.ReportView.as_view(), name="safeguard_report"),
    path("<int:year>/evidence.pdf", board.PaperView.as_view(), name="print_safeguard_evidence"),
    path("<int:year>/designations.pdf", board.PaperView.as_view(), name="print_designations"),
    path("<int:year>/courses/new/", people.PlanCourseView.as_view(), name="plan_course"),
    path("roster/", people.RosterView.as_view(), name="designation_list"),
    path("roster/new/", people.DesignateView.as_view(), name="designate_staff"),
    path("roster/<int:pk>/edit/", people.EditDesignationView.as_view(), name="edit_designation"),
    path("roster/<int:pk>/cancel/", people.CancelDesignationView.as_view(), name="cancel_designation"),
    path("training/", people.TraineeListView.as_view(), name="trainee_list"),
    path("courses/<int:pk>/edit/", people.EditCourseView.as_view(), name="edit_course"),
    path("courses/<int:pk>/cancel/", people.CancelCourseView.as_view(), name="cancel_course"),
    path("courses/<int:pk>/import/", people.ImportAttendanceView.as_view(), name="import_attendance"),
    path("attendance/new/", people.RecordAttendanceView.as_view(), name="record_attendance"),
    path("attendance/<int:pk>/cancel/", people.CancelAttendanceView.as_view(), name="cancel_attendance"),
    path("self-checks/", self_checks.SelfCheckListView.as_view(), name="self_check_list"),
    path("self-checks/<int:pk>/", self_checks.view_selfcheck, name="view_selfcheck"),
    path("self-checks/<int:pk>/answer/", self_checks.AnswerView.as_view(), name="answer_self_check"),
    path("self-checks/<int:pk>/submit/", self_checks.SubmitView.as_view(), name="submit_self_check"),
    path("self-checks/<int:pk>/approve/", self_checks.ApproveView.as_view(), name="approve_self_check"),
    path("self-checks/<int:pk>/return/", self_checks.ReturnView.as_view(), name="return_self_check"),
    path("remedies/", self_checks.RemedyListView.as_view(), name="remedy_list"),
    path("remedies/<int:pk>/", self_checks.view_selfcheckanswer, name="view_selfcheckanswer"),
    path("remedies/<int:pk>/report/", self_checks.ReportRemedyView.as_view(), name="report_remedy"),
    path("remedies/<int:pk>/confirm/", self_checks.ConfirmRemedyView.as_view(), name="confirm_remedy"),
    path("remedies/<int:pk>/return/", self_checks.ReturnRemedyView.as_view(), name="return_remedy"),
    path("remedies/<int:pk>/due/", self_checks.MoveRemedyDueView.as_view(), name="move_remedy_due"),
    path("logs/", logs.PeriodListView.as_view(), name="log_period_list"),
    path("systems/<int:pk>/review/", logs.RecordReviewView.as_view(), name="record_log_review"),
    path("reviews/", logs.ReviewListView.as_view(), name="log_review_list"),
    path("reviews/<int:pk>/", logs.view_logreview, name="view_logreview"),
    path("reviews/<int:pk>/edit/", logs.EditReviewView.as_view(), name="edit_log_review"),
    path("reviews/<int:pk>/cancel/", logs.CancelReviewView.as_view(), name="cancel_log_review"),
    path("reviews/<int:pk>/incident/", logs.ReportIncidentView.as_view(), name="report_log_incident"),
)
