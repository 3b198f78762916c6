"""The page on which settled minutes are approved and published, where the municipality asks for an approval."""

from typing import Any

from councils.minutes.services import minutes as services
from councils.minutes.views.minutes import MinutesFormView
from dispatches.views.mixins import IssueMixin


class ConfirmPublicationView(IssueMixin, MinutesFormView):
    paper_kind = services.PAPER_KIND
    service = services.publish_minutes
    template_name = "councils/confirm_publication.html"
    heading = "会議要録の公開"
    submit_label = "公開"
    success_message = "会議要録を公開しました。"

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"fragment": self.standing.kind.page(self.object, {})}
