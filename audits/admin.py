"""監査 in the admin: items and kinds of 研修 are edited here; the audits are read-only."""

from django.contrib import admin

from audits.models import Audit, AuditItem, TrainingKind, WatchPolicy
from organization.admin_base import ReadOnlyAdmin, ReferenceAdmin


@admin.register(AuditItem)
class AuditItemAdmin(ReferenceAdmin):
    """監査項目."""

    list_display = ["mark", "text", "register", "valid_from", "valid_to"]


@admin.register(TrainingKind)
class TrainingKindAdmin(ReferenceAdmin):
    """研修の種別."""

    list_display = ["name", "position", "valid_from", "valid_to"]


@admin.register(WatchPolicy)
class WatchPolicyAdmin(ReferenceAdmin):
    """要確認操作の基準."""

    list_display = ["night_from", "night_to", "mass_count", "valid_from", "valid_to"]


@admin.register(Audit)
class AuditAdmin(ReadOnlyAdmin):
    """監査."""

    list_display = ["name", "fiscal_year", "status", "held_on"]
    search_fields = ["name"]
