"""付議を待つ案件: accepted files with records that wait for a 諮問 or a 報告 and stand on no agenda yet."""

from django.db.models import Exists, OuterRef, Q, QuerySet

from councils.agenda.lawful import consults_on_files, is_asked_under_the_act
from councils.models import AgendaItem, BlockKind, Meeting, MeetingStatus, Subject
from registry.records.models import Ground, Proposal
from registry.records.sheets.kinds import KINDS
from registry.records.states import Route

ROUTES = {BlockKind.CONSULTATION: Route.CONSULTATION, BlockKind.REPORT: Route.REPORT}
# What the council is told of, never asked.
REPORTS_ONLY = {Subject.PRE_APPROVAL, Subject.INCIDENT, Subject.AUDIT, Subject.FOLLOW_UP}
# 受理 and 付議: the file was taken and the council has not dealt with it.
_UNDER_WAY = ["accepted", "scheduled"]


def waiting(kind: str) -> QuerySet[Proposal]:
    """Files with a record that waits for this kind of block, those on an agenda too."""
    found = Q()
    for record_kind in KINDS.values():
        rows = record_kind.model.objects.filter(
            proposal=OuterRef("pk"), status__in=_UNDER_WAY, route=ROUTES[BlockKind(kind)]
        )
        found |= Exists(rows.order_by())
    return Proposal.objects.filter(found, status__in=_UNDER_WAY)


def standing(kind: str) -> QuerySet[AgendaItem]:
    """Items with a file in blocks of this kind that are still to be dealt with. One with a point reports its file."""
    of_kind = Q(block__kind=kind, point="")
    if kind == BlockKind.REPORT:
        of_kind |= ~Q(point="")
    items = AgendaItem.objects.filter(of_kind, is_removed=False, proposal__isnull=False)
    settled = Q(outcome__isnull=False, outcome__is_undone=False)
    return items.exclude(settled).exclude(meeting__status=MeetingStatus.CANCELLED)


def candidates(kind: str) -> QuerySet[Proposal]:
    """付議を待つ案件 for a block of this kind, in the order of their 提出日."""
    there = standing(kind).filter(proposal=OuterRef("pk"))
    rows = waiting(kind).exclude(Exists(there.order_by()))
    return rows.select_related("department__parent").order_by("form_date", "pk")


def asked_too_late(meeting: Meeting) -> QuerySet[Proposal]:
    """諮問できなくなった案件: accepted as 諮問, and no meeting of the ward may be asked any more; `meeting` is told."""
    if consults_on_files(meeting.body, meeting.held_on) or is_asked_under_the_act(meeting.held_on):
        return Proposal.objects.none()
    return candidates(BlockKind.CONSULTATION)


def subject_of(proposal: Proposal, kind: str) -> Subject:
    """事前一括承認基準の適用 for a report of a record under the criteria, else 案件."""
    reported = [record for record in proposal.records() if record.route == Route.REPORT]
    applied = any(Ground.PREAPPROVED in getattr(record, "grounds", ()) for record in reported)
    return Subject.PRE_APPROVAL if kind == BlockKind.REPORT and applied else Subject.PROPOSAL
