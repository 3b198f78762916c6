"""はじめの画面 and what every page's date boxes ask."""

from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from common import fiscal_year
from common.fields import PartialDateFormField
from common.wareki import PartialDate, Precision, era_of, readings_without_era
from home import (
    access_changes,
    administration,
    assessment_waiting,
    audit_waiting,
    council_waiting,
    file_waiting,
    first_steps,
    in_force,
    incident_waiting,
    inspections,
    matter_waiting,
    migration_waiting,
    pending,
    referral_waiting,
    request_waiting,
    spread_waiting,
    survey_waiting,
    waiting,
)
from organization import rules
from organization.models import Role


def home(request: HttpRequest) -> HttpResponse:
    """はじめの画面: what waits for this person, by role (ux §1)."""
    user = request.user
    has_tasks, today = waiting.has_tasks(user), timezone.localdate()
    found = pending.actions(user)
    groups = [
        *incident_waiting.groups(user, today, found),
        *request_waiting.groups(user, today, found),
        *matter_waiting.groups(user, today, found),
        *referral_waiting.groups(user, today, found),
        *council_waiting.groups(user, today),
        *waiting.groups(user, today, found),
        *assessment_waiting.groups(user, today, found),
        *file_waiting.groups(user, today, found),
        *survey_waiting.groups(user, today, found),
        *spread_waiting.groups(user, today, found),
        *audit_waiting.groups(user, today, found),
        *inspections.groups(user, today, found),
        *migration_waiting.groups(user, today, found),
    ]
    lacks_meeting = Role.SECRETARIAT in user.roles_today and all(group.code != "meetings" for group in groups)
    request.waiting = waiting.by_list(groups)  # for the menu
    context = {
        "groups": [group for group in groups if not group.is_clock],
        "clocks": [group for group in groups if group.is_clock],
        # Only where nothing waits: a ward that works needs no guide, and no statement for it.
        "first_steps": 0 if groups else first_steps.left_for(user),
        "has_tasks": has_tasks,
        "administration": administration.figures(user, today),
        "access_changes": access_changes.pending(user),
        "lacks_meeting": lacks_meeting,
        "ending": in_force.ending(user, today) if has_tasks else None,
        "newest": [] if has_tasks else in_force.newest(user),
        "report_year": fiscal_year.of(today) - 1 if "issue_annual_report" in found else None,
        "is_secretariat": Role.SECRETARIAT in user.roles_today,
        "may_see_year": rules.may(user, "year_so_far"),
        "may_see_meeting": rules.may(user, "next_meeting") and not lacks_meeting,
        "may_search_changes": rules.may(user, "change_list"),
        "may_edit_organization": rules.may(user, "edit_organization"),
    }
    return render(request, "home/home.html", context)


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
