"""For which actions anything waits at all: one query, so that the dashboard asks only for groups that have rows.

Most groups are empty most of the time, and building a group's query costs ten times as much as running it.
"""

from datetime import date
from typing import Any

from django.db.models import Exists, QuerySet
from django.utils import timezone

from assessments.models import AssessedWork
from audits.models import Audit, AuditFinding, AuditStatus
from common import fiscal_year
from disclosures.models import DisclosureRequest, Referral
from file_register.models import PersonalFileVersion
from home.user_queries import per_user
from incidents.models import Incident, Spread, SpreadAnswer, SpreadStatus
from organization import rules
from organization.models import User
from records.models import (
    Confirmation,
    Inquiry,
    OutOfPurposeUseVersion,
    OutsourcingVersion,
    Proposal,
    Survey,
    SurveySheet,
    SurveyStatus,
)
from records.registrations import awaits_department
from registry.models import ActivityVersion
from reports.models import AnnualReport, CommissionMatter

# Every row that the action's group can show is among these; the permission table narrows them further.
_ROWS: dict[str, Any] = {
    "view_incident": Incident.objects.unfinished(),
    "receive_request": DisclosureRequest.objects.running(),
    "answer_matter": CommissionMatter.objects.waiting(),
    "answer_referral": Referral.objects.filter(answered_on=None),
    "confirm_provision": OutOfPurposeUseVersion.objects.filter(confirmation=Confirmation.PENDING),
    "answer_inquiry": Inquiry.objects.all(),
    "approve_proposal": Proposal.objects.all(),
    "accept_proposal": Proposal.objects.all(),
    "decide_proposal": Proposal.objects.all(),
    "request_approval": Proposal.objects.all(),
    "submit_proposal": Proposal.objects.all(),
    "submit_papers": Proposal.objects.all(),
    "complete_record": Proposal.objects.all(),
    "add_supervision": OutsourcingVersion.objects.all(),
    "register_activity": ActivityVersion.objects.all(),
    "submit_activity": ActivityVersion.objects.all(),
    "view_assessedwork": AssessedWork.objects.all(),
    "revise_personal_file": PersonalFileVersion.objects.all(),
    "register_personal_file": PersonalFileVersion.objects.all(),
    "submit_personal_file": PersonalFileVersion.objects.all(),
    "answer_survey": SurveySheet.objects.all(),
    "close_survey": Survey.objects.filter(status=SurveyStatus.OPEN),
    "answer_spread": SpreadAnswer.objects.waiting(),
    "close_spread": Spread.objects.filter(status=SpreadStatus.OPEN),
    "report_improvement": AuditFinding.objects.followed_up(),
    "confirm_improvement": AuditFinding.objects.followed_up(),
    "view_audit": Audit.objects.filter(status=AuditStatus.PLANNED),
}


def actions(user: User) -> set[str]:
    """Those of the dashboard's actions for which `user` has a row."""
    if not any(rules.may(user, action) for action in (*_ROWS, "issue_annual_report")):
        return set()
    (found,) = _exists(user, timezone.localdate())
    return {action for action, exists in found.items() if exists}


@per_user
def _exists(user: User, today: date) -> QuerySet:
    asked: dict[str, Any] = {
        action: Exists(rules.permitted(rows, user, action)) for action, rows in _ROWS.items() if rules.may(user, action)
    }
    if rules.may(user, "request_approval"):
        unregistered = Proposal.objects.filter(awaits_department(today))
        asked["start_registration"] = Exists(rules.permitted(unregistered, user, "start_registration"))
    if rules.may(user, "issue_annual_report"):
        issued = AnnualReport.objects.exclude(issued_on=None).filter(fiscal_year=fiscal_year.of(today) - 1)
        asked["issue_annual_report"] = ~Exists(issued)
    return User.objects.filter(pk=user.pk).values(**asked)
