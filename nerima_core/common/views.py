"""What views of several applications share."""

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
    """基準日 of a list (`?as_of=`): the day it shows, and what its box shows (template ui/list.html)."""

    day: date
    text: str
    understood: str
    error: str
    echo_url: str


def requested_date(request: HttpRequest) -> AsOf:
    """The day asked for; today when none is, or when what was typed is no day (then with the error)."""
    text = request.GET.get("as_of", "")
    today = timezone.localdate()
    echo_url = reverse("date_echo")
    try:
        day = WholeDateField(required=False).clean(text) or today
    except ValidationError as refusal:
        return AsOf(today, text, "", " ".join(refusal.messages), echo_url)
    return AsOf(day, text or format_date(day, "short"), format_date(day, "weekday"), "", echo_url)


def render_form(request: HttpRequest, template: str, context: dict[str, Any], *, invalid: bool) -> HttpResponse:
    """A page with a form: 200 when it is fresh, 422 when what was typed is refused."""
    return render(request, template, context, status=422 if invalid else 200)


def query_string_with(query: QueryDict, **changed: object) -> str:
    """The query string with some parameters changed, or without them for "". The page is dropped unless it is named."""
    query = query.copy()
    for name, value in ({"page": ""} | changed).items():
        query.setlist(name, [] if value == "" else [str(value)])
    return f"?{query.urlencode()}"


def download(content: bytes, name: str, content_type: str) -> HttpResponse:
    """A file to be saved, which no cache keeps."""
    disposition = content_disposition_header(True, safe_name(name))
    headers = {"Content-Disposition": disposition, "Cache-Control": "private, no-store"}
    return HttpResponse(content, content_type=content_type, headers=headers)


def htmx_redirect(request: HttpRequest, to: Any, **kwargs: Any) -> HttpResponse:
    """After a step: a redirect, told to htmx in its own way (it would paste a followed 302 into the fragment)."""
    url = resolve_url(to, **kwargs)
    if getattr(request, "htmx", False):
        return HttpResponseClientRedirect(url)
    response = HttpResponse(status=303)
    response.headers["Location"] = url
    return response


def local_url(url: str) -> str:
    """Return `url` if it is a page of this site, else an empty string."""
    is_local = url.startswith("/") and url.isprintable() and url_has_allowed_host_and_scheme(url, allowed_hosts=None)
    return url if is_local else ""


def return_url(request: HttpRequest) -> str:
    """Return the page that the query's `next` leads back to, if any."""
    return local_url(request.GET.get("next", ""))
