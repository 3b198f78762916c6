"""The page on which the office reviews a simple incident, and accepts and closes it in one submission."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.decorators import method_decorator

from incidents.duties.standing import duties_of
from incidents.models import Audience, IncidentStatus
from incidents.public_explanation.forms import COPY
from incidents.public_explanation.versions import public_actor
from incidents.public_explanation.views import ExplanationFormView
from incidents.publication.publishing import policy_on, suggestion
from incidents.simple_cases.conditions import is_plain
from incidents.simple_cases.forms import SettleIncidentForm
from incidents.simple_cases.services import NotPlain, settle_incident
from nerima_core.common.request_cache import with_request_cache
from nerima_core.common.views import htmx_redirect
from nerima_core.history.errors import StalePage


@method_decorator(with_request_cache, name="get")
class SettleIncidentView(ExplanationFormView):
    form_class = SettleIncidentForm
    form_takes = {"incident": "object"}
    service = settle_incident
    template_name = "incidents/settle_incident.html"
    heading = "事故の確認と終了"

    @property
    def press_label(self) -> str:
        if self.object.status == IncidentStatus.REPORTED:
            return "この内容で受け付けて終了"
        return "この内容で終了"

    def get(self, request: HttpRequest, *args: object, **kwargs: object) -> HttpResponse:
        if not self._is_plain():
            return htmx_redirect(request, self.get_back_url())
        return super().get(request, *args, **kwargs)

    def post(self, request: HttpRequest, *args: object, **kwargs: object) -> HttpResponse:
        if not self._is_plain():
            return self._refuse()
        if COPY in request.POST:
            return render(request, self.template_name, self.get_context_data(form=self.get_form().unchecked()))
        return super().post(request, *args, **kwargs)

    def respond_stale(self, stale: StalePage) -> HttpResponse:
        self.object = self.get_object()
        if not self._is_plain():
            return self._refuse()
        return super().respond_stale(stale)

    def _is_plain(self) -> bool:
        return is_plain(self.object, duties_of(self.object, self.today))

    def _refuse(self) -> HttpResponse:
        """Redirect back with an error, because the incident is no longer simple enough to accept and
        close in one step.
        """
        messages.error(self.request, NotPlain.default_message)
        return htmx_redirect(self.request, self.get_back_url())

    def get_success_message(self, result: object) -> str:
        if policy_on(self.today):
            return "対応を終了しました。公表は、一括公表の時期に要対応に表示します。"
        return "対応を終了しました。"

    def page_context(self, form: SettleIncidentForm) -> dict[str, Any]:
        incident = self.object
        duties = duties_of(incident, self.today)
        account = form.account
        return {
            "reasons": list(dict.fromkeys(question.suggestion.why for question in duties.questions)),
            "suggestion": suggestion(incident, policy_on(self.today), duties),
            "notice": duties.notice,
            "account": account,
            "public_actor": public_actor(account.actor),
            "tellings": incident.tellings.in_use().filter(audience=Audience.PERSONS),
            "measures": incident.measures.in_use(),
            "events": incident.events.in_use(),
        }
