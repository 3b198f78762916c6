"""監査 in the admin: read-only."""

from django.contrib import admin

from audits.models import Audit
from audits.views.plans import AuditListView
from audits.visibility import hides_result
from organization.http import SignedInRequest
from web.list_admin import ListAdmin
from web.register_admin import RegisterAdminMixin


@admin.register(Audit)
class AuditAdmin(RegisterAdminMixin, ListAdmin):
    """Each 監査結果 is printed by its own page, so there is no action that prints several."""

    print_route = "print_audit"
    actions = []
    columns = AuditListView.columns
    list_display = ["fiscal_year"]

    def has_view_permission(self, request: SignedInRequest, obj: Audit | None = None) -> bool:  # type: ignore[override]
        """The page of a row and its history show the 所見."""
        if obj is not None and hides_result(obj, request.user):
            return False
        return super().has_view_permission(request, obj)
