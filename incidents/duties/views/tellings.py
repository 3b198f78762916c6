"""報告・通知先のページ."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

from incidents.cases.views.answering import IncidentFormView, PartFormView
from incidents.duties.forms.tellings import EditTellingForm, TellingForm
from incidents.duties.services import tellings as services
from incidents.duties.standing import duties_of
from incidents.models import Audience, Incident, IncidentStatus, Telling
from incidents.statements.report_contacts import KINDS, interim_report_lines, owed_laws_of, report_contacts
from nerima_core.common.municipality import localize
from nerima_core.common.views import requested_date
from nerima_core.dispatches.forms import ALREADY_SENT, ISSUING
from nerima_core.organization import rules
from nerima_core.web.forms import ReasonForm


def tellings_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """報告・通知先 by the day asked, the first told first; a day given only as a month stays where it begins."""
    asked = request.GET.get("as_of", "")
    rows = incident.tellings.as_of(requested_date(request).day) if asked else incident.tellings.in_use()
    tellings = list(rows.select_related("letter"))
    if any(row.report_kind for row in tellings):
        interim = interim_report_lines(incident)
        for row in tellings:
            row.report_name = "続報" if row.pk in interim else row.get_report_kind_display()
    return {"tellings": tellings}


def _way_to_enter(request: HttpRequest, contact: Telling | None) -> str:
    """Say that a contact does not meet the report that it names. Return where the user enters that, if they may."""
    if contact is None or not report_contacts().filter(pk=contact.pk).exists():
        return ""
    incident = Incident.objects.get(pk=contact.incident_id)
    kind = KINDS[contact.report_kind]
    laws = owed_laws_of(incident, duties_of(incident, timezone.localdate()), kind)
    if not laws:
        return ""
    if not rules.may_on(request.user, "draft_statement", incident):
        messages.warning(request, localize("情報公開課が確認して登録するまで、報告済みには数えません。"))
        return ""
    messages.warning(request, "まだ報告済みには数えていません。続けて、報告済みの書類として登録してください。")
    query = {ISSUING: ALREADY_SENT, "kind": kind, "contact": contact.pk, "law": "" if laws[1:] else laws[0]}
    return reverse("draft_statement", args=[incident.pk], query=query)


class EditTellingsView(IncidentFormView):
    form_class = TellingForm
    form_takes = {"incident": "object"}
    service = services.edit_tellings
    heading = "報告・通知先"
    submit_label = "追加"
    template_name = "incidents/edit_tellings.html"

    def get_initial(self) -> dict[str, Any]:
        return {"audience": self.request.GET.get("audience")}  # the form's `of` is for a contact, not for the case

    def get_explanation(self) -> str:
        if self.object.status == IncidentStatus.CANCELLED:
            return "取消しを本人に連絡した場合は、人数を入力し、区分は「通知済みの本人」を選択します。"
        notice = duties_of(self.object, self.today).notice
        return f"本人への通知：{notice.remainder}" if notice.articles else ""

    def perform(self, form: TellingForm) -> Telling:
        row: Telling = super().perform(form)
        if row.audience == Audience.PERSONS and not row.persons:
            messages.warning(
                self.request, "人数が空欄のため、通知済みには数えていません。「編集」で人数を入力できます。"
            )
        return row

    def page_context(self, form: Any) -> dict[str, Any]:
        context = tellings_panel(self.request, self.object)
        sendings = services.sendings_of(self.object)
        for row in context["tellings"]:
            row.sending = sendings.get(row.pk)
        return context

    def get_next_url(self, result: Any) -> Any:
        return _way_to_enter(self.request, result) or self.request.path


class EditTellingView(PartFormView):
    form_class = EditTellingForm
    form_takes = {"incident": "subject", "is_of_paper": "is_of_paper"}
    service = services.edit_telling
    heading = "報告・通知先の編集"
    parts = "tellings"

    @cached_property
    def is_of_paper(self) -> bool:
        return self.object.pk in services.sendings_of(self.subject)

    def get_explanation(self) -> str:
        words = localize("書類の送付の記録です。日付や方法の誤りは、情報公開課が「送付を修正」で訂正します。")
        return f"{self.object}　{words}" if self.is_of_paper else ""

    def get_next_url(self, result: Any) -> Any:
        return _way_to_enter(self.request, result) or super().get_next_url(result)


class RemoveTellingView(PartFormView):
    form_class = ReasonForm
    service = services.remove_telling
    heading = "報告・通知先の取消し"
    submit_label = "取消し"
    parts = "tellings"
