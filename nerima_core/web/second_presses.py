"""A served form that is sent again with the same values does nothing, and leads where it led the first time.

Other values make another sending, which its view handles (`history.once` for a page that creates a row). A refused
sending is not remembered. Both this and the check for a stale page rest on the page token, so a signed-in POST without
one is refused here.
"""

import json
import logging
import os
from base64 import urlsafe_b64encode
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from hashlib import file_digest
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

from cryptography.fernet import Fernet
from django.conf import settings
from django.contrib import messages
from django.core.cache import cache
from django.db import DatabaseError, connection
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.crypto import salted_hmac

from nerima_core.common.locks import advisory_lock, file_lock
from nerima_core.common.middleware import Middleware
from nerima_core.common.sent_texts import typed_in
from nerima_core.common.views import go_to
from nerima_core.history import page_tokens
from nerima_core.organization.middleware import page_action
from nerima_core.organization.permissions import PUBLIC_PAGES
from nerima_core.signin import buffering

logger = logging.getLogger("web.second_presses")

ALREADY_TAKEN = "この操作は、既に受け付けています。もう一度行う場合は、画面を開き直してから操作してください。"
_KEPT_SECONDS = buffering.KEPT_FOR.total_seconds()  # as long as an open form's text is
_SET_BY_SCRIPTS = {"csrfmiddlewaretoken", buffering.FIELD}


class Sending:
    """One press of a button. As a wrapper of the connection, it notices whether the view writes."""

    def __init__(self, request: HttpRequest) -> None:
        sent = _sent_values(request)
        self.digest = salted_hmac(__name__, sent, algorithm="sha256").hexdigest()
        self.key = f"press:{self.digest}"
        # The URL may hold a searched name, which must not outlast its erasure. Only the same press has this key.
        self.cipher = Fernet(urlsafe_b64encode(salted_hmac(f"{__name__}.url", sent, algorithm="sha256").digest()))
        self.has_written = False

    def __call__(
        self, execute: Callable[..., object], sql: str, params: object, many: bool, context: Mapping[str, object]
    ) -> object:
        self.has_written |= str(sql).startswith(("INSERT", "UPDATE", "DELETE"))
        return execute(sql, params, many, context)


class SecondPressMiddleware(Middleware):
    def __call__(self, request: HttpRequest) -> HttpResponse:
        with ExitStack() as until_answered:
            vars(request)["until_answered"] = until_answered
            response = self.get_response(request)
            if sending := vars(request).get("sending"):
                _remember(sending, request, response)
        return response

    def process_view(
        self, request: HttpRequest, view: object, args: Sequence[object], kwargs: Mapping[str, object]
    ) -> HttpResponse | None:
        if request.method != "POST" or page_action(request) in PUBLIC_PAGES or not request.user.is_authenticated:
            return None
        opening = page_tokens.sent_opening(request)
        if opening is None:
            return render(request, "web/missing_token.html", {"typed": typed_in(request.POST)}, status=400)
        page_tokens.keep(request, opening)
        if "preview" in request.POST:
            return None
        sending = Sending(request)
        until_answered = vars(request)["until_answered"]
        until_answered.enter_context(_one_at_a_time(sending.digest))
        if encrypted_url := cache.get(sending.key):
            messages.info(request, ALREADY_TAKEN)
            return go_to(request, sending.cipher.decrypt(encrypted_url).decode())
        until_answered.enter_context(connection.execute_wrapper(sending))
        vars(request)["sending"] = sending
        return None


def _sent_values(request: HttpRequest) -> str:
    """The token's random part is stored nowhere, so no guess at a typed text can be tried against the digest."""
    fields = sorted((name, values) for name, values in request.POST.lists() if name not in _SET_BY_SCRIPTS)
    files = []
    for name, uploads in request.FILES.lists():
        for upload in uploads:
            content: Any = upload.file
            files.append([name, upload.name, file_digest(content, "sha256").hexdigest()])
            upload.seek(0)
    return json.dumps([request.user.pk, request.get_full_path(), fields, files])


@contextmanager
def _one_at_a_time(digest: str) -> Iterator[None]:
    """The second click of a double click waits here until the first is answered."""
    with ExitStack() as held:
        if connection.vendor == "postgresql":
            held.enter_context(advisory_lock(connection, int(digest[:15], 16)))
        else:
            path = Path(settings.JOBS_DIR) / f"sending-{digest}"
            with suppress(OSError):  # on a full disk the view says that it cannot save
                path.parent.mkdir(parents=True, exist_ok=True)
                held.enter_context(file_lock(path, os.O_CREAT))
                held.callback(path.unlink, missing_ok=True)
        yield


def _remember(sending: Sending, request: HttpRequest, response: HttpResponse) -> None:
    url = response.get("HX-Redirect") or response.get("Location")
    if not (url and sending.has_written and request.user.is_authenticated) or _has_error_message(request):
        return
    encrypted_url = sending.cipher.encrypt(urljoin(request.get_full_path(), url).encode()).decode()
    try:
        cache.set(sending.key, encrypted_url, _KEPT_SECONDS)
    except DatabaseError:  # the step is saved, and must not be answered as a failure
        logger.warning("a sending could not be remembered")


def _has_error_message(request: HttpRequest) -> bool:
    """A button without a page of its own is refused by a message and a redirect."""
    storage: Any = messages.get_messages(request)
    found = any(message.level >= messages.ERROR for message in storage)
    storage.used = False  # they are still to be shown
    return found
