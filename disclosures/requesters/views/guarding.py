"""個人情報のあるページ: kept by no browser and no proxy, and left out of a report on an error."""

from collections.abc import Callable
from typing import Any

from django.http import HttpResponse
from django.views import generic
from django.views.decorators.cache import cache_control
from django.views.decorators.debug import sensitive_post_parameters

View = Callable[..., HttpResponse]


def confidential(view: View) -> View:
    """For every view that shows or takes a name, an address or what is asked for."""
    guarded: View = cache_control(private=True, no_store=True)(sensitive_post_parameters()(view))
    return guarded


class ConfidentialMixin(generic.View):
    """`confidential` for a class. A page without personal data opts out, so that "back" keeps what was typed."""

    is_confidential = True

    @classmethod
    def as_view(cls, **initkwargs: Any) -> Any:
        view = super().as_view(**initkwargs)
        return confidential(view) if cls.is_confidential else view
