"""画面の部品: template tags of the staff pages. Load with `{% load ui %}`; each tag's docstring shows its use."""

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

# The states of every document: kind of chip and icon. Colour never speaks alone.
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
    """`{% with boxes=list|boxes_of %}`: the boxes of a list that are in use, and the others, which are folded.

    A list without a search or a day also shows its first box.
    """
    boxes = frame.get("selects") or []
    more = [box for box in boxes if not any(chosen for *_, chosen in box["options"])]
    if not (frame.get("search") or frame.get("as_of")):
        more = [box for box in more if box is not boxes[0]]
    return {"first": [box for box in boxes if box not in more], "more": more}


@register.simple_tag
@cache
def icon(name: str, extra: str = "") -> SafeString:
    """`{% icon "home" %}`: a symbol of templates/ui/icons.svg, without words of its own.

    `extra` are more classes: "ic-l" (20 px), "ic-xl" (32 px), "ok", "warn", "ng".
    """
    classes = f"ic {extra}".strip()
    return format_html('<svg class="{}" aria-hidden="true"><use href="#i-{}"/></svg>', classes, name)


@register.simple_tag
def chip(words: str, kind: str = "", symbol: str = "") -> SafeString:
    """`{% chip "審査中" "wait" "pen" %}`: a state. Kinds: "" at rest, wait, warn, ok, err."""
    # Without a template of its own: a list draws one a row.
    look = f"chip c-{kind}" if kind else "chip"
    return format_html('<span class="{}">{}{}</span>', look, icon(symbol) if symbol else "", words)


@register.simple_tag
@cache
def migrated_chip() -> SafeString:
    """`{% migrated_chip %}`: 移行, on what came in from the old paper register."""
    return format_html('<span class="chip" title="{}">移行</span>', "従来の台帳から移行した登録です")


@register.simple_tag
@lru_cache(maxsize=256)
def state_chip(state: str, words: str) -> SafeString:
    """`{% state_chip proposal.status proposal.get_status_display %}`: the state of a document, always the same look.

    KeyError for a state that is not in the list.
    """
    kind, symbol = STATE_LOOKS[state]
    return chip(words, kind, symbol)


@register.simple_tag
def pick(pk: int, words: str) -> SafeString:
    """`{% pick version.pk version.name %}`: the cell with the box that chooses a row for the buttons above its list."""
    # Without a template of its own, as the chips.
    return SafeString(
        f'<td class="c pick"><input type="hidden" form="batch" name="shown" value="{pk:d}">'
        f'<input type="checkbox" form="batch" name="row" value="{pk:d}" aria-label="選択：{escape(str(words))}"'
        " data-pick></td>"
    )


@register.inclusion_tag("ui/_crumbs.html")
def crumbs(*steps: str) -> dict[str, Any]:
    """`{% crumbs "案件" list_url proposal.title %}`: the way to this page.

    Label and address alternate; the last label, this page, has no address.
    """
    *links, here = steps
    return {"links": list(zip(links[::2], links[1::2], strict=True)), "here": here}


@register.inclusion_tag("ui/_due.html")
def due(end: date | Countdown | int, today: date | None = None) -> dict[str, Any]:
    """`{% due deadline %}`: the days left until a deadline, from today unless another day is given.

    A number is the days until an event, which takes place also on a closed day.
    Red at 2 days or less and when late, yellow from 3 to 7, grey after that.
    """
    if isinstance(end, date):
        end = Countdown.to(end, today or timezone.localdate())
    left = Countdown(end) if isinstance(end, int) else end
    look = "due-3" if left.days <= 2 else "due-7" if left.days <= 7 else ""
    return {"left": left, "days": abs(left.days), "look": look, "icon": "alert" if left.days <= 2 else "clock"}


@register.inclusion_tag("ui/_note.html")
def note(words: str, kind: str = "info") -> dict[str, str]:
    """`{% note "受理しました。" "success" %}`: a message about the page. Kinds: info, success, warning, error."""
    look, symbol = NOTE_LOOKS.get(kind, ("", "info"))
    return {"words": words, "look": look, "icon": symbol, "role": "alert" if look == "err" else "status"}


@register.inclusion_tag("ui/_error_summary.html")
def error_summary(*given: Any) -> dict[str, Any]:
    """`{% error_summary form %}` or `{% error_summary form formset %}`: what is wrong, with a link to each field.

    Takes forms and formsets; shows nothing when they hold no error. It takes the focus when the page opens.
    """
    lines: list[dict[str, str]] = []
    for form in _forms(given):
        lines += _lines(form)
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


def _lines(form: forms.BaseForm) -> list[dict[str, str]]:
    """One line per message; those of hidden fields stand among the general ones, since no link can lead there."""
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
    """`{{ list.columns|kept_in:filter.url }}`: an address of the same list, which keeps the columns chosen.

    Other addresses, and those of a list without columns to choose, stay as they are.
    """
    return choice.kept_in(url) if isinstance(choice, Choice) and url.startswith("?") else url


@register.filter
def day_text(day: date | None) -> str:
    """`{{ shell.today|day_text }}`: 令和4年1月12日（水）, for running text; empty for none."""
    return wareki.format_date(day, "weekday") if day else ""


@register.filter
def moment_text(when: datetime) -> str:
    """`{{ entry.when|moment_text }}`: R3.12.14 11:03 in the ward's time zone, for dense columns."""
    local = timezone.localtime(when)
    return f"{wareki.format_date(local.date(), 'short')} {local.hour}:{local.minute:02}"
