"""What users see beyond the fields: lists, tasks, public pages and yearly counts.

Each view is a function that returns its rows: {key: {column: value}}.
"""

import json
from functools import cache, partial

from django.contrib.auth.models import AnonymousUser
from django.db.models import QuerySet
from django.http import Http404
from django.test import RequestFactory
from django.urls import get_resolver, resolve, reverse
from lxml import html

from nerima_core.common import fiscal_year
from nerima_core.organization import rules
from nerima_core.web.lists import ListView
from nerima_core.web.tasks import queries
from nerima_privacy.public.registers import REGISTERS
from nerima_privacy.reports.facts import facts_of
from nerima_privacy.reports.holdings import holdings
from registry.activities.statistics import registration_status
from tests.web.test_every_column import routes, view_at

# They tell what happened, so they grow with the reverse too.
LOGS = {"change_list", "look_list", "trail_check_list", "job_list", "notice_list"}
PUBLIC_PAGES = ["public_front", "public_minutes_list", "public_report_list"]


@cache
def list_routes():
    """The lists whose URL names no row."""
    return [
        route.name
        for route in routes(get_resolver().url_patterns)
        if issubclass(view := getattr(route.callback, "view_class", object), ListView)
        if not route.pattern.converters and route.name not in LOGS
        if route.name.endswith("_list") or not hasattr(view, "post")
    ]


def views(people, today):
    """(name, reader, function) of each view; `people` by their names in the ward."""
    for route in list_routes():
        if user := next((one for one in people.values() if rules.may(one, route)), None):
            yield f"list {route}", user, partial(listed, route, user)
    for who, user in people.items():
        for source in queries.sources_offered_to(user, today):
            yield f"task {source.code} of {who}", user, partial(tasks, source)
    for page in PUBLIC_PAGES:
        yield f"public {page}", None, partial(public_page, page)
    for register in REGISTERS:
        yield f"public {register}", None, partial(public_register, register)
    for counts in (report_totals, movements, registrations):
        yield f"count {counts.__name__}", None, partial(counts, fiscal_year.of(today))


def listed(route, user):
    view = view_at(reverse(route), user)
    rows = view.with_details(view.listed)
    rows = list(view.present(list(rows) if isinstance(rows, QuerySet) else rows))
    columns = view.query.with_cells() if rows else []
    return {
        (type(row), getattr(row, "pk", place)): {column.label: column.text(row) for column in columns}
        for place, row in enumerate(rows)
    }


def tasks(source):
    return {
        (task.url, task.title): {"title": task.title, "detail": task.detail, "state": task.state[1], "day": task.day}
        for found in queries.find_own([type(source)(source.user, source.day, {}, **source.options)])
        for task in found.read(found.total)
    }


def _get(url):
    request = RequestFactory().get(url)
    request.user, request.resolver_match = AnonymousUser(), (match := resolve(url))
    return match.func(request, **match.kwargs)


def public_page(route):
    try:
        main = html.fromstring(_get(reverse(route)).content).find(".//main")
    except Http404:
        return {}
    return {text: {"text": text} for part in main.itertext() if (text := part.strip())}


def public_register(register):
    try:
        entries = json.loads(_get(reverse("public_register_json", args=[register])).content)["entries"]
    except Http404:
        return {}
    return dict(enumerate(entries))


def report_totals(year):
    return {one: dict(facts_of(one).provenance.counted) for one in (year - 1, year)}


def movements(year):
    return {
        held.register.code: {name: getattr(held, name) for name in ("standing", "new", "changed", "ended")}
        for held in holdings(year, fiscal_year.last_day(year))
        if held
    }


def registrations(year):
    total = registration_status(year).total
    return {year: {name: getattr(total, name) for name in ("end", "new", "changed", "abolished")}}
