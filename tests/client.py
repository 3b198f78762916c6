"""The tests' one client. It sends a form as a page serves it: with its page token."""

import re
from collections.abc import Mapping
from contextlib import contextmanager
from html import unescape
from types import SimpleNamespace
from urllib.parse import parse_qs, urljoin, urlsplit

from django import test
from django.conf import settings
from django.contrib.auth import SESSION_KEY
from django.db import connection
from django.db.models import Max
from django.urls import Resolver404

from nerima_core.history import page_tokens
from nerima_core.history.links import Link
from nerima_core.organization.permissions import PUBLIC_PAGES
from nerima_core.organization.permissions.version_checked_actions import VERSION_CHECKED_PARTS
from nerima_core.web.routes import Route

_POST_FORM = re.compile(r'<form\b([^>]*\bmethod="post"[^>]*)>(.*?)</form>', re.DOTALL)
# A form that is offered to be sent once more has its fields in hidden text areas.
_TOKEN = re.compile(f'name="{page_tokens.FIELD}" (?:value="|hidden>\n)([^"<]*)')
_ACTION = re.compile(r'\saction="([^"]*)"')


class Client(test.Client):
    """A token that a POST does not name is added, as of a page that was opened just now.

    That could hide a page which forgets one, so each form that the client is served must carry its token.
    """

    def post(self, path, data=None, *args, **kwargs):
        if data is None or isinstance(data, Mapping):
            data = {} if data is None else data.copy()
            for name, token in self.tokens_for(str(path)).items():
                data.setdefault(name, token)
        return super().post(path, data, *args, **kwargs)

    def post_as_given(self, path, data):
        """For a form that was read from its page, or that is to lack a token."""
        return super().post(path, data)

    def tokens_for(self, url):
        """The tokens of a form that posts to `url`; none where nobody is signed in."""
        if settings.SESSION_COOKIE_NAME not in self.cookies:
            return {}
        with _uncounted():
            user_id = self.session.get(SESSION_KEY)
            position = Link.objects.aggregate(last=Max("sequence", default=0))["last"]
        if user_id is None:
            return {}
        route = _route(_step_url(url))
        opening = page_tokens.new_page_view(position)._replace(
            step=route.path if route and route.name in VERSION_CHECKED_PARTS else ""
        )
        return {page_tokens.FIELD: page_tokens.sign(opening, user_id)}

    def request(self, **request):
        response = super().request(**request)
        if not response.streaming and response.get("Content-Type", "").startswith("text/html"):
            _require_tokens(response)
        return response


@contextmanager
def _uncounted():
    """The client's own queries are not the page's, whose number a test may assert."""
    was_counting, wrappers = connection.force_debug_cursor, connection.execute_wrappers
    connection.force_debug_cursor, connection.execute_wrappers = False, []
    try:
        yield
    finally:
        connection.force_debug_cursor, connection.execute_wrappers = was_counting, wrappers


def _step_url(url):
    """A desk names its step in the query."""
    step = parse_qs(urlsplit(url).query).get("step", [""])[0]
    return step.split()[0] if step.startswith("/") else url


def _route(url):
    try:
        return Route.of(url)
    except Resolver404:
        return None


def _require_tokens(response):
    page = response.wsgi_request.get_full_path()
    for attributes, fields in _POST_FORM.findall(response.text):
        action = _ACTION.search(attributes)
        url = urljoin(page, unescape(action[1])) if action else page
        route = _route(url)
        if route is None or route.name in PUBLIC_PAGES:
            continue
        token = _TOKEN.search(fields)
        assert token, f"{page} serves a form for {url} without its token"
        if route.name in VERSION_CHECKED_PARTS:
            sent = SimpleNamespace(user=response.wsgi_request.user, POST={page_tokens.FIELD: token[1]})
            assert page_tokens.submitted_page_view(sent).step == route.path, f"{page} has no token for {url}"


def token_in(response):
    """The token of the last form that `response` serves."""
    return {page_tokens.FIELD: _TOKEN.findall(response.text)[-1]}
