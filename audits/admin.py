"""監査 in the admin: items and kinds of 研修 are edited here; the audits are read-only."""

from django.contrib import admin

from audits.models import Audit, AuditItem, TrainingKind, WatchPolicy
from organization.admin_base import ReadOnlyAdmin, ReferenceAdmin

admin.site.register(AuditItem, ReferenceAdmin, list_display=["mark", "text", "register", "valid_from", "valid_to"])
admin.site.register(TrainingKind, ReferenceAdmin, list_display=["name", "position", "valid_from", "valid_to"])
admin.site.register(
    WatchPolicy, ReferenceAdmin, list_display=["night_from", "night_to", "mass_count", "valid_from", "valid_to"]
)
admin.site.register(
    Audit, ReadOnlyAdmin, list_display=["name", "fiscal_year", "status", "held_on"], search_fields=["name"]
)
