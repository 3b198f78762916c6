"""誤りの画面: what happened and what to do, in Japanese, with or without a database."""

import errno
import shutil
import sys
from pathlib import Path

from django.db import DatabaseError, OperationalError, connection
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.template.loader import render_to_string
from django.urls import reverse
from django.views.decorators.csrf import requires_csrf_token

from nerima_core.common import write_lock
from nerima_core.common.submitted_input import typed_in
from nerima_core.signin.keeping import sent_fields
from nerima_core.signin.no_role import no_role_page

RETRY_AFTER = 60  # seconds
_LEAST_FREE_BYTES = 1024 * 1024


@requires_csrf_token
def bad_request(request: HttpRequest, exception: Exception | None = None) -> HttpResponse:
    """400. A form that is too large never gets here (`files.middleware`)."""
    return HttpResponse(render_to_string("400.html"), status=400)


@requires_csrf_token
def permission_denied(request: HttpRequest, exception: Exception | None = None) -> HttpResponse:
    """403, with the refusal's own message when it has one."""
    user = getattr(request, "user", None)
    if user and user.is_authenticated and not user.assignments_today:
        return no_role_page(request, user)
    message = str(exception) if exception and exception.args else ""
    return render(request, "403.html", {"message": message}, status=403)


@requires_csrf_token
def not_found(request: HttpRequest, exception: Exception | None = None) -> HttpResponse:
    """404, the same for what does not exist and for what one may not see; under the public pages in their look."""
    is_public = request.path.startswith(reverse("public_front"))
    context = {"typed": typed_in(request.POST) if request.resolver_match else []}  # only a route has checked CSRF
    return HttpResponse(render_to_string("public/not_found.html" if is_public else "404.html", context), status=404)


def server_error(request: HttpRequest) -> HttpResponse:
    """500, without asking the database anything, with the number under which the log tells more.

    503 where the application itself is sound: the database was only busy (a session could not be written), takes no
    writes or is away, or the disk is full.
    """
    error = sys.exception()
    if answer := unavailable(request, error):
        return answer
    if is_away(error):
        return _unavailable(request, "503_away.html")
    if is_full(error):
        return _unavailable(request, "503_full.html")
    return HttpResponse(render_to_string("500.html", {"number": request.META.get("REQUEST_ID", "")}), status=500)


def is_locked(error: BaseException | None) -> bool:
    """Whether SQLite gave up waiting for whoever writes: it lets one write at a time, and an import writes long."""
    return isinstance(error, OperationalError) and "is locked" in str(error)


def is_read_only(error: BaseException | None) -> bool:
    """Whether PostgreSQL takes no writes for now: the standby answers until it becomes the primary."""
    return isinstance(error, DatabaseError) and getattr(error.__cause__, "sqlstate", "") == "25006"


def is_away(error: BaseException | None) -> bool:
    """Whether PostgreSQL does not answer, or is just stopping or starting."""
    # Of a connection that was lost or never made the driver knows no code; SQLite's errors have none to ask for.
    code = getattr(error.__cause__, "sqlstate", "") if isinstance(error, OperationalError) else ""
    return code is None or code.startswith(("08", "57P"))


def is_full(error: BaseException | None) -> bool:
    """Whether the disk took no more, of a file or of either database."""
    if isinstance(error, OperationalError):
        code = getattr(error.__cause__, "sqlite_errorname", "") or getattr(error.__cause__, "sqlstate", "")
        if code.startswith("SQLITE_IOERR"):  # also that of a WAL index which cannot grow; pysqlite3 does not say which
            return shutil.disk_usage(Path(connection.settings_dict["NAME"]).parent).free < _LEAST_FREE_BYTES
        return code in {"SQLITE_FULL", "53100"}
    return isinstance(error, OSError) and error.errno in {errno.ENOSPC, errno.EDQUOT}


def unavailable(request: HttpRequest, error: BaseException | None) -> HttpResponse | None:
    """503 while another writes, or nobody can; None for any other error."""
    if is_locked(error):
        return _unavailable(request, "503.html", holder=write_lock.holder())
    return _unavailable(request, "503_reading.html") if is_read_only(error) else None


def _unavailable(request: HttpRequest, template: str, **more: str) -> HttpResponse:
    """503 with the time after which to try again, and with what was typed; the database is not asked.

    The proof against forged forms goes back as it came: no new one is given to what may never have been checked.
    """
    context = {"address": request.get_full_path(), "fields": sent_fields(request), "had_files": bool(request.FILES)}
    answer = HttpResponse(
        render_to_string(template, context | more), status=503, headers={"Retry-After": str(RETRY_AFTER)}
    )
    answer.headers["Cache-Control"] = "no-store"
    return answer


def csrf_failure(request: HttpRequest, reason: str = "") -> HttpResponse:
    """403 after a form that came without its proof: mostly a page left open over a new sign-in."""
    return HttpResponse(render_to_string("403_csrf.html"), status=403)
