"""The token that every POST form of a staff page carries: which page it is, and how far the trail was when it opened.

`{% csrf_token %}` adds it (web/templatetags/tokens.py), so no form has to ask for it. It costs no query, because the
trail's position is read with the user (notices/auth.py). A signed-in POST without it is refused
(web/double_submit.py). It is signed for its user, and for the step that shows what has changed since: an invented or
borrowed position would reveal earlier texts that they never had before them.
"""

from secrets import token_hex
from typing import NamedTuple

from django.core.signing import BadSignature, Signer
from django.http import HttpRequest

from nerima_core.history.write_context import current_request_id

FIELD = "page_token"  # static/js/buffer.js expects a field that ends in "token" to differ each time


class Opening(NamedTuple):
    """One showing of a page. A form that comes back with errors is still the same one."""

    position: int  # of the trail's last link
    nonce: str
    request_id: str = ""  # of the request that served it
    asked_about: str = ""  # the row beside which the user was told that the button would create another
    step: str = ""  # the path of the one step that it may take on what the page showed (web/page_versions.py)


def new_opening(position: int) -> Opening:
    return Opening(position, token_hex(8), current_request_id())


def sign(opening: Opening, user_id: object) -> str:
    return _signer(user_id).sign_object(opening)


def _signer(user_id: object) -> Signer:
    return Signer(salt=f"{FIELD}:{user_id}")


def sent_opening(request: HttpRequest) -> Opening | None:
    try:
        return Opening(*_signer(request.user.pk).unsign_object(request.POST.get(FIELD, "")))
    except BadSignature:
        return None


def issue(request: HttpRequest, step: str = "") -> str:
    """Return the token of the page being rendered; empty where nobody is signed in.

    That for a `step` has the present position also on a page with errors, which shows the rows as they are now.
    """
    if not hasattr(getattr(request, "user", None), "trail_position"):
        return ""
    opening = _opening_of(request)
    return sign(opening._replace(position=_position(request), step=step) if step else opening, request.user.pk)


def keep(request: HttpRequest, opening: Opening) -> None:
    """Make the response count as opened then. A form that comes back with errors still holds that moment's values."""
    vars(request)[FIELD] = opening


def renew(request: HttpRequest) -> None:
    """Make the response count as opened now, because it shows what was saved meanwhile."""
    keep(request, _opening_of(request)._replace(position=_position(request), request_id=current_request_id()))


def _opening_of(request: HttpRequest) -> Opening:
    if FIELD not in vars(request):
        keep(request, new_opening(_position(request)))
    opening: Opening = vars(request)[FIELD]
    return opening


def _position(request: HttpRequest) -> int:
    return getattr(request.user, "trail_position", None) or 0
