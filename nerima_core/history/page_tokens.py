"""The token that every POST form of a staff page carries: which page it is, and how far the trail was when it opened.

`{% csrf_token %}` adds it (web.templatetags.tokens), so no form has to ask for it. It costs no query, because the
trail's position is read with the user (nerima_core/notices/auth.py). A signed-in POST without it is refused
(nerima_core/web/second_presses.py).
"""

import re
from secrets import token_hex
from typing import NamedTuple

from django.http import HttpRequest

from nerima_core.history.writing import current_request_id

FIELD = "page_token"  # static/js/buffer.js expects a field that ends in "token" to differ each time
_TOKEN = re.compile(r"([0-9]{1,18})\.([0-9a-f]{0,32})\.[0-9a-f]{16}")


class Opening(NamedTuple):
    """The last link of the trail when a form was opened, and the request that served it."""

    position: int
    request_id: str


def sent_opening(request: HttpRequest) -> Opening | None:
    found = _TOKEN.fullmatch(request.POST.get(FIELD, ""))
    return Opening(int(found[1]), found[2]) if found else None


def issue(request: HttpRequest) -> str:
    """Return the token of the page being rendered; empty where nobody is signed in."""
    if FIELD not in vars(request):
        renew(request)
    return str(vars(request)[FIELD])


def renew(request: HttpRequest) -> None:
    """Make the response count as newly opened, because it shows what was saved meanwhile."""
    position = getattr(getattr(request, "user", None), "trail_position", "")
    if position == "":
        vars(request)[FIELD] = ""
    else:
        keep(request, Opening(int(position or 0), current_request_id()))


def keep(request: HttpRequest, opening: Opening) -> None:
    """Make the response count as opened then. A form that comes back with errors still holds that moment's values."""
    vars(request)[FIELD] = new_token(opening)


def new_token(opening: Opening) -> str:
    return f"{opening.position}.{opening.request_id}.{token_hex(8)}"
