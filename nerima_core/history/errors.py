"""DomainError, the base of user-facing errors, and the exceptions raised by writes to tracked models."""

from collections.abc import Sequence

from django.core.exceptions import ValidationError
from django.db import IntegrityError, models


class DomainError(Exception):
    """Base of the errors that are shown to the user, who can usually correct them. The message is in Japanese."""

    is_passing = False  # whether the error is temporary, so that a retry may succeed without any fix
    default_message = ""  # used if the error is raised without arguments
    template = ""  # if set, the message is this with the error's arguments in its `{}`

    def __init__(self, *args: object) -> None:
        if self.template:
            args = (self.template.format(*args),)
        super().__init__(*(args or filter(None, [self.default_message])))


class WriteWithoutActor(RuntimeError):
    """Raised when a tracked row is written other than by `save_as` or `history.bulk`.

    This is a programming error, never the user's.
    """


class TrailIsAppendOnly(RuntimeError):
    """Raised on an attempt to change or delete a row of the audit trail."""


class NothingIsDeleted(RuntimeError):
    """Raised on an attempt to delete a tracked row. Register entries are ended with a date and a reason instead."""


class IssuedIsFrozen(RuntimeError):
    """Raised on an attempt to change a document that has been issued. This is a programming error, never the user's."""


class ReasonRequired(DomainError):
    """Raised when an action requires a reason and the user entered none."""

    def __init__(self, label: str) -> None:
        super().__init__(f"「{label}」には理由の記入が必要です。")


class StaleEdit(DomainError):
    """Raised when the row was saved elsewhere after the form was opened.

    `current` is the row as it is stored, or a stand-in with its current `lock`.
    """

    def __init__(self, current: object) -> None:
        self.current = current
        super().__init__(
            "編集中に、別の画面でこの内容が保存されました。両方の内容を比較して、もう一度保存してください。"
        )


class StalePage(DomainError):
    """Raised when an action is submitted from a page whose content has changed, or whose token is not valid.

    `changes` lists the differences, each with a label and its values before and after, where they are known.
    """

    words = "この画面を開いた後に、内容が変わりました。操作は未実行です。最新の内容を確認して、再度操作してください。"

    def __init__(self, changes: Sequence[object] = (), refusal: str = "") -> None:
        self.changes, self.may_repeat = changes, not refusal
        super().__init__(refusal or self.words)


def in_words(row: models.Model, refusal: IntegrityError) -> Exception:
    """Return a ValidationError with the message of the row's check constraint that caused the IntegrityError.

    If no check constraint matches, return the IntegrityError itself.
    """
    for constraint in row._meta.constraints:
        if isinstance(constraint, models.CheckConstraint) and constraint.name in str(refusal):
            return ValidationError(constraint.get_violation_error_message())
    return refusal
