"""The page for entering the municipality's attendees (区側の出席者) and each item's explainer."""

from django.contrib import messages
from django.http import HttpResponse

from councils.meetings.views.steps import MeetingFormView
from councils.minutes.changes import outdated_explainers, outdated_headings
from councils.minutes.forms.attending_officials import WardSpeakersForm
from councils.minutes.services.attending_officials import name_ward_speakers
from councils.models import Minutes
from nerima_core.common.municipality import localize_lazy


class NameWardSideView(MeetingFormView):
    template_name = "councils/ward_side.html"
    form_class = WardSpeakersForm
    form_takes = {"meeting": "object"}
    service = name_ward_speakers
    heading = localize_lazy("区側の出席者と説明者")

    def succeed(self, result: None) -> HttpResponse:
        settled = Minutes.objects.filter(meeting=self.object, settled_on__isnull=False).first()
        if settled and (outdated_explainers(settled) or "ward_side" in outdated_headings(settled)):
            words = "確定した会議要録は、変更していません。会議要録のページで、反映または訂正を行ってください。"
            messages.warning(self.request, words)
        return super().succeed(result)
