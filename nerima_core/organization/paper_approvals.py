"""紙の決裁: which days an approval on paper can have; and that which the only officer names for a head's step."""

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
UNCONFIRMED = "unconfirmed_day"  # the code of the question about a day that is long past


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
    """No DomainError, which a form would show: `web.paper_approvals` asks for it and sends the request again.

    `problem`: the question about the day that was given.
    """

    def __init__(self, action: str, problem: str = "") -> None:
        super().__init__(problem or action)
        self.action, self.problem = action, problem


def entered_on(row: TrackedModel) -> date:
    """The day of its first entry in the trail; today for a row that has none yet."""
    return timezone.localdate(row.history.order_by("history_id").values_list("history_date", flat=True).first())


def day_fault(
    day: date, subject: TrackedModel, *, on: date, is_confirmed: bool, first: date = date.min
) -> ValidationError | None:
    """Paper may come before the typing, so only a day before the event `first` is refused.

    One that is long past, and older than the row, may be a slip of the month or the era: it is asked about.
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
    """Whether `user` is the only officer, who has nobody to hand work to."""
    return Role.OFFICE in user.roles_today and municipality.last_read().has_one_officer


def require_approval(on_paper: PaperApproval | None, action: str, subject: TrackedModel) -> PaperApproval:
    """Return the approval as it is recorded today. Raises PaperApprovalMissing, also for a day that is in doubt."""
    if on_paper is None:
        raise PaperApprovalMissing(action)
    today = timezone.localdate()
    if fault := day_fault(on_paper.day, subject, on=today, is_confirmed=on_paper.is_day_confirmed):
        raise PaperApprovalMissing(action, str(fault.message))
    return replace(on_paper, typed_on=today)


def required_of(
    actor: Actor, action: str, subject: TrackedModel, on_paper: PaperApproval | None
) -> PaperApproval | None:
    """For a service that approves, after `rules.require`; None for a real head. Raises PaperApprovalMissing."""
    if not isinstance(actor, User):
        return None
    if not all(charge.is_proxy for charge in actor.charges_used.get(action) or actor.assignments_for(action)):
        return None
    return require_approval(on_paper, action, subject)


def note_of(actor: Actor, action: str, subject: TrackedModel, on_paper: PaperApproval | None) -> str:
    """Return `required_of` as the reason in the trail."""
    return str(required_of(actor, action, subject, on_paper) or "")
