"""自治体: its name and the words that follow from its type, for every layer (docs/development.md).

Texts in the source are written for a 区 whose office is the 情報公開課; `localize` puts them into the words of this
municipality, as gettext would into another language. `organization` stores the facts and registers how they are read.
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
MODEL_WARD = "練馬区"  # whose words those are; any other municipality begins with these
NEUTRAL = {
    "office": "個人情報保護担当課",
    "it_office": "情報システム担当課",
    "review_board": "情報公開・個人情報保護審査会",
    "number_format": "",
}

_HALLS = {"区": "区役所", "市": "市役所", "町": "町役場", "村": "村役場"}
# 区 in 区分, 地区, 市区町村, 見本の区 or the placeholder {区} does not mean the municipality.
_KIND = r"(?<![{市地学街別])(?<!見本の)区(?:役所|長|(?! ?[分別切画域間]))"
_WORDS = re.compile(f"練馬区(?:役所|長)?|{OFFICE}|{IT_OFFICE}|{_KIND}")


@dataclass(frozen=True)
class Municipality:
    """The facts as the administrator entered them; before that, a 区 without a name."""

    name: str = ""
    kind: str = "区"
    address: str = ""
    telephone: str = ""
    office: str = OFFICE
    it_office: str = IT_OFFICE
    review_board: str = REVIEW_BOARD
    number_format: str = NUMBER_FORMAT
    modules_off: str = ""  # the codes of `organization.features`, separated by spaces
    has_one_officer: bool = False
    started_on: date | None = None  # of the eight questions; None where it was set up without them
    head_approves_filings: bool = False
    publication_method: str = "server"  # see `common.publication`

    def began_after(self, day: date) -> bool:
        """Whether nothing was recorded here yet on `day`, so that an empty register says nothing of it."""
        return self.started_on is not None and self.started_on > day

    @property
    def began_under_act(self) -> bool:
        """Whether it was set up when the former ordinance no longer held."""
        return self.started_on is not None and regime.on(self.started_on).regime == regime.Regime.ACT

    @property
    def head(self) -> str:
        """区長, 市長, 知事."""
        return f"{self.kind}長" if self.kind in _HALLS else "知事"

    @property
    def residents(self) -> str:
        """区民, 市民, 県民."""
        return f"{self.kind}民"

    @property
    def hall(self) -> str:
        """区役所, 町役場, 県庁."""
        return _HALLS.get(self.kind, f"{self.kind}庁")

    def qualified(self, title: str) -> str:
        """`title` after the name, which shares its last character with it: 札幌市長, 札幌市教育委員会, 北海道議会."""
        if title.startswith(self.name):
            return title
        shares = re.match(rf"{self.kind}(?:長|議会|立|役[所場]|庁|.+委員|.+管理者)", title)
        return self.name + (title[1:] if shares and self.name.endswith(self.kind) else title)

    def localize(self, text: str) -> str:
        """`text` with this municipality's words for 練馬区, 区, 区長, 区民, 区役所, 情報公開課 and 情報政策課."""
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
    """How the facts are read from the database."""
    _process.read = read


def remember(found: Municipality) -> Municipality:
    """Note facts that were just written, or read along with something else."""
    _process.last = found
    if scope := _scope.get():
        scope.found = found
    return found


@contextmanager
def holding(*, reads_on_demand: bool = False) -> Iterator[None]:
    """Inside the block, which is one request, job or command, the facts are read at most once.

    With `reads_on_demand` even `last_read` reads them, where nothing has yet.
    """
    with _scope.set(_Scope(reads_on_demand)):
        yield


def current() -> Municipality:
    """The municipality. No query on a staff page or a public page, which have read it; elsewhere one."""
    scope = _scope.get()
    return scope.found if scope and scope.found else remember(_process.read())


def last_read() -> Municipality:
    """As `current`, for code that also runs without a database, such as an error page or a migration."""
    scope = _scope.get()
    return current() if scope and (scope.found or scope.reads_on_demand) else _process.last


def localize(text: str) -> str:
    """A text of the source in the municipality's words. Not for what a user typed."""
    return last_read().localize(text)


localize_lazy = lazy(localize, str)
