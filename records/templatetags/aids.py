"""Template tags of the editors' aids (records.aids)."""

from typing import Any

from django import template
from django.template.loader import render_to_string
from django.utils.html import format_html

from records.review.aids import Aids

register = template.Library()


@register.simple_tag
def field_aids(aids: Aids, name: str) -> str:
    """`{% field_aids aids field.name %}`: the places of a field's examples and notes, also while they are empty."""
    has_examples = name in getattr(aids.form, "with_examples", ())
    if name not in aids.notes and not has_examples:  # most fields; a template each would slow the editor down
        return format_html('<div id="notes_{}" data-aid></div>', name)
    context: dict[str, Any] = {"name": name, "notes": aids.notes.get(name), "has_examples": has_examples}
    if has_examples:
        context |= {"label": aids.form[name].label, "examples": aids.examples.get(name)}
    return render_to_string("records/_field_aids.html", context)
