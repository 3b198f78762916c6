"""The page for approving and publishing finalized minutes, where the municipality requires an approval."""

from typing import Any

from django.http import HttpRequest, HttpResponse

from councils.minutes.publication_warnings import cautions_of
from councils.minutes.services import minutes as services
from councils.minutes.views.minutes import MinutesFormView
from nerima_core.common.views import htmx_redirect
from nerima_core.dispatches.views.mixins import IssueMixin


class ConfirmPublicationView(IssueMixin, MinutesFormView):
    paper_kind = services.PAPER_KIND
    service = services.publish_minutes
    template_name = "councils/confirm_publication.html"
    heading = "会議要録の公開"
    submit_label = "公開"
    success_message = "会議要録を公開しました。"

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._to_correction() or super().get(request, *args, **kwargs)

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._to_correction() or super().post(request, *args, **kwargs)

    def _to_correction(self) -> HttpResponse | None:
        """Return a redirect to the republish page if the minutes are being corrected, or else None.

        A correction needs a public note, which only that page prompts for.
        """
        return (
            htmx_redirect(self.request, "republish_minutes", pk=self.object.pk)
            if self.object.is_being_corrected
            else None
        )

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"fragment": self.standing.kind.page(self.object, {}), "cautions": cautions_of(self.object)}
