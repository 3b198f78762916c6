"""What the trail refuses, with a message for people."""

from collections.abc import Sequence

from django.core.exceptions import ValidationError
from django.db import IntegrityError, models


class DomainError(Exception):
    """業務上の誤り: base of every error that a person caused and can mend; its text is Japanese and fit to be shown."""

    is_passing = False  # whether the same may succeed soon, without anybody mending anything
    default_message = ""  # of an error that is raised without arguments
    template = ""  # of an error that is raised with the values for its `{}`

    def __init__(self, *args: object) -> None:
        if self.template:
            args = (self.template.format(*args),)
        super().__init__(*(args or filter(None, [self.default_message])))


class WriteWithoutActor(RuntimeError):
    """A tracked row was about to be written outside `save_as`: a fault of the programme, never of its user."""


class TrailIsAppendOnly(RuntimeError):
    """A history row was about to be changed or deleted."""


class NothingIsDeleted(RuntimeError):
    """A tracked row was about to be deleted; registers end entries with a date and a reason instead."""


class IssuedIsFrozen(RuntimeError):
    """A sheet that went out was about to be changed: a fault of the programme, never of its user."""


class ReasonRequired(DomainError):
    """理由の未記入: the action demands a typed reason."""

    def __init__(self, label: str) -> None:
        super().__init__(f"「{label}」には理由の記入が必要です。")


class StaleEdit(DomainError):
    """編集の競合: somebody saved since the form was opened. `current` is the row as it stands now."""

    def __init__(self, current: object) -> None:
        self.current = current
        super().__init__(
            "編集中に、別の画面でこの内容が保存されました。両方の内容を比較して、もう一度保存してください。"
        )


class StalePage(DomainError):
    """古い画面からの操作: what the page showed has changed. `changes` (history.changes.Change) say how, where known."""

    words = "この画面を開いた後に、内容が変わりました。操作は未実行です。最新の内容を確認して、再度操作してください。"

    def __init__(self, changes: Sequence[object] = (), refusal: str = "") -> None:
        self.changes, self.may_repeat = changes, not refusal
        super().__init__(refusal or self.words)


def in_words(row: models.Model, refusal: IntegrityError) -> Exception:
    """The ValidationError of the check constraint of `row` that refused a write; else the refusal itself."""
    for constraint in row._meta.constraints:
        if isinstance(constraint, models.CheckConstraint) and constraint.name in str(refusal):
            return ValidationError(constraint.get_violation_error_message())
    return refusal
