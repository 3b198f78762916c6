"""URL routes for the approval (決裁), sending and register of outgoing documents."""

from django.urls import path

from nerima_core.dispatches.views import actions, register
from nerima_core.web.menu import in_menu

urlpatterns = in_menu(
    "dispatch_list",
    path("", register.DispatchListView.as_view(), name="dispatch_list"),
    path("<int:pk>/approve/", actions.ApproveDispatchView.as_view(), name="approve_dispatch"),
    path("<int:pk>/return/", actions.ReturnDispatchView.as_view(), name="return_dispatch"),
    path("<int:pk>/submit/", actions.SubmitDispatchView.as_view(), name="submit_dispatch"),
    path("<int:pk>/withdraw/", actions.WithdrawDispatchView.as_view(), name="withdraw_dispatch"),
    path("<int:pk>/refresh/", actions.RefreshDispatchView.as_view(), name="refresh_dispatch"),
    path("<int:pk>/approval/", actions.RecordApprovalView.as_view(), name="record_approval"),
    path("<int:pk>/sending/", actions.RecordSendingView.as_view(), name="record_sending"),
    path("<int:pk>/sending/revoke/", actions.RevokeSendingView.as_view(), name="revoke_sending"),
    path("<int:pk>/sending/return/", actions.RecordReturnView.as_view(), name="record_return"),
    path("<int:pk>/sending/return/revoke/", actions.RevokeReturnView.as_view(), name="revoke_return"),
    path("<int:pk>/correct/", actions.CorrectDispatchView.as_view(), name="correct_dispatch"),
    path("<int:pk>/cancel/", actions.CancelDispatchView.as_view(), name="cancel_dispatch"),
)
