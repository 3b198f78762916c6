"""紙の決裁: where the only officer takes a head's step, they name the day and the approver of a decision on paper."""

from dataclasses import dataclass
from datetime import date

from common import municipality
from common.wareki import format_date
from history.writing import Actor
from organization.models import Role, User

SKIPPED = "担当者が1人のため、別の職員の確認を省略"


@dataclass(frozen=True)
class PaperApproval:
    day: date
    approver: str

    def __str__(self) -> str:
        return f"{format_date(self.day)} {self.approver}決裁（{SKIPPED}）"


class PaperApprovalMissing(Exception):
    """No DomainError, which a form would show: `web.paper_approvals` asks for it and sends the request again."""

    def __init__(self, action: str) -> None:
        super().__init__(action)
        self.action = action


def works_alone(user: User) -> bool:
    """Whether `user` is the only officer, who has nobody to hand work to."""
    return Role.OFFICE in user.roles_today and municipality.last_read().has_one_officer


def given_by(actor: User, action: str) -> PaperApproval:
    """What came with the request. Raises PaperApprovalMissing."""
    if not isinstance(actor.paper_approval, PaperApproval):
        raise PaperApprovalMissing(action)
    return actor.paper_approval


def required_of(actor: Actor, action: str) -> PaperApproval | None:
    """For a service that approves, after `rules.require`; None for a real head. Raises PaperApprovalMissing."""
    if not isinstance(actor, User):
        return None
    if not all(charge.is_proxy for charge in actor.charges_used.get(action) or actor.assignments_for(action)):
        return None
    return given_by(actor, action)


def note_of(actor: Actor, action: str) -> str:
    """That, as the reason in the trail."""
    return str(required_of(actor, action) or "")
