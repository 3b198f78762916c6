"""The columns of the list of register changes."""

from collections.abc import Callable, Sequence
from functools import cache

from django.utils.html import format_html
from django.utils.safestring import SafeString

from nerima_core.common.templatetags.ui import chip
from nerima_core.history.conflicts import Difference
from nerima_core.printing import text_diff
from nerima_core.web.columns import DATE, Column, ColumnKind
from nerima_core.web.templatetags.marks import former_text
from registry.records.proposals import late_filings
from registry.records.register.errata import excerpt
from registry.records.register_changes.descriptions import NOT_SHOWN
from registry.records.register_changes.events import Change, Event
from registry.records.register_changes.registers import REGISTERS

EVENT_COLUMN = "区分"
_LOOKS = {
    Event.NEW: ("ok", "plus"),
    Event.CHANGED: ("wait", "pen"),
    Event.MOVED: ("wait", "flow"),
    Event.ENDED: ("", "dash"),
    Event.RENEWED: ("", "history"),
    Event.CORRECTED: ("", "text"),
}
_NOTHING = SafeString('<span class="muted">—</span>')


def columns(differences: Callable[[Change], Sequence[Difference]], *, is_for_file: bool) -> list[Column]:
    """Return the list's columns. `differences` gives a row's changed fields.

    The page shows the register and the mark of a late filing under other cells, so only files have columns for them.
    A file has no links, so it also needs the partner to distinguish the records of one activity.
    """
    choice = ColumnKind.CHOICE
    return [
        Column("異動日", "day", DATE, kind=ColumnKind.DATE, heading={"aria-sort": "descending"}),
        Column(
            EVENT_COLUMN,
            "event.label",
            html=lambda change: _event_chip(change.event, is_late=change.is_late),
            plain="event",
            kind=choice,
            choices=dict(Event.choices),
            has_only_choices=True,
        ),
        Column(
            "台帳",
            "register.label",
            "nowrap",
            plain="register.code",
            kind=choice,
            choices={register.code: register.label for register in REGISTERS},
            has_only_choices=True,
            is_extra=not is_for_file,
        ),
        Column(
            "名称",
            "version.name",
            link=_url,
            below=lambda change: format_html('<span class="two">{}</span>', change.register.label),
            kind=ColumnKind.TEXT,
            is_main=True,
        ),
        Column("相手方", "version.counterpart", kind=ColumnKind.TEXT, is_extra=not is_for_file),
        Column("所管課", "holder.name", export_value="holder.full_name", plain="holder.full_name", kind=choice),
        *_word_columns(differences),
        Column(
            late_filings.MARK,
            lambda change: "あり" if change.is_late else "なし",
            plain="is_late",
            kind=ColumnKind.YES_NO,
            is_extra=not is_for_file,
        ),
        Column("部", "holder.division", kind=choice, is_extra=True),
        Column("実施機関", "holder.organ", kind=choice, is_extra=True),
    ]


def _word_columns(differences: Callable[[Change], Sequence[Difference]]) -> list[Column]:
    """Return the columns that show a row's first changed field on the page, and all of them in a file."""
    return [
        Column(
            "項目",
            lambda change: "\n".join(field.label for field in differences(change)),
            "muted",
            html=lambda change: _first_label(change, differences(change)),
            expression=False,
        ),
        Column(
            "変更前",
            lambda change: _all_texts(differences(change), lambda field: field.before),
            html=lambda change: _first_before(differences(change)),
            expression=False,
        ),
        Column(
            "変更後",
            lambda change: _all_texts(differences(change), lambda field: field.after),
            html=lambda change: _first_after(differences(change)),
            expression=False,
        ),
    ]


def _url(change: Change) -> str:
    return change.register.url(change.version, marks_change=change.former_version is not None)


@cache
def _event_chip(event: Event, *, is_late: bool) -> SafeString:
    mark = format_html('<span class="two nowrap">{}</span>', late_filings.MARK) if is_late else ""
    return format_html("{}{}", chip(event.label, *_LOOKS[event]), mark)


def _all_texts(differences: Sequence[Difference], side: Callable[[Difference], str]) -> str:
    if len(differences) == 1:
        return side(differences[0])
    return "\n".join(f"【{field.label}】{side(field)}" for field in differences)


def _first_label(change: Change, differences: Sequence[Difference]) -> SafeString:
    if len(differences) < 2:
        return format_html("{}", differences[0].label) if differences else _NOTHING
    first, *others = differences
    return format_html(
        '{}<span class="two"><a href="{}" title="{}">ほか{}欄</a></span>',
        first.label,
        _url(change),
        "、".join(field.label for field in others),
        len(others),
    )


def _first_before(differences: Sequence[Difference]) -> SafeString:
    if not (differences and differences[0].before):
        return _NOTHING
    if differences[0].before == NOT_SHOWN:
        return format_html('<span class="muted">{}</span>', NOT_SHOWN)
    before, after = excerpt(differences[0].before, differences[0].after)
    return former_text(before, after) if before else _NOTHING


def _first_after(differences: Sequence[Difference]) -> SafeString:
    if not (differences and differences[0].after):
        return _NOTHING
    before, after = excerpt(differences[0].before, differences[0].after)
    if differences[0].before in ("", NOT_SHOWN):
        return format_html("{}", after)
    return text_diff.html(text_diff.runs(after, before)) if after else _NOTHING
