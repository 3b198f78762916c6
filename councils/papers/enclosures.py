"""Adds issued incident reports to a meeting's papers, and marks the documents in a packet as sent with it."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import date

from django.core.exceptions import ValidationError
from django.db.models import Q, QuerySet

from councils.agenda.matters import unreplaced
from councils.models import AgendaItem, CouncilLetter, Distribution, LetterKind, MeetingPaper, MeetingStatus
from councils.papers.consultation_letters import is_consultation_letter
from councils.papers.packet_digest import is_outdated
from councils.papers.readiness import UNDER_WAY
from councils.papers.services import add_paper
from incidents.models import Statement, StatementKind
from nerima_core.dispatches.models import Approval, Dispatch, Status, Way
from nerima_core.dispatches.services.after_issue import record_sending, revoke_sending
from nerima_core.files.services import content_of
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.organization import rules
from oversight.audits.models import AuditPaper


def attach_incident_report(item: AgendaItem, *, actor: Actor) -> None:
    """Add the incident's latest issued council report as the agenda item's paper, if the item has no paper yet."""
    if item.incident_id is None or item.papers.filter(~is_consultation_letter(), is_removed=False).exists():
        return
    reports = Statement.objects.issued().filter(incident=item.incident_id, kind=StatementKind.COUNCIL_REPORT)
    report = unreplaced(reports).order_by("pk").last()
    if report is not None:
        content = content_of(report.file)
        add_paper(item, title=item.title, content=content, file_name=report.file.name, is_ready=True, actor=actor)


def attach_issued_reports(rows: Sequence[Statement], **kwargs: object) -> None:
    """Add each newly issued incident report as the paper of the incident's upcoming agenda items that have none.

    Receives the `rows_written` signal.
    """
    for report in rows:
        if report.kind == StatementKind.COUNCIL_REPORT and report.file_id is not None:
            items = AgendaItem.objects.filter(incident=report.incident_id, is_removed=False)
            for item in items.filter(meeting__status__in=UNDER_WAY).exclude(outcome__is_undone=False):
                attach_incident_report(item, actor=SYSTEM)


def awaiting_packet() -> QuerySet[Dispatch]:
    """Return the unsent documents that will go out with a meeting's packet that is still to be sent."""
    sent = Distribution.objects.filter(paper=None, distributed_on__isnull=False).values("meeting")
    ahead = [MeetingStatus.PREPARING, MeetingStatus.CONVENED]
    papers = MeetingPaper.objects.filter(meeting__status__in=ahead).exclude(meeting__in=sent)
    unsent = _dispatches_among(papers).filter(status=Status.ISSUED, returns=[])
    # An approval that is owed or was returned is still a task for the document's owner.
    return unsent.exclude(approval__in=(Approval.OWED, Approval.RETURNED))


def send_enclosures(packet: Distribution, *, on: date, actor: Actor) -> None:
    """Mark the unsent documents for the council that are among a meeting's papers as sent with them.

    They get the date on which `packet` was distributed. An outdated packet is skipped, since it may lack a document,
    and so is a document for which that date is invalid. Recording its sending then remains its owner's to-do.
    """
    if packet.distributed_on is None or packet.paper_id is not None or is_outdated(packet):
        return
    for dispatch in _enclosed(packet, Status.ISSUED):
        writer = _writer(dispatch, actor)
        with suppress(DomainError, ValidationError):
            record_sending(dispatch, sent_on=packet.distributed_on, way=Way.OTHER, on=on, actor=writer)


def correct_enclosures(packet: Distribution, former_day: date, *, on: date, actor: Actor) -> None:
    """Update or undo the sending dates of the documents sent with a packet after the packet's own date changes.

    Does nothing if another packet was also sent on `former_day`. A document that rejects the change is skipped.
    """
    others = packet.meeting.distributions.filter(paper=None, distributed_on=former_day)
    if packet.paper_id is not None or others.exists():
        return
    for dispatch in _enclosed(packet, Status.SENT):
        if dispatch.sent_on != former_day or dispatch.way != Way.OTHER:
            continue
        writer = _writer(dispatch, actor)
        with suppress(DomainError, ValidationError):
            if packet.distributed_on is None:
                revoke_sending(dispatch, reason="資料一式を未送付に戻したため", on=on, actor=writer)
            else:
                record_sending(dispatch, sent_on=packet.distributed_on, way=Way.OTHER, on=on, actor=writer)


def _writer(dispatch: Dispatch, actor: Actor) -> Actor:
    """Return who records the dispatch's sending: `actor` for a council letter if permitted, otherwise the system.

    Incident and audit reports are not the secretariat's documents, so the system records their sending.
    """
    is_own = dispatch.kind == CouncilLetter.PAPER_KIND and rules.may_on(actor, "record_sending", dispatch)
    return actor if is_own else SYSTEM


def _enclosed(packet: Distribution, status: Status) -> QuerySet[Dispatch]:
    return _dispatches_among(packet.meeting.papers.all()).filter(status=status).order_by("pk")


def _dispatches_among(papers: QuerySet[MeetingPaper]) -> QuerySet[Dispatch]:
    """Return the dispatches of the documents that are addressed to the council and whose PDF is one of `papers`."""
    digests = papers.filter(is_removed=False, file__isnull=False).values("file__digest")
    for_council: dict[str, QuerySet] = {
        CouncilLetter.PAPER_KIND: CouncilLetter.objects.filter(kind=LetterKind.CONSULTATION),
        Statement.PAPER_KIND: Statement.objects.filter(kind=StatementKind.COUNCIL_REPORT),
        AuditPaper.PAPER_KIND: AuditPaper.objects.all(),
    }
    is_among = Q()
    for kind, rows in for_council.items():
        is_among |= Q(kind=kind, row__in=rows.filter(file__digest__in=digests).values("pk"))
    return Dispatch.objects.filter(is_among)
