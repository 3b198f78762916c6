"""A builtin of every template, so that no POST form can forget its page token (`history.page_tokens`)."""

from django import template
from django.template import Context
from django.template.defaulttags import CsrfTokenNode
from django.utils.html import format_html

from nerima_core.history import page_tokens

register = template.Library()


@register.simple_tag(takes_context=True)
def csrf_token(context: Context) -> str:
    """`{% csrf_token %}`: Django's field, and the page token behind it."""
    field: str = CsrfTokenNode().render(context)
    request = getattr(context, "request", None) or context.get("request")
    if not (field and request and (token := page_tokens.issue(request))):
        return field
    return format_html('{}<input type="hidden" name="{}" value="{}">', field, page_tokens.FIELD, token)
