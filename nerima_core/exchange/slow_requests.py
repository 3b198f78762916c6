"""Moves a print, export or report that takes longer than REQUEST_WORK_SECONDS to a background job.

The worker calls the same view for the same user and stores the response in a private folder; `?result=` on the same
path returns it. Only a browser is redirected to the job's page; a program that requests a file waits for it.
"""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from io import BytesIO
from typing import Any
from uuid import UUID

from django.conf import settings
from django.core.exceptions import PermissionDenied
from django.core.handlers.wsgi import WSGIRequest
from django.db import connection, transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import resolve
from django.utils.crypto import salted_hmac
from django.utils.encoding import escape_uri_path
from django_htmx.middleware import HtmxDetails

from nerima_core.common import progress
from nerima_core.common.middleware import Middleware
from nerima_core.common.views import htmx_redirect
from nerima_core.files.private import LIFETIME_WORDS, Expired, PrivateFolder
from nerima_core.history.errors import DomainError
from nerima_core.notices import jobs
from nerima_core.notices.models import Job, JobState
from nerima_core.notices.progress import Progress
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.organization.permissions import PUBLIC_PAGES

KIND, RESULT = "slow-request", "result"
_EXPIRED = f"この結果は、保存期間（{LIFETIME_WORDS}）が経過したため削除しました。もう一度出力してください。"
_ENVIRON = ("PATH_INFO", "SCRIPT_NAME", "QUERY_STRING", "CSRF_COOKIE")


class Unavailable(DomainError):
    """Raised when a background export's object was removed, or its user lost permission, while the job was queued."""

    default_message = "対象が見つからないか、参照する権限がなくなりました。元の画面から、もう一度操作してください。"


class JobRequest(WSGIRequest):
    """The request with which the worker calls a view again."""


def continue_as_job(request: HttpRequest) -> None:
    """Hand a browser's GET to a background job at once, by raising OutOfTime. For views that know they will be slow.

    Nothing happens for other requests, for htmx requests, or on a read-only database.
    """
    is_page = "text/html" in request.headers.get("Accept", "") and "HX-Request" not in request.headers
    if is_page and request.method == "GET" and not connection.is_read_only:  # type: ignore[attr-defined]
        raise progress.OutOfTime


def register_job() -> None:
    """Register the background job that finishes slow requests. Called at start-up."""
    jobs.register(KIND, _work, name="時間のかかる出力", repeatable=True, cancellable=True, interactive=True)


@contextmanager
def time_limit(request: HttpRequest) -> Iterator[None]:
    """Raise OutOfTime from the enclosed work once a browser's request for a staff page exceeds REQUEST_WORK_SECONDS.

    The limit is checked only when the work reports progress. It is on CPU time since the first such report, so neither
    a busy machine nor font loading counts.
    """
    if "text/html" not in request.headers.get("Accept", ""):
        yield
        return
    begun: float | None = None

    def check(done: int, total: int) -> None:
        nonlocal begun
        begun = begun or time.thread_time()
        if time.thread_time() - begun >= settings.REQUEST_WORK_SECONDS and _is_for_staff(request):
            raise progress.OutOfTime

    with progress.listening(check):
        yield


class SlowRequestMiddleware(Middleware):
    """Middleware that turns a slow GET into a background job, and later serves the job's stored response.

    It must come after the permission table's middleware, so that a stored response is protected like its view.
    """

    def __call__(self, request: HttpRequest) -> HttpResponse:
        if request.method != "GET" or "HX-Request" in request.headers:
            return self.get_response(request)
        try:
            with time_limit(request):
                return self.get_response(request)
        except progress.OutOfTime:
            return htmx_redirect(request, "view_job", pk=_job_for(request).pk)

    def process_view(self, request: Any, view: Any, args: Any, kwargs: Any) -> HttpResponse | None:
        """Return the user's own stored job response if a staff page's GET has `?result=` with a job key.

        A 410 page is returned if there is no such response any more. None lets the view run.
        """
        if request.method != "GET" or RESULT not in request.GET or not _is_for_staff(request):
            return None
        try:
            key = UUID(request.GET[RESULT])
        except ValueError:
            return None  # not a job key, but a list filter that is also named "result"
        try:
            return _stored_response(PrivateFolder.of(request.user, key), request.path_info)
        except Expired:
            return render(request, "409.html", {"message": _EXPIRED}, status=410)


def _is_for_staff(request: HttpRequest) -> bool:
    match = request.resolver_match
    return match is not None and match.url_name not in PUBLIC_PAGES and match.url_name in rules.RULES


@transaction.atomic
def _job_for(request: Any) -> Job:
    """Start a background job that repeats this request, or return the user's unfinished job for the same URL.

    The query string may contain names, so it is stored only in the private folder.
    """
    digest = salted_hmac(KIND, request.get_full_path(), algorithm="sha256").hexdigest()
    under_way = Job.objects.filter(owner=request.user, kind=KIND, state__in=[JobState.WAITING, JobState.RUNNING])
    if job := under_way.filter(arguments__digest=digest).first():
        return job
    environ = {name: request.META[name] for name in _ENVIRON if name in request.META}
    folder = PrivateFolder.create(request.user)
    folder.write_json("request", environ | {"HTTP_HOST": request.get_host(), "wsgi.url_scheme": request.scheme})
    title = f"{rules.RULES[request.resolver_match.url_name].label}の出力"
    return jobs.start(KIND, title=title, owner=request.user, arguments={"key": str(folder.key), "digest": digest})


def _work(job: Job, standing: Progress, key: str, digest: str) -> None:
    def show(done: int, total: int) -> None:
        jobs.go_on(job)
        if total:
            standing.step(done, total)

    folder = PrivateFolder.of(job.owner, key)
    request = JobRequest(folder.read_json("request") | {"REQUEST_METHOD": "GET", "wsgi.input": BytesIO()})
    with progress.listening(show):
        response = _call_view(request, job.owner)
    folder.write("content", response.getvalue())
    head = {"path": request.path_info, "status": response.status_code, "headers": dict(response.headers)}
    folder.write_json("response", head)
    standing.step(standing.total, standing.total)
    job.message = f"作成しました。結果は、依頼から{LIFETIME_WORDS}で削除されます。"
    job.result_url = f"{escape_uri_path(request.path)}?{RESULT}={key}"


def _call_view(request: Any, user: User) -> Any:
    request.user, request.htmx = user, HtmxDetails(request)
    request.resolver_match = match = resolve(request.path_info)
    if not user.is_active or not rules.may(user, match.url_name or ""):
        raise Unavailable
    try:
        response = match.func(request, *match.args, **match.kwargs)
    except (Http404, PermissionDenied) as refusal:
        raise Unavailable from refusal
    return response.render() if hasattr(response, "render") else response


def _stored_response(folder: PrivateFolder, path: str) -> HttpResponse:
    head, content = folder.read_json("response"), folder.read("content")
    if head is None or content is None or head["path"] != path:
        raise Expired
    return HttpResponse(
        content, status=head["status"], headers=head["headers"] | {"Cache-Control": "private, no-store"}
    )
