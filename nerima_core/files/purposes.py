"""保管の目的: what may be stored for what, and who may read it; the applications above register theirs."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from enum import Enum, auto
from typing import TYPE_CHECKING

from django.db.models import Model

from nerima_core.files.kinds import FileType
from nerima_core.organization import rules

if TYPE_CHECKING:
    from nerima_core.files.gate.sent_uploads import SentUpload
    from nerima_core.files.models import StoredFile
    from nerima_core.history.models import TrackedModel
    from nerima_core.organization.models import User


class Reach(Enum):
    """Says whether the files of a purpose leave the office through the application."""

    INTERNAL = auto()  # only staff open them
    OUTGOING = auto()  # uploads that go into a packet or onto the public pages, through files.gate
    GENERATED = auto()  # the application has made them, so they conceal nothing


@dataclass(frozen=True)
class Purpose:
    """保管の目的.

    code      its name in the database
    label     its name on the screen
    types     the kinds of file that are taken
    limit     how many bytes one may have
    may_read  whether a person may read a file of this purpose; asked anew with every download
    keep_days after how many days the content is discarded; None: until its document is destroyed (廃棄), if ever
    shown     whether the browser may show a harmless one; else it is only handed over to be kept
    is_uploaded  False where only the application makes the files: then their content needs no bounds
    opens     gives the content of one that lies encrypted; None: it is handed out as it lies
    reach     whether its files leave the office; a test requires it of every purpose

    Only the gate asks these, of a purpose whose uploads leave the office:

    approves    whether a person approves the paper that holds the file, and so needs the original
    published   the uploads that an earlier release may have put on the public pages unchecked
    bound_from  the uploads in a packet that the application has bound; None for a file that is an upload itself
    redraws     gives a picture as it goes out
    """

    code: str
    label: str
    types: frozenset[FileType]
    limit: int
    may_read: Callable[[User, StoredFile], bool]
    keep_days: int | None = None
    shown: bool = True
    is_uploaded: bool = True
    opens: Callable[[StoredFile], bytes] | None = None
    reach: Reach | None = None
    approves: Callable[[User, StoredFile], bool] = lambda user, stored: False
    published: Callable[[], Iterable[SentUpload]] = tuple
    bound_from: Callable[[StoredFile], list[SentUpload] | None] = lambda stored: None
    redraws: Callable[[StoredFile], bytes] | None = None

    @property
    def is_gated(self) -> bool:
        """Say whether its uploads must pass the gate."""
        return self.reach is Reach.OUTGOING


def readers_of(model: type[Model], path: str) -> Callable[[User, StoredFile], bool]:
    """For `may_read`: whoever may see a row of `model` from which `path` leads to the file."""

    def may_read(user: User, stored: StoredFile) -> bool:
        rows = model._default_manager.filter(**{path: stored})
        return rules.permitted(rows, user, f"view_{model._meta.model_name}").exists()

    return may_read


def readers_of_every_version(model: type[TrackedModel], field: str) -> Callable[[User, StoredFile], bool]:
    """Return a `may_read` for whoever may see a row of `model` whose `field` refers to the file, or once did."""

    def may_read(user: User, stored: StoredFile) -> bool:
        rows = model._default_manager.filter(pk__in=model.history.filter(**{field: stored}).values("id"))
        return rules.permitted(rows, user, f"view_{model._meta.model_name}").exists()

    return may_read


_PURPOSES: dict[str, Purpose] = {}


def register(purpose: Purpose) -> None:
    """Make a purpose known; called while the applications start."""
    _PURPOSES[purpose.code] = purpose


def get(code: str) -> Purpose:
    """The purpose of this code; KeyError when nobody registered it."""
    return _PURPOSES[code]


def opener(code: str) -> Callable[[StoredFile], bytes] | None:
    """`opens` of the purpose of this code, if it is registered."""
    return _PURPOSES[code].opens if code in _PURPOSES else None


def passing() -> list[Purpose]:
    """The purposes whose files are discarded after some days."""
    return [purpose for purpose in _PURPOSES.values() if purpose.keep_days is not None]


def generated() -> list[str]:
    """Return the codes of the purposes that hold no upload."""
    return [purpose.code for purpose in _PURPOSES.values() if purpose.reach is Reach.GENERATED]
