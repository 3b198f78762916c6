"""Template tags of the editors' aids (records.aids)."""

from django import template
from django.template.loader import render_to_string
from django.utils.html import format_html

from registry.records.review.aids import Aids

register = template.Library()


@register.simple_tag
def field_aids(aids: Aids, name: str) -> str:
    """`{% field_aids aids field.name %}`: the place of a field's notes, also while it is empty."""
    if name not in aids.notes:  # most fields; a template each would slow the editor down
        return format_html('<div id="notes_{}" data-aid></div>', name)
    return render_to_string("records/_field_aids.html", {"name": name, "notes": aids.notes[name]})
