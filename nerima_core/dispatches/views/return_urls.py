"""Leads a step back to the page that showed its button."""

from django.http import HttpRequest
from django.utils.http import url_has_allowed_host_and_scheme


def return_url(request: HttpRequest) -> str:
    """Return the query's `next` if it is a page of this site, else an empty string."""
    url = request.GET.get("next", "")
    is_local = url.startswith("/") and url.isprintable() and url_has_allowed_host_and_scheme(url, allowed_hosts=None)
    return url if is_local else ""
