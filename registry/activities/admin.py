"""業務登録 in the admin: read-only."""

from typing import Any

from django.contrib import admin
from django.db.models import OuterRef, QuerySet

from nerima_core.web.columns import Column
from nerima_core.web.list_admin import ListAdmin, VersionAdmin, choice_fields
from nerima_core.web.register_admin import RegisterAdminMixin
from nerima_core.web.version_admin import RegisterVersionAdmin
from registry.activities.custom_fields.lists import CustomFieldsAdmin
from registry.activities.models import Activity, ActivityScan, ActivityVersion, CollectingForm
from registry.activities.services import EDITABLE
from registry.activities.sheets import BATCH


@admin.register(Activity)
class ActivityAdmin(RegisterAdminMixin, ListAdmin):
    """業務."""

    register, lookup, batch, print_route = "registry", "activity", BATCH, BATCH.action
    named_by = ActivityVersion.objects.filter(activity=OuterRef("pk"))
    columns, list_display = [Column("業務の名称", "row_name")], ["number"]
    search_fields = ["versions__name"]
    staff_page = ("view_activity", "pk")
    paper_paths = ["versions"]

    def get_printable(self, user: Any, rows: QuerySet) -> QuerySet:
        """The newest registered version of each."""
        return super().get_printable(user, self.get_entries(user, rows))


@admin.register(ActivityVersion)
class ActivityVersionAdmin(RegisterAdminMixin, CustomFieldsAdmin, RegisterVersionAdmin, VersionAdmin):
    """業務登録."""

    register, batch, print_route = "registry", BATCH, BATCH.action
    identity = "activity"
    lookup = "activity__versions"
    list_display = ["name", "number_as_printed", "department", "status", "valid_from", "valid_to"]
    list_filter = ["status", *choice_fields(ActivityVersion, EDITABLE)]
    search_fields = ["activity__number", "department__name"]
    sections = [("業務登録票", ["department", *EDITABLE])]
    staff_page = ("view_activity", "activity_id")


admin.site.register(
    ActivityScan,
    ListAdmin,
    view_action="view_activityversion",  # the same people, by the version that it hangs on
    staff_page=("view_activity", "version.activity_id"),
    list_display=["title", "version", "file", "is_removed"],
    list_filter=["is_removed"],
)
admin.site.register(
    CollectingForm,
    ListAdmin,
    list_display=["name", "edition", "version", "is_removed"],
    list_filter=["is_removed"],
    search_fields=["version__name"],
    staff_page=("view_activity", "version.activity_id"),
)
