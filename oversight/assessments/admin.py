"""特定個人情報保護評価 in the admin: what the ward asks of itself. The assessments have pages of their own."""

from django.contrib import admin

from nerima_core.organization.admin_base import ReferenceAdmin
from oversight.assessments.models import AssessmentPolicy

admin.site.register(
    AssessmentPolicy,
    ReferenceAdmin,
    list_display=["basis", "raises_priority", "reviews_priority", "hearing_days", "valid_from", "valid_to"],
)
