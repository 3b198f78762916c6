"""What every interview has: pages of plain questions over an editor's form.

A file in fixtures/ declares the pages and questions; the head of fixtures/interview.toml explains their attributes.
"""

import tomllib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from typing import Any, Generic, Protocol, TypeVar

from django.conf import settings
from django.contrib import messages
from django.forms import BoundField
from django.http import Http404, HttpRequest

from nerima_core.common.municipality import localize

CHIPS = {"class": "chips"}


@dataclass(frozen=True)
class Choice:
    label: str
    sentence: str = ""
    calls_for: str = ""


@dataclass(frozen=True, eq=False)
class Question:
    """Fields of the editor's form, or a choice."""

    key: str
    ask: str
    example: str = ""
    fields: Sequence[str] = ()
    more: Sequence[str] = ()
    more_label: str = ""
    when: str = ""
    label: str = ""
    choices: Mapping[str, Choice] = field(default_factory=dict)

    def word(self, *fields: BoundField) -> str:
        """The heading of its fields. A single one bears the question itself; its own label stays in its messages."""
        if len(fields) != 1:
            return localize(self.ask)
        fields[0].label, fields[0].help_text = localize(self.ask), localize(self.example)
        return ""


Asked = TypeVar("Asked", bound=Question)


@dataclass(frozen=True)
class Page(Generic[Asked]):
    slug: str
    name: str
    title: str
    questions: Sequence[Asked] = field(compare=False)  # some are made anew whenever they are asked for


@dataclass(frozen=True)
class Block:
    """A question as it is drawn. `heading` is empty where its first field bears the question.

    `said`: its present answer, under which the whole question is folded away.
    `cause`: what called for the question. `shared`: which other sheets its answer fills, unless it `is_alone`.
    """

    question: Question
    heading: str
    fields: list[BoundField]
    more: list[BoundField]
    other: BoundField | None = None
    said: str = ""
    cause: str = ""
    shared: str = ""
    is_alone: bool = False

    @property
    def folded_names(self) -> list[str]:
        """A link that names one of these opens the fold."""
        return [field.name for field in self.more]

    @property
    def has_more(self) -> bool:
        """Whether a folded field has a value or an error."""
        return any(one.errors or (one.value() and str(one.value()).strip()) for one in self.more)

    @property
    def is_touched(self) -> bool:
        """Whether something was typed into it, or refused."""
        return any(one.form.is_bound and (one.errors or one.name in one.form.changed_data) for one in self.all_fields)

    @property
    def all_fields(self) -> list[BoundField]:
        return [*self.fields, *self.more]


@cache
def fixture(name: str) -> dict[str, Any]:
    return tomllib.loads((settings.BASE_DIR / "fixtures" / f"{name}.toml").read_text(encoding="utf-8"))


def read_questions(name: str, kind: type[Asked]) -> dict[str, Asked]:
    """Those of a fixture, by key."""
    known = {}
    for key, values in fixture(name)["questions"].items():
        choices = {code: Choice(**one) for code, one in values.get("choices", {}).items()}
        known[key] = kind(key, **values | {"choices": choices})
    return known


def read_pages(name: str, known: Mapping[str, Asked]) -> dict[str, list[Page[Asked]]]:
    """Those of a fixture, by the code of their kind of sheet."""
    return {
        code: [Page(**page | {"questions": [known[key] for key in page["questions"]]}) for page in rows]
        for code, rows in fixture(name)["pages"].items()
    }


def find_page(pages: Sequence[Page[Asked]], slug: str) -> Page[Asked]:
    """Raises Http404."""
    if page := next((one for one in pages if one.slug == slug), None):
        return page
    raise Http404


class Station(Protocol):
    """A page of one sheet. `place` orders the stations, also one that an answer has dropped since."""

    @property
    def url(self) -> str: ...
    @property
    def place(self) -> tuple[int, ...]: ...
    @property
    def is_awaited(self) -> bool: ...


def resume_at(stations: Sequence[Station], check_url: Callable[[], str]) -> str:
    """The first page that is yet to be answered, else 回答の確認."""
    return next((one.url for one in stations if one.is_awaited), "") or check_url()


def next_url(request: HttpRequest, here: Station, stations: Sequence[Station], check_url: Callable[[], str]) -> str:
    """Where the button of a saved page leads, by the `stations` as they are now."""
    if home := paused(request):
        return home
    if request.POST.get("then") == "back":
        return next((one for one in reversed(stations) if one.place < here.place), here).url
    return next((one.url for one in stations if one.place > here.place), "") or check_url()


def goes_on(request: HttpRequest) -> bool:
    """Whether 次へ was pressed: only then must the page be complete."""
    return request.POST.get("then") not in ("back", "pause")


def paused(request: HttpRequest) -> str:
    """The route to go to after 一時保存して中断; empty after any other button."""
    if request.POST.get("then") != "pause":
        return ""
    messages.success(request, "一時保存しました。要対応の一覧から再開できます。")
    return "home"
