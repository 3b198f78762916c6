"""監査 in the admin: read-only."""

from django.contrib import admin

from audits.models import Audit
from audits.views.plans import AuditListView
from web.list_admin import ListAdmin
from web.register_admin import RegisterAdminMixin


@admin.register(Audit)
class AuditAdmin(RegisterAdminMixin, ListAdmin):
    """Each 監査結果 is printed by its own page, so there is no action that prints several."""

    print_route = "print_audit"
    actions = []
    columns = AuditListView.columns
    list_display = ["fiscal_year"]
