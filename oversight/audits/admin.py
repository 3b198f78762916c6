"""監査 in the admin: read-only."""

from django.contrib import admin

from nerima_core.organization.http import SignedInRequest
from nerima_core.web.list_admin import ListAdmin
from nerima_core.web.register_admin import RegisterAdminMixin
from oversight.audits.models import Audit
from oversight.audits.views.plans import AuditListView
from oversight.audits.visibility import hides_result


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
