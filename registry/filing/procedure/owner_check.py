"""Checks that a filing still belongs to the department that submitted it.

A filing moves with its activity, but the former department's approval does not bind the new one.
"""

from datetime import date

from nerima_core.history.errors import DomainError
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import successors_on


class OwnerChanged(DomainError):
    """Raised when a submission under review was transferred to a department other than the one that submitted it."""

    def __init__(self, former: Department, present: Department) -> None:
        super().__init__(
            f"提出の後に、{former.full_name}から{present.full_name}へ所管課が変わっています。"
            f"差し戻して、{present.name}から改めて提出を受けてください。"
        )


def require_same_owner(filing: TrackedModel, owner: Department) -> None:
    """Raise OwnerChanged if a department other than `owner` last submitted or approved the submission `filing`.

    It is not raised if reorganizations make `owner` that department's successor, or give the two the same successor.
    """
    submissions = filing.history.filter(action__regex="^(submit|approve)_").order_by("-history_id")
    former = Department.objects.filter(pk=submissions.values("department")[:1]).exclude(pk=owner.pk).first()
    if former and set(successors_on(former, date.max)).isdisjoint(successors_on(owner, date.max)):
        raise OwnerChanged(former, owner)
