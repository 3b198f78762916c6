"""Template tags for the UI components of the staff pages. Load with `{% load ui %}`; each docstring shows the usage."""

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from functools import cache, lru_cache
from html import escape
from typing import Any

from django import forms, template
from django.utils import timezone
from django.utils.html import format_html
from django.utils.safestring import SafeString

from nerima_core.common import wareki
from nerima_core.common.column_selection import Choice
from nerima_core.common.countdown import Countdown

register = template.Library()

# Document state → (chip kind, icon). Each state has an icon, so that colour is never the only cue.
STATE_LOOKS = {
    "draft": ("", "pen"),
    "awaiting_head": ("wait", "clock"),
    "submitted": ("warn", "inbox"),
    "returned": ("err", "back"),
    "accepted": ("wait", "pen"),
    "scheduled": ("wait", "people"),
    "decided": ("ok", "check"),
    "reported": ("ok", "check"),
    "notified": ("ok", "check"),
    "migrated": ("ok", "check"),
    "rejected": ("err", "x"),
    "withdrawn": ("", "dash"),
    "in_force": ("ok", "check"),
    "ended": ("", "dash"),
    "waiting": ("warn", "clock"),
    "none": ("ok", "check"),
    "found": ("err", "alert"),
}
NOTE_LOOKS = {"error": ("err", "ngc"), "warning": ("warn", "alert"), "success": ("ok", "okc")}


@register.filter
def boxes_of(frame: Mapping[str, Any]) -> dict[str, Any]:
    """Split a list page's filter drop-downs into those shown at once ("first") and the collapsed rest ("more").

    A drop-down with a selected option is always shown. A list with no search field and no as-of date also shows its
    first drop-down. Usage: `{% with boxes=list|boxes_of %}`.
    """
    boxes = frame.get("selects") or []
    more = [box for box in boxes if not any(chosen for *_, chosen in box["options"])]
    if not (frame.get("search") or frame.get("as_of")):
        more = [box for box in more if box is not boxes[0]]
    return {"first": [box for box in boxes if box not in more], "more": more}


@register.simple_tag
@cache
def icon(name: str, extra: str = "") -> SafeString:
    """Render a decorative icon from templates/ui/icons.svg: `{% icon "home" %}`.

    `extra` adds CSS classes: "ic-l" (20 px), "ic-xl" (32 px), "ok", "warn", "ng".
    """
    classes = f"ic {extra}".strip()
    return format_html('<svg class="{}" aria-hidden="true"><use href="#i-{}"/></svg>', classes, name)


@register.simple_tag
def chip(words: str, kind: str = "", symbol: str = "") -> SafeString:
    """Render a status badge with a label and an optional icon: `{% chip "審査中" "wait" "pen" %}`.

    `kind` is "" (neutral), "wait", "warn", "ok" or "err".
    """
    # No template is used, for speed: a list renders a chip in every row.
    look = f"chip c-{kind}" if kind else "chip"
    return format_html('<span class="{}">{}{}</span>', look, icon(symbol) if symbol else "", words)


@register.simple_tag
@cache
def migrated_chip() -> SafeString:
    """Render the "migrated" (移行) badge, for an entry taken over from the earlier register: `{% migrated_chip %}`."""
    return format_html('<span class="chip" title="{}">移行</span>', "従来の台帳から移行した登録です")


@register.simple_tag
@lru_cache(maxsize=256)
def state_chip(state: str, words: str) -> SafeString:
    """Render the badge for a document's status, with the colour and icon that `STATE_LOOKS` gives it.

    Usage: `{% state_chip proposal.status proposal.get_status_display %}`. Raises KeyError for an unknown state.
    """
    kind, symbol = STATE_LOOKS[state]
    return chip(words, kind, symbol)


@register.simple_tag
def pick(pk: int, words: str) -> SafeString:
    """Render the table cell whose checkbox selects a row for the list's bulk actions.

    Usage: `{% pick version.pk version.name %}`.
    """
    # No template is used, for speed: a list renders this cell in every row.
    return SafeString(
        f'<td class="c pick"><input type="hidden" form="batch" name="shown" value="{pk:d}">'
        f'<input type="checkbox" form="batch" name="row" value="{pk:d}" aria-label="選択：{escape(str(words))}"'
        " data-pick></td>"
    )


@register.inclusion_tag("ui/_crumbs.html")
def crumbs(*steps: str) -> dict[str, Any]:
    """Render the breadcrumbs: `{% crumbs "案件" list_url proposal.title %}`.

    Labels and URLs alternate. The last label is the current page and has no URL.
    """
    *links, here = steps
    return {"links": list(zip(links[::2], links[1::2], strict=True)), "here": here}


@register.inclusion_tag("ui/_due.html")
def due(end: date | Countdown | int, today: date | None = None) -> dict[str, Any]:
    """Render the number of days left until a deadline, counted from `today`: `{% due deadline %}`.

    `today` defaults to the current date. A deadline on a closed day is counted to the last working day before it. An
    int is the number of days until an event, which takes place even on a closed day. The colour is red at 2 days or
    fewer and when overdue, yellow from 3 to 7 days, and otherwise grey.
    """
    if isinstance(end, date):
        end = Countdown.to(end, today or timezone.localdate())
    left = Countdown(end) if isinstance(end, int) else end
    look = "due-3" if left.days <= 2 else "due-7" if left.days <= 7 else ""
    return {"left": left, "days": abs(left.days), "look": look, "icon": "alert" if left.days <= 2 else "clock"}


@register.inclusion_tag("ui/_note.html")
def note(words: str, kind: str = "info") -> dict[str, str]:
    """Render a message banner: `{% note "受理しました。" "success" %}`.

    `kind` is "info", "success", "warning" or "error".
    """
    look, symbol = NOTE_LOOKS.get(kind, ("", "info"))
    return {"words": words, "look": look, "icon": symbol, "role": "alert" if look == "err" else "status"}


@register.inclusion_tag("ui/_error_summary.html")
def error_summary(*given: Any) -> dict[str, Any]:
    """Render a summary of the errors of the given forms and formsets, with a link to each field.

    Usage: `{% error_summary form %}` or `{% error_summary form formset %}`. Nothing is rendered if there are no errors.
    The summary takes the focus when the page opens.
    """
    lines: list[dict[str, str]] = []
    for form in _forms(given):
        lines += _error_lines(form)
    for formset in given:
        if isinstance(formset, forms.BaseFormSet):
            lines += [{"id": "", "label": "", "message": str(text)} for text in formset.non_form_errors()]
    places = {line["id"] for line in lines if line["id"]}
    codes = [error.code for form in _forms(given) for errors in form.errors.as_data().values() for error in errors]
    return {
        "lines": lines,
        "places": len(places) + sum(not line["id"] for line in lines),
        "only_asks": codes.count("question") == len(lines),
    }


def _forms(given: Iterable[Any]) -> Iterable[forms.BaseForm]:
    for item in given:
        if isinstance(item, forms.BaseFormSet):
            yield from item.forms
        elif item:
            yield item


def _error_lines(form: forms.BaseForm) -> list[dict[str, str]]:
    """Return one error-summary line (field id, label and message) for each of the form's errors.

    A hidden field's errors are listed like non-field errors, because a link cannot lead to that field.
    """
    lines = []
    for name, messages in form.errors.items():
        field = form[name] if name in form.fields else None
        if field is None or field.is_hidden:
            place = {"id": "", "label": ""}
        else:
            place = {"id": getattr(field, "focus_id", field.id_for_label), "label": str(field.label)}
        lines += [{**place, "message": str(message)} for message in messages]
    return lines


@register.filter
def kept_in(choice: Choice | str, url: str) -> str:
    """Add the user's choice of columns to a link within the same list: `{{ list.columns|kept_in:filter.url }}`.

    A URL that does not start with "?" is returned unchanged, as is any URL if the list has no columns to choose.
    """
    return choice.with_selected_columns(url) if isinstance(choice, Choice) and url.startswith("?") else url


@register.filter
def day_text(day: date | None) -> str:
    """Format a date for running text, as 令和4年1月12日（水）; "" for None. Usage: `{{ shell.today|day_text }}`."""
    return wareki.format_date(day, "weekday") if day else ""


@register.filter
def moment_text(when: datetime) -> str:
    """Format a datetime in local time for narrow columns, as R3.12.14 11:03. Usage: `{{ entry.when|moment_text }}`."""
    local = timezone.localtime(when)
    return f"{wareki.format_date(local.date(), 'short')} {local.hour}:{local.minute:02}"
