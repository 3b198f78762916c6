"""横展開への回答のページ: what a department was asked and its answer, and the office's entry of others' answers."""

from typing import Any

from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from incidents.cases.forms.case import ReportIncidentForm
from incidents.cases.initial_response import first_hour
from incidents.cases.views.relations import LinkIncidentView
from incidents.models import SpreadAnswer, SpreadReply
from incidents.spreading.forms import AnswerSpreadForm, EnterSpreadAnswerForm
from incidents.spreading.services import spread_answers as services
from nerima_core.organization import rules
from nerima_core.web.columns import Column, state_column
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from nerima_core.web.service_views import ServiceFormView

_ANSWERS = SpreadAnswer.objects.select_related("spread__incident", "found", "department", "partner")


class SpreadAnswerListView(ListView):
    """自課への横展開の照会: what waits for an answer first, each by its due day, the latest first."""

    title = "横展開の照会"
    caption = "自課への横展開の照会。未回答を先に表示。"
    queryset = SpreadAnswer.objects.select_related("spread").alias(
        waits=Q(pk__in=SpreadAnswer.objects.waiting().values("pk"))
    )
    ordering = ["-waits", "-spread__due_on", "-pk"]
    only = ["name", "reply", "answered_on", "spread__title", "spread__status", "spread__opened_on", "spread__due_on"]
    columns = [
        Column("件名", "spread.title", link=link_to("view_spreadanswer")),
        Column("照会先", "name"),
        Column("照会日", "spread.opened_on", "num", export_label="照会した日"),
        Column("回答期限", "spread.due_on", "num"),
        state_column("同様の事態"),
        Column("回答日", "answered_on", "num", export_label="回答した日"),
    ]


@require_GET
def view_spreadanswer(request: HttpRequest, pk: int) -> HttpResponse:
    """横展開の照会と回答: the text that was sent, and one answer; nothing of the case behind it."""
    answer = rules.find(_ANSWERS, request.user, "view_spreadanswer", pk=pk)
    may = rules.allowed(request.user, ["answer_spread", "enter_spread_answer", "report_found", "link_found"], answer)
    if answer.reply != SpreadReply.FOUND:
        may.discard("link_found")
    if answer.reply != SpreadReply.FOUND or answer.has_case:
        may.discard("report_found")
    found = answer.found
    context = {
        "answer": answer,
        "may": may,
        "may_see_spread": rules.may(request.user, "view_spread"),
        "may_see_found": found is not None and rules.may_on(request.user, "view_incident", found),
    }
    return render(request, "incidents/spread_answer.html", context)


class AnswerFormView(ServiceFormView):
    """A form about an answer, under what was asked."""

    template_name = "incidents/answer_spread.html"
    queryset = _ANSWERS
    context_object_name = "answer"

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"may_see_spread": rules.may(self.user, "view_spread")}


class AnswerSpreadView(AnswerFormView):
    form_class = AnswerSpreadForm
    service = services.answer_spread
    heading = "横展開への回答"
    submit_label = "回答"


class EnterSpreadAnswerView(AnswerFormView):
    form_class = EnterSpreadAnswerForm
    service = services.enter_spread_answer
    heading = "回答の入力"

    def get_next_url(self, result: Any) -> Any:
        return self.object.spread


class ReportFoundView(AnswerFormView):
    form_class = ReportIncidentForm
    form_takes = {"actor": "user"}
    service = services.report_found
    creates = True
    template_name = "incidents/report_found.html"
    heading = "見つかった事故の報告"
    submit_label = "報告"
    opens_result = True

    def page_context(self, form: Any) -> dict[str, Any]:
        return super().page_context(form) | {"first_hour": first_hour(self.user, self.today)}

    def perform(self, form: Any) -> Any:
        return self.call_service(on=self.today, **form.arguments())


class LinkFoundView(LinkIncidentView):
    queryset = _ANSWERS
    service = services.link_found
    incident_field = "found"
