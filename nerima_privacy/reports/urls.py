"""運用状況のページ."""

from django.urls import path

from nerima_core.web.menu import in_menu
from nerima_core.web.strike_outs import StrikeOutView
from nerima_privacy.reports.commission_visits import views as visits
from nerima_privacy.reports.strike_outs import MATTER
from nerima_privacy.reports.views import annual, carry_over, errata, matters, pictures

urlpatterns = [
    *in_menu(
        "annual_report",
        path("", annual.annual_report, name="annual_report"),
        path("trends/", annual.annual_report_trends, name="annual_report_trends"),
        path("pictures/", pictures.annual_report_pictures, name="annual_report_pictures"),
        path("carried-over/", carry_over.CarriedOverListView.as_view(), name="carried_over_list"),
        path("carried-over/new/", carry_over.RecordCarriedOverView.as_view(), name="record_carried_over"),
        path("carried-over/<int:pk>/edit/", carry_over.EditCarriedOverView.as_view(), name="edit_carried_over"),
        path("registers/", carry_over.DeclareRegistersView.as_view(), name="declare_registers"),
        path("<int:year>.pdf", annual.print_annual_report, name="print_annual_report"),
        path("<int:year>.docx", annual.export_annual_report, name="export_annual_report"),
        path("<int:year>/edit/", annual.EditAnnualReportView.as_view(), name="edit_annual_report"),
        path("<int:year>/figures/", annual.EnterFiguresView.as_view(), name="enter_report_figures"),
        path("<int:year>/issue/", annual.IssueAnnualReportView.as_view(), name="issue_annual_report"),
        path("<int:year>/errata/", errata.PublishErrataView.as_view(), name="publish_errata"),
        path("<int:year>/errata/withdraw/", errata.WithdrawErrataView.as_view(), name="withdraw_errata"),
    ),
    *in_menu(
        "matter_list",
        path("answers/", matters.commission_answers, name="commission_answers"),
        path("matters/", matters.MatterListView.as_view(), name="matter_list"),
        path("matters/new/", matters.RecordMatterView.as_view(), name="record_matter"),
        path("matters/<int:pk>/", matters.view_commissionmatter, name="view_commissionmatter"),
        path("matters/<int:pk>/edit/", matters.EditMatterView.as_view(), name="edit_matter"),
        path(
            "matters/<int:pk>/strike-out/",
            StrikeOutView.as_view(kind=MATTER, list_page=("個人情報保護委員会対応", "matter_list")),
            name="strike_out_matter",
        ),
        path("matters/<int:pk>/answer/", matters.AnswerMatterView.as_view(), name="answer_matter"),
        path("matters/<int:pk>/visit/", visits.EditVisitView.as_view(), name="edit_visit"),
        path("matters/<int:pk>/findings/new/", visits.AddVisitFindingView.as_view(), name="add_visit_finding"),
    ),
    *in_menu(
        "finding_list",
        path("findings/", visits.VisitFindingListView.as_view(), name="visit_finding_list"),
        path("findings/<int:pk>/", visits.view_visitfinding, name="view_visitfinding"),
        path("findings/<int:pk>/edit/", visits.EditVisitFindingView.as_view(), name="edit_visit_finding"),
        path("findings/<int:pk>/improvement/", visits.ImproveVisitFindingView.as_view(), name="improve_visit_finding"),
    ),
]
