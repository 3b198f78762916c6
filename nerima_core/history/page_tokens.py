"""The token in every POST form of a staff page: it identifies the page view, and the audit trail's position at that
time.

`{% csrf_token %}` adds it (web/templatetags/tokens.py), so no form has to. It costs no query, because the trail's
position is loaded with the user (notices/auth.py). A signed-in POST without it is rejected (web/double_submit.py). It
is signed for its user, and for the step that shows what has changed since: a forged or borrowed position would reveal
earlier texts that the user never saw.
"""

from secrets import token_hex
from typing import NamedTuple

from django.core.signing import BadSignature, Signer
from django.http import HttpRequest

from nerima_core.history.write_context import current_request_id

FIELD = "page_token"  # static/js/buffer.js expects a field that ends in "token" to differ each time


class PageView(NamedTuple):
    """One display of a page, as recorded in the signed token that its forms carry.

    A form redisplayed with errors counts as the same display.
    """

    position: int  # the sequence number of the audit chain's last link
    nonce: str
    request_id: str = ""  # of the request that served the page
    asked_about: str = ""  # the existing row of which the user was warned before creating another
    step: str = ""  # the path of the one step that this token is valid for (web/page_versions.py)


def new_page_view(position: int) -> PageView:
    return PageView(position, token_hex(8), current_request_id())


def sign(opening: PageView, user_id: object) -> str:
    return _signer(user_id).sign_object(opening)


def _signer(user_id: object) -> Signer:
    return Signer(salt=f"{FIELD}:{user_id}")


def submitted_page_view(request: HttpRequest) -> PageView | None:
    try:
        return PageView(*_signer(request.user.pk).unsign_object(request.POST.get(FIELD, "")))
    except BadSignature:
        return None


def issue(request: HttpRequest, step: str = "") -> str:
    """Return the signed token that a page's forms carry to show when it was rendered; "" if nobody is signed in.

    `step` is the URL path of the one action that the token is valid for. Such a token has the audit trail's current
    position even on a page redisplayed with errors, because that shows the current rows.
    """
    if not hasattr(getattr(request, "user", None), "trail_position"):
        return ""
    opening = _page_view_of(request)
    return sign(opening._replace(position=_position(request), step=step) if step else opening, request.user.pk)


def keep(request: HttpRequest, opening: PageView) -> None:
    """Make the signed tokens in the response's forms identify the page display `opening`.

    For example, a form redisplayed with errors keeps its original display.
    """
    vars(request)[FIELD] = opening


def renew(request: HttpRequest) -> None:
    """Update the signed tokens in the response's forms to the audit trail's current position.

    Use it when the page shows what was saved since it was first opened.
    """
    keep(request, _page_view_of(request)._replace(position=_position(request), request_id=current_request_id()))


def _page_view_of(request: HttpRequest) -> PageView:
    if FIELD not in vars(request):
        keep(request, new_page_view(_position(request)))
    opening: PageView = vars(request)[FIELD]
    return opening


def _position(request: HttpRequest) -> int:
    return getattr(request.user, "trail_position", None) or 0
