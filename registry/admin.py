"""業務登録 in the admin: read-only."""

from typing import Any

from django.contrib import admin
from django.db.models import QuerySet

from organization.admin_base import ReadOnlyAdmin
from registry.models import Activity, ActivityScan, ActivityVersion, CollectingForm
from registry.sheets import BATCH
from web.register_admin import RegisterAdminMixin


@admin.register(Activity)
class ActivityAdmin(RegisterAdminMixin, ReadOnlyAdmin):
    """業務."""

    register, lookup, batch, print_route = "registry", "activity", BATCH, BATCH.action
    list_display = ["__str__", "number"]
    search_fields = ["number", "versions__name"]

    def get_printable(self, user: Any, rows: QuerySet) -> QuerySet:
        """The newest registered version of each."""
        return super().get_printable(user, self.get_entries(user, rows))


@admin.register(ActivityVersion)
class ActivityVersionAdmin(RegisterAdminMixin, ReadOnlyAdmin):
    """業務登録."""

    register, batch, print_route = "registry", BATCH, BATCH.action
    list_display = ["number_as_printed", "name", "department", "status", "valid_from", "valid_to"]
    list_display_links = ["name"]
    list_filter = ["status"]
    list_select_related = ["department__parent"]
    search_fields = ["number_as_printed", "name"]


@admin.register(ActivityScan)
class ActivityScanAdmin(ReadOnlyAdmin):
    """業務登録の写し."""

    view_action = "view_activityversion"  # the same people, by the version that it hangs on
    list_display = ["title", "version", "file", "is_removed"]
    list_filter = ["is_removed"]
    list_select_related = ["version", "file"]


@admin.register(CollectingForm)
class CollectingFormAdmin(ReadOnlyAdmin):
    """帳票."""

    list_display = ["name", "edition", "version", "is_removed"]
    list_filter = ["is_removed"]
    list_select_related = ["version"]
    search_fields = ["name", "version__name"]
