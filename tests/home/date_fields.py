"""Every date field of the project that no task source names as its `due`, as `app.Model.field`."""

# A task has the day as its deadline, but computes it: the code of its source.
COMPUTED = {
    "assessments.AssessedWork.held_from": "assessments",
    "assessments.Assessment.change_on": "assessments",
    "councils.Meeting.papers_due_on": "to_accept",
    "disclosures.DisclosureRequest.rest_by": "requests",
    "incidents.StatementSection.follow_up_on": "open_reports",
    "records.LinkageVersion.linked_until": "ending",
    "records.OutOfPurposeUseVersion.period_to": "ending",
    "records.OutsourcingVersion.contract_to": "renewals",
    "records.OutsourcingVersion.period_to": "ending",
    "records.ProvisionVersion.period_to": "ending",
    "records.RenewalLine.last_day": "renewals",
    "records.RenewalSheetLine.last_day": "ending",
    "records.SurveyRow.ended_on": "misfits",
    "registry.ActivityVersion.abolished_on": "misfits",
    "safeguards.Course.due_on": "safeguards",
    "safeguards.SafeguardPlan.handlers_due_on": "safeguards",
}

_OF_MEMBERS = "members have no account; the meeting is the secretariat's task until then, and the calendar has the day"
_PERIOD = "when something begins or ends by itself; nothing is owed by that day"
_COPY = "a copy of the meeting's, to find what changed after the notice"
_EXPIRY = "the system discards the row then"

_BOUNDS = """
    assessments.AssessedWork.ended_on assessments.AssessedWork.unpublished_on assessments.Assessment.heard_from
    assessments.Assessment.heard_until councils.Amendment.effective_on councils.Appointment.starts_on
    councils.Appointment.ends_on councils.OfficeHolding.starts_on councils.OfficeHolding.ends_on
    councils.Body.hears_activities_from
    councils.Term.starts_on file_register.PersonalFile.abolished_on file_register.PersonalFileVersion.held_from
    file_register.PublishedState.since organization.HandOver.on organization.OrganizationChange.on
    organization.Succession.on records.LinkageVersion.changed_on records.LinkageVersion.ends_on
    records.LinkageVersion.linked_on records.OutOfPurposeUseVersion.applied_on
    records.OutOfPurposeUseVersion.consent_ends_on records.OutOfPurposeUseVersion.continues_from
    records.OutOfPurposeUseVersion.ends_on records.OutOfPurposeUseVersion.period_from
    records.OutsourcingVersion.continues_from records.OutsourcingVersion.contract_from
    records.OutsourcingVersion.ends_on records.OutsourcingVersion.period_from records.Partner.succeeded_on
    records.ProvisionVersion.applied_on records.ProvisionVersion.continues_from records.ProvisionVersion.ends_on
    records.OutOfPurposeUseVersion.period_began records.OutsourcingVersion.period_began
    records.ProvisionVersion.period_began
    records.ProvisionVersion.period_from records.RenewalLine.starts_on records.RenewalLine.ends_on
    records.RenewalSheetLine.starts_on records.RenewalSheetLine.ends_on
    records.SurveyRow.starts_on registry.ActivityVersion.started_on safeguards.LogReview.first_day
    safeguards.LogReview.last_day safeguards.SafeguardPlan.logs_from registry.ActivityVersion.starts_on
    file_register.PersonalFileVersion.starts_on
"""

# A day that may lie ahead and is nobody's deadline, with the reason.
NO_TASK = {
    "councils.Convocation.reply_by": _OF_MEMBERS,
    "councils.Meeting.replies_due_on": _OF_MEMBERS,
    "councils.Convocation.told_day": _COPY,
    "councils.Convocation.told_replies_due_on": _COPY,
    "disclosures.Appeal.review_on": "ends a wait; the appeal's task takes the day of its earliest wait",
    "disclosures.AppealEvent.due_on": "a party's day, which ends a wait in the same way",
    "disclosures.AppealParty.reply_by": "the same day, as a 弁明書 gave it",
    "disclosures.DisclosureRequest.wished_on": "a wish, which binds nobody; the disclosure is a task until it is done",
    "disclosures.Application.wished_on": "the requester's day; after it the awaited request becomes a task",
    "disclosures.EndReminder.ends_on": "records which deadline a reminder was sent for",
    "disclosures.ThirdParty.due_on": "the third party's day; after it the request's task moves on to the decision",
    "notices.Reminder.kept_until": _EXPIRY,
    "records.PeriodEnd.until": "records which last day an answer or a reminder was about",
    **dict.fromkeys(
        ["file_register.PersonalFileVersion.ends_on", "registry.ActivityVersion.ends_on"],
        "a wish; the request is a task until it is decided, and may be granted for a past day",
    ),
    "registry.ActivityTransfer.on": "the system completes the transfer on that day",
    **dict.fromkeys(["registry.PlanChange.day", "registry.PlanChange.on"], "its task is due before the earlier one"),
    "registry.EntryUpdate.on": "the system writes the entries on that day",
    "signin.Session.expire_date": _EXPIRY,
    "signin.SharedNote.ends_at": _EXPIRY,
    **dict.fromkeys(_BOUNDS.split(), _PERIOD),
}

# The day on which something happened, or the date that a paper bears: the fields by model.
PAST = {
    "assessments.AssessedWork": "end_notified_on",
    "assessments.Assessment": "judged_on planned_on published_on reviewed_on submitted_on",
    "assessments.AssessmentSheet": "dated_on",
    "assessments.WorkFigure": "counted_on",
    "assessments.YearlyLook": "looked_on",
    "audits.Audit": "held_on",
    "audits.AuditFinding": "improved_on",
    "audits.AuditPaper": "issued_on paper_day",
    "audits.IndexedChange": "written_at",
    "audits.TrailCheck": "begun_at ended_at",
    "audits.Training": "held_on",
    "complaints.Complaint": "closed_on received_on",
    "complaints.ComplaintLook": "looked_at",
    "complaints.ComplaintNote": "noted_on",
    "complaints.ComplaintReferral": "answered_on",
    "councils.Amendment": "enacted_on filed_on",
    "councils.Announcement": "announced_on",
    "councils.Attendance": "replied_on",
    "councils.Consultation": "given_on",
    "councils.CouncilLetter": "confirmed_on issued_on paper_day",
    "councils.Distribution": "distributed_on",
    "councils.FollowUp": "answered_on",
    "councils.Meeting": "convened_on",
    "councils.Minutes": "published_on settled_on",
    "councils.MinutesCorrection": "corrected_on",
    "councils.OpinionPublication": "published_on",
    "councils.Outcome": "decided_on",
    "disclosures.Appeal": "board_told_on consulted_on filed_on new_decided_on new_notified_on reported_on ruled_on",
    "disclosures.AppealEvent": "happened_on",
    "disclosures.CaseNote": "happened_on",
    "disclosures.AppealParty": (
        "change_told_on conclusion_told_on consultation_told_on defence_told_on disclosure_told_on joined_on "
        "order_told_on ruling_told_on stay_end_told_on stay_told_on"
    ),
    "disclosures.Copy": "checked_at",
    "disclosures.DisclosureRequest": (
        "authority_lost_on closed_on death_known_on disclosed_on erased_on extended_on fee_paid_on mass_notified_on "
        "exposure_found_on received_on remedied_on term_entered_on transferred_on"
    ),
    "disclosures.EndReminder": "told_on",
    "disclosures.Execution": "applied_on executed_on paid_on returned_on",
    "disclosures.Application": "applied_on",
    "disclosures.Payment": "paid_on",
    "disclosures.Letter": "issued_on paper_day",
    "disclosures.Look": "looked_at",
    "disclosures.Outcome": "conferred_on decided_on notified_on",
    "disclosures.RecipientNotice": "notified_on",
    "disclosures.RedactionEdit": "made_at",
    "disclosures.Referral": "answered_on asked_on remedied_on",
    "disclosures.RequestCorrection": "asked_on corrected_on",
    "disclosures.SeenProof": "made_on seen_on",
    "disclosures.ThirdParty": "answered_on asked_on told_on",
    "dispatches.Dispatch": "approval_typed_on approved_on cancelled_on issued_on paper_day sent_on",
    "disposal.Disposal": "decided_on drawn_up_on",
    "disposal.DisposalItem": "confirmed_on finished_on",
    "exchange.ImportRun": "applied_at applying_since checked_on uploaded_at",
    "file_register.CellComment": "written_on",
    "file_register.FileCount": "counted_on",
    "file_register.PersonalFileVersion": "registered_on",
    "file_register.PublicEntry": "corrected_on published_on removed_on",
    "files.StoredFile": "discarded_at stored_at",
    "history.CaseKey": "erased_at",
    "history.RecheckResult": "begun_at",
    "incidents.DutyAnswer": "answered_on",
    "incidents.Incident": (
        "corrected_on department_knew_on ended_on exemption_decided_on filed_on noticed_on occurred_on "
        "dismissed_knowing_on office_knew_on published_on reportable_on reported_on"
    ),
    "incidents.Measure": "done_on",
    "incidents.AccountVersion": "confirmed_on",
    "incidents.ReleasePosting": "posted_on",
    "incidents.Spread": "closed_on opened_on",
    "incidents.SpreadAnswer": "answered_on reminded_on",
    "incidents.Statement": "issued_on paper_day",
    "incidents.Telling": "told_on",
    "incidents.TimelineEvent": "day",
    "incidents.YearlyTable": "issued_on",
    "notices.Job": "finished_at started_at",
    "notices.Notice": "read_at",
    "organization.User": "last_login",
    "organization.Ward": "started_on",
    "printing.SheetLayout": "adopted_on revised_at",
    "public.SiteExport": "exported_at uploaded_at",
    "records.CheckAnswer": "answered_at",
    "records.EditBuffer": "saved_at",
    "records.InquiryEntry": "written_at",
    "records.LinkageVersion": "change_council_date council_date reported_on",
    "records.OutOfPurposeUseVersion": "council_date reported_on",
    "records.OutsourcingVersion": (
        "clauses_signed_on council_date last_inspected_on reported_on return_certificate_on"
    ),
    "records.Paper": "made_on",
    "records.Precedent": "added_on",
    "records.Proposal": "conditions_met_on deferred_on form_date migrated_on paper_approved_on",
    "records.ProvisionVersion": "council_date reported_on",
    "records.RenewalBatch": "approved_on",
    "records.ReviewComment": "written_on",
    "records.SupervisionEntry": "on",
    "records.Survey": "closed_on opened_on",
    "records.SurveySheet": "reminded_on submitted_on",
    "registry.ActivityTransfer": "completed_on",
    "registry.ActivityVersion": "registered_on",
    "registry.Dismissal": "on",
    "registry.EntryUpdate": "completed_on",
    "reports.AnnualReport": "issued_on",
    "reports.CommissionMatter": "answered_on received_on visited_on",
    "reports.Erratum": "published_on withdrawn_on",
    "reports.VisitFinding": "improved_on",
    "safeguards.CourseAttendance": "attended_on",
    "safeguards.LogReview": "reviewed_on",
    "safeguards.SafeguardPlan": "closed_on",
    "safeguards.SafeguardReminder": "reminded_on",
    "safeguards.SelfCheck": "submitted_on",
    "safeguards.SelfCheckAnswer": "improved_on",
    "signin.FormBuffer": "saved_at",
}
