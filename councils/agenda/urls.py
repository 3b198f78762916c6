"""URL routes for consulting (諮問) on a point, reporting the registers' changes, and adding to a proposal's paper."""

from django.urls import path

from councils.agenda.views import consultation_points
from councils.agenda.views.register_changes import ReportRegisterChangesView
from councils.papers.addition_views import AddToPaperView
from nerima_core.web.menu import in_menu

urlpatterns = [
    *in_menu(
        "meeting_list",
        path("agenda-items/<int:pk>/point/", consultation_points.ConsultOnPointView.as_view(), name="consult_on_point"),
        path(
            "agenda-items/<int:pk>/point/withdraw/",
            consultation_points.WithdrawPointView.as_view(),
            name="withdraw_point",
        ),
        path("agenda-items/<int:pk>/ground/", consultation_points.ChooseGroundView.as_view(), name="choose_ground"),
        path("agenda-items/register-changes/", ReportRegisterChangesView.as_view(), name="report_register_changes"),
    ),
    *in_menu("proposal_list", path("proposals/<int:pk>/addition/", AddToPaperView.as_view(), name="add_to_paper")),
]
