"""横展開のページ, the office's side: what is asked about a case, who has answered, and the steps."""

from functools import partial
from typing import Any

from django.db.models import Count, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from common import exporting
from common.exporting import Column
from common.paging import page_of
from common.templatetags.wording import wareki_dense
from incidents.forms.spreading import OpenSpreadForm
from incidents.models import Incident, Spread, SpreadReply, SpreadStatus
from incidents.services import spreading as services
from incidents.views.answering import answer_service, find_incident
from organization import rules
from records.views.campaigns import CampaignStep, step_view
from records.views.framing import list_frame
from web.forms import MoveDueForm

ANSWERS = [
    Column("照会先", lambda row: row.name),
    Column("同様の事態", lambda row: row.shown_state.label),
    Column("確認したこと", lambda row: row.note),
    Column("回答した日", lambda row: wareki_dense(row.answered_on)),
    Column("見つかった事故", lambda row: row.found.title if row.found else ""),
    Column("督促した日", lambda row: wareki_dense(row.reminded_on)),
]
SPREADS = [
    Column("件名", str),
    Column("事故", lambda row: row.incident.title),
    Column("照会した日", lambda row: wareki_dense(row.opened_on)),
    Column("回答期限", lambda row: wareki_dense(row.due_on)),
    Column("状態", lambda row: row.shown_state.label),
    Column("なし", lambda row: str(row.none_count)),
    Column("あり", lambda row: str(row.found_count)),
    Column("未回答", lambda row: str(row.open_count)),
]
_REPLIES = {"open": "", **{reply: reply for reply in SpreadReply.values}}
_REPLY_CHOICES = [("open", "未回答"), (SpreadReply.FOUND, "あり"), (SpreadReply.NONE, "なし")]


def spreads_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """横展開: the inquiries about the case with their counts, for those who may read them."""
    if not rules.may(request.user, "view_spread"):
        return {}
    return {"shows_spreads": True, "spreads": with_counts(incident.spreads.all())}


@require_GET
def spread_list(request: HttpRequest) -> HttpResponse:
    """横展開の一覧, the newest first."""
    status = request.GET.get("status", "")
    rows = rules.permitted(Spread.objects.all(), request.user, "view_spread")
    if status in SpreadStatus.values:
        rows = rows.filter(status=status)
    rows = with_counts(rows).select_related("incident").order_by("-opened_on", "-pk")
    if exporting.asked(request):
        today = timezone.localdate()
        return exporting.answer(request, exporting.of("横展開", SPREADS, rows.iterator(), today), rows)
    page = page_of(request, rows)
    listed = list_frame("横展開", page, caption="横展開の照会の一覧。新しい照会の順。") | {
        "filters": _chips("status", status, SpreadStatus.choices),
        **exporting.offer(request, SPREADS),
    }
    return render(request, "incidents/spread_list.html", {"list": listed, "page": page, "columns": SPREADS})


def open_spread(request: HttpRequest, pk: int) -> HttpResponse:
    """横展開の照会."""
    incident = find_incident(request, "open_spread", pk)
    form = OpenSpreadForm(request.POST or None, incident=incident)
    service = partial(services.open_spread, incident, on=timezone.localdate())
    return answer_service(request, form, "横展開の照会", "照会する", service, incident)


@require_GET
def view_spread(request: HttpRequest, pk: int, spread: int) -> HttpResponse:
    """横展開の照会: what was asked, how many answered what, and the open list first."""
    inquiry = _find(request, "view_spread", pk, spread)
    asked = request.GET.get("reply", "")
    rows = inquiry.answers.select_related("spread", "found").open_first()
    if asked in _REPLIES:
        rows = rows.filter(reply=_REPLIES[asked])
    if exporting.asked(request):
        today = timezone.localdate()
        return exporting.answer(request, exporting.of("横展開の回答", ANSWERS, rows.iterator(), today), rows)
    page = page_of(request, rows)
    listed = list_frame(inquiry.title, page, caption="回答の一覧。未回答、あり、なしの順。") | {
        "filters": _chips("reply", asked, _REPLY_CHOICES),
        **exporting.offer(request, ANSWERS),
    }
    steps = [step.action for step in STEPS]
    context = {
        "list": listed,
        "page": page,
        "columns": ANSWERS,
        "spread": inquiry,
        "may": rules.allowed(request.user, steps, inquiry),
        "is_late": inquiry.status == SpreadStatus.OPEN and inquiry.due_on < timezone.localdate(),
    }
    return render(request, "incidents/spread.html", context)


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


def _chips(name: str, asked: str, choices: list[tuple[str, str]]) -> list[dict[str, Any]]:
    return [
        {"label": label, "url": f"?{name}={value}" if value else "?", "pressed": value == asked}
        for value, label in [("", "すべて"), *choices]
    ]


STEPS = [
    CampaignStep(
        "remind_spread", services.remind_spread, "督促する",
        "まだ回答していない課の担当と課長に、お知らせを送ります。同じ日に二度は送りません。学校や相手方には、画面の外で督促してください。",
        "{result}",
    ),
    CampaignStep(
        "close_spread", services.close_spread, "締め切る",
        "締め切ったあとは、回答を受け付けません。回答していない照会先は「未回答のまま締切」として残ります。",
        "締め切りました。", refuses=True,
    ),
    CampaignStep(
        "move_spread_due", services.move_spread_due, "回答期限を変える",
        "まだ回答していない課に、新しい期限を知らせます。理由は記録に残り、お知らせには書かれません。",
        "回答期限を変えました。", form=MoveDueForm,
    ),
    CampaignStep(
        "reopen_spread", services.reopen_spread, "締切りを取り消す",
        "新しい期限まで、回答できるようになり、まだ回答していない課に知らせます。",
        "締切りを取り消しました。", form=MoveDueForm,
    ),
]  # fmt: skip
remind_spread, close_spread, move_spread_due, reopen_spread = (step_view(step, _find) for step in STEPS)
