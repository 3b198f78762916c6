"""Finds why a field was edited: a reviewer's comment, the reason entered with the step, or the filing's reason."""

from collections.abc import Iterator, Sequence

from nerima_core.history.versions import VersionModel
from oversight.audits.sheet_history.action_kinds import ActionKind
from oversight.audits.sheet_history.fields import TracedField
from oversight.audits.sheet_history.registers.base import Comment, RegisterEntry
from oversight.audits.sheet_history.replay import Replay
from oversight.audits.sheet_history.steps import Edit
from oversight.audits.sheet_history.writes import Write


class Reasons:
    def __init__[Version: VersionModel](
        self, entry: RegisterEntry[Version], replay: Replay, fields: Sequence[TracedField]
    ) -> None:
        self._replay = replay
        self._comments = entry.comments() if any(step.returned for step in replay.steps) else []
        self._cells = {field.name: field.cell for field in fields}
        self._of_filings = {version.pk: entry.filing_reason(version) for version in entry.versions}

    def of(self, edit: Edit) -> str:
        """Return why a field of a register entry was edited, or "" if no reason is found.

        An edit of a returned draft (差戻し) is explained only by the reviewer's comments.
        """
        step = edit.step
        if step.phase is None:
            return step.reason
        if step.returned:  # Neither the return's reason nor the filing's reason explains this particular edit.
            return self._quoted_comments(edit, step.returned)
        return self._replay.versions[edit.version].reason or self._of_filings[edit.version]

    def label_of(self, edit: Edit) -> str:
        """Return the heading for an edit's reason in a change history: "reason" (理由) or "reason for the whole
        version".

        The latter (版全体の理由) is for an edit of a draft, which has one reason for all its fields that may not
        explain each of them.
        """
        return "版全体の理由" if edit.step.phase and not edit.step.returned and self.of(edit) else "理由"

    def replies_on(self, key: str, fields: Sequence[TracedField]) -> Iterator[tuple[Comment, Write]]:
        """Yield (comment, reply) for each reviewer's comment on the form's cell `key` that got a reply instead of a
        fix.

        That is the department's 修正せずに回答. Comments on any of `fields` count too.
        """
        for comment in self._comments:
            if comment.place == key or any(self._is_about(comment, field) for field in fields):
                yield from ((comment, answer) for answer in comment.answers if "reply" in answer.changed_columns)

    def _quoted_comments(self, edit: Edit, returned: Write) -> str:
        comments = [comment for comment in self._comments if self._return_of(comment) is returned]
        quotes = [_quoted(comment) for comment in comments if self._is_about(comment, edit.field)]
        quotes += [f"同じ案件の別の記録票への、{_quoted(comment)}" for comment in self._answered_elsewhere(edit)]
        return "\n".join(quotes)

    def _answered_elsewhere(self, edit: Edit) -> Iterator[Comment]:
        """Yield the reviewer's comments that were answered in the same HTTP request as the edit, but are on other
        forms.

        These are the other forms that the department submitted together with the edited one.
        """
        saves = [save for save in edit.saves if save.request_id]
        for comment in self._comments:
            if comment.version is None and any(
                save.is_in_same_request(mark) for save in saves for mark in comment.answers
            ):
                yield comment

    def _return_of(self, comment: Comment) -> Write | None:
        returns = [step.returned for step in self._replay.steps if step.returned and step.version == comment.version]
        # Release 0.8.0 stored an activity's comment just after the return.
        if comment.written.kind is ActionKind.RETURN:
            return next((write for write in reversed(returns) if write.when <= comment.written.when), None)
        return next((write for write in returns if write.when >= comment.written.when), None)

    def _is_about(self, comment: Comment, field: TracedField) -> bool:
        if field.name in (comment.place, *comment.fields):
            return True
        return bool(field.cell) and self._cells.get(comment.place, comment.place) == field.cell


def _quoted(comment: Comment) -> str:
    return f"{comment.written.person}のコメント「{comment.text}」"
