"""The dashboard (ホーム), and what every page fetches: the menu's counts and the reading of a date."""

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from common.fields import PartialDateFormField
from common.values.dates import Side
from home import administration, arrivals, dashboard, first_steps, newest, shortcuts
from organization import rules
from organization.models import Role
from web.menu_counts import remember
from web.tasks import Place, queries


def home(request: HttpRequest) -> HttpResponse:
    """ホーム: what waits for this person, and the ways to start, by role."""
    user = request.user
    has_tasks, today = bool(user.roles_today & {Role.CLERK, Role.HEAD, Role.OFFICE}), timezone.localdate()
    sources = queries.offered(user, today)
    found = queries.find(sources)
    groups = dashboard.groups(found, arrivals.note_visit(request, found) if sources else {})
    empty = [source for source in sources if source.when_empty and all(one.source is not source for one in found)]
    remember(request, queries.counts(found))
    context = {
        "buttons": shortcuts.buttons(user, today),
        "tiles": shortcuts.tiles(user),
        "groups": [group for group in groups if group.source.place is Place.TABLE],
        "to_do": dashboard.to_do(groups),
        "under_way": dashboard.under_way(groups),
        "clocks": [group for group in groups if group.source.place is Place.CLOCK],
        "watched": [group for group in groups if group.source.place is Place.FOLDED],
        "empty": empty,
        # Only where nothing waits but the first backup: a ward that works needs no guide, and no statement for it.
        "first_steps": 0 if any(group.code != "problems" for group in groups) else first_steps.left_for(user),
        "has_tasks": has_tasks,
        "administration": administration.figures(user, today),
        "newest": [] if has_tasks else newest.records(user, today),
        "may_see_year": rules.may(user, "year_so_far"),
        # Where no meeting is ahead, the secretariat has read that already.
        "may_see_meeting": rules.may(user, "next_meeting") and all(one.counted_in != "meeting_list" for one in empty),
        "may_search_changes": rules.may(user, "change_list"),
    }
    return render(request, "home/home.html", context)


@require_GET
def menu_counts(request: HttpRequest) -> HttpResponse:
    """The numbers of the menu, by list, for a page that has no recent ones (static/js/counts.js)."""
    sources = queries.offered(request.user, timezone.localdate())
    counts = queries.counts(queries.find(source for source in sources if source.counted_in))
    remember(request, counts)
    return JsonResponse(counts)


def date_echo(request: HttpRequest) -> HttpResponse:
    """日付の読み取り: what was understood of `?text=`, as a fragment beside the box; nothing for an empty box."""
    side = next((one for one in Side if one == request.GET.get("side")), Side.EITHER)
    return render(request, "ui/_date_echo.html", PartialDateFormField(side=side).echo(request.GET.get("text", "")))
