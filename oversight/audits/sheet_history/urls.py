"""URLs of the change history pages of activities, personal files and records."""

from django.urls import path

from nerima_core.web.menu import in_menu
from oversight.audits.sheet_history import views
from registry.records.sheets.kinds import KINDS

urlpatterns = [
    *in_menu("activity_list", path("activities/<int:pk>/history/", views.activity_history, name="activity_history")),
    *in_menu(
        "personal_file_list",
        path("personal-files/<int:pk>/history/", views.personal_file_history, name="personal_file_history"),
    ),
    *in_menu(
        " ".join(kind.list_page for kind in KINDS.values()),
        path("records/<kind:kind>/<int:pk>/history/", views.record_history, name="record_history"),
    ),
]
