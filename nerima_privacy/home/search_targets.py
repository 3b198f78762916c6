"""Lists the product's own pages, forms, settings and manual sections as search targets.

They are read from the menu, the permission table, the layouts, the masters and the manual.
"""

import re
from collections.abc import Hashable, Iterator
from dataclasses import dataclass
from datetime import date
from enum import Enum
from functools import lru_cache

from django.urls import get_resolver, get_script_prefix, reverse

from disclosures.cases.sheets.request_form import FAMILY, blank_forms
from nerima_core.administration.layouts.versions import is_on
from nerima_core.administration.master_data.registry import all_masters
from nerima_core.common import municipality
from nerima_core.common.municipality import localize
from nerima_core.organization.permissions import RULES
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.part_names import name_of
from nerima_core.printing.seeds import OWN_LETTER
from nerima_core.web.menu import MENU, PAGES, entries_of
from nerima_privacy.home import manual
from nerima_privacy.home.blank_forms import RECORDS

# Routes that only serve a button or a script, and have no page of their own.
_NO_PAGES = {"answer_first_questions", "check_trail", "export_site", "form_buffer", "publish_reports", "search"}
_REGISTERS = {"activity": "activity_list", "file-entry": "personal_file_list"}  # sheet code -> list route
_MARKUP = re.compile(r"!\[.*|\]\([^)]*\)|^\s*(?:\d+\.|-|###) |[\[*`|]", re.M)


class TargetKind(Enum):
    """The kind of a search target. Equally close matches are sorted in the order of the members."""

    FORM, PAGE, ACTION, SETTING, MANUAL, STEP = "様式", "画面", "操作", "設定", "手引き", "個別の操作"


@dataclass(frozen=True)
class Link:
    """A labelled URL that is shown only to users who are permitted all of `actions`."""

    label: str
    url: str
    actions: tuple[str, ...]


@dataclass(frozen=True)
class Destination:
    """A page, form, setting or manual section that the search can find.

    It matches on its link's label and its other `names`, and with a lower rank on the text in `lines`.
    """

    kind: TargetKind
    link: Link
    note: str = ""
    names: tuple[str, ...] = ()
    lines: tuple[str, ...] = ()
    buttons: tuple[Link, ...] = ()


def destinations(day: date) -> list[Destination]:
    """Return the search targets on `day`, without filtering by permission. Takes one query.

    The forms, settings and manual sections of features that are off are left out.
    """
    ours, layouts = municipality.last_read(), SheetLayout.objects.as_of(day).exclude(code=OWN_LETTER)
    rows = layouts.values_list("code", "form_label", "title", "wording__ward")
    return _build_destinations(
        tuple(row[:3] for row in rows if row[3] in {None, ours.name}), day, (ours, get_script_prefix())
    )


@lru_cache(maxsize=2)
def _build_destinations(
    layouts: tuple[tuple[str, str, str], ...], day: date, words_and_urls: Hashable
) -> list[Destination]:
    forms = [_layout_destination(*layout, day) for layout in layouts if is_on(layout[0])]
    return [*forms, *_pages(), *_actions(), *_settings(), *_sections()]


def _layout_destination(code: str, number: str, title: str, day: date) -> Destination:
    """Return the search target for a print layout.

    It links to the list page for a record or register, to the blank form for a request form, and otherwise to the
    layout's edit page.
    """
    name = name_of(code, title)
    label, names = f"{number}　{name}".strip(), (number, name)
    edit = Link("番号・文言を編集", reverse("edit_layout", args=[code]), ("edit_layout",))
    if record := RECORDS.get(code):
        start = Link("手続を始める", f"{reverse('find_procedures')}?kind={record.code}", ("find_procedures",))
        blank = Link("白紙の様式", reverse("print_blank_form", args=[code]), ("print_blank_form",))
        link = Link(label, reverse(record.list_page), (record.list_page,))
        note = f"作成済みの記録票は、「{record.short}」の一覧から印刷できます。"
        return Destination(TargetKind.FORM, link, note, names, (note, blank.label), (start, blank, edit))
    if (kind := code.removeprefix(FAMILY)) in blank_forms(day):
        blank = Link("白紙の様式", reverse("blank_request_form", args=[kind]), ("blank_request_form",))
        return Destination(TargetKind.FORM, Link(label, blank.url, blank.actions), "", names, buttons=(blank, edit))
    if page := _REGISTERS.get(code):
        return Destination(
            TargetKind.FORM, Link(label, reverse(page), (page,)), PAGES[page].label, names, buttons=(edit,)
        )
    return Destination(TargetKind.SETTING, Link(label, edit.url, edit.actions), "様式の番号と文言", names)


def _pages() -> Iterator[Destination]:
    for entry in MENU:
        for action in entry.all_pages:
            page, label = PAGES[action], localize(RULES[action].label)
            link = Link(page.label, reverse(page.route or action), (action,))
            yield Destination(TargetKind.PAGE, link, entry.label, (page.short, label), (entry.label,))


def _actions() -> Iterator[Destination]:
    """Yield search targets for the routes outside the menu that belong to a list page or appear in the manual.

    A route that needs URL arguments links to the list page where its row is chosen, and is left out if it has none.
    """
    described = {"manual", *(page for task in manual.tasks().values() for page in task.pages)}
    routes = get_resolver().reverse_dict
    for action, rule in RULES.items():
        if action in PAGES or action in _NO_PAGES or action not in routes:
            continue
        label, lists = localize(rule.label), [page for page in PAGES if page in entries_of(action)]
        where = PAGES[lists[0]].label if lists else ""
        needs_row = all(arguments for forms, *_ in routes.getlist(action) for _, arguments in forms)
        if needs_row and lists:
            link = Link(label, reverse(lists[0]), (action, lists[0]))
            yield Destination(TargetKind.STEP, link, f"「{where}」で対象を開いて行います。")
        elif not needs_row and (lists or action in described):
            kind = TargetKind.ACTION if rule.reverse or rule.final else TargetKind.PAGE
            yield Destination(kind, Link(label, reverse(action), (action,)), where)


def _settings() -> Iterator[Destination]:
    for master in (one for one in all_masters().values() if one.is_on):
        about = localize(str(master.description))
        fields = "、".join(str(field.verbose_name) for field in master.model._meta.fields if field.editable)
        link = Link(master.title, master.index_url, ("master_rows",))
        yield Destination(TargetKind.SETTING, link, about, lines=(about, fields))
        for occasion in master.occasions:
            link = Link(localize(occasion.title), master.occasion_url(occasion), (master.action,))
            yield Destination(TargetKind.SETTING, link, master.title)


def _sections() -> Iterator[Destination]:
    for task in (one for one in manual.tasks().values() if one.is_on):
        link = Link(localize(task.title), task.url, ("manual_task",))
        yield Destination(
            TargetKind.MANUAL, link, lines=tuple(localize(_MARKUP.sub("", task.text_in_use)).splitlines())
        )
