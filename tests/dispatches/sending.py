"""What follows the issue of a paper, as steps of any case's state machine."""

from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services import after_issue
from tests.courses import step

WHY = "誤りのため"


def dispatches(course):
    rows = course.papers()
    return Dispatch.objects.filter(kind=rows.model.PAPER_KIND, row__in=rows.values("pk")).order_by("pk")


class Sending:
    """For a `Course` with `papers()`, the queryset of its papers, and `by`, the day and the actor."""

    @step(dispatches, lambda row: row.is_in_force and not row.sent_on, weight=3)
    def record_sending(self, dispatch):
        after_issue.record_sending(dispatch, sent_on=self.by["on"], way="letter", **self.by)

    @step(dispatches, lambda row: row.is_in_force and row.sent_on)
    def revoke_sending(self, dispatch):
        after_issue.revoke_sending(dispatch, reason=WHY, **self.by)

    @step(dispatches, lambda row: row.is_in_force)
    def correct_dispatch(self, dispatch):
        after_issue.correct_dispatch(dispatch, **self.by)

    @step(dispatches, lambda row: row.is_in_force)
    def cancel_dispatch(self, dispatch):
        after_issue.cancel_dispatch(dispatch, reason=WHY, **self.by)
