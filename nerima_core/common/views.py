"""View helpers that several apps share."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import render, resolve_url
from django.urls import reverse
from django.utils import timezone
from django.utils.http import content_disposition_header, url_has_allowed_host_and_scheme
from django_htmx.http import HttpResponseClientRedirect

from nerima_core.common.file_names import safe_name
from nerima_core.common.formfields import WholeDateField
from nerima_core.common.wareki import format_date


@dataclass(frozen=True)
class AsOf:
    """A list's as-of date (基準日, `?as_of=`), with the texts for its input in ui/list.html."""

    day: date
    text: str
    understood: str
    error: str
    echo_url: str


def requested_date(request: HttpRequest) -> AsOf:
    """Return the as-of date that `?as_of=` requests.

    It is today if that is missing, or invalid (then `error` is set).
    """
    text = request.GET.get("as_of", "")
    today = timezone.localdate()
    echo_url = reverse("date_echo")
    try:
        day = WholeDateField(required=False).clean(text) or today
    except ValidationError as refusal:
        return AsOf(today, text, "", " ".join(refusal.messages), echo_url)
    return AsOf(day, text or format_date(day, "short"), format_date(day, "weekday"), "", echo_url)


def render_form(request: HttpRequest, template: str, context: dict[str, Any], *, invalid: bool) -> HttpResponse:
    """Render a form page with status 422 if the input is `invalid`, else 200."""
    return render(request, template, context, status=422 if invalid else 200)


def query_string_with(query: QueryDict, **changed: object) -> str:
    """Return the query string with the given parameters changed; "" removes one.

    `page` is dropped unless it is given.
    """
    query = query.copy()
    for name, value in ({"page": ""} | changed).items():
        query.setlist(name, [] if value == "" else [str(value)])
    return f"?{query.urlencode()}"


def download(content: bytes, name: str, content_type: str) -> HttpResponse:
    """Return a response that downloads `content` as a file called `name` and forbids caching."""
    disposition = content_disposition_header(True, safe_name(name))
    headers = {"Content-Disposition": disposition, "Cache-Control": "private, no-store"}
    return HttpResponse(content, content_type=content_type, headers=headers)


def htmx_redirect(request: HttpRequest, to: Any, **kwargs: Any) -> HttpResponse:
    """Return a 303 redirect, or a client-side redirect for an htmx request.

    htmx would follow an ordinary redirect and swap the whole page into the fragment.
    """
    url = resolve_url(to, **kwargs)
    if getattr(request, "htmx", False):
        return HttpResponseClientRedirect(url)
    response = HttpResponse(status=303)
    response.headers["Location"] = url
    return response


def local_url(url: str) -> str:
    """Return `url` if it is a path on this site, beginning with "/"; otherwise ""."""
    is_local = url.startswith("/") and url.isprintable() and url_has_allowed_host_and_scheme(url, allowed_hosts=None)
    return url if is_local else ""


def return_url(request: HttpRequest) -> str:
    """Return the request's `?next=` if it is a path on this site; otherwise ""."""
    return local_url(request.GET.get("next", ""))
