"""What staff are told about the layouts on a page. Load with `{% load layouts %}`."""

from datetime import date

from django import template
from django.template import Context
from django.template.loader import render_to_string

from organization import rules
from printing import in_use

register = template.Library()


@register.simple_tag(takes_context=True)
def default_layouts(context: Context, today: date) -> str:
    """`{% default_layouts today %}`: names the page's layouts that are not adopted, for whoever may adopt them."""
    layouts = in_use.shown_defaults(today)
    if not layouts or not rules.may(context["user"], "edit_layout"):
        return ""
    return render_to_string("web/_default_layouts.html", {"layouts": layouts})
