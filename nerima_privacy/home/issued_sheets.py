"""Declares when each sheet's document counts as issued, and so keeps its wording (`printing.issued_layouts`).

A letter needs no such rule, because it stores its own copy of its text.
"""

from dataclasses import replace
from operator import attrgetter

from django.db.models import Q

from councils.models import Amendment, Meeting, Minutes
from disclosures.models import DisclosureRequest, Erasure, Letter
from incidents.models import Statement, YearlyTable
from nerima_core.printing import sheets
from nerima_core.printing.sheets import Issued
from nerima_privacy.reports.models import AnnualReport
from oversight.audits.models import AuditPaper
from registry.activities.models import ActivityVersion
from registry.disposal.models import Disposal
from registry.file_register.models import PersonalFileVersion
from registry.records.models import Proposal, SurveySheet
from registry.records.sheets.kinds import KINDS

_ISSUED, _REGISTERED = Q(status="issued"), Q(status="registered")
_CONVENED = ~Q(status="preparing")
_SUBMITTED = ~Q(status__in=["draft", "awaiting_head"])
_SHEETS = {
    ("address-page",): Issued(Letter, _ISSUED),
    ("request-form",): Issued(DisclosureRequest, ~Q(status="open")),
    ("erasure",): Issued(Erasure, Q()),
    ("press-release", "incident-report", "incident-notice", "leak-report"): Issued(Statement, _ISSUED),
    ("incident-table",): Issued(YearlyTable, Q(issued_on__isnull=False)),
    ("annual-report",): Issued(AnnualReport, _ISSUED),
    ("audit-paper",): Issued(AuditPaper, _ISSUED),
    ("disposal",): Issued(Disposal, Q(status="decided")),
    ("convocation", "agenda"): Issued(Meeting, _CONVENED, again="convene_meeting"),
    ("meeting-paper",): Issued(Meeting, _CONVENED, attrgetter("meeting_id")),
    # The published edition keeps its wording while a correction is drafted.
    ("minutes",): Issued(Minutes, Q(status__in=["settled", "published"]) | Q(published_on__isnull=False)),
    ("amendment",): Issued(Amendment, Q(enacted_on__isnull=False)),
    ("activity",): Issued(ActivityVersion, _REGISTERED, again="abolish_activity"),
    ("file-entry",): Issued(PersonalFileVersion, _REGISTERED),
    ("survey-sheet",): Issued(SurveySheet, Q(status="submitted")),
    tuple(kind.sheet_code for kind in KINDS.values()): Issued(Proposal, _SUBMITTED, attrgetter("proposal_id")),
    # A supplement is added after its proposal was submitted, so its own date selects its layout.
    ("paper",): Issued(Proposal, _SUBMITTED, lambda paper: None if paper.is_supplement else paper.proposal_id),
    ("checklist",): Issued(
        Proposal, _SUBMITTED, lambda row: None if row.paper.is_supplement else row.paper.proposal_id
    ),
}


def register() -> None:
    """Tell each printable form in `_SHEETS` when its document counts as issued, unless it already declares that.

    Call once, after the other apps register their forms (sheets).
    """
    for codes, issued in _SHEETS.items():
        for code in codes:
            sheet = sheets.get(code)
            sheets.register(replace(sheet, issued=sheet.issued or issued))
