"""一覧: proposals, and the records in force on a day."""

from datetime import date
from typing import Any
from urllib.parse import urlencode

from django.db.models import Count, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone

from common import exporting
from common.paging import page_of
from common.views import as_of
from common.wareki import format_date
from exchange.batch_pages import bar, print_selected
from exchange.states import by_number
from organization import rules
from records import exports, narrowing
from records.hits import PROPOSAL
from records.kinds import KINDS, RecordKind
from records.models import Proposal
from records.search import VERSIONS
from records.sheets.registration import BATCHES
from records.states import Status
from records.views.framing import list_frame, select_box
from search.queries import matches


def proposal_list(request: HttpRequest) -> HttpResponse:
    """案件の一覧, newest first, filtered by state and by words."""
    proposals = rules.permitted(Proposal.objects.all(), request.user, "view_proposal")
    chosen, words = request.GET.get("status", ""), request.GET.get("q", "").strip()
    if words:
        proposals = proposals.filter(matches(PROPOSAL, words, identity="pk", registered=Q(pk__in=[])))
    if chosen in Status.values:
        proposals = proposals.filter(status=chosen)
    rows = _with_counts(proposals.select_related("department__parent")).order_by("-pk")
    if exporting.asked(request):
        return exporting.answer(request, exports.proposal_list(rows.iterator(), timezone.localdate()), rows)
    page = page_of(request, rows, keyset=True)
    frame = list_frame("案件", page, caption="案件の一覧。新しい順。") | {
        "search": {"name": "q", "label": "件名、所管課、資料の文から探す", "value": words},
        "keep": [("status", chosen)] if chosen else [],
        "filters": [
            {"label": label, "url": _with_state("" if value == chosen else value, words), "pressed": value == chosen}
            for value, label in Status.choices
        ],
        "clear_url": "?" if chosen or words else "",
        **exporting.offer(request, exports.PROPOSALS),
    }
    counted = [(row, exports.numbers_of_sheets(row)) for row in page.rows]
    context = {"list": frame, "rows": counted, "may_create": rules.may(request.user, "create_proposal")}
    return render(request, "records/proposal_list.html", context)


def _with_state(state: str, words: str) -> str:
    return "?" + urlencode({name: value for name, value in (("status", state), ("q", words)) if value})


def _with_counts(proposals: QuerySet) -> QuerySet:
    """Each row with the number of its sheets by kind, without those taken out of the draft.

    Subqueries, so that the sheets of the rows on the page are counted, not those of all files.
    """
    return proposals.annotate(**{f"{kind.identity}_count": _number_of_sheets(kind.model) for kind in KINDS.values()})


def _number_of_sheets(model: Any) -> Coalesce:
    kept = model.objects.filter(proposal=OuterRef("pk")).exclude(status=Status.WITHDRAWN).order_by()
    return Coalesce(Subquery(kept.values("proposal").annotate(number=Count("pk")).values("number")), 0)


def record_list(request: HttpRequest, kind: RecordKind) -> HttpResponse:
    """電算結合・目的外利用・外部委託・外部提供の一覧: the records of a kind in force on a day, or over by then."""
    asked, state = as_of(request), request.GET.get("state", "")
    shown = narrowing.STATES.get(state, "")
    rows, narrowed = _found(kind, request.GET, asked.day)
    words = request.GET.get("q", "").strip()
    columns = exports.record_columns(kind, asked.day, with_state=bool(shown))
    if exporting.asked(request):
        return exporting.answer(request, exporting.of(kind.short, columns, rows.iterator(), asked.day), rows)
    page = page_of(request, rows, keyset=True)
    holder = request.GET.get("holder", "")
    day = format_date(asked.day, "long")
    caption = f"{kind.short}の一覧（{shown or narrowing.IN_FORCE}）、基準日 {day}、業務登録番号の順。"
    frame = list_frame(kind.short, page, caption=caption) | {
        "count": f"{shown or '有効'} {page.total:,}件",
        "search": {"name": "q", "label": f"{kind.short}の番号、名称、内容から探す", "value": words},
        "as_of": asked,
        "selects": [
            select_box("holder", "所管課", narrowing.departments(request.GET, asked.day), holder),
            select_box("state", "効力", narrowing.STATES.items(), state, everything=narrowing.IN_FORCE),
        ],
        "clear_url": "?" if words or holder or shown else "",
        "batch": bar(BATCHES[kind.code], reverse("print_records", args=[kind]), request.GET.urlencode(), page.total),
        **exporting.offer(request, columns),
        **narrowed,
    }
    listed = [(record, exports.standing(record, asked.day) if shown else None) for record in page.rows]
    return render(request, f"records/{kind.list_page}.html", {"list": frame, "page": page, "rows": listed})


def print_records(request: HttpRequest, kind: RecordKind) -> HttpResponse:
    """記録票のまとめた印刷: the address carries the list's filters; who comes here by a new sign-in finds the list."""
    if request.method != "POST":
        return record_list(request, kind)
    rows, _ = _found(kind, request.GET, as_of(request).day)
    return print_selected(request, BATCHES[kind.code], rows, list_page=kind.list_page)


def _found(kind: RecordKind, asked: QueryDict, day: date) -> tuple[QuerySet, dict[str, Any]]:
    """The rows that the address asks for, and what ui/list.html says of its conditions."""
    standing = narrowing.standing(kind, asked.get("state", ""), day)
    rows, narrowed = narrowing.narrowed(_listed(kind, standing), asked, day)
    if words := asked.get("q", "").strip():
        rows = rows.filter(VERSIONS[kind.code].matches(words))
    return rows, narrowed


def _listed(kind: RecordKind, records: QuerySet) -> QuerySet:
    """In the order of the numbers; the long texts of a sheet stay in the database."""
    rows = records.select_related("activity").order_by(by_number("activity__number"), "pk")
    return rows.defer("purpose", "responsible", *kind.long_texts, "activity__token")
