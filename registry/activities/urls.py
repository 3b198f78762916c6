"""業務登録のページ, under activities/; a business is addressed by itself, a step by the version that it moves."""

from django.urls import path

from nerima_core.web.menu import in_menu
from registry.activities import correction_views, field_display, list_views, paper_views, scan_views, views
from registry.activities.corrections import ACTIVITIES
from registry.activities.purpose_notices import views as notice_views
from registry.activities.transfers import views as transfer_views
from registry.filing.procedure.views import step_urls

urlpatterns = in_menu(
    "activity_list",
    path("", list_views.ActivityListView.as_view(), name="activity_list"),
    path("print/", list_views.ActivityListView.as_view(), name="print_activities"),
    path("status/", list_views.registration_status, name="registration_status"),
    path("forms/", notice_views.CollectingFormListView.as_view(), name="collecting_form_list"),
    path("forms/<int:pk>/notice/", notice_views.EditPurposeNoticeView.as_view(), name="edit_purpose_notice"),
    path("<int:pk>/", views.view_activity, name="view_activity"),
    path("versions/<int:pk>/number/", views.NumberActivityView.as_view(), name="number_activity"),
    path(
        "versions/<int:pk>/request-abolition/",
        views.RequestActivityAbolitionView.as_view(),
        name="request_activity_abolition",
    ),
    *step_urls(
        ACTIVITIES, queryset=views.VERSION_ROWS, template_name="registry/step.html", read_lines=field_display.lines
    ),
    path("versions/<int:pk>/abolish/", views.AbolishActivityView.as_view(), name="abolish_activity"),
    path("versions/<int:pk>/forms/", paper_views.EditCollectingFormsView.as_view(), name="edit_collecting_forms"),
    path("versions/<int:pk>/scans/new/", scan_views.AttachActivityScanView.as_view(), name="attach_activity_scan"),
    path("scans/<int:pk>/remove/", scan_views.RemoveActivityScanView.as_view(), name="remove_activity_scan"),
    path("versions/<int:pk>/print/", paper_views.print_activity, name="print_activity"),
    path("versions/<int:pk>/correct/", correction_views.CorrectActivityView.as_view(), name="correct_activity"),
    path(
        "versions/<int:pk>/correct-forms/",
        correction_views.CorrectCollectingFormsView.as_view(),
        name="correct_collecting_forms",
    ),
    path("versions/<int:pk>/transfer/", transfer_views.TransferActivityView.as_view(), name="transfer_activity"),
    path(
        "<int:pk>/transfers/<int:transfer>/complete/",
        transfer_views.CompleteTransferView.as_view(),
        name="complete_activity_transfer",
    ),
    path(
        "<int:pk>/transfers/<int:transfer>/undo/",
        transfer_views.UndoTransferView.as_view(),
        name="undo_activity_transfer",
    ),
)
