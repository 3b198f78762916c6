"""The public pages' style sheets under their own prefix."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase

ROOT, ASSETS = "/public/", "/public/static/"
Handler = Callable[[HttpRequest], HttpResponseBase]


def public_assets(get_response: Handler) -> Handler:
    """Before WhiteNoise: a proxy then has to pass nothing but /public/."""

    def middleware(request: HttpRequest) -> HttpResponseBase:
        if request.path_info.startswith(ASSETS):
            request.path_info = request.path_info.replace(ROOT, "/", 1)
        return get_response(request)

    return middleware
