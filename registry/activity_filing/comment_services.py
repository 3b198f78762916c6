"""Comments on the cells of an activity or a file, and the department's replies."""

from typing import cast

from django.db import transaction

from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import User
from registry.activities.models import ActivityVersion
from registry.activity_filing.cells import AnswerLine
from registry.activity_filing.facts import Version
from registry.activity_filing.questions import kind_of
from registry.file_register.models import CellComment
from registry.filing.sheets.comment_base import CommentState
from registry.filing.sheets.comment_services import store_reply, write_comment


@transaction.atomic
def comment_on_cell(cell: AnswerLine, *, text: str, actor: User) -> None:
    """Save the reviewer's comment on the cell, replacing their earlier one from this review. Raises NotPermitted."""
    action = f"review_{kind_of(cell.version).code}"
    version = lock_and_authorize(cell.version, actor, action)
    own = {"cell": cell.key, "written_by": actor, "state": CommentState.UNDER_REVIEW}
    column = "activity_version" if isinstance(version, ActivityVersion) else "file_version"
    comment = version.comments.filter(**own).first() or CellComment(**own, **{column: version})
    write_comment(comment, text=text, actor=actor, action=action, label=cell.label, wording=cell.text)


@transaction.atomic
def reply_to_comment(version: Version, *, comment: int, reply: str, actor: User) -> CellComment:
    """Save the department's reply to a comment whose cell it leaves unchanged (修正せずに回答).

    Raises NotPermitted, or DomainError if the comment awaits no reply or already has a different one.
    """
    action = f"reply_on_{kind_of(version).code}"
    told = find_comment(lock_and_authorize(version, actor, action), comment)
    store_reply(told, reply=reply, actor=actor, action=action)
    return cast(CellComment, told)


def find_comment(version: Version, pk: int) -> CellComment | None:
    return version.comments.filter(pk=pk, state__in=[CommentState.OPEN, CommentState.DONE]).first()
