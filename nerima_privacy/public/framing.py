"""公表のページの枠: what every page for everybody shares."""

import logging
from collections.abc import Callable, Iterable, Sequence
from contextvars import ContextVar
from functools import wraps
from hashlib import sha256
from io import BytesIO
from typing import Any

from django.contrib.auth.decorators import login_not_required
from django.db.models import QuerySet
from django.http import FileResponse, HttpRequest, HttpResponse, HttpResponseBase, JsonResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import cache_control
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import conditional_page, require_safe

from nerima_core.common.paging import ListPage, page_of
from nerima_core.common.tables.writer import csv_bytes
from nerima_core.files.kinds import MEDIA_TYPES, FileType
from nerima_core.files.models import StoredFile
from nerima_core.history.errors import DomainError
from nerima_privacy.public import setting
from nerima_privacy.public.registers import open_today
from nerima_privacy.public.setting import Setting

logger = logging.getLogger("public.framing")

View = Callable[..., HttpResponseBase]
EXPORTED: ContextVar[Setting | None] = ContextVar("exported_setting", default=None)


def for_everybody(view: View) -> View:
    """A page that is read without signing in, the same for all: asked for again only when it has changed."""
    guarded = cache_control(public=True, max_age=60)(conditional_page(require_safe(view)))
    return wraps(view)(login_not_required(csrf_exempt(guarded)))


def hides_file_names(view: View) -> View:
    """A refusal names the upload, which is for staff only: the office still gets it from an export."""

    @wraps(view)
    def guarded(request: HttpRequest, **kwargs: object) -> HttpResponseBase:
        try:
            return view(request, **kwargs)
        except DomainError as refusal:
            if EXPORTED.get():
                raise
            logger.warning("a published file could not be served: %s", type(refusal).__name__)
            page: HttpResponse = show(request, "file_unavailable", today(), {}, status=409)
            return page

    return guarded


def today() -> Setting:
    """What the ward publishes today."""
    return EXPORTED.get() or setting.read(timezone.localdate())


def listed(request: HttpRequest, rows: QuerySet) -> ListPage:
    """One page of a list; in an export the whole list."""
    if not EXPORTED.get():
        return page_of(request, rows)
    every = list(rows)
    return ListPage(every, len(every), "", "", "")


def show(request: HttpRequest, template: str, known: Setting, context: dict[str, Any], status: int = 200) -> Any:
    """A template of public/ in the frame of all."""
    frame = {"setting": known, "registers": open_today(known), "front_url": reverse("public_front")}
    return render(request, f"public/{template}.html", frame | context, status=status)


def answer_json(content: dict[str, Any], content_type: str = "application/json") -> HttpResponse:
    """Open data as JSON, which pages of other sites may read too."""
    answer = JsonResponse(content, json_dumps_params={"ensure_ascii": False, "indent": 1}, content_type=content_type)
    answer.headers["Access-Control-Allow-Origin"] = "*"
    return answer


def inline_pdf(content: bytes, name: str) -> HttpResponse:
    """A PDF called `name`, which opens in the browser."""
    headers = {"Content-Disposition": f'inline; filename="{name}.pdf"'}
    return HttpResponse(content, content_type="application/pdf", headers=headers)


def answer_csv(headings: Sequence[str], rows: Iterable[Sequence[str]], name: str) -> HttpResponse:
    """Open data as a CSV file called `name`, in UTF-8 with BOM."""
    answer = HttpResponse(csv_bytes(headings, rows, "utf-8-sig").content, content_type="text/csv; charset=utf-8")
    answer.headers["Content-Disposition"] = f'attachment; filename="{name}.csv"'
    return answer


def stored_download(stored: StoredFile, name: str) -> FileResponse:
    """Send an upload under a name of its own, and without its document properties."""
    from nerima_core.files.gate.properties import without_properties  # it loads the PDF library

    content = without_properties(stored)
    return FileResponse(
        BytesIO(content),
        as_attachment=True,
        filename=name,
        content_type=MEDIA_TYPES[FileType(stored.type)],
        headers={"ETag": f'"{sha256(content).hexdigest()}"'},
    )
