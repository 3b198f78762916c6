"""監査 in the admin: read-only."""

from django.contrib import admin

from audits.models import Audit
from audits.views.plans import AuditListView
from web.list_admin import ListAdmin

admin.site.register(Audit, ListAdmin, columns=AuditListView.columns, list_display=["fiscal_year"])
