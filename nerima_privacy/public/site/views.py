"""The office's pages for managing the exported public site."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import path, reverse
from django.utils import timezone
from django.views.decorators.http import require_GET

from nerima_core.common import publication
from nerima_core.common.paging import page_of
from nerima_core.common.views import local_url
from nerima_core.common.year_input import requested_year
from nerima_core.notices.models import Job
from nerima_core.organization.models import Ward
from nerima_core.web.forms import ReasonForm
from nerima_core.web.menu import in_menu
from nerima_core.web.service_views import ActionView, ServiceFormView
from nerima_privacy.public.models import SiteExport
from nerima_privacy.public.site import changes, services
from nerima_privacy.public.site.forms import SiteForm

_EXPORTS_SHOWN = 10


@require_GET
def site_status(request: HttpRequest) -> HttpResponse:
    """Render the public site page (公表サイト): the changes since the last upload, and the steps to the next upload."""
    today, is_carried_out = timezone.localdate(), publication.is_carried_out()
    exports = list(SiteExport.objects.defer("pages").select_related("file")[:_EXPORTS_SHOWN])
    latest = exports[0] if exports and not exports[0].file.discarded_at else None
    context = {
        "ward": Ward.objects.first(),
        "is_carried_out": is_carried_out,
        "page": page_of(request, list(changes.pending(today).values()) if is_carried_out else []),
        "exports": exports,
        "latest": latest,
        "running": services.running_export(request.user.pk),
        "is_current": latest is not None and changes.is_current(latest, today),
    }
    return render(request, "public/site_status.html", context)


class EditSiteView(ServiceFormView):
    form_class = SiteForm
    service = services.edit_site
    heading = "公表サイトの設定"
    list_page = ("公表サイト", "site_status")

    def get_initial(self) -> dict[str, object]:
        return dict(Ward.objects.values(*SiteForm.base_fields).first() or {})

    def get_next_url(self, result: Ward) -> str:
        """Return the page that the user came from, or the site status page if there is none or files
        must be uploaded.
        """
        came_from = local_url(self.request.POST.get("next", ""))
        return came_from if came_from and not publication.is_carried_out() else "site_status"


class PublishReportsView(ActionView):
    service = services.publish_reports
    success_message = "発行した運用状況を、公表ページに掲載しました。"

    def get_back_url(self) -> str:
        """Return the URL of the annual report page, for the year in the query string."""
        year, _error = requested_year(self.request.GET.get("year", ""), self.today)
        return reverse("annual_report", query={"year": year} if year else None)


class ExportSiteView(ActionView):
    service = services.start_export
    list_page = ("公表サイト", "site_status")

    def get_next_url(self, result: Job) -> str:
        return reverse("view_job", args=[result.pk])


class RecordUploadView(ActionView):
    queryset = SiteExport.objects.all()
    service = services.record_site_upload
    success_message = "{object}の掲載を記録しました。"


class UndoUploadView(ServiceFormView):
    queryset = SiteExport.objects.all()
    form_class = ReasonForm
    service = services.undo_site_upload
    heading = "掲載の記録の取消し"
    explanation = "{object}を掲載した記録を取り消します。その前に掲載した内容との相違が、再び要対応になります。"
    submit_label = "記録を取消し"
    success_message = "掲載の記録を取り消しました。"


urlpatterns = in_menu(
    "site_status",
    path("", site_status, name="site_status"),
    path("settings/", EditSiteView.as_view(), name="edit_site"),
    path("reports/", PublishReportsView.as_view(), name="publish_reports"),
    path("export/", ExportSiteView.as_view(), name="export_site"),
    path("exports/<int:pk>/upload/", RecordUploadView.as_view(), name="record_site_upload"),
    path("exports/<int:pk>/upload/undo/", UndoUploadView.as_view(), name="undo_site_upload"),
)
