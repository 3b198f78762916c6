"""Prevents a form that is submitted twice from doing its work twice.

A submission is remembered if it wrote to the database and redirected without an error. A repeat with the same values
then does nothing, and redirects where the first did. It waits if the first is still running. A repeat with other values
reaches its view, where `create_once` requires confirmation before it stores a second row. All this, like the check for
a stale page, depends on the page token, so a signed-in POST without one is rejected here, except on public pages.
"""

import json
import logging
import os
from base64 import urlsafe_b64encode
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from hashlib import file_digest
from pathlib import Path
from secrets import token_hex
from typing import Any
from urllib.parse import urljoin

from cryptography.fernet import Fernet
from django.apps import apps
from django.conf import settings
from django.contrib import messages
from django.core.cache import cache
from django.db import DatabaseError, connection, transaction
from django.db.models import Model
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.crypto import salted_hmac

from nerima_core.common.locks import advisory_lock, file_lock
from nerima_core.common.middleware import Middleware
from nerima_core.common.submitted_input import typed_in
from nerima_core.common.views import htmx_redirect
from nerima_core.history import page_tokens
from nerima_core.history.errors import DomainError, StalePage
from nerima_core.organization.middleware import page_action
from nerima_core.organization.permissions import PUBLIC_PAGES
from nerima_core.signin import buffering

logger = logging.getLogger("web.second_presses")

ALREADY_TAKEN = "この操作は、既に受け付けています。もう一度行う場合は、画面を開き直してから操作してください。"
# Digests with this salt are stored, so it must not change when the module is renamed.
_SALT = "nerima_core.web.second_presses"  # released
_KEPT_SECONDS = buffering.KEPT_FOR.total_seconds()  # as long as an open form's buffered text is kept
_SET_BY_SCRIPTS = {"csrfmiddlewaretoken", buffering.FIELD}


class AlreadyCreated(DomainError):
    """Raised when a form is resubmitted from a page that has already created a row.

    The user can submit once more to create another row on purpose.
    """

    template = (
        "この画面からは、既に「{}」が保存されています。修正する場合は、そのページを開いて編集してください。"
        "入力した内容を別に保存する場合は、もう一度ボタンを押してください。"
    )


class AlreadyDrafted(AlreadyCreated):
    template = (
        "{0.department.name}には、同じ名称の下書き「{1}」が既にあります。続きを入力する場合は、一覧から開いてください。"
        "別の下書きを作成する場合は、もう一度ボタンを押してください。"
    )


class Submission:
    """One form submission, identified by a digest of its values.

    It also serves as a database execute wrapper, which records whether the view writes.
    """

    def __init__(self, request: HttpRequest) -> None:
        sent = _sent_values(request)
        digest = salted_hmac(_SALT, sent, algorithm="sha256").hexdigest()
        self.key = f"press:{digest}"
        # The redirect URL may contain a searched name, which must not be readable after its erasure. Only an identical
        # submission can derive this key.
        self.cipher = Fernet(urlsafe_b64encode(salted_hmac(f"{_SALT}.url", sent, algorithm="sha256").digest()))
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
        opening = page_tokens.submitted_page_view(request)
        if opening is None:
            return render(request, "web/missing_token.html", {"typed": typed_in(request.POST)}, status=400)
        page_tokens.keep(request, opening)
        if "preview" in request.POST:
            return None
        sending = Submission(request)
        until_answered = vars(request)["until_answered"]
        until_answered.enter_context(_one_at_a_time(_page_digest(opening, request.path)))
        if encrypted_url := cache.get(sending.key):
            messages.info(request, ALREADY_TAKEN)
            return htmx_redirect(request, sending.cipher.decrypt(encrypted_url).decode())
        until_answered.enter_context(connection.execute_wrapper(sending))
        vars(request)["sending"] = sending
        return None


def create_once[Result](
    request: HttpRequest, create: Callable[[], Result], *, path: str = "", draft_name: str = ""
) -> Result:
    """Call `create` and return its new row or rows, unless this page has already created one.

    Raises AlreadyCreated in that case. The marker for this is saved in the same transaction as the row. Pass `path` for
    a form embedded in another page.
    `draft_name` is the field that names a section's draft. A second draft of the same name raises AlreadyDrafted,
    because the Back button may reload the page, and then only the name reveals the duplicate.
    """
    opening = page_tokens.submitted_page_view(request)
    if opening is None:
        raise StalePage
    key = f"created:{_page_digest(opening, path or request.path)}"
    with transaction.atomic():
        if earlier := _previously_created_row(key):
            _allow_duplicate_next_time(request, opening, earlier)
            raise AlreadyCreated(earlier)
        result = create()
        row: Any = result[0] if isinstance(result, list) else result
        if (
            draft_name
            and (namesake := _draft_with_same_name(row, draft_name))
            and _key_of(namesake) != opening.asked_about
        ):
            _allow_duplicate_next_time(request, opening, namesake)
            raise AlreadyDrafted(namesake, getattr(namesake, draft_name))
        cache.set(key, _key_of(row), _KEPT_SECONDS)
    return result


def _key_of(row: Model) -> str:
    """Return "app.Model:pk" for the row. Its name is not used, since that must not remain after its erasure."""
    return f"{row._meta.label}:{row.pk}"


def _previously_created_row(key: str) -> Model | None:
    """Return the row that the cache records under `key`; None if there is none or it has since been deleted."""
    label, _, pk = cache.get(key, "").partition(":")
    return apps.get_model(label)._default_manager.filter(pk=pk).first() if label else None


def _draft_with_same_name(draft: Model, name: str) -> Model | None:
    same = {field: getattr(draft, field) for field in ("department", "status", name)}
    return type(draft)._default_manager.filter(**same).exclude(pk=draft.pk).order_by("pk").last()


def _allow_duplicate_next_time(request: HttpRequest, opening: page_tokens.PageView, row: Model) -> None:
    """Give the response a new page token, so that submitting again creates a row even though `row` exists."""
    page_tokens.keep(request, opening._replace(nonce=token_hex(8), asked_about=_key_of(row)))


def _page_digest(opening: page_tokens.PageView, path: str) -> str:
    return salted_hmac(f"{_SALT}.page", f"{opening.nonce}:{path}", algorithm="sha256").hexdigest()


def _sent_values(request: HttpRequest) -> str:
    """Serialize the submission's user, URL, fields and file digests as JSON, to be hashed.

    The fields include the page token, whose random part is stored nowhere. Guesses at the entered text therefore cannot
    be tested against the hash.
    """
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
    """Hold an exclusive lock on `digest`, so that the second request of a double click waits for the first."""
    with ExitStack() as held:
        if connection.vendor == "postgresql":
            held.enter_context(advisory_lock(connection, int(digest[:15], 16)))
        else:
            path = Path(settings.JOBS_DIR) / f"sending-{digest}"
            with suppress(OSError):  # on a full disk, let the view report that it cannot save
                path.parent.mkdir(parents=True, exist_ok=True)
                held.enter_context(file_lock(path, os.O_CREAT))
                held.callback(path.unlink, missing_ok=True)
        yield


def _remember(sending: Submission, request: HttpRequest, response: HttpResponse) -> None:
    url = response.get("HX-Redirect") or response.get("Location")
    if not (url and sending.has_written and request.user.is_authenticated) or _has_error_message(request):
        return
    encrypted_url = sending.cipher.encrypt(urljoin(request.get_full_path(), url).encode()).decode()
    try:
        cache.set(sending.key, encrypted_url, _KEPT_SECONDS)
    except DatabaseError:  # the step is already saved, and must not be reported as failed
        logger.warning("a sending could not be remembered")


def _has_error_message(request: HttpRequest) -> bool:
    """Return whether an error message is queued, without consuming the messages.

    A button without a page of its own reports failure by a message and a redirect.
    """
    storage: Any = messages.get_messages(request)
    found = any(message.level >= messages.ERROR for message in storage)
    storage.used = False  # keep the messages for the next page
    return found
