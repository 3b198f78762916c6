"""Finds logged contacts that mention a prompt (速報) or final (確報) report for which no document is stored.

Such a contact does not fulfil the duty to report. It leads the office to `backdated_drafts.draft_already_sent_report`,
and then becomes that report's entry in the contact log.
"""

from datetime import date

from django.db.models import Exists, IntegerField, OuterRef, QuerySet, Subquery
from django.db.models.fields.json import KT
from django.db.models.functions import Cast

from incidents.duties.standing import Duties
from incidents.follow_up_notices.updates import paper_updates
from incidents.models import LEAK_REPORTS, Incident, Statement, StatementKind, Telling
from incidents.models.tellings import ReportKind
from incidents.statements.sending_marks import was_already_sent
from nerima_core.common.breach_rules import Law
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.dispatches.services.locks import dispatch_for_draft

KINDS: dict[str, StatementKind] = {ReportKind.PROMPT: StatementKind.PROMPT, ReportKind.FINAL: StatementKind.FINAL}


def report_contacts() -> QuerySet[Telling]:
    """Return the entries in incidents' contact logs that say that a prompt or final report was made.

    Entries that were logged by sending a document from this system are excluded.
    """
    dispatches = Dispatch.objects.filter(kind=Statement.PAPER_KIND, case=OuterRef("incident"))
    owners = dispatches.alias(line=Cast(KT("options__telling"), IntegerField())).filter(line=OuterRef("pk"))
    found: QuerySet[Telling] = Telling.objects.in_use().filter(~Exists(owners), report_kind__in=KINDS)
    return found


def interim_report_lines(incident: Incident) -> set[int]:
    """Return the pks of the incident's contact log entries that were made by sending an interim report (続報).

    These entries are stored like those of the first, prompt report (速報). The set also has 0 if an interim report has
    no entry.
    """
    options = Dispatch.objects.filter(kind=Statement.PAPER_KIND, row=OuterRef("pk")).values("options")[:1]
    reports = incident.statements.filter(kind=StatementKind.PROMPT).annotate(options=Subquery(options))
    return {(vars(row)["options"] or {}).get("telling", 0) for row in reports if row.is_interim_report}


def owed_laws_of(incident: Incident, duties: Duties, kind: str) -> list[str]:
    """Return the laws under which a report of this kind is outstanding.

    A final report (確報) also fulfils the duty to make a prompt report (速報).
    """
    owed: list[tuple[str, str]] = [(deadline.kind, deadline.law) for deadline in duties.running]
    owed += [(follow_up.kind, follow_up.law) for follow_up in duties.follow_ups]
    owed += [(update.kind, update.law) for update in paper_updates(incident, duties) if update.law and update.is_task]
    if duties.lacks_guideline_report:
        owed.append((StatementKind.PROMPT, Law.MY_NUMBER))
    return list(dict.fromkeys(str(law) for owed_kind, law in owed if kind in (owed_kind, StatementKind.FINAL)))


def _covers(paper: Statement, contact: Telling) -> bool:
    """Return whether an incident report was sent on or after the date of a logged contact, and so accounts for it."""
    return paper.left_on is not None and paper.left_on >= (contact.told_on.start or date.min)


def contact_for(report: Statement, day: date, *, is_left: bool = False) -> Telling | None:
    """Return the entry in the incident's log of contacts that corresponds to sending the report on `day`, or None.

    `is_left` means that the report was sent before it was entered. The date may then differ, if only one entry has no
    matching report.
    """
    names = [name for name, kind in KINDS.items() if kind == report.kind]
    contacts = list(report_contacts().filter(incident=report.incident_id, report_kind__in=names))
    for contact in contacts:
        if (contact.told_on.start or day) <= day <= (contact.told_on.end or day):
            return contact
    if not (is_left and contacts):
        return None
    earlier = list(report.incident.statements.filter(kind=report.kind, law=report.law).with_dispatch())
    unentered = [contact for contact in contacts if not any(_covers(paper, contact) for paper in earlier)]
    return unentered[0] if len(unentered) == 1 else None


def was_sent_before_entry(report: Statement) -> bool:
    """Return whether the office has marked the report as sent before it was entered in this system."""
    if report.status == PaperStatus.DRAFT:
        return was_already_sent(report, dispatch_for_draft(kinds.get(report.PAPER_KIND), report))
    return any(was_already_sent(report, dispatch) for dispatch in Dispatch.objects.of(report.PAPER_KIND, report.pk))


def already_sent_options(report: Statement, particulars: IssueDetails) -> dict[str, object]:
    """Return the Dispatch options for an incident report that was sent before it was entered in this system.

    They are its sending date, and the matching entry in the incident's log of contacts, if any. Return `{}` if there is
    no sending date or the document is not a report to the Commission.
    """
    day = particulars.sent_on
    if report.kind not in LEAK_REPORTS or day is None:
        return {}
    options: dict[str, object] = {"sent_on": str(day)}
    if contact := contact_for(report, day, is_left=True):
        options["telling"] = contact.pk
    return options
