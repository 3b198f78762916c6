"""The municipality's (自治体) details and the terms that depend on its type, for every layer (docs/development.md).

Texts in the source are written for a ward (区) whose privacy office is the 情報公開課. `localize` substitutes this
municipality's terms, much as gettext translates. `organization` stores the details and registers their loader.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from datetime import date

from django.utils.functional import lazy

from nerima_core.common import regime

KINDS = ("区", "市", "町", "村", "都", "道", "府", "県")
OFFICE, IT_OFFICE = "情報公開課", "情報政策課"
REVIEW_BOARD = "情報公開および個人情報保護審査会"
NUMBER_FORMAT = "9999-99"
MODEL_WARD = "練馬区"  # the defaults above are this ward's; any other municipality starts with NEUTRAL
NEUTRAL = {
    "office": "個人情報保護担当課",
    "it_office": "情報システム担当課",
    "review_board": "情報公開・個人情報保護審査会",
    "number_format": "",
}

_HALLS = {"区": "区役所", "市": "市役所", "町": "町役場", "村": "村役場"}
# In 区分, 地区, 市区町村, 見本の区 and the placeholder {区}, 区 does not mean the municipality.
_KIND = r"(?<![{市地学街別])(?<!見本の)区(?:役所|長|(?! ?[分別切画域間]))"
_WORDS = re.compile(f"練馬区(?:役所|長)?|{OFFICE}|{IT_OFFICE}|{_KIND}")


@dataclass(frozen=True)
class Municipality:
    """The municipality's details as the administrator entered them. The defaults describe an unnamed ward (区)."""

    name: str = ""
    kind: str = "区"
    address: str = ""
    telephone: str = ""
    office: str = OFFICE
    it_office: str = IT_OFFICE
    review_board: str = REVIEW_BOARD
    number_format: str = NUMBER_FORMAT
    modules_off: str = ""  # space-separated codes of the disabled `organization.features`
    has_one_officer: bool = False
    started_on: date | None = None  # the day of the set-up questionnaire; None if it was set up without it
    head_approves_filings: bool = False
    publication_method: str = "server"  # see `common.publication`

    def began_after(self, day: date) -> bool:
        """Return whether the system was set up after `day`, in which case an empty register proves nothing about that
        day.
        """
        return self.started_on is not None and self.started_on > day

    @property
    def began_under_act(self) -> bool:
        """Whether the system was set up after the national Act had replaced the municipality's privacy ordinance."""
        return self.started_on is not None and regime.on(self.started_on).regime == regime.Regime.ACT

    @property
    def head(self) -> str:
        """The title of the municipality's mayor or governor, such as 区長, 市長 or 知事."""
        return f"{self.kind}長" if self.kind in _HALLS else "知事"

    @property
    def residents(self) -> str:
        """The word for the municipality's residents, such as 区民, 市民 or 県民."""
        return f"{self.kind}民"

    @property
    def hall(self) -> str:
        """The word for the municipality's main office, such as 区役所, 町役場 or 県庁."""
        return _HALLS.get(self.kind, f"{self.kind}庁")

    def qualified(self, title: str) -> str:
        """Prefix `title` with the municipality's name, without repeating a shared character such as 市.

        Examples: 札幌市長, 札幌市教育委員会, 北海道議会.
        """
        if title.startswith(self.name):
            return title
        shares = re.match(rf"{self.kind}(?:長|議会|立|役[所場]|庁|.+委員|.+管理者)", title)
        return self.name + (title[1:] if shares and self.name.endswith(self.kind) else title)

    def localize(self, text: str) -> str:
        """Replace the model ward's terms in `text` with this municipality's.

        The terms are 練馬区, 区, 区長, 区民, 区役所, 情報公開課 and 情報政策課.
        """
        return _WORDS.sub(lambda found: self._word(found[0]), text)

    def _word(self, word: str) -> str:
        if word == "練馬区":
            return self.name or word
        if word.startswith("練馬"):
            return self.qualified(self._word(word.removeprefix("練馬"))) if self.name else word
        words = {OFFICE: self.office, IT_OFFICE: self.it_office, "区長": self.head, "区役所": self.hall}
        return words.get(word, self.kind)


@dataclass
class _Process:
    read: Callable[[], Municipality] = Municipality
    last: Municipality = Municipality()


@dataclass
class _Scope:
    reads_on_demand: bool
    found: Municipality | None = None


_process = _Process()
_scope: ContextVar[_Scope | None] = ContextVar("municipality", default=None)


def register(read: Callable[[], Municipality]) -> None:
    """Set the function that loads the municipality's details from the database."""
    _process.read = read


def remember(found: Municipality) -> Municipality:
    """Cache and return municipality details that were just saved, or loaded as part of another query."""
    _process.last = found
    if scope := _scope.get():
        scope.found = found
    return found


@contextmanager
def cache_scope(*, reads_on_demand: bool = False) -> Iterator[None]:
    """Cache the municipality's details within the block (one request, job or command), so they are loaded at most once.

    With `reads_on_demand`, `last_read` also loads them if nothing has yet.
    """
    with _scope.set(_Scope(reads_on_demand)):
        yield


def current() -> Municipality:
    """Return the municipality's details, with one query unless they are already cached for this request or job."""
    scope = _scope.get()
    return scope.found if scope and scope.found else remember(_process.read())


def last_read() -> Municipality:
    """Return the most recently loaded municipality details, for code that may run without a database.

    Error pages and migrations are examples. It queries only inside `cache_scope` with `reads_on_demand`.
    """
    scope = _scope.get()
    return current() if scope and (scope.found or scope.reads_on_demand) else _process.last


def localize(text: str) -> str:
    """Replace the model ward's terms in a text from the source with this municipality's.

    Do not use it on user input.
    """
    return last_read().localize(text)


localize_lazy = lazy(localize, str)
