"""履歴の検証のページ: whether the trail is whole, what did not fit, and whether it still holds what a paper says."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.functional import cached_property
from django.utils.safestring import SafeString
from django.views.decorators.http import require_GET

from nerima_core.common.paging import ListPage
from nerima_core.common.templatetags.ui import chip
from nerima_core.common.views import htmx_redirect
from nerima_core.history.anchors import is_in_chain
from nerima_core.history.changes import Change
from nerima_core.history.fault_details import differences
from nerima_core.history.verification import Fault
from nerima_core.notices.presenting import job_row
from nerima_core.organization import rules
from nerima_core.web.columns import NUMBER, Column
from nerima_core.web.lists import ListView
from oversight.audits.forms.anchors import PrintedAnchorForm
from oversight.audits.models import TrailCheck
from oversight.audits.services import trail_checks as services
from oversight.audits.trail import registers

EXPLAINED = 20  # faults whose two sides are read for a page; the list names no more than these


def _result_cell(check: TrailCheck) -> SafeString:
    return chip(str(check), "err", "alert") if check.fault_count else chip(str(check), "ok", "check")


class TrailCheckListView(ListView):
    """The newest on top, with what it found, and the one that runs; a printed anchor is checked by its two figures."""

    template_name = "audits/trail_check_list.html"
    title = "履歴の検証"
    caption = "履歴の検証、新しい順"
    queryset = TrailCheck.objects.all()
    columns = [
        Column("検証した日時", "begun_at", link=True),
        Column("履歴の件数", "links", NUMBER),
        Column("範囲", lambda row: "すべて" if row.is_full else "前回以降"),
        Column("結果", str, html=_result_cell),
    ]
    exportable = False

    @cached_property
    def form(self) -> PrintedAnchorForm:
        return PrintedAnchorForm(self.request.GET if {"count", "head"} & set(self.request.GET) else None)

    def get_status(self) -> int:
        return 422 if self.form.errors else 200

    def page_context(self, page: ListPage) -> dict[str, Any]:
        last, job = TrailCheck.objects.last(), services.running()
        return {
            "last": last,
            "faults": shown_faults(last)[:EXPLAINED] if last else [],
            "job": job and job_row(job),
            "form": self.form,
            "is_in_chain": is_in_chain(**self.form.cleaned_data) if self.form.is_valid() else None,
        }


class CheckTrailView(TrailCheckListView):
    """いま検証する; whom a new sign-in leads here finds the list."""

    def post(self, request: HttpRequest) -> HttpResponse:
        services.ask_for_check(actor=self.user)
        return htmx_redirect(request, "trail_check_list")


@require_GET
def view_trailcheck(request: HttpRequest, pk: int) -> HttpResponse:
    """検証の結果: everything that was found, each with its row."""
    check = rules.find(TrailCheck.objects.all(), request.user, "view_trailcheck", pk=pk)
    return render(request, "audits/trail_check.html", {"check": check, "faults": shown_faults(check)})


def shown_faults(check: Any) -> list[tuple[Fault, list[Change]]]:
    """見つかったこと; of the first EXPLAINED also where the two sides differ, as they do now."""
    changes = [differences(fault) if at < EXPLAINED else [] for at, fault in enumerate(check.faults)]
    return list(zip(registers.with_table_labels(check.faults), changes, strict=True))
