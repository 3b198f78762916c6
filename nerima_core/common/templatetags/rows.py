"""Template tags for repeating rows of form fields, of which empty ones after the first are collapsed."""

from collections.abc import Iterable

from django import template
from django.forms.boundfield import BoundField
from django.utils.html import format_html
from django.utils.safestring import SafeString

from nerima_core.common.templatetags.ui import icon

register = template.Library()


@register.simple_block_tag
def spare_row(content: SafeString, is_folded: bool, name: str) -> SafeString:
    """Collapse the enclosed form row behind an "add" button if `is_folded`.

    `{% spare_row row.is_spare "文書" %}…{% endspare_row %}` labels the button 「文書を追加」. The stylesheet shows only
    the first such button among siblings, so each click reveals one row without JavaScript.
    """
    if not is_folded:
        return content
    folded = '<details class="add-row"><summary class="btn btn-s btn-n">{}{}を追加</summary>{}</details>'
    return format_html(folded, icon("plus"), name, content)


@register.filter
def is_spare(fields: Iterable[BoundField], is_first: bool) -> bool:
    """Return whether a form row is not the first and has neither values nor errors: `fields|is_spare:forloop.first`."""
    return not is_first and not any(field.value() or field.errors for field in fields)
