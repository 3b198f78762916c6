"""Comments on the cells of an activity or a file, the 差戻し that tells them, and the department's replies."""

from collections.abc import Sequence
from typing import Protocol, cast

from django.db import transaction

from file_register.interview.facts import Version
from file_register.interview.steps import kind_of
from file_register.models import CellComment
from organization.locks import locked
from organization.models import User
from registry.cells.services import store_reply, write_comment
from registry.cells.states import SEE_COMMENTS, CommentState
from registry.models import ActivityVersion
from registry.procedure import filings


class CommentedCell(Protocol):
    @property
    def version(self) -> Version: ...

    key: str
    label: str
    text: str


@transaction.atomic
def comment_on_cell(cell: CommentedCell, *, text: str, actor: User) -> None:
    """Replace what the reviewer has said of the cell in this review. Raises NotPermitted."""
    action = f"review_{kind_of(cell.version).code}"
    _write(locked(cell.version, actor, action), cell, text, actor)


def _write(version: Version, cell: CommentedCell, text: str, actor: User) -> None:
    own = {"cell": cell.key, "written_by": actor, "state": CommentState.UNDER_REVIEW}
    column = "activity_version" if isinstance(version, ActivityVersion) else "file_version"
    comment = version.comments.filter(**own).first() or CellComment(**own, **{column: version})
    action = f"review_{kind_of(version).code}"
    write_comment(comment, text=text, actor=actor, action=action, label=cell.label, wording=cell.text)


@transaction.atomic
def return_filing(
    version: Version, *, reason: str, comments: Sequence[tuple[CommentedCell, str]], actor: User
) -> Version:
    """差戻し. With comments it needs no reason of its own. Raises as `filings.send_back`."""
    locked(version, actor, filings.action(version, "send_back"))
    for cell, text in comments:
        _write(cell.version, cell, text, actor)
    return filings.send_back(version, reason=reason or (SEE_COMMENTS if comments else ""), actor=actor)


@transaction.atomic
def reply_to_comment(
    version: Version, *, cell: str, reply: str, actor: User, comment: int | None = None, may_replace: bool = True
) -> CellComment:
    """修正せずに回答, to `comment` or else the cell's last. Raises NotPermitted, and DomainError as `store_reply`.

    For a released caller it replaces an earlier reply.
    """
    action = f"reply_on_{kind_of(version).code}"
    told = find_comment(locked(version, actor, action), cell, comment)
    store_reply(told, reply=reply, actor=actor, action=action, may_replace=may_replace)
    return cast(CellComment, told)


def find_comment(version: Version, cell: str, pk: int | None) -> CellComment | None:
    told = version.comments.filter(cell=cell, state__in=[CommentState.OPEN, CommentState.DONE])
    return (told.filter(pk=pk) if pk else told).last()
