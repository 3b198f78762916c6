"""見る人: browsers of the run, one for each person, and one that knows only Django's own middleware."""

import json
from collections.abc import Callable
from functools import partial
from typing import Any

from django.http import HttpResponse
from django.test import Client, override_settings

from nerima_core.history import page_tokens
from nerima_core.organization.models import User
from nerima_privacy.bench.peers import MIDDLEWARE

_END_OF_TRAIL = 2**31 - 1  # a form counts as opened just now, without a query that would be measured


class UnexpectedAnswer(RuntimeError):
    """A page did not answer as it does for a person; then its time means nothing."""


class Visitor:
    """A person signed in. Every answer is checked, so that no error page is ever measured."""

    def __init__(self, user: User, *, middleware: list[str] | None = None) -> None:
        self.client = Client()
        self.client.force_login(user)
        self.user = user
        if middleware is not None:
            # Read once, by the handler's first load; the other visitors keep the application's own.
            with override_settings(MIDDLEWARE=middleware):
                self.client.handler.load_middleware()

    def get(self, url: str) -> HttpResponse:
        """The page, 200."""
        return _expect(self.client.get(url, secure=True), 200)

    def require_rows(self, url: str) -> None:
        """A filtered list that finds nothing is quick for another reason; an unknown filter gives 400."""
        if not json.loads(self.get(f"{url}&format=json").content)["rows"]:
            raise UnexpectedAnswer(f"{url}: nothing is found")

    def getter(self, url: str) -> Callable[[], HttpResponse]:
        """`get` as a call to measure."""
        return partial(self.get, url)

    def post(self, url: str, data: dict[str, Any], *, status: int = 200, step: str = "") -> HttpResponse:
        """What the server answers to a form; `status` 303 or 302 after a save. `step`: as `page_versions.step_path`."""
        opening = page_tokens.new_page_view(_END_OF_TRAIL)._replace(step=step)
        token = page_tokens.sign(opening, self.user.pk)
        return _expect(self.client.post(url, {page_tokens.FIELD: token} | data, secure=True), status)


def of_django(user: User) -> Visitor:
    """The visitor of the pages in bench.peers."""
    return Visitor(user, middleware=MIDDLEWARE)


def _expect(response: HttpResponse, status: int) -> HttpResponse:
    if response.status_code != status:
        raise UnexpectedAnswer(f"{response.request['PATH_INFO']}: {response.status_code}, expected {status}")
    return response
