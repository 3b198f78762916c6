"""URLs of the complaint pages, under complaints/."""

from django.urls import path

from nerima_core.web.menu import in_menu
from oversight.complaints import views

urlpatterns = in_menu(
    "complaint_list",
    path("", views.ComplaintListView.as_view(), name="complaint_list"),
    path("new/", views.ReceiveComplaintView.as_view(), name="receive_complaint"),
    path("<int:pk>/", views.view_complaint, name="view_complaint"),
    path("<int:pk>/edit/", views.EditComplaintView.as_view(), name="edit_complaint"),
    path("<int:pk>/complainant/", views.LookAtComplainantView.as_view(), name="look_at_complainant"),
    path("<int:pk>/complainant/edit/", views.EditComplainantView.as_view(), name="edit_complainant"),
    path("<int:pk>/notes/new/", views.AddNoteView.as_view(), name="add_complaint_note"),
    path("<int:pk>/notes/<int:row>/remove/", views.RemoveNoteView.as_view(), name="remove_complaint_note"),
    path("<int:pk>/answer/", views.AnswerComplaintView.as_view(), name="answer_complaint"),
    path("<int:pk>/cancel/", views.CancelComplaintView.as_view(), name="cancel_complaint"),
    path("<int:pk>/reopen/", views.ReopenComplaintView.as_view(), name="reopen_complaint"),
    path("<int:pk>/incident/", views.ReportIncidentView.as_view(), name="report_complaint_incident"),
    path("<int:pk>/incident/link/", views.LinkComplaintView.as_view(), name="link_complaint_incident"),
    path("<int:pk>/dismiss/", views.DismissLeakView.as_view(), name="dismiss_complaint_leak"),
    path("<int:pk>/dismiss/undo/", views.UndoDismissalView.as_view(), name="undo_leak_dismissal"),
    path("<int:pk>/refer/", views.ReferComplaintView.as_view(), name="refer_complaint"),
    path("referrals/<int:pk>/", views.view_complaintreferral, name="view_complaintreferral"),
    path("referrals/<int:pk>/answer/", views.AnswerReferralView.as_view(), name="answer_complaint_referral"),
    path("referrals/<int:pk>/cancel/", views.CancelReferralView.as_view(), name="cancel_complaint_referral"),
)
