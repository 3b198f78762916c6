"""The page that shows what has changed for each audience, and records a reason for not sending a follow-up notice."""

from collections.abc import Sequence
from functools import cached_property

from django import forms
from django.urls import reverse

from incidents.cases.step_helpers import paper_url
from incidents.cases.views.answering import IncidentFormView
from incidents.duties.standing import duties_of
from incidents.follow_up_notices import services
from incidents.follow_up_notices.updates import REVIEW, Update, updates_of
from incidents.models import IncidentStatus
from incidents.public_explanation.status import explanation_status, explanation_url
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.web.forms import TwoColumnLockForm, textarea_field
from nerima_core.web.steps import StepLink


class WaiverForm(TwoColumnLockForm):
    audience = forms.ChoiceField(
        label="行わない対応",
        widget=forms.RadioSelect(attrs={"class": "boxes-v"}),
        error_messages={"invalid_choice": "この相手との相違は、既に解消しています。上の一覧を確認してください。"},
    )
    reason = textarea_field("行わない理由", help_text="公開しません。内容が再び変わると、改めて要対応になります。")

    def __init__(self, *args: object, updates: Sequence[Update], **kwargs: object) -> None:
        super().__init__(*args, **kwargs)
        field = self.fields["audience"]
        if isinstance(field, forms.ChoiceField):
            field.choices = [(update.key, update.title) for update in updates if update.audience != REVIEW]


class WaiveUpdateView(IncidentFormView):
    form_class = WaiverForm
    form_takes = {"updates": "updates"}
    service = services.waive_update
    heading = "伝えた内容との相違"
    submit_label = "行わないことに決定"
    success_message = "行わない理由を記録しました。"
    template_name = "incidents/waive_update.html"

    @cached_property
    def updates(self) -> list[Update]:
        return updates_of(self.object, duties_of(self.object, self.today))

    def page_context(self, form: WaiverForm) -> dict[str, object]:
        return {"updates": [(update, self._way_to_tell(update)) for update in self.updates]}

    def _way_to_tell(self, update: Update) -> StepLink:
        incident = self.object
        if update.is_cancellation:
            return StepLink(
                "連絡を記録", reverse("edit_tellings", args=[incident.pk], query={"audience": update.audience})
            )
        if not (update.law or explanation_status(incident).is_ready(update.kind)):
            return StepLink("対外説明を見直す", explanation_url(incident, update.kind))
        if not update.kind:
            return StepLink("公表内容を訂正", reverse("decide_publication", args=[incident.pk]))
        if release := update.to_post:
            return StepLink("続報を公表ページに掲載", reverse("post_release", args=[release.incident_id, release.pk]))
        if incident.status == IncidentStatus.CLOSED:
            return StepLink("対応中に戻して書類を作成", reverse("reopen_incident", args=[incident.pk]))
        papers = incident.statements.filter(kind=update.kind, law=update.law)
        if begun := papers.filter(status=PaperStatus.DRAFT).last() or papers.unsent().last():
            return StepLink("作成した書類を確認", paper_url(incident, begun))
        query = {"kind": update.kind, "law": update.law}
        return StepLink("書類を作成", reverse("draft_statement", args=[incident.pk], query=query))
