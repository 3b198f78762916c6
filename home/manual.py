"""画面の手引き: docs/manual.md inside the application, a page for each role and for each task.

Behind a heading of the file stands a comment with the names of the pages that the task is about; the first of them
names the task's own page. Behind that of a role it is the role: `clerk_day`.

A sentence that speaks of a module that is off is left out, so what holds for several modules names none of them.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.templatetags.static import static
from django.urls import reverse
from django.utils.safestring import SafeString, mark_safe
from django.views.decorators.http import require_GET

from common.municipality import localize
from organization import modules
from web.menu import PAGES, entries_of

_TASK = re.compile(r"^## (?P<title>[^\n]+)\n<!-- (?P<pages>[a-z_ ]+) -->\n(?P<text>.*?)(?=^## |\Z)", re.M | re.S)
# A line of the file ends where it is full; a blank in its place would stand in the midst of a Japanese sentence.
_LINE_END = re.compile(r"(?<=[^\x00-\x7f])\n *(?=[^\x00-\x7f])")
# static/manual leads to docs/images.
_PICTURE = re.compile(r"\]\(images/")
_IMAGE_SOURCE = re.compile(r'src="[^"]*/manual/([^"]+)"')
# `[words](#heading)`, as the file's own anchors are written.
_OTHER_TASK = re.compile(r"\]\(#([^)]+)\)")
# The other files of docs/ speak to who runs the application.
_OTHER_FILE = re.compile(r"（\[[^]]+\]\([\w-]+\.md\)）|\[([^]]+)\]\([\w-]+\.md\)")
_LEAD = re.compile(r"^(?:- (?:\w+：)?|\d+\. )?")
_SENTENCE = re.compile(r"(?:（[^）]*）|[^。])+(?:。(?:\*\* ?)?)?")
_ITEM = re.compile(r"(?:\[.*?\)|（[^）]*）|[^、])+")
_EMPTY_TABLE = re.compile(r"^\|.*\n\|[-|]+$(?!\n\|)", re.M)


@dataclass(frozen=True)
class Task:
    """手引きの一項: what one does, the names of the pages on which one does it, and the text in Markdown."""

    title: str
    pages: tuple[str, ...]
    text: str

    @property
    def slug(self) -> str:
        """Its name in the address."""
        return self.pages[0].replace("_", "-")

    @property
    def url(self) -> str:
        return reverse("manual_task", args=[self.slug])

    @property
    def anchor(self) -> str:
        """Its heading's name in the file, as GitHub makes it: without marks."""
        return re.sub(r"[^\w-]", "", self.title.replace(" ", "-").lower())

    @property
    def is_day(self) -> bool:
        """Whether it is the page of a role."""
        return self.slug.endswith("-day")

    @property
    def is_on(self) -> bool:
        """Whether its subject and one of its pages are in use."""
        return any(map(modules.is_on, self.pages)) and not modules.words_off_in(self.title)

    @property
    def text_in_use(self) -> str:
        """Without what it says of modules that are off. A task that is off, opened by its address, stays whole."""
        if not (modules.codes_off() and self.is_on):
            return self.text
        lines = [kept for line in self.text.splitlines() if (kept := _line_in_use(line)) or not line]
        return _EMPTY_TABLE.sub("", "\n".join(lines))

    @property
    def html(self) -> SafeString:
        """The text as a page shows it; the file is the project's own."""
        from markdown import markdown

        text = _LINE_END.sub("", _OTHER_FILE.sub(r"\1", self.text_in_use))
        text = _PICTURE.sub(f"]({static('manual/')}", text)
        text = _OTHER_TASK.sub(lambda found: f"]({_linked(found[1]).url})", text)
        html = markdown(localize(text), extensions=["tables", "sane_lists"])
        return mark_safe(_IMAGE_SOURCE.sub(lambda found: f"{found[0]} {_dimensions(found[1])}", html))  # noqa: S308


def _line_in_use(line: str) -> str:
    """Empty where nothing is left of it, or of one of a row's cells."""
    if not _is_off(line):
        return line
    if line.startswith("|"):
        cells = [(cell.strip(), _in_use(cell.strip())) for cell in line.split("|")]
        return "" if any(cell and not kept for cell, kept in cells) else "|".join(kept for _, kept in cells)
    text = _LEAD.sub("", line)
    return line.removesuffix(text) + kept if (kept := _in_use(text)) else ""


def _in_use(text: str) -> str:
    """Prose by the sentence, a bare enumeration by the item."""
    is_prose = re.search("[。「をはにでが]", re.sub(r"\[.*?\)", "", text))
    parts, joint = (_SENTENCE, "") if is_prose else (_ITEM, "、")
    return joint.join(part for part in parts.findall(text) if not _is_off(part))


def _is_off(text: str) -> bool:
    return bool(modules.words_off_in(text)) or not all(_linked(one).is_on for one in _OTHER_TASK.findall(text))


@cache
def _dimensions(name: str) -> str:
    """The attributes that keep an image's place free, so that the text does not jump when it arrives."""
    from PIL import Image

    with Image.open(settings.BASE_DIR / "static" / "manual" / name) as image:
        return f'width="{image.width}" height="{image.height}"'


@cache
def tasks() -> Mapping[str, Task]:
    """The tasks by slug, in the order of the file."""
    text = (settings.BASE_DIR / "docs" / "manual.md").read_text(encoding="utf-8")
    found = [Task(match["title"], tuple(match["pages"].split()), match["text"]) for match in _TASK.finditer(text)]
    return {task.slug: task for task in found}


def _linked(anchor: str) -> Task:
    return next(task for task in tasks().values() if task.anchor == anchor)


def task_of(page: str) -> Task | None:
    """The task of a page: that which names it, else that of its line in the navigation."""
    lines = [action for action in PAGES if action in entries_of(page)]
    named = {name: task for task in tasks().values() for name in task.pages}
    return next((named[name] for name in [page, *lines] if name in named), None)


@require_GET
def manual(request: HttpRequest) -> HttpResponse:
    """画面の手引き: all tasks, or at once that of `?page=`."""
    task = task_of(request.GET.get("page", ""))
    if task is not None:
        return redirect("manual_task", slug=task.slug)
    mine = {f"{role}-day" for role in request.user.roles_today}
    days = [task for task in tasks().values() if task.is_day and task.is_on]
    context = {
        "days": sorted(days, key=lambda day: day.slug not in mine),
        "mine": mine,
        "tasks": [task for task in tasks().values() if task.is_on and not task.is_day],
    }
    return render(request, "home/manual.html", context)


@require_GET
def manual_task(request: HttpRequest, slug: str) -> HttpResponse:
    """手引きの一項, between the one before and the one after."""
    every = [task for task in tasks().values() if task.is_on or slug.replace("-", "_") in task.pages]
    place = next((place for place, task in enumerate(every) if task.slug == slug), None)
    if place is None:
        # A task that was merged into another keeps its URL.
        merged = next((task for task in every if slug.replace("-", "_") in task.pages), None)
        if merged is None:
            raise Http404
        return redirect("manual_task", slug=merged.slug)
    around = {"previous": every[place - 1] if place else None, "next": every[place + 1] if every[place + 1 :] else None}
    return render(request, "home/manual_task.html", {"task": every[place], "tasks": every} | around)
