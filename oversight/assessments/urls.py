"""特定個人情報保護評価のページ."""

from django.urls import path

from nerima_core.web.menu import in_menu
from oversight.assessments.views import keeping, log, plan, rounds, sheets, works

urlpatterns = in_menu(
    "assessed_work_list",
    path("", log.AssessedWorkListView.as_view(), name="assessed_work_list"),
    path("plan/", plan.AssessmentPlanView.as_view(), name="assessment_plan"),
    path("register/", works.RegisterAssessedWorkView.as_view(), name="register_assessed_work"),
    path("<int:pk>/", works.view_assessedwork, name="view_assessedwork"),
    path("<int:pk>/edit/", works.EditAssessedWorkView.as_view(), name="edit_assessed_work"),
    path("<int:pk>/end/", works.EndAssessedWorkView.as_view(), name="end_assessed_work"),
    path("<int:pk>/remove/", works.RemoveAssessedWorkView.as_view(), name="remove_assessed_work"),
    path("<int:pk>/figures/", keeping.CountAssessedWorkView.as_view(), name="count_assessed_work"),
    path("<int:pk>/figures/<int:row>/remove/", keeping.RemoveWorkFigureView.as_view(), name="remove_work_figure"),
    path("<int:pk>/looks/", keeping.LookAtAssessmentView.as_view(), name="look_at_assessment"),
    path("<int:pk>/looks/<int:row>/remove/", keeping.RemoveLookView.as_view(), name="remove_look"),
    path("<int:pk>/start/", rounds.StartAssessmentView.as_view(), name="start_assessment"),
    path("<int:pk>/hear/", rounds.HearAssessmentView.as_view(), name="hear_assessment"),
    path("<int:pk>/review/", rounds.ReviewAssessmentView.as_view(), name="review_assessment"),
    path("<int:pk>/submit/", rounds.SubmitAssessmentView.as_view(), name="submit_assessment"),
    path("<int:pk>/publish/", rounds.PublishAssessmentView.as_view(), name="publish_assessment"),
    path("<int:pk>/take-over/", rounds.TakeOverAssessmentView.as_view(), name="take_over_assessment"),
    path("<int:pk>/rounds/<int:row>/show/", rounds.ShowAssessmentView.as_view(), name="show_assessment"),
    path("<int:pk>/rounds/<int:row>/drop/", rounds.DropAssessmentView.as_view(), name="drop_assessment"),
    path("<int:pk>/rounds/<int:row>/correct/", rounds.CorrectAssessmentView.as_view(), name="correct_assessment"),
    path(
        "<int:pk>/rounds/<int:row>/sheets/",
        sheets.AttachAssessmentSheetView.as_view(),
        name="attach_assessment_sheet",
    ),
    path(
        "<int:pk>/sheets/<int:row>/remove/",
        sheets.RemoveAssessmentSheetView.as_view(),
        name="remove_assessment_sheet",
    ),
)
