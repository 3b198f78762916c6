"""業務登録のページ, under activities/; a business is addressed by itself, a step by the version that it moves."""

from django.urls import path

from registry import list_views, paper_views, scan_views, views
from web.menu import in_menu

urlpatterns = in_menu(
    "activity_list",
    path("", list_views.ActivityListView.as_view(), name="activity_list"),
    path("print/", list_views.ActivityListView.as_view(), name="print_activities"),
    path("status/", list_views.registration_status, name="registration_status"),
    path("new/", views.CreateActivityView.as_view(), name="create_activity"),
    path("<int:pk>/", views.view_activity, name="view_activity"),
    path("<int:pk>/history/", views.activity_history, name="activity_history"),
    path("versions/<int:pk>/edit/", views.EditActivityView.as_view(), name="edit_activity"),
    path("versions/<int:pk>/submit/", views.SubmitActivityView.as_view(), name="submit_activity"),
    path("versions/<int:pk>/return/", views.ReturnActivityView.as_view(), name="return_activity"),
    path("versions/<int:pk>/withdraw/", views.WithdrawActivityView.as_view(), name="withdraw_activity"),
    path("versions/<int:pk>/register/", views.RegisterActivityView.as_view(), name="register_activity"),
    path("versions/<int:pk>/revise/", views.ReviseActivityView.as_view(), name="revise_activity"),
    path("versions/<int:pk>/abolish/", views.AbolishActivityView.as_view(), name="abolish_activity"),
    path("versions/<int:pk>/forms/", paper_views.EditCollectingFormsView.as_view(), name="edit_collecting_forms"),
    path("versions/<int:pk>/scans/new/", scan_views.AttachActivityScanView.as_view(), name="attach_activity_scan"),
    path("scans/<int:pk>/remove/", scan_views.RemoveActivityScanView.as_view(), name="remove_activity_scan"),
    path("versions/<int:pk>/print/", paper_views.print_activity, name="print_activity"),
)
