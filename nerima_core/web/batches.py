"""まとめた印刷のページ: what was chosen in a list becomes one PDF, or a job."""

from typing import Any

from django.contrib import messages
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseNotAllowed
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.limits import has_overlong_text
from nerima_core.common.paging import ListPage
from nerima_core.common.progress import OutOfTime
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect, query_string_with, requested_date
from nerima_core.exchange import batches
from nerima_core.exchange.batches import AT_ONCE, GETA, LEAVE, Batch
from nerima_core.exchange.slow_requests import time_limit
from nerima_core.web.lists import ListView

# The fields that choose rows: those of a staff list, and those of the admin.
_CHOICE = ("all", "page", "shown", "row", "action", "select_across", "_selected_action")


class BatchListView(ListView):
    """A list whose rows can be chosen and printed together.

    A second route of the same view, `get_print_url`, takes the POST; its query string carries the list's filters.
    """

    batch: Batch
    list_route = ""
    print_route = ""
    is_importable = True

    def get_print_url(self) -> str:
        """Without a query string."""
        return reverse(self.print_route)

    def get_frame(self, page: ListPage) -> dict[str, Any]:
        """With the bar that prints the chosen rows."""
        url = f"{self.get_print_url()}{query_string_with(self.request.GET)}".removesuffix("?")
        return super().get_frame(page) | {"batch": {"url": url, "total": page.total}}

    def post(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        """Only the route whose permission is to print."""
        if self.url_name != self.print_route:
            return HttpResponseNotAllowed(["GET"])
        back = f"{reverse(self.list_route)}?{request.GET.urlencode()}"
        return print_rows(request, self.batch, _chosen(request, self.listed), back=back)


def print_rows(request: HttpRequest, batch: Batch, pks: list[int], *, back: str) -> HttpResponse:
    """The PDF of these rows, its job, or a question whose form repeats the request."""
    if not pks:
        messages.warning(request, "印刷する票を選択してください。")
        return htmx_redirect(request, back)
    missing = request.POST.get("missing", "")
    if len(pks) > AT_ONCE:
        return print_as_job(request, batch, pks, back=back)
    today, day = timezone.localdate(), requested_date(request).day
    found = {row.pk: row for row in batch.rows(request.user, pks)}
    if any(map(has_overlong_text, found.values())):
        return print_as_job(request, batch, pks, back=back)
    prepared = batches.prepare(batch, [found[pk] for pk in pks if pk in found], today=today, as_of=day)
    problems = [one for one in prepared if one.problem]
    absent = len(pks) - len(found)
    if (problems or absent) and missing not in {GETA, LEAVE}:
        return _ask(request, batch, pks, back, {"problems": problems, "absent": absent}, status=422)
    try:
        with time_limit(request):
            pdf = batches.print_at_once(batch, prepared, missing=missing or GETA, today=today)
    except OutOfTime:
        job = batches.start(batch, pks, missing=missing or GETA, owner=request.user, today=today, as_of=day)
        return htmx_redirect(request, "view_job", pk=job.pk)
    response = HttpResponse(pdf, content_type="application/pdf")
    response.headers["Content-Disposition"] = f'inline; filename="{batch.sheet}-{len(found)}.pdf"'
    return response


def print_as_job(request: HttpRequest, batch: Batch, pks: list[int], *, back: str) -> HttpResponse:
    """For many sheets, or a very long one: ask first, then begin the job."""
    missing = request.POST.get("missing", "")
    if missing not in {GETA, LEAVE}:
        return _ask(request, batch, pks, back, {"problems": [], "absent": 0, "in_background": True}, status=200)
    today, day = timezone.localdate(), requested_date(request).day
    job = batches.start(batch, pks, missing=missing, owner=request.user, today=today, as_of=day)
    return htmx_redirect(request, "view_job", pk=job.pk)


def _ask(
    request: HttpRequest, batch: Batch, pks: list[int], back: str, more: dict[str, Any], *, status: int
) -> HttpResponse:
    """What to do with characters without a shape; the choice of rows goes along as it was made."""
    posted = request.POST
    keep = [(name, value) for name in _CHOICE for value in posted.getlist(name)]
    context = {"batch": batch, "count": len(pks), "in_background": False, "keep": keep, "back": back}
    return render(request, "exchange/batch.html", context | more, status=status)


def _chosen(request: HttpRequest, rows: QuerySet) -> list[int]:
    """The numbers of the chosen rows: all of the filter, all shown, or the ticked ones; in the list's order."""
    posted = request.POST
    if posted.get("all") != "1":
        names = ("row", "shown") if posted.get("page") == "1" else ("row",)
        ticked = {parse_pk(text) for name in names for text in posted.getlist(name)} - {None}
        rows = rows.filter(pk__in=ticked)
    return list(rows.values_list("pk", flat=True))
