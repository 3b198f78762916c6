"""文書の種類: what has a 保存年限, told by the applications that keep it.

They register while they start; the list of a year shows their documents without knowing their tables.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date

from django.db.models import Model, Q, QuerySet

from nerima_core.files.models import StoredFile
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.write_context import Actor


@dataclass(frozen=True)
class Finished:
    """完結した文書: nothing more is to come, and nothing of it is in force.

    department  who keeps it; None: the disclosure office
    years       the 保存年限 that stands on the document itself; None: nobody filled it in
    """

    pk: int
    number: str
    title: str
    department: int | None
    finished_on: date
    years: int | None = None


@dataclass(frozen=True)
class Holding:
    """ファイルを持つ表: rows of `model` name a stored file in `file`; `path` leads from each to its document."""

    model: type[Model]
    file: str
    path: str


@dataclass(frozen=True)
class Kind:
    """文書の種類.

    model          the documents themselves; `page` shows one of them, and is the action that lets a person see it
    finished       (day, among) → the documents that match `among` and were finished before `day`, without 永年
    has_own_years  whether each document says its 保存年限; else the ward's rule for the kind does (KindRetention)
    holdings       where its documents keep files
    erase          (document, day, actor) → how many encrypted texts became unreadable; None where there are none
    erase_checks   whether `erase` itself raises a DomainError for a document that is in use again
    prepare        does the slow reading for `erase`; call it before the transaction, so that others can write meanwhile
    erased_files   (document) → the files that `erase` is going to destroy with them
    remains        (document) → after `erase`, for the record: what is personal in it and stays in clear; "" for nothing
    key            (document) → what encrypts the reasons typed about it; None leaves them in clear
    """

    code: str
    label: str
    model: type[Model]
    finished: Callable[[date, Q], Iterable[Finished]]
    has_own_years: bool = False
    holdings: tuple[Holding, ...] = ()
    erase: Callable[[int, date, Actor], int] | None = None
    erased_files: Callable[[int], QuerySet[StoredFile]] | None = None
    remains: Callable[[int], str] | None = None
    key: Callable[[int], CaseKey | None] = lambda document: None
    prepare: Callable[[], None] = lambda: None
    erase_checks: bool = False

    @property
    def page(self) -> str:
        """`view_proposal`, `view_incident`."""
        return f"view_{self.model._meta.model_name}"


_KINDS: dict[str, Kind] = {}


def register(kind: Kind) -> None:
    """Make `kind` known under its code; a second one of the same code replaces it."""
    _KINDS[kind.code] = kind


def get(code: str) -> Kind:
    """The kind of this code; KeyError when nobody registered it."""
    return _KINDS[code]


def all_kinds() -> list[Kind]:
    """All kinds, in the order of their registration."""
    return list(_KINDS.values())


def by_rule() -> list[tuple[str, str]]:
    """The kinds whose 保存年限 the ward says once for all their documents, to be chosen from."""
    return [(kind.code, kind.label) for kind in all_kinds() if not kind.has_own_years]
