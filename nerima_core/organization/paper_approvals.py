"""Approvals on paper (紙の決裁): validates their dates, and requires one when the only officer acts for a head."""

from dataclasses import dataclass, replace
from datetime import date, timedelta

from django.core.exceptions import ValidationError
from django.utils import timezone

from nerima_core.common import municipality
from nerima_core.common.wareki import format_date
from nerima_core.history.models import TrackedModel
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import Role, User

SKIPPED = "担当者が1人のため、別の職員の確認を省略"
AFTERWARDS = "に事後入力"
LONG_AGO = timedelta(days=30)
UNCONFIRMED = "unconfirmed_day"  # the error code that asks the user to confirm a date long past


@dataclass(frozen=True)
class PaperApproval:
    day: date
    approver: str
    is_day_confirmed: bool = False
    typed_on: date = date.min

    def __str__(self) -> str:
        afterwards = f"。{format_date(self.typed_on)}{AFTERWARDS}" if self.day < self.typed_on else ""
        return f"{format_date(self.day)} {self.approver}決裁（{SKIPPED}）{afterwards}"


class PaperApprovalMissing(Exception):
    """Raised when a step needs the details of an approval on paper (紙の決裁), or a valid date for it.

    It is not a DomainError, which a form would show: `web.paper_approvals` prompts for the details and resends the
    request. `problem` is the message about the date that was given.
    """

    def __init__(self, action: str, problem: str = "") -> None:
        super().__init__(problem or action)
        self.action, self.problem = action, problem


def entered_on(row: TrackedModel) -> date:
    """Return the date of the row's first entry in the audit trail, or today if it has none yet."""
    return timezone.localdate(row.history.order_by("history_id").values_list("history_date", flat=True).first())


def approval_date_error(
    day: date, subject: TrackedModel, *, on: date, is_confirmed: bool, first: date = date.min
) -> ValidationError | None:
    """Return a ValidationError if `day` is implausible as the date of an approval on paper, else None.

    The approval may precede data entry, so only a day before `first` is rejected outright. A day over 30 days before
    `on` that also predates the row may have a wrong month or era, and needs `is_confirmed`.
    """
    if day < first:
        return ValidationError(f"決裁日は、決裁の対象が生じた日（{format_date(first)}）以後の日にしてください。")
    if not is_confirmed and day < on - LONG_AGO and day < entered_on(subject):
        question = f"決裁日（{format_date(day)}）は、本日の{(on - day).days:,}日前です。"
        return ValidationError(
            f"{question}日付を修正するか、正しいときは、確認の欄にチェックを入れてください。", UNCONFIRMED
        )
    return None


def works_alone(user: User) -> bool:
    """Return whether `user` is the privacy office's only officer, who has nobody to hand work to."""
    return Role.OFFICE in user.roles_today and municipality.last_read().has_one_officer


def require_approval(on_paper: PaperApproval | None, action: str, subject: TrackedModel) -> PaperApproval:
    """Validate an approval on paper, and return it with today as its entry date.

    Raises PaperApprovalMissing if it is None, or if its date is long past and unconfirmed.
    """
    if on_paper is None:
        raise PaperApprovalMissing(action)
    today = timezone.localdate()
    if fault := approval_date_error(on_paper.day, subject, on=today, is_confirmed=on_paper.is_day_confirmed):
        raise PaperApprovalMissing(action, str(fault.message))
    return replace(on_paper, typed_on=today)


def required_paper_approval(
    actor: Actor, action: str, subject: TrackedModel, on_paper: PaperApproval | None
) -> PaperApproval | None:
    """Return the validated approval on paper that the only officer needs to act for a head; None for any other actor.

    An approving service calls it after `rules.require`. Raises PaperApprovalMissing.
    """
    if not isinstance(actor, User):
        return None
    if not all(charge.is_proxy for charge in actor.charges_used.get(action) or actor.assignments_for(action)):
        return None
    return require_approval(on_paper, action, subject)


def paper_approval_reason(actor: Actor, action: str, subject: TrackedModel, on_paper: PaperApproval | None) -> str:
    """Return the text of the required approval on paper, as the audit trail's reason; "" if the actor needs none.

    Raises PaperApprovalMissing.
    """
    return str(required_paper_approval(actor, action, subject, on_paper) or "")
