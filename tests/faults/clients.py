"""People who save while something fails: each write by the page that they use, and what the server said to it."""

import http.client
from typing import NamedTuple
from urllib.parse import urlencode

from django.conf import settings
from django.urls import reverse

from tests.client import token_in

CSRF = "c" * 32


class Answer(NamedTuple):
    """What came back; status 0 where nothing did."""

    status: int
    text: str


NONE = Answer(0, "")


def ask(port: int, session: str, address: str, form: dict | None = None) -> Answer:
    """A page, or with `form` a step, by the browser of who has this session."""
    headers = {
        "Cookie": f"{settings.SESSION_COOKIE_NAME}={session}; {settings.CSRF_COOKIE_NAME}={CSRF}",
        "Content-Type": "application/x-www-form-urlencoded",
    }
    sent = urlencode(form | {"csrfmiddlewaretoken": CSRF}) if form else None
    server = http.client.HTTPConnection("127.0.0.1", port, timeout=20)
    try:
        server.request("POST" if form else "GET", str(address), sent, headers)
        answer = server.getresponse()
        return Answer(answer.status, answer.read().decode())
    except OSError, http.client.HTTPException:
        return NONE
    finally:
        server.close()


def save(port: int, session: str, name: str) -> Answer:
    """One 相手方 of this name; 303 says that it is saved."""
    url = reverse("create_partner")
    page = ask(port, session, url)
    return ask(port, session, url, {"name": name, "lock": 0} | token_in(page)) if page.status == 200 else page
