"""画面の手引き: docs/manual.md inside the application, a page for each role and for each task.

Behind a heading of the file stands a comment with the names of the pages that the task is about; the first of them
names the task's own page. Behind that of a role it is the role: `clerk_day`.

Other comments name the modules that a passage is about. It is left out when all of them are off:

    <!--only requests-->             at the end of a line: the line; of a `###` heading: all up to the next heading;
                                     of the comment with the pages: the task
    <!--if files-->words<!--end-->   the words between, within a line

No line or list item begins with one, because Markdown would take the rest of it for HTML.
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

from nerima_core.common.municipality import localize
from nerima_core.organization import features
from nerima_core.web.menu import PAGES, entries_of

_TASK = re.compile(r"^## ([^\n]+)\n<!-- ([a-z_ ]+) -->([^\n]*)\n(.*?)(?=^## |\Z)", re.M | re.S)
_ONLY = re.compile(r"<!--only (.+?)-->")
_IF = re.compile(r"<!--if (.+?)-->(.*?)<!--end-->")
# A mark's short name for the four 記録票.
GROUPS = {"records": ("linkage", "out-of-purpose", "outsourcing", "provision")}
# static/manual leads to docs/images.
_PICTURE = re.compile(r"\]\(images/")
_IMAGE_SOURCE = re.compile(r'src="[^"]*/manual/([^"]+)"')
# `[words](#heading)`, as the file's own anchors are written.
_OTHER_TASK = re.compile(r"\]\(#([^)]+)\)")
# The other files of docs/ speak to who runs the application.
_OTHER_FILE = re.compile(r"（\[[^]]+\]\([\w-]+\.md\)）|\[([^]]+)\]\([\w-]+\.md\)")


@dataclass(frozen=True)
class Task:
    """手引きの一項: what one does, the names of the pages on which one does it, and the text in Markdown."""

    title: str
    pages: tuple[str, ...]
    text: str
    marks: str = ""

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
        return any(map(features.is_on, self.pages)) and _applies(self.marks, features.codes_off())

    @property
    def text_in_use(self) -> str:
        """Without what it says of modules that are off. A task that is off, opened by its address, stays whole."""
        return text_without(self.text, features.codes_off() if self.is_on else frozenset())

    @property
    def html(self) -> SafeString:
        """The text as a page shows it; the file is the project's own."""
        from markdown import markdown

        text = _OTHER_FILE.sub(r"\1", self.text_in_use)
        text = text.replace("### ", "## ")  # the task's title is the page's h1
        text = _PICTURE.sub(f"]({static('manual/')}", text)
        text = _OTHER_TASK.sub(lambda found: f"]({_linked(found[1]).url})", text)
        html = markdown(localize(text), extensions=["tables", "sane_lists"])
        return mark_safe(_IMAGE_SOURCE.sub(lambda found: f"{found[0]} {_dimensions(found[1])}", html))  # noqa: S308


def text_without(text: str, off: frozenset[str]) -> str:
    """`text` without its marks, and without the passages that are only about the modules `off`."""
    parts = [part for part in re.split(r"^(?=### )", text, flags=re.M) if _applies(part.partition("\n")[0], off)]
    lines = [line for line in "".join(parts).split("\n") if _applies(line, off)]
    return _IF.sub(lambda found: found[2] if _any_on(found[1], off) else "", _ONLY.sub("", "\n".join(lines)))


def _applies(line: str, off: frozenset[str]) -> bool:
    return all(_any_on(names, off) for names in _ONLY.findall(line))


def _any_on(names: str, off: frozenset[str]) -> bool:
    return any(code not in off for name in names.split() for code in GROUPS.get(name, [name]))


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
    found = [Task(title, tuple(pages.split()), body, marks) for title, pages, marks, body in _TASK.findall(text)]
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
