"""The public pages' style sheets under their own prefix, and what a step that publishes says of the site."""

from collections.abc import Callable
from contextvars import ContextVar

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.utils import timezone

from nerima_core.common import municipality, publication
from nerima_core.history.writing import current_write
from nerima_core.organization.permissions import RULES
from nerima_core.organization.permissions.public import AFFECTING_THE_SITE, PUBLISHING
from nerima_privacy.public.site import changes

ROOT, ASSETS = "/public/", "/public/static/"
Handler = Callable[[HttpRequest], HttpResponseBase]
_ACTIONS: ContextVar[set[str]] = ContextVar("written_actions")


def public_assets(get_response: Handler) -> Handler:
    """Before WhiteNoise: a proxy then has to pass nothing but /public/."""

    def middleware(request: HttpRequest) -> HttpResponseBase:
        if request.path_info.startswith(ASSETS):
            request.path_info = request.path_info.replace(ROOT, "/", 1)
        return get_response(request)

    return middleware


def note_action(**signal: object) -> None:
    """Receives `rows_written`."""
    if write := current_write():
        _ACTIONS.get(set()).add(write.action)


def publication_messages(get_response: Handler) -> Handler:
    """After a step on any page: says that the site is still to be updated, or asks how the municipality publishes."""

    def middleware(request: HttpRequest) -> HttpResponseBase:
        actions: set[str] = set()
        token = _ACTIONS.set(actions)
        try:
            response = get_response(request)
        finally:
            _ACTIONS.reset(token)
        if actions & AFFECTING_THE_SITE and (response.status_code in (302, 303) or "HX-Redirect" in response.headers):
            _announce(request, actions)
        return response

    return middleware


def _announce(request: HttpRequest, actions: set[str]) -> None:
    method, today = municipality.last_read().publication_method, timezone.localdate()
    if method == publication.UNDECIDED and changes.has_publications(today):
        words = "公表の方法が未選択です。住民は、このサーバーの公表ページを閲覧できますか。"
        messages.warning(request, words, extra_tags="site-question")
    elif method == publication.FILES and changes.pending(today):
        if published := sorted(actions & PUBLISHING):
            for message in list(messages.get_messages(request)):
                if message.level != messages.SUCCESS:
                    messages.add_message(request, message.level, message.message, message.extra_tags or "")
            messages.success(request, f"「{RULES[published[0]].label}」を登録しました。")
        words = f"{publication.PENDING}ZIPを作成して掲載するまで、住民が閲覧する内容は変わりません。"
        messages.warning(request, words, extra_tags="site-pending")
