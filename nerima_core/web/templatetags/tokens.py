"""Overrides `{% csrf_token %}` in every template, so that no POST form lacks its page token (`history.page_tokens`)."""

from django import template
from django.template import Context
from django.template.defaulttags import CsrfTokenNode
from django.utils.html import format_html

from nerima_core.history import page_tokens
from nerima_core.web import page_versions
from nerima_core.web.routes import Route

register = template.Library()


@register.simple_tag(takes_context=True)
def csrf_token(context: Context, url: str = "") -> str:
    """Render Django's CSRF field, and a hidden token that identifies this page view and how current its data was.

    Pass `url` if the form posts to another page whose action rejects outdated data
    (`organization.permissions.version_checked_actions`).
    """
    field: str = CsrfTokenNode().render(context)
    request = getattr(context, "request", None) or context.get("request")
    if not (field and request):
        return field
    step = page_versions.step_path(request, Route.of(url) if url else inline_route(context))
    if not (token := page_tokens.issue(request, step)):
        return field
    return format_html('{}<input type="hidden" name="{}" value="{}">', field, page_tokens.FIELD, token)


def inline_route(context: Context) -> Route | None:
    """Return the route of the form being rendered if it is embedded in a case page
    (dispatches.case_page), else None.
    """
    return context.get("route") if context.get("inline") else None
