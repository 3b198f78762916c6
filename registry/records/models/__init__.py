"""案件と記録票: proposals, the versions of the records that they carry, and what these refer to."""

# Django orders inherited fields as they were created: those of the mixins come before those of RecordVersion.
from registry.records.models import parts  # noqa: F401
from registry.records.models.buffers import EditBuffer
from registry.records.models.checks import CheckAnswer
from registry.records.models.comments import ReviewComment
from registry.records.models.criteria import Criterion, CriterionScope, Precedent
from registry.records.models.endings import EndingAnswer, PeriodEnd, ReminderDay
from registry.records.models.grounds import ActGround, Ground, UseForm
from registry.records.models.inquiries import EntryKind, Inquiry, InquiryEntry, InquiryState, Party
from registry.records.models.lead_times import LeadTime
from registry.records.models.linkages import Linkage, LinkageVersion
from registry.records.models.out_of_purpose import Confirmation, OutOfPurposeUse, OutOfPurposeUseVersion
from registry.records.models.outsourcings import Outsourcing, OutsourcingVersion, Renewal
from registry.records.models.papers import (
    Attachment,
    Checklist,
    ChecklistAnswer,
    Paper,
    PaperAttachment,
    PaperSection,
    ProtectiveMeasure,
    Side,
)
from registry.records.models.partners import Partner
from registry.records.models.proposals import Proposal
from registry.records.models.provisions import Provision, ProvisionVersion
from registry.records.models.record_versions import RecordVersion
from registry.records.models.renewals import RenewalBatch, RenewalLine, RenewalSheetLine
from registry.records.models.retention import RetentionPeriod
from registry.records.models.supervision import SUPERVISION_KINDS, SupervisionEntry, SupervisionFile
from registry.records.models.surveys import SheetStatus, Survey, SurveyPolicy, SurveyRow, SurveySheet, SurveyStatus

__all__ = [
    "SUPERVISION_KINDS",
    "ActGround",
    "Attachment",
    "CheckAnswer",
    "Checklist",
    "ChecklistAnswer",
    "Confirmation",
    "Criterion",
    "CriterionScope",
    "EditBuffer",
    "EndingAnswer",
    "EntryKind",
    "Ground",
    "Inquiry",
    "InquiryEntry",
    "InquiryState",
    "LeadTime",
    "Linkage",
    "LinkageVersion",
    "OutOfPurposeUse",
    "OutOfPurposeUseVersion",
    "Outsourcing",
    "OutsourcingVersion",
    "Paper",
    "PaperAttachment",
    "PaperSection",
    "Partner",
    "Party",
    "PeriodEnd",
    "Precedent",
    "Proposal",
    "ProtectiveMeasure",
    "Provision",
    "ProvisionVersion",
    "RecordVersion",
    "ReminderDay",
    "Renewal",
    "RenewalBatch",
    "RenewalLine",
    "RenewalSheetLine",
    "RetentionPeriod",
    "ReviewComment",
    "SheetStatus",
    "Side",
    "SupervisionEntry",
    "SupervisionFile",
    "Survey",
    "SurveyPolicy",
    "SurveyRow",
    "SurveySheet",
    "SurveyStatus",
    "UseForm",
]
