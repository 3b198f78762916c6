"""Exceptions raised by the approval, issue and sending of documents."""

from typing import Any

from nerima_core.history.errors import DomainError


class NoLongerDraft(DomainError):
    """Raised when an action needs a draft, but the document has already been issued or dropped."""

    def __init__(self, row: Any) -> None:
        super().__init__(f"この書類は「{row.get_status_display()}」です。この操作は、下書きの場合に限り行えます。")


class NotApproved(DomainError):
    """Raised when the approval that the municipality's settings require is missing or no longer valid."""


class NotApprover(DomainError):
    """Raised when the user may not approve a document, as its drafter or a person concerned, or when nobody can."""


class WrongStage(DomainError):
    """Raised when a document is not at the workflow stage that the action requires."""
