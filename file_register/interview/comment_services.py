"""Returns a filing with comments on its cells, and stores the department's replies."""

from collections.abc import Sequence

from django.db import transaction
from django.utils import timezone

from file_register.interview.cells import AnswerLine
from file_register.interview.facts import Version
from file_register.interview.steps import kind_of
from file_register.models import CellComment
from organization.locks import locked
from organization.models import User
from registry.cells.guards import require_no_other_reply
from registry.models import ActivityVersion
from registry.procedure import filings

SEE_COMMENTS = "様式の欄へのコメントのとおりです。"


@transaction.atomic
def return_filing(version: Version, *, reason: str, comments: Sequence[tuple[AnswerLine, str]], actor: User) -> Version:
    """差戻し. With comments it needs no reason of its own. Raises as `filings.send_back`."""
    if comments and not reason:
        reason = SEE_COMMENTS
    returned = filings.send_back(version, reason=reason, actor=actor)
    for line, text in comments:
        _comment_on(line.version, line.key).store_as(
            actor,
            action=filings.action(line.version, "send_back"),
            reason=reason,
            label=line.label,
            text=text,
            wording=line.text,
            reply="",
            written_by=actor,
            written_on=timezone.localdate(),
        )
    return returned


@transaction.atomic
def reply_to_comment(version: Version, *, cell: str, reply: str, actor: User) -> CellComment:
    """修正せずに回答. Raises NotPermitted, and DomainError for a comment that has another reply."""
    action = f"reply_on_{kind_of(version).code}"
    comment = locked(version, actor, action).comments.get(cell=cell)
    require_no_other_reply(comment.reply, reply)
    return comment.store_as(actor, action=action, reply=reply)


def _comment_on(version: Version, cell: str) -> CellComment:
    if earlier := version.comments.filter(cell=cell).first():
        return earlier
    if isinstance(version, ActivityVersion):
        return CellComment(activity_version=version, cell=cell)
    return CellComment(file_version=version, cell=cell)
