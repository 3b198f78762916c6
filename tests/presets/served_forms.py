"""Posts a form exactly as it is served, and reports what it had chosen beforehand and what it recorded."""

import re
from dataclasses import dataclass
from datetime import date
from urllib.parse import parse_qs, urljoin

from django.utils import timezone

from nerima_core.history.signals import rows_written
from nerima_core.web.routes import Route
from tests.visiting import _value, words_of
from tests.writes import rolled_back

_INPUTS = ".//input[not(@type='hidden')] | .//select | .//textarea"


@dataclass(frozen=True)
class Submission:
    """`route` is that of the step, also at a desk. `days` names the date fields that it filled."""

    route: str
    button: str
    presets: frozenset
    is_refused: bool
    has_written: bool
    days: frozenset


def main_buttons(page):
    """Yield the main button of each POST form that has fields, is the page's primary one or takes a step."""
    by_form = {}
    for button in page.buttons():
        form = page.form_of(button) if button.tag == "button" else None
        if form is not None and form.method == "POST":
            by_form.setdefault(form, []).append(button)
    for form, buttons in by_form.items():
        primary = [button for button in buttons if "btn-p" in button.classes]
        if primary or form.xpath(f"{_INPUTS} | ancestor::ol[@class='steps']"):
            yield (primary or buttons)[-1]


def route_of(page, button):
    route = Route.of(_url_of(page, button))
    step = parse_qs(route.query).get("step", [""])[0]
    return Route.of(step.split()[0]).name if step.startswith("/") else route.name


def shape_of(page, button):
    """Return what tells one form from another, whichever row it is about."""
    fields = page.fields(page.form_of(button))
    return (
        route_of(page, button),
        without_numbers(words_of(button)),
        frozenset(map(without_numbers, fields)),
        _presets(fields),
    )


def submit(visitor, page, button):
    fields = page.fields(page.form_of(button))
    values = {name: _value(name, elements, {}) for name, elements in fields.items()}
    if button.get("name"):
        values[button.get("name")] = [button.get("value", "")]
    written = {}

    def note(sender, rows, **kwargs):
        written.update({(sender, row.pk): row for row in rows})

    rows_written.connect(note)
    try:
        with rolled_back(page.url):
            response = visitor.client.post(_url_of(page, button), values)
            assert response.status_code < 500, response.exc_info
    finally:
        rows_written.disconnect(note)
    is_refused = response.status_code not in (302, 303)
    rows = [] if is_refused else written.values()
    days = frozenset(name for row in rows for name in _days_recorded(row))
    label = without_numbers(words_of(button))
    return Submission(route_of(page, button), label, _presets(fields), is_refused, bool(rows), days)


def _url_of(page, button):
    return urljoin(page.url, button.get("formaction") or page.form_of(button).get("action") or "")


def without_numbers(text):
    return re.sub(r"\d+", "#", text)


def _presets(fields):
    """Return the names of the radio buttons, boxes and lists that are served with a choice made."""
    names = set()
    for name, elements in fields.items():
        choices = [element for element in elements if element.tag == "select" or getattr(element, "checkable", False)]
        if choices and set(_value(name, choices, {})) - {"", "unknown"}:
            names.add(without_numbers(name))
    return frozenset(names)


def _days_recorded(row):
    """Yield the days that have come and that the row lacked. A later day is a plan or a deadline, and no event."""
    model = type(row)
    stored = model._base_manager.filter(pk=row.pk).first()
    for field in model._meta.concrete_fields:
        day = getattr(row, field.name) if field.name.endswith("_on") else None
        if not day or day == getattr(stored, field.name, None):
            continue
        if not isinstance(day, date) or day <= timezone.localdate():
            yield f"{model.__name__}.{field.name}"
