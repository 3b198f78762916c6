"""What the life of a paper refuses."""

from typing import Any

from nerima_core.history.errors import DomainError


class NoLongerDraft(DomainError):
    """An issued or dropped paper stays as it is."""

    def __init__(self, row: Any) -> None:
        super().__init__(f"この書類は「{row.get_status_display()}」です。この操作は、下書きの場合に限り行えます。")


class NotApproved(DomainError):
    """The approval that the municipality's setting asks for is missing, or void."""


class NotApprover(DomainError):
    """The drafter, or somebody whom the paper concerns."""


class OtherStage(DomainError):
    """The paper is not where this step begins."""
