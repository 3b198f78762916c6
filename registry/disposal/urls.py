"""The pages of 廃棄; each name is a line of the permission table."""

from django.urls import path

from nerima_core.web.menu import in_menu
from registry.disposal import views

urlpatterns = in_menu(
    "disposal_list",
    path("", views.DisposalListView.as_view(), name="disposal_list"),
    path("draw-up/", views.DrawUpDisposalView.as_view(), name="draw_up_disposal"),
    path("<int:pk>/", views.ViewDisposalView.as_view(), name="view_disposal"),
    path("<int:pk>/refresh/", views.RefreshDisposalView.as_view(), name="refresh_disposal"),
    path("<int:pk>/due/", views.MoveDueView.as_view(), name="move_disposal_due"),
    path("<int:pk>/decide/", views.DecideDisposalView.as_view(), name="decide_disposal"),
    path("<int:pk>/record/", views.disposal_record, name="disposal_record"),
    path("<int:pk>/record.pdf", views.print_disposal, name="print_disposal"),
    path("items/<int:pk>/confirm/", views.ConfirmDisposalView.as_view(), name="confirm_disposal"),
    path("items/<int:pk>/extend/", views.ExtendRetentionView.as_view(), name="extend_retention"),
    path("items/<int:pk>/take-back/", views.TakeBackRetentionView.as_view(), name="take_back_retention"),
)
