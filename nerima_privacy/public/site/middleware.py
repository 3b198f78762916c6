"""Middleware that serves the public pages' static files under /public/static/."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase

ROOT, ASSETS = "/public/", "/public/static/"
Handler = Callable[[HttpRequest], HttpResponseBase]


def public_assets(get_response: Handler) -> Handler:
    """Return middleware that rewrites /public/static/ to /static/, so that a proxy needs to expose only /public/.

    It must come before WhiteNoise.
    """

    def middleware(request: HttpRequest) -> HttpResponseBase:
        if request.path_info.startswith(ASSETS):
            request.path_info = request.path_info.replace(ROOT, "/", 1)
        return get_response(request)

    return middleware
