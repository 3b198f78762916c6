"""The dashboard (ホーム), and what every page fetches: the menu's counts and the reading of a date."""

from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from common.fields import PartialDateFormField
from common.wareki import PartialDate, Precision, era_of, readings_without_era
from home import administration, first_steps, in_force, pending, shortcuts, tasks, waiting
from organization import rules
from organization.models import Role


def home(request: HttpRequest) -> HttpResponse:
    """ホーム: what waits for this person, and the ways to start, by role."""
    user = request.user
    has_tasks, today = waiting.has_tasks(user), timezone.localdate()
    found = pending.actions(user)
    groups, ending = tasks.groups(user, today, found), in_force.ending(user, today)
    answers_endings = tasks.answers_endings(user)
    to_do = [*filter(tasks.is_task, groups), *([ending] if ending and answers_endings else [])]
    lacks_meeting = Role.SECRETARIAT in user.roles_today and all(group.code != "meetings" for group in groups)
    request.waiting = tasks.by_list(to_do)  # for the menu
    context = {
        "buttons": shortcuts.buttons(user, today, found),
        "tiles": shortcuts.tiles(user),
        "groups": [group for group in groups if not group.is_clock],
        "to_do": tasks.table([tasks.pressing(group) if group.is_clock else group for group in to_do], room=7),
        "under_way": tasks.table([group for group in groups if not tasks.is_task(group)], room=4),
        "clocks": [group for group in groups if group.is_clock],
        # Only where nothing waits: a ward that works needs no guide, and no statement for it.
        "first_steps": 0 if groups else first_steps.left_for(user),
        "has_tasks": has_tasks,
        "administration": administration.figures(user, today),
        "lacks_meeting": lacks_meeting,
        "ending": ending,
        "watches_endings": not answers_endings,
        "newest": [] if has_tasks else in_force.newest(user, today),
        "may_see_year": rules.may(user, "year_so_far"),
        "may_see_meeting": rules.may(user, "next_meeting") and not lacks_meeting,
        "may_search_changes": rules.may(user, "change_list"),
    }
    return render(request, "home/home.html", context)


@require_GET
def menu_counts(request: HttpRequest) -> HttpResponse:
    """The numbers of the menu, by list, for every page but the dashboard (static/js/counts.js)."""
    return JsonResponse(tasks.counts(request.user, timezone.localdate()))


def date_echo(request: HttpRequest) -> HttpResponse:
    """日付の読み取り: what was understood of `?text=`, as a fragment beside the box; nothing for an empty box."""
    try:
        understood: PartialDate = PartialDateFormField(required=False).clean(request.GET.get("text", ""))
    except ValidationError as refusal:
        context = {"error": " ".join(refusal.messages)}
    else:
        # A whole day goes without saying; only what is less than a day is named.
        named = understood and understood.precision != Precision.DAY
        context = {
            "understood": understood.display(),
            "precision": understood.precision.label if named else "",
            "era": _era_taken(understood),
        }
    return render(request, "ui/_date_echo.html", context)


def _era_taken(understood: PartialDate) -> str:
    """The era that was understood where none was typed; empty where one was, and where no other is possible."""
    others = readings_without_era(understood.text)
    return era_of(understood.start).name if understood.start and len(others) > 1 else ""
