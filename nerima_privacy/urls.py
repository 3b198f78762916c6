"""Every page of the application; each name is a line of the permission table (organization.permissions)."""

from django.contrib import admin
from django.urls import include, path

urlpatterns = [
    path("", include("home.urls")),
    path("activities/", include("registry.urls")),
    path("impact/", include("registry.impact_views")),
    path("misfits/", include("registry.misfits.views")),
    path("plans/", include("registry.plans.views")),
    path("entry-updates/", include("registry.copies.views")),
    path("personal-files/", include("file_register.urls")),
    path("", include("file_register.interview.urls")),
    path("council/", include("councils.urls")),
    path("incidents/", include("incidents.urls")),
    path("requests/", include("disclosures.urls")),
    path("assessments/", include("assessments.urls")),
    path("reports/", include("reports.urls")),
    path("audits/", include("audits.urls")),
    path("safeguards/", include("safeguards.urls")),
    path("complaints/", include("complaints.urls")),
    path("disposal/", include("disposal.urls")),
    path("dispatches/", include("dispatches.urls")),
    path("public/", include("public.urls")),
    path("site/", include("public.site.views")),
    # Without a prefix each of their routes is tried, so they come after those that one comparison passes over.
    path("", include("records.urls")),
    path("", include("audits.sheet_history.urls")),
    path("", include("operations.urls")),
    path("", include("signin.urls")),
    path("", include("administration.urls")),
    path("", include("files.urls")),
    path("admin/", admin.site.urls),
]

handler400 = "home.errors.bad_request"
handler403 = "home.errors.permission_denied"
handler404 = "home.errors.not_found"
handler500 = "home.errors.server_error"
