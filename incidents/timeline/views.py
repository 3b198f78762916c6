"""経緯のページ: lines entered as one types them, with what was understood; the rows put right one by one."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse

from incidents.cases.step_helpers import tab_url
from incidents.cases.views.answering import PartActionView, PartFormView, find_incident
from incidents.models import Incident
from incidents.timeline import services
from incidents.timeline.chronicle import first_day, shown
from incidents.timeline.forms import EditEventForm, EnterLinesForm
from nerima_core.common.views import htmx_redirect, render_form, requested_date


def timeline_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """経緯 as of the day asked, and the box for more."""
    events = list(incident.events.in_use())
    return {
        "timeline": shown(events, on=requested_date(request).day, known_on=first_day(incident)),
        "quick": EnterLinesForm(incident=incident, auto_id="id_quick_%s"),
    }


def edit_timeline(request: HttpRequest, pk: int) -> HttpResponse:
    """経緯の編集: `do` is `enter` (saved at once unless a day is in doubt), `preview` or `save`."""
    incident = find_incident(request, "edit_timeline", pk)
    form = EnterLinesForm(request.POST or None, incident=incident)
    is_right, do = form.is_bound and form.is_valid(), request.POST.get("do", "preview")
    if is_right and (do == "save" or (do == "enter" and not form.told.doubts)):
        new = services.edit_timeline(incident, actor=request.user, **form.arguments())
        messages.success(request, f"経緯に{len(new)}行を追加しました。")
        return htmx_redirect(request, tab_url(incident, "timeline") if do == "enter" else request.path)
    context = {
        **timeline_panel(request, incident),
        "incident": incident,
        "form": form,
        "told": form.told if is_right else None,
    }
    return render_form(request, "incidents/edit_timeline.html", context, invalid=form.is_bound and not is_right)


class EditEventView(PartFormView):
    form_class = EditEventForm
    form_takes = {"event": "object"}
    service = services.edit_event
    heading = "経緯の編集"
    parts = "events"


class MoveEventView(PartActionView):
    service = services.move_event
    parts = "events"

    def perform(self) -> Any:
        return self.call_service(up=self.request.POST.get("to") == "up")

    def get_next_url(self, result: Any) -> Any:
        return f"{super().get_next_url(result)}#event-{self.object.pk}"


class RemoveEventView(PartActionView):
    service = services.remove_event
    success_message = "経緯の1行を取り消しました。経過は履歴に残ります。"
    parts = "events"
