"""Saves reviewers' comments, releases them to the department, and saves the replies. The caller locks the filing."""

from collections.abc import Iterable, Sequence

from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Department
from registry.filing.procedure.register_interface import notify_departments
from registry.filing.sheets.comment_base import Comment, CommentState


def write_comment(comment: Comment, *, text: str, actor: Actor, action: str, **about: str) -> None:
    """Save the comment if its text has changed, with the further field values `about`. An empty text withdraws it."""
    if comment.text != text:
        comment.store_as(actor, action=action, text=text, written_on=timezone.localdate(), **about)


def end_review(comments: Iterable[Comment], write: WriteContext, *, is_returned: bool) -> list[Comment]:
    """Release a reviewer's new comments on a submission to the department, and return them.

    They require an answer only if the submission is sent back (`is_returned`); otherwise they are kept for reference.
    """
    state = CommentState.OPEN if is_returned else CommentState.KEPT
    fresh = [comment for comment in comments if comment.state == CommentState.UNDER_REVIEW and comment.text]
    for comment in fresh:
        comment.store_as(write.actor, action=write.action, reason=write.reason, state=state)
    return fresh


def notify_of_comments(comments: Sequence[Comment], department: Department, name: str, url: str, actor: Actor) -> None:
    """Notify a department of the reviewer's comments on a submission that was not sent back, quoting them.

    No to-do would lead the department to them.
    """
    if comments:
        typed = "\n".join(f"{comment.place}：{comment.text}" for comment in comments)
        notify_departments([department], Notice.quoting(f"{name}に、コメントがあります。", typed), url, actor)


def store_reply(comment: Comment | None, *, reply: str, actor: Actor, action: str) -> None:
    """Save the department's reply to a comment whose cell it leaves unchanged (修正せずに回答).

    Sending the same reply twice does nothing. Raises DomainError if the comment awaits no reply or has a different one.
    """
    if comment is None or comment.state not in (CommentState.OPEN, CommentState.DONE):
        raise DomainError("回答するコメントがありません。「回答の確認」で、コメントを確認してください。")
    if comment.reply == reply:
        return
    if comment.reply:
        raise DomainError(
            f"このコメントには、既に「{comment.reply}」と回答しています。「回答の確認」に戻ってください。"
        )
    comment.store_as(actor, action=action, state=CommentState.DONE, reply=reply)
