"""The steps of a request's state machine for acts that wait for their letter, and for letters that come back."""

from datetime import timedelta

from disclosures.deadlines.services import corrections, extending
from disclosures.deadlines.services.notice_dates import reschedule_notice
from disclosures.execution.services.third_parties import ask_third_party
from disclosures.models import LetterKind
from nerima_core.dispatches.models import UNDELIVERED
from nerima_core.dispatches.services import after_issue
from tests.courses import step
from tests.dispatches.desk import dispatch_of
from tests.dispatches.sending import WHY, dispatches

_SENT = "submit_dispatch approve_dispatch issue_letter"
NOTICE_ROUTES = (
    f"disclosure plan_act draft_letter {_SENT} record_return revoke_return",
    f"disclosure plan_act draft_letter {_SENT} record_return draft_letter {_SENT}",
    "disclosure plan_act:act=correction reschedule_notice:later=False",
)


def questions(course):
    return [*course.case.corrections.standing(), *course.case.third_parties.standing()]


class NoticeSteps:
    """Mixed into `RequestSteps`."""

    @step(when=lambda case: case.status == "open", act=["extension", "mass", "correction", "hearing"])
    def plan_act(self, case, act):
        by = {"sends_later": True, **self.by}
        if act == "extension":
            extending.extend_request(
                case, extended_on=self.day, extension_reason="確認のため", lock=case.lock, extension_days=30, **by
            )
        elif act == "mass":
            given = {"rest_by": self.today + timedelta(days=120), "mass_reason": "大量であるため", "lock": case.lock}
            extending.notify_mass(case, mass_notified_on=self.day, **given, **by)
        elif act == "correction":
            corrections.ask_request_correction(case, text="年度の記載", asked_on=self.day, due_on=self.due_on, **by)
        else:
            given = {"document": None, "name": "見本　次郎", "address": "", "due_on": self.due_on}
            ask_third_party(case, asked_on=self.day, **given, **by)

    @step(questions, lambda row: row.is_notice_unsent, weight=2, later=[True, False])
    def reschedule_notice(self, row, later):
        action = "reschedule_hearing" if hasattr(row, "opposes") else "reschedule_correction"
        reschedule_notice(row, action=action, asked_on=self.day, due_on=self.due_on, sends_later=later, **self.by)

    @step(dispatches, lambda row: row.effective_sent_on)
    def record_return(self, dispatch):
        after_issue.record_return(dispatch, returned_on=self.day, **self.by)

    @step(dispatches, lambda row: row.stage == UNDELIVERED)
    def revoke_return(self, dispatch):
        after_issue.revoke_return(dispatch, reason=WHY, **self.by)

    def only_what_has_left_moves_the_deadline(self, case):
        """Counted here, and not by the services."""
        asked = [row for row in case.corrections.standing() if not row.is_notice_unsent]
        if not asked and (case.is_notice_unsent or not (case.extended_on or case.mass_notified_on)):
            days = 30 + max((one["days"] for one in case.earlier_extensions), default=0)
            assert case.outcomes.standing() or case.due_on == case.received_on + timedelta(days=days)
        told_elsewhere = case.history.filter(action__in=("extend_request", "notify_mass"), is_notice_unsent=False)
        if case.is_notice_unsent is False and not told_elsewhere.exists():
            letters = case.letters.filter(kind__in=(LetterKind.EXTENSION, LetterKind.MASS))
            came_back = any(dispatch_of(one).returns for one in letters.exclude(issued_on=None))
            assert letters.sent().exists() or asked or (came_back and case.outcomes.exists())
