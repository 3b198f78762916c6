"""住所と権限表: on which row of the register an address stands, and what the table says to somebody who asks for it."""

from django.apps import apps

from nerima_core.administration.master_data.registry import all_masters
from nerima_core.exchange import registers
from nerima_core.exchange.models import ImportRun
from nerima_core.files.models import StoredFile
from nerima_core.files.services import may_read
from nerima_core.organization import rules
from nerima_core.organization.permissions import PUBLIC_PAGES

# The beginning of an address, its numbers written as #, → the table whose row the last number names; where another
# row decides, how to come to it. An address stands on the longest beginning that fits.
STANDS_ON = {
    "access-changes/#": "organization.AccessChange",
    "activities/#": "registry.Activity",
    "activities/forms/#": "registry.CollectingForm",
    "activities/scans/#": "registry.ActivityScan.version",
    "activities/versions/#": "registry.ActivityVersion",
    "activity-records/#": "registry.ActivityVersion",
    "assessments/#": "assessments.AssessedWork",
    "attachments/#": "records.Attachment",
    "audits/#": "audits.Audit",
    "audits/findings/#": "audits.AuditFinding",
    "audits/papers/#": "audits.AuditPaper",
    "audits/rotation/#": "audits.AuditRotation",
    "audits/trail-checks/#": "audits.TrailCheck",
    "audits/trainings/#": "audits.Training",
    "checklists/#": "records.Checklist",
    "complaints/#": "complaints.Complaint",
    "complaints/referrals/#": "complaints.ComplaintReferral",
    "council/amendments/#": "councils.Amendment",
    "council/follow-ups/#": "councils.FollowUp",
    "council/letters/#": "councils.CouncilLetter",
    "council/meetings/#": "councils.Meeting",
    "council/members/#": "councils.Member",
    "council/minutes/#": "councils.Minutes",
    "council/proposals/#": "records.Proposal",
    "departments/#": "organization.Department",
    "impact/activity/#": "registry.Activity",
    "impact/file/#": "file_register.PersonalFile",
    "imports/#": "exchange.ImportRun",
    "dispatches/#": "dispatches.Dispatch",
    "disposal/#": "disposal.Disposal",
    "disposal/items/#": "disposal.DisposalItem",
    "files/#": "files.StoredFile",
    "incidents/#": "incidents.Incident",
    "incidents/#/spreads/#": "incidents.Spread",
    "incidents/measures/#": "incidents.Measure",
    "incidents/spread-answers/#": "incidents.SpreadAnswer",
    "inquiries/#": "records.Inquiry",
    "jobs/#": "notices.Job",
    "linkages/#": "records.LinkageVersion",
    "misfits/abolished-linkage/#": "records.LinkageVersion",
    "notices/#": "notices.Notice",
    "out-of-purpose/#": "records.OutOfPurposeUseVersion",
    "outsourcings/#": "records.OutsourcingVersion",
    "paper-attachments/#": "records.PaperAttachment.paper",
    "papers/#": "records.Paper",
    "partners/#": "records.Partner",
    "personal-files/#": "file_register.PersonalFile",
    "personal-files/scans/#": "file_register.PersonalFileScan.version",
    "personal-files/versions/#": "file_register.PersonalFileVersion",
    "plans/#": "registry.PlanChange",
    "plans/activity/#": "registry.ActivityVersion",
    "proposals/#": "records.Proposal",
    "provisions/#": "records.ProvisionVersion",
    "safeguards/attendance/#": "safeguards.CourseAttendance",
    "safeguards/courses/#": "safeguards.Course",
    "safeguards/remedies/#": "safeguards.SelfCheckAnswer",
    "safeguards/reviews/#": "safeguards.LogReview",
    "safeguards/roster/#": "safeguards.Designation",
    "safeguards/self-checks/#": "safeguards.SelfCheck",
    "safeguards/systems/#": "safeguards.LoggedSystem",
    "saved-lists/#": "organization.SavedList",
    "records/linkage/#": "records.LinkageVersion",
    "records/out-of-purpose/#": "records.OutOfPurposeUseVersion",
    "records/outsourcing/#": "records.OutsourcingVersion",
    "records/provision/#": "records.ProvisionVersion",
    "renewals/#": "records.RenewalBatch",
    "reports/carried-over/#": "reports.CarriedOverYear",
    "reports/findings/#": "reports.VisitFinding",
    "reports/matters/#": "reports.CommissionMatter",
    "requests/#": "disclosures.DisclosureRequest",
    "requests/documents/#": "disclosures.Document",
    "requests/referrals/#": "disclosures.Referral",
    "supervision/#": "records.SupervisionEntry",
    "surveys/#": "records.Survey",
    "survey-sheets/#": "records.SurveySheet",
}
# Whose number names nothing that belongs to one department or is in a state: the line of the page says it all.
OF_THE_WARD = {
    "audits/changes",
    "council/agenda-blocks/#",
    "council/agenda-items/#",
    "council/appointments/#",
    "council/bodies/#",
    "council/chairings/#",
    "council/consultations/#",
    "council/distributions/#",
    "council/minutes/import/#",
    "council/offices/#",
    "council/outcomes/#",
    "council/paper-attachments/#",
    "council/papers/#",
    "council/terms/#",
    "departments/changes/#",
    "entry-updates/#",
    "impact/department/#",
    "incidents/years/#",
    "masters",
    "people/#",
    "people/moves/#",
    "public",
    "reports/#",
    "safeguards/#",
    "site/exports/#",
}


def row_of(address):
    """The row on which the address stands; None where the line of the page says it all."""
    parts = [part.removesuffix(".pdf").removesuffix(".docx") for part in address.strip("/").split("/")]
    shape = "/".join("#" if part.isdecimal() else part for part in parts)
    begins = [begin for begin in {*STANDS_ON, *OF_THE_WARD} if f"{shape}/".startswith(f"{begin}/")]
    if not begins:
        assert "#" not in shape, f"{address}: on which row does it stand?"
        return None
    begin = max(begins, key=len)
    if begin in OF_THE_WARD:
        return None
    app, model, *way = STANDS_ON[begin].split(".")
    row = apps.get_model(app, model)._default_manager.get(pk=parts[begin.count("/")])
    return getattr(row, way[0]) if way else row


def status_for(user, page, address, row, may_on=rules.may_on):
    """What the table answers `user`: 200, 403 for what is not theirs to do, 404 for a row that they may not know."""
    if page in PUBLIC_PAGES:
        return 200
    if not rules.may(user, page):
        return 403
    if page in {"create_master", "change_master", "edit_master", "end_master"}:
        return 200 if rules.may(user, all_masters()[address.split("/")[2]].action) else 403
    if row is None:
        is_of_register = page in {"import_register", "blank_table"}
        return 200 if not is_of_register or _may_import(user, address.strip("/").split("/")[2]) else 403
    return _status_on(user, page, row, may_on)


def _status_on(user, page, row, may_on):
    if isinstance(row, StoredFile):
        return 200 if may_read(user, row) else 404
    see = f"view_{row._meta.model_name}"
    if see in rules.RULES and not may_on(user, see, row):
        return 404
    if isinstance(row, ImportRun) and not _may_import(user, row.register):
        return 404
    return 200 if may_on(user, page, row) else 403


def _may_import(user, code):
    """Whether the person has the line that the register asks beside that of the import."""
    also = registers.get(code).also
    return not also or rules.may(user, also)
