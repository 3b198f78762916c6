"""大きすぎる送信: refused with the limit's name and with what was typed, before anything of it is stored."""

from contextlib import suppress

from django.conf import settings
from django.core.exceptions import RequestDataTooBig, TooManyFieldsSent, TooManyFilesSent
from django.http import HttpRequest, HttpResponse, QueryDict, UnreadablePostError
from django.middleware.csrf import CsrfViewMiddleware
from django.template.loader import render_to_string

from nerima_core.common.limits import MAX_TEXT
from nerima_core.common.middleware import Middleware
from nerima_core.common.submitted_input import BodyEnds, typed_in
from nerima_core.files.kinds import MEGABYTE

PATIENCE = 20  # times the limit: so much is still heard out, because a browser reads no answer before it has sent


class UploadLimitMiddleware(Middleware):
    """413 for a request over UPLOAD_LIMIT or one of Django's DATA_UPLOAD_MAX_…. Stands before who reads it.

    It reads the form itself, since Django logs a traceback for what any later reader raises.
    """

    def __call__(self, request: HttpRequest) -> HttpResponse:
        body = BodyEnds(request)
        if not (cause := _over_limit(request)):
            del request.read  # the ends are not needed, and would keep the request in memory
            return self.get_response(request)
        fields = body.fields(min(_announced(request), settings.UPLOAD_LIMIT * PATIENCE))
        if "HX-Request" in request.headers:
            return HttpResponse(f"{cause}何も保存されていません。", "text/plain; charset=utf-8", status=413)
        typed = typed_in(fields) if fields and self._is_ours(request, fields.get("csrfmiddlewaretoken", "")) else []
        page = render_to_string("413.html", {"cause": cause, "typed": typed, "longest": MAX_TEXT})
        return HttpResponse(page, status=413, headers={"Cache-Control": "no-store"})

    def _is_ours(self, request: HttpRequest, token: str) -> bool:
        """Words that another site has sent are not shown."""
        sent = QueryDict(mutable=True)
        sent["csrfmiddlewaretoken"] = token
        request.POST = sent  # type: ignore[assignment]
        return CsrfViewMiddleware(self.get_response).process_view(request, self.get_response, (), {}) is None


def _over_limit(request: HttpRequest) -> str:
    """A sentence that names the limit which the request is over; else empty."""
    if _announced(request) > settings.UPLOAD_LIMIT or "X-Body-Too-Large" in request.headers:  # deploy/nginx.conf
        return f"ファイルが大きすぎます（一度に送信できるのは、合計{settings.UPLOAD_LIMIT // MEGABYTE}MBまで）。"
    try:
        with suppress(UnreadablePostError):  # the sender has gone; the CSRF check refuses the empty form
            request.POST  # noqa: B018
    except RequestDataTooBig:
        limit = settings.DATA_UPLOAD_MAX_MEMORY_SIZE // MEGABYTE
        return f"文字が多すぎます（一度に送信できるのは合計{limit}MB、1つの欄は原則{MAX_TEXT:,}文字まで）。"
    except TooManyFieldsSent:
        return f"項目が多すぎます（一度に送信できるのは、{settings.DATA_UPLOAD_MAX_NUMBER_FIELDS:,}項目まで）。"
    except TooManyFilesSent:
        return f"ファイルが多すぎます（一度に送信できるのは、{settings.DATA_UPLOAD_MAX_NUMBER_FILES:,}個まで）。"
    return ""


def _announced(request: HttpRequest) -> int:
    text = request.META.get("CONTENT_LENGTH") or "0"
    return int(text) if text.isascii() and text.isdigit() else 0
