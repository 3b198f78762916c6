"""Issued papers and an open appeal for a demo ward: 1f4fe232 ran it as a script, and `samples.py` takes its steps."""

from datetime import date, timedelta

from django.db import transaction
from django.utils import timezone

from councils.meetings.services.convening import convene_meeting
from councils.models import Term
from disclosures.appeals.services.course import consult_appeal, file_appeal
from disclosures.decisions.services.documents import Found
from disclosures.models import LetterKind, Outcome, OutcomeKind
from incidents.statements.services import draft_statement
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing.prose.placeholders import TO_FILL
from registry.records.sheets.kinds import KINDS
from tests.councils.factories import meeting_of
from tests.disclosures import letters, steps
from tests.disclosures.factories import received
from tests.incidents.factories import answered, confirmed, known
from tests.incidents.test_statements import issued
from tests.records.factories import proposal_in
from tests.reports import factories as reports

TODAY = timezone.localdate()
FILED_ON = steps.ON + timedelta(days=30)
CONSULTED_ON = FILED_ON + timedelta(days=14)


def issue_letters():
    for kind in ("full", "refused"):
        letters.issued(letters.drafted(letters.decided(kind).case))
    letters.issued(letters.drafted(letters.on_the_way(LetterKind.EXTENSION), LetterKind.EXTENSION))


def issue_statements():
    incident = answered(known(leakage="yes"), TODAY, rule43_4="yes")
    confirmed(incident)
    days = {"leak-report-prompt": date(2024, 5, 13), "leak-report-final": TODAY, "incident-notice": TODAY}
    for number, (kind, day) in enumerate(days.items(), start=1):
        law = "act" if kind.startswith("leak") else ""
        row = draft_statement(incident, kind=kind, law=law, paper_day=day, actor=SYSTEM)
        row.number = f"見本第{number}号"
        row.save_as(SYSTEM, action="edit_statement")
        for section in row.sections.all():
            section.text = section.text.replace(TO_FILL, "見本") or "見本"
            section.save_as(SYSTEM, action="edit_statement")
        issued(row, day, facts_checked=True)


def convene():
    convene_meeting(meeting_of(Term.objects.order_by("pk").last(), TODAY + timedelta(days=30)), actor=SYSTEM)


def notify_records():
    for kind in KINDS.values():
        proposal_in("notified", kind)


def issue_reports():
    reports.table_issued(2025, TODAY)
    reports.issued(2025, TODAY)


def decide():
    case = steps.documented(received(), Found(steps.TITLE, 3, [steps.name_withheld()]))
    steps.decided(case, OutcomeKind.PARTIAL)


def notify_decision():
    letters.issued(letters.drafted(Outcome.objects.latest("pk").case, paper_day=steps.ON))


def appeal():
    row = file_appeal(
        Outcome.objects.latest("pk"),
        filed_on=FILED_ON,
        claim="部分開示決定を取り消し、全部を開示するよう求める。（見本）",
        grounds="同席した人の氏名は、既に知っている。（見本）",
        on=FILED_ON,
        actor=SYSTEM,
    )
    consult_appeal(row, consulted_on=CONSULTED_ON, number="令和6年度第1号", on=CONSULTED_ON, actor=SYSTEM)


def issue_consultation():
    letters.issued(letters.drafted(Outcome.objects.latest("pk").case, LetterKind.CONSULTATION, CONSULTED_ON))


STEPS = [
    issue_letters, issue_statements, convene, notify_records, issue_reports, decide, notify_decision, appeal,
    issue_consultation,
]  # fmt: skip

if __name__ == "__main__":
    for step in STEPS:
        with transaction.atomic():
            step()
