"""Lists the actions that are rejected if the data on their page has changed since it was shown (`web.page_versions`).

Each maps to the related rows that its page shows besides the main row, as `app.Model.foreign_key`, parents first.
"""

_PROPOSAL = (
    "records.LinkageVersion.proposal", "records.OutOfPurposeUseVersion.proposal",
    "records.OutsourcingVersion.proposal", "records.ProvisionVersion.proposal",
    "records.Paper.proposal", "records.PaperSection.paper",
    "records.PaperAttachment.paper", "records.Attachment.proposal",
    "records.Checklist.paper", "records.ChecklistAnswer.checklist",
)  # fmt: skip
_REVIEW = (*_PROPOSAL, "records.CheckAnswer.proposal", "records.Inquiry.proposal", "records.ReviewComment.proposal")
_FILING = (
    "registry.CollectingForm.version", "file_register.PersonalFileVersion.filed_with",
    "file_register.FileActivity.version", "file_register.FileCount.file",
    "file_register.CellComment.activity_version", "file_register.CellComment.file_version",
)  # fmt: skip
_INCIDENT = (
    "incidents.IncidentDepartment.incident",
    "incidents.Quantity.incident",
    "incidents.AccountVersion.incident",
)
_STATEMENT = ("incidents.StatementSection.statement", "incidents.JointIncident.statement")
_REQUEST = (
    "disclosures.Document.case", "disclosures.Withholding.case", "disclosures.Referral.case",
    "disclosures.ThirdParty.case", "disclosures.Outcome.case",
)  # fmt: skip
_MINUTES = ("councils.Utterance.minutes", "councils.MinutesCorrection.minutes")
_MEETING = ("councils.AgendaBlock.meeting", "councils.AgendaItem.meeting", "councils.Convocation.meeting")

VERSION_CHECKED_PARTS: dict[str, tuple[str, ...]] = {
    **dict.fromkeys(["submit_activity", "submit_personal_file", "approve_activity", "approve_personal_file"], _FILING),
    **dict.fromkeys(["register_activity", "register_personal_file"], _FILING),
    "publish_file_entry": ("file_register.PersonalFileVersion.file", "file_register.FileCount.file"),
    **dict.fromkeys(["publish_migrated_files", "update_entries", "approve_plan_change", "accept_plan_change"], ()),
    **dict.fromkeys(["request_approval", "submit_proposal", "approve_proposal", "accept_proposal"], _REVIEW),
    "return_proposal": _REVIEW,
    **dict.fromkeys(["decide_proposal", "reject_proposal", "report_proposal", "fulfil_conditions"], _PROPOSAL),
    **dict.fromkeys(["withdraw_proposal", "reopen_proposal", "undo_withdrawal"], _PROPOSAL),
    **dict.fromkeys(["undo_acceptance", "undo_decision", "undo_fulfilment"], _PROPOSAL),
    **dict.fromkeys(["confirm_provision", "object_to_provision", "confirm_data_categories"], ()),
    "approve_renewal": ("records.RenewalLine.batch", "records.RenewalSheetLine.batch"),
    "convene_meeting": _MEETING,
    "announce_meeting": _MEETING[:2],
    **dict.fromkeys(["consult_on_point", "edit_party_agent"], ()),
    "distribute_papers": (*_MEETING[:2], "councils.MeetingPaper.meeting"),
    "settle_minutes": (*_MINUTES, *_MEETING[:2], "councils.Outcome.item", "councils.Attendance.meeting"),
    **dict.fromkeys(["publish_minutes", "confirm_publication", "republish_minutes"], _MINUTES),
    **dict.fromkeys(["confirm_opinion", "issue_council_letter", "publish_opinion"], ()),
    "accept_incident": (*_INCIDENT, "incidents.TimelineEvent.incident"),
    "settle_incident": (
        *_INCIDENT,
        "incidents.TimelineEvent.incident",
        "incidents.Telling.incident",
        "incidents.Measure.incident",
    ),
    **dict.fromkeys(["settle_severity", "publish_incident", "publish_batch", "publish_yearly_table"], _INCIDENT),
    "issue_statement": _STATEMENT,
    "decide_request": _REQUEST,
    **dict.fromkeys(["issue_letter", "settle_request_correction"], ()),
    "approve_dispatch": (*_STATEMENT, *_MINUTES, *_MEETING),
    "publish_assessment": ("assessments.AssessmentSheet.assessment",),
    "issue_annual_report": ("reports.Erratum.report", *_INCIDENT),
    "publish_errata": ("reports.Erratum.report",),
    "settle_audit": ("audits.Auditor.audit", "audits.AuditAnswer.audit", "audits.AuditFinding.audit"),
    **dict.fromkeys(["confirm_improvement", "issue_audit_paper", "confirm_remedy", "approve_access_change"], ()),
    "approve_self_check": ("safeguards.SelfCheckAnswer.sheet",),
}
