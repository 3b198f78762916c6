"""横展開のページ, the office's side: what is asked about a case, who has answered, and the steps."""

from typing import Any

from django.db.models import Count, Q, QuerySet
from django.http import HttpRequest
from django.template.defaultfilters import linebreaksbr
from django.utils.functional import cached_property

from incidents.cases.views.answering import IncidentFormView
from incidents.models import Incident, Spread, SpreadReply, SpreadStatus
from incidents.spreading.forms import OpenSpreadForm
from incidents.spreading.services import spreading as services
from nerima_core.common.paging import ListPage
from nerima_core.organization import rules
from nerima_core.web.columns import NUMBER, Column, state_column
from nerima_core.web.filters import ChipFilter
from nerima_core.web.forms import MoveDueForm
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from nerima_core.web.service_views import ServiceFormView

_OPEN = "open"  # no reply yet
_STEPS = ["remind_spread", "close_spread", "move_spread_due", "reopen_spread"]


def spreads_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """横展開: the inquiries about the case with their counts, for those who may read them."""
    if not rules.may(request.user, "view_spread"):
        return {}
    return {"shows_spreads": True, "spreads": with_counts(incident.spreads.all())}


class SpreadListView(ListView):
    title = "横展開"
    caption = "横展開の照会の一覧。新しい照会の順。"
    queryset = Spread.objects.select_related("incident")
    ordering = ["-opened_on", "-pk"]
    only = ["title", "status", "opened_on", "due_on", "incident__title"]
    columns = [
        Column("件名", "title", link=True),
        Column("事故", "incident.title", link=link_to("view_incident", "incident_id")),
        Column("照会日", "opened_on", "num", export_label="照会した日"),
        Column("回答期限", "due_on", "num"),
        state_column(),
        Column("なし", lambda row: str(row.none_count), NUMBER, plain="none_count"),
        Column("あり", lambda row: str(row.found_count), NUMBER, plain="found_count"),
        Column("未回答", lambda row: str(row.open_count), NUMBER, plain="open_count"),
    ]
    filters = [ChipFilter("status", choices=[("", "すべて"), *SpreadStatus.choices])]
    clearable = False

    def get_queryset(self) -> QuerySet:
        return with_counts(super().get_queryset())


class OpenSpreadView(IncidentFormView):
    form_class = OpenSpreadForm
    form_takes = {"incident": "object", "user": "user"}
    service = services.open_spread
    creates = True
    heading = "横展開の照会"
    submit_label = "照会"


class ViewSpreadView(ListView):
    """横展開の照会: what was asked, how many answered what, and the open list first."""

    template_name = "incidents/spread.html"
    caption = "回答の一覧。未回答、あり、なしの順。"
    columns = [
        Column("照会先", "name", link=link_to("view_spreadanswer")),
        state_column("同様の事態"),
        Column("確認内容", "note", html=lambda row: linebreaksbr(row.note), export_label="確認したこと"),
        Column("回答日", "answered_on", "num", export_label="回答した日"),
        Column("見つかった事故", "found", link=lambda row: row.found and row.found.get_absolute_url()),
        Column("督促日", "reminded_on", "num", export_label="督促した日"),
    ]
    filters = [
        ChipFilter(
            "reply",
            choices=[("", "すべて"), (_OPEN, "未回答"), (SpreadReply.FOUND, "あり"), (SpreadReply.NONE, "なし")],
        )
    ]
    clearable = False

    @cached_property
    def spread(self) -> Spread:
        return _find(self.request, self.url_name, **self.kwargs)

    @property
    def title(self) -> str:
        return self.spread.title

    def get_export_title(self) -> str:
        return "横展開の回答"

    def get_queryset(self) -> QuerySet:
        return self.spread.answers.select_related("spread", "found").open_first()

    def filter_reply(self, rows: QuerySet, reply: str) -> QuerySet:
        return rows.filter(reply="" if reply == _OPEN else reply)

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return {
            "spread": self.spread,
            "may": rules.allowed(self.user, _STEPS, self.spread),
            "is_late": self.spread.status == SpreadStatus.OPEN and self.spread.due_on < self.today,
        }


def with_counts(rows: QuerySet) -> QuerySet:
    """Inquiries with how many of those asked answered なし and あり, and how many have not answered."""
    return rows.annotate(
        none_count=Count("answers", filter=Q(answers__reply=SpreadReply.NONE)),
        found_count=Count("answers", filter=Q(answers__reply=SpreadReply.FOUND)),
        open_count=Count("answers", filter=Q(answers__reply="")),
    )


def _find(request: HttpRequest, action: str, pk: int, spread: int) -> Spread:
    rows = with_counts(Spread.objects.select_related("incident"))
    return rules.find(rows, request.user, action, pk=spread, incident=pk)


class SpreadStepView(ServiceFormView):
    template_name = "web/step.html"

    def get_object(self) -> Spread:
        return _find(self.request, self.url_name, **self.kwargs)


class RemindSpreadView(SpreadStepView):
    service = services.remind_spread
    submit_label = "督促"
    explanation = (
        "未回答の課の担当と課長に、お知らせを送ります。同じ日に二度は送りません。"
        "学校や相手方には、別途督促してください。"
    )
    success_message = "{result}"


class CloseSpreadView(SpreadStepView):
    service = services.close_spread
    submit_label = "締切り"
    explanation = "締切り後は、回答を受け付けません。回答していない照会先は「未回答のまま締切」として残ります。"
    success_message = "締め切りました。"
    is_destructive = True


class MoveSpreadDueView(SpreadStepView):
    form_class = MoveDueForm
    service = services.move_spread_due
    submit_label = "回答期限を変更"
    explanation = "未回答の課に、新しい期限を通知します。理由は履歴に残り、お知らせには記載されません。"
    success_message = "回答期限を変更しました。"


class ReopenSpreadView(SpreadStepView):
    form_class = MoveDueForm
    service = services.reopen_spread
    submit_label = "締切りの取消し"
    explanation = "新しい期限まで、回答を受け付け、未回答の課に通知します。"
    success_message = "締切りを取り消しました。"
