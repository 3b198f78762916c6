"""Every column of every list sorts both ways, filters, and counts each row once."""

from urllib.parse import urlencode

import pytest
from django.apps import apps
from django.test import RequestFactory
from django.urls import URLPattern, get_resolver, resolve, reverse
from lxml import html

from nerima_core.administration.master_data.registry import all_masters
from nerima_core.organization import rules
from nerima_core.organization.models import Role, User
from nerima_core.web.facets.conditions import parameter_names_of
from nerima_core.web.facets.tallies import Tally
from nerima_core.web.lists import ListView
from nerima_core.web.unions import Union
from registry.records.sheets.kinds import OUTSOURCING
from tests.client import Client
from tests.wards import add_samples, standing_ward

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("_ward")]

# The lists of one row: its model, and the route's arguments.
OF_A_ROW = {
    "view_disposal": ("disposal.Disposal", lambda row: [row.pk]),
    "view_spread": ("incidents.Spread", lambda row: [row.incident_id, row.pk]),
    "supervision": ("records.OutsourcingVersion", lambda row: [OUTSOURCING, row.pk]),
    "view_partner": ("records.Partner", lambda row: [row.pk]),
    "view_survey": ("records.Survey", lambda row: [row.pk]),
    "survey_row_list": ("records.Survey", lambda row: [row.pk]),
}
ROLES = (Role.OFFICE, Role.AUDITOR, Role.ADMIN, Role.CLERK)
NOT_ASKED = {
    ("look_list", "目的"),  # encrypted
    ("dispatch_list", "文書番号"),  # encrypted for a 本人通知
    ("dispatch_list", "備考"),  # quotes those numbers
    ("master_rows", "操作"),  # links
    ("survey_list", "提供先・根拠別の人数"),  # a link to the list that has the figures
    ("flow_map", "件数・人数"),  # free text, which has no order
    ("view_partner", "件数・人数"),
    ("register_changes", "項目"),  # these three compare two versions, which the database cannot do
    ("register_changes", "変更前"),
    ("register_changes", "変更後"),
}
JUNK = ["x", "1", "-1", "9" * 30, "0001", "9999", "R99.99.99", "R4.4.1以降継続", "%", "'\"\\", "𠮷" * 300, "\0"]


@pytest.fixture(scope="module")
def _ward(django_db_setup, django_db_blocker):
    with standing_ward("nerima", django_db_blocker):
        yield


def routes(patterns):
    for one in patterns:
        yield from [one] if isinstance(one, URLPattern) else routes(one.url_patterns)


def lists():
    """The URL of each list, and somebody who may open it."""
    users = [User.objects.filter(assignments__role=role).earliest("pk") for role in ROLES]
    for route in routes(get_resolver().url_patterns):
        view = getattr(route.callback, "view_class", object)
        if not issubclass(view, ListView) or (hasattr(view, "post") and not route.name.endswith("_list")):
            continue
        arguments = [] if route.pattern.converters else [[]]
        if route.name == "master_rows":
            arguments = [[code] for code in all_masters()]
        elif route.name in OF_A_ROW:
            model, of = OF_A_ROW[route.name]
            arguments = [of(row) for row in apps.get_model(model).objects.order_by("pk")[:1]]
        user = next(one for one in users if rules.may(one, route.name))
        yield from ((reverse(route.name, args=args), user) for args in arguments)


def view_at(url, user):
    match, request = resolve(url), RequestFactory().get(url)
    request.user, request.resolver_match = user, match
    view = match.func.view_class(**match.func.view_initkwargs)
    view.setup(request, **match.kwargs)
    return view


def asking(query, params):
    """The same list under another query string."""
    other = type(query)(RequestFactory().get(f"/{params}").GET, query.columns, query.rows, query._view)
    assert other.errors == {}
    return other


def walk(query, name):
    facet, total, is_union = query.facet(name), query.count({}), isinstance(query.rows, Union)
    if is_union:
        values = {key: value for key, (value,) in query._cells([name], None).items()}
    elif facet.expression is None:
        values = query._computed_values(name)
    else:
        values = dict(query.rows.values_list("pk", facet.expression))
    places = {} if query._is_stored or is_union else {id(row): place for place, row in enumerate(query.rows)}
    orders = []
    for sort in (name, f"-{name}"):
        rows = asking(query, f"?{urlencode({'sort': sort})}").result()
        if is_union:
            keys = map(query._key_of, rows)
        else:
            keys = rows.values_list("pk", flat=True) if query._is_stored else [places[id(row)] for row in rows]
        found = [values[key] for key in keys]
        filled = [one for one in found if one not in (None, "")]
        assert (len(found), found[: len(filled)]) == (total, filled)
        orders.append(filled)
    assert orders[0] == orders[1][::-1]
    *groups, whole = [figure for _, (figure,) in Tally(query, name, None).rows]
    assert whole.count == total
    assert facet.column.is_multiple or sum(group.count for group in groups) == total
    linked = [group for group in groups if group.url]
    for group in linked[:1] + linked[1:][-1:]:
        assert asking(query, group.url).count() == group.count


def walk_all(*, with_empty):
    walked = 0
    for url, user in lists():
        view = view_at(url, user)
        if not view.get_columns():
            continue
        query = view.query
        left_out = {(view.url_name, one.label) for one in query.columns if one.name not in query.offered}
        assert left_out <= NOT_ASKED
        assert len({one.name for one in query.columns}) == len(query.columns), url
        for name in query.offered if with_empty or query.count({}) else ():
            print(url, name)
            walk(query, name)
            walked += bool(query.count({}))
    return walked


@pytest.mark.sweep
@pytest.mark.postgresql_sweep
def test_each_column_sorts_filters_and_adds_up():
    assert walk_all(with_empty=True) > 150


@pytest.mark.sweep
def test_so_it_does_with_the_samples_and_no_query_breaks_a_page():
    add_samples()
    assert walk_all(with_empty=False) > 300
    for url, user in lists():
        view, client = view_at(url, user), Client()
        client.force_login(user)
        names = [column.name for column in view.query.columns] if view.get_columns() else []
        page = html.fromstring(client.get(url, {"pick": "all", "columns": names}).text)
        assert client.get(url, {"tally": names[-1:], "across": names[:1]}).status_code == 200, url
        asked = [name for name in names if (resolve(url).url_name, name) not in NOT_ASKED]
        assert len(page.xpath("//form[@id='picker']//legend")) >= len(asked) - 1, url
        if view.exportable:
            sorted_rows = client.get(url, {"format": "json", "columns": names, "sort": names[-1]}).json()
            assert (sorted_rows["columns"], sorted_rows["count"]) == (names, view.query.count({})), url
        for name in names:  # paging nests the expression in a further query
            assert client.get(url, {"sort": name, parameter_names_of(name)[-1]: "0"}).status_code == 200, (url, name)
        for at, junk in enumerate(JUNK if names and view.url_name != "master_rows" else ()):
            keys = [parameter_names_of(name)[(at + place) % 5] for place, name in enumerate(names)]
            keys += [one.name for one in view.filters if one.name != "q"]
            params = dict.fromkeys([*keys, "sort", "tally", "across", "unknown", "page", f"f.{junk}"], junk) | {
                "export": "xlsx"
            }
            query = urlencode(params if len(junk) < 100 else dict.fromkeys(keys[:2], junk))
            assert client.get(f"{url}?{query}").status_code in (200, 400), (url, junk)
