"""The home (ホーム), and what every page fetches: the menu's count and the reading of a date."""

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_GET, require_POST

from nerima_core.common.fields import PartialDateFormField
from nerima_core.common.values.dates import DateDirection
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.menu_counts import remember
from nerima_privacy.home import services, shortcuts
from nerima_privacy.home.first_run.services import ACTION, is_setup_done
from nerima_privacy.home.first_run.setup_checklist import setup_checklist_for
from nerima_privacy.home.inbox import find_summary_row, inbox_of, tasks_by_department
from nerima_privacy.home.panels import panels_of
from nerima_privacy.home.worklist.grouping import ROWS
from nerima_privacy.home.worklist.week import collapsible_sections, sections

LONG = 500  # rows after さらに表示


def home(request: SignedInRequest) -> HttpResponse:
    """ホーム: what this person must do, and the ways to start. `?source=` lists the tasks of one kind."""
    user, today, is_long = request.user, timezone.localdate(), "more" in request.GET
    room = LONG if is_long else ROWS
    if code := request.GET.get("source"):
        folded = None
        if key := request.GET.get("row"):
            folded = find_summary_row(inbox_of(user, today, room), code, key)
        groups = tasks_by_department(user, today, code, request.GET.get("department", ""), folded)
        return render(request, "home/tasks.html", {"groups": groups, "total": sum(len(rows) for _, rows in groups)})
    trail: dict[int, object] = {}
    inbox = inbox_of(user, today, room, trail)
    current = inbox.own.current
    remember(request, current.total, current.urls)
    # A ward that works needs no guide, and no query for it. A new one has only its first backup waiting.
    is_at_work = inbox.awaited.rows or any(not row.source.is_live for row in inbox.own.rows)
    panels = panels_of(user, today, trail)
    is_clerk = shortcuts.is_department_clerk(user)
    outset = setup_checklist_for(user, today, trail)
    context = {
        "purpose": shortcuts.purpose(),
        "inbox": inbox,
        "sections": sections(current.rows, today),
        "folds": collapsible_sections(inbox.own),
        "panels": panels,
        "outset": outset,
        "has_lead": outset is not None or is_clerk or panels.leads_with_meeting or panels.searches_history,
        "more_url": "" if is_long else "?more=1",
        "buttons": shortcuts.buttons(user, is_setting_up=outset is not None),
        "starts_first": is_clerk,
        "starts": shortcuts.filing_shortcuts(user),
        "lookups": shortcuts.register_shortcuts(user),
        "first_steps": not is_at_work and rules.may(user, ACTION) and not is_setup_done(),
    }
    return render(request, "home/home.html", context)


@require_POST
def dismiss_welcome(request: SignedInRequest) -> HttpResponse:
    services.dismiss_welcome(actor=request.user)
    return redirect("home")


@require_GET
def menu_counts(request: SignedInRequest) -> HttpResponse:
    """The menu's count, for a page that has no recent one (static/js/counts.js)."""
    inbox = inbox_of(request.user, timezone.localdate())
    remember(request, inbox.own.current.total, inbox.own.current.urls)
    return JsonResponse(inbox.counts())


def date_echo(request: HttpRequest) -> HttpResponse:
    """日付の読み取り: what was understood of `?text=`, as a fragment beside the box; nothing for an empty box."""
    side = next((one for one in DateDirection if one == request.GET.get("side")), DateDirection.EITHER)
    return render(request, "ui/_date_echo.html", PartialDateFormField(side=side).echo(request.GET.get("text", "")))
