"""Run once by b92490c0 on its demo ward, with that release's helpers: papers that went out under the Act."""

import uuid
from datetime import date, timedelta

from django.db import transaction
from django.utils import timezone

from councils.meetings.services.convening import convene_meeting
from councils.models import Term
from disclosures.models import LetterKind
from history.writing import SYSTEM
from incidents.statements.services import draft_statement, issue_statement
from printing.models import SheetLayout
from printing.prose.filling import TO_FILL
from records.sheets.kinds import KINDS
from tests.councils.factories import meeting_of
from tests.disclosures import letters
from tests.incidents.factories import answered, known
from tests.records.factories import proposal_in
from tests.reports import factories as reports

TODAY = timezone.localdate()


def edit_a_layout():
    layout = SheetLayout.objects.get(code="letter-mass")
    layout.form_label = "第９号様式（見本）"
    layout.save_as(SYSTEM, action="edit_reference")


def issue_letters():
    for kind in ("full", "partial", "refused"):
        letters.issued(letters.drafted(letters.decided(kind).case))
    for kind in (LetterKind.EXTENSION, LetterKind.THIRD_PARTY):
        letters.issued(letters.drafted(letters.on_the_way(kind), kind))


def issue_statements():
    incident = answered(known(), TODAY, rule43_4="yes")
    days = {"leak-report-prompt": date(2024, 5, 13), "leak-report-final": TODAY, "incident-notice": TODAY}
    for kind, day in days.items():
        law = "act" if kind.startswith("leak") else ""
        row = draft_statement(incident, kind=kind, law=law, paper_day=day, token=uuid.uuid4(), actor=SYSTEM)
        for section in row.sections.all():
            section.text = section.text.replace(TO_FILL, "見本") or "見本"
            section.save_as(SYSTEM, action="edit_statement")
        issue_statement(row, issued_on=day, lock=row.lock, on=TODAY, actor=SYSTEM, facts_checked=True)


def convene():
    term = Term.objects.order_by("pk").last()
    convene_meeting(meeting_of(term, TODAY + timedelta(days=30)), actor=SYSTEM)


with transaction.atomic():
    edit_a_layout()
    issue_letters()
    issue_statements()
    convene()
    for record_kind in KINDS.values():
        proposal_in("notified", record_kind)
    reports.table_issued(2025, TODAY)
    reports.issued(2025, TODAY)
