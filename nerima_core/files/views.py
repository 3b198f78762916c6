"""保管したファイルのページ."""

from django.http import FileResponse, Http404, HttpRequest
from django.shortcuts import get_object_or_404
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_GET

from nerima_core.common.file_names import safe_name
from nerima_core.files import purposes, services
from nerima_core.files.gate.originals import open_for
from nerima_core.files.kinds import MEDIA_TYPES, SHOWN, FileType
from nerima_core.files.models import StoredFile

SANDBOX = "sandbox; default-src 'none'; frame-ancestors 'none'"


@require_GET
@cache_control(private=True, no_store=True)
def download_file(request: HttpRequest, pk: int) -> FileResponse:
    """ファイルを開く: shown by the browser where it is harmless, else (or with ?download=1) handed over to be kept.

    404 for who may not read it, as for what does not exist. Some readers get a copy (files.gate.originals).
    """
    stored = get_object_or_404(StoredFile, pk=pk)
    if not services.may_read(request.user, stored):
        raise Http404
    kind = FileType(stored.type)
    harmless = kind in SHOWN and not stored.is_active and purposes.get(stored.purpose).shown
    shown = harmless and request.GET.get("download") != "1"
    name, content = open_for(request.user, stored)
    response = FileResponse(content, as_attachment=not shown, filename=safe_name(name), content_type=MEDIA_TYPES[kind])
    response.headers["X-Content-Type-Options"] = "nosniff"
    if kind != FileType.PDF or not shown:  # the browsers' viewers of PDF do not run in a sandbox
        response.headers["Content-Security-Policy"] = SANDBOX
    return response
