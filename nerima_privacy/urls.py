"""Every page of the application; each name is a line of the permission table (organization.permissions)."""

from django.contrib import admin
from django.urls import include, path

urlpatterns = [
    path("", include("nerima_privacy.home.urls")),
    path("activities/", include("registry.activities.urls")),
    path("impact/", include("registry.activities.impact_views")),
    path("misfits/", include("registry.activities.consistency.views")),
    path("plans/", include("registry.filing.plan_changes.views")),
    path("entry-updates/", include("registry.activities.entry_updates.views")),
    path("personal-files/", include("registry.file_register.urls")),
    path("", include("registry.activity_filing.urls")),
    path("council/", include("councils.urls")),
    path("incidents/", include("incidents.urls")),
    path("requests/", include("disclosures.urls")),
    path("assessments/", include("oversight.assessments.urls")),
    path("reports/", include("nerima_privacy.reports.urls")),
    path("audits/", include("oversight.audits.urls")),
    path("safeguards/", include("oversight.safeguards.urls")),
    path("complaints/", include("oversight.complaints.urls")),
    path("disposal/", include("registry.disposal.urls")),
    path("dispatches/", include("nerima_core.dispatches.urls")),
    path("public/", include("nerima_privacy.public.urls")),
    path("site/", include("nerima_privacy.public.site.views")),
    # Without a prefix each of their routes is tried, so they come after those that one comparison passes over.
    path("", include("registry.records.urls")),
    path("", include("oversight.audits.sheet_history.urls")),
    path("", include("nerima_privacy.operations.urls")),
    path("", include("nerima_core.signin.urls")),
    path("", include("nerima_core.administration.urls")),
    path("", include("nerima_core.files.urls")),
    path("admin/", admin.site.urls),
]

handler400 = "nerima_privacy.home.errors.bad_request"
handler403 = "nerima_privacy.home.errors.permission_denied"
handler404 = "nerima_privacy.home.errors.not_found"
handler500 = "nerima_privacy.home.errors.server_error"
