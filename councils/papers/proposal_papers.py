"""Creates a proposal's meeting paper, and lets its department add to that paper until the packet is finalized."""

from django.db import transaction
from django.db.models import QuerySet

from councils.meetings.locks import lock_meeting, locked_meeting
from councils.models import AgendaItem, Meeting, MeetingPaper
from councils.papers.readiness import UNDER_WAY
from councils.papers.services import add_paper
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from registry.records.models import Proposal
from registry.records.proposals.services.telling import tell_department

NO_PAPER = "この案件には、補足できる会議資料がありません。次第に追加された後に、入力できます。"
SETTLED = "資料一式が確定しているため、補足は変更できません。変更が必要なときは、審議会事務局に連絡してください。"


@transaction.atomic
def add_filing_papers(item: AgendaItem, *, actor: Actor) -> list[MeetingPaper]:
    """Add the proposal's own papers to the agenda item, or generate one if it has none, and return those added.

    A second call adds nothing.
    """
    meeting = locked_meeting(item.meeting, actor, "add_meeting_paper")
    proposal = item.proposal
    if proposal is None:
        return []
    present = meeting.papers.filter(is_removed=False, item__proposal=proposal)
    own = list(proposal.papers.in_use().exclude(pk__in=present.filter(paper__isnull=False).values("paper")))
    added = [add_paper(item, title=paper.title or item.title, paper=paper, actor=actor) for paper in own]
    if present.filter(is_from_filing=True).exists():
        return added
    first = present.filter(paper__isnull=False).first()
    if first is None:
        first = add_paper(item, title=item.title, is_ready=True, actor=actor)
        added.append(first)
    earlier = MeetingPaper.objects.filter(item__proposal=proposal, is_from_filing=True).order_by("pk").last()
    addition = earlier.addition if earlier else ""
    first.store_as(actor, action="add_meeting_paper", is_from_filing=True, lists_changes=True, addition=addition)
    if not is_packet_settled(meeting):
        words = f"の{meeting}の資料を作成しました。資料一式が確定するまで、「会議資料に補足する」で書き足せます。"
        tell_department(proposal, words, actor=actor)
    return [first if paper == first else paper for paper in added]


def is_packet_settled(meeting: Meeting) -> bool:
    return meeting.distributions.filter(paper=None).exists()


def open_papers(proposal: Proposal) -> QuerySet[MeetingPaper]:
    """Return the proposal's meeting papers for the meetings that are still to hear it, earliest meeting first."""
    papers = MeetingPaper.objects.filter(item__proposal=proposal, is_from_filing=True, is_removed=False)
    papers = papers.filter(meeting__status__in=UNDER_WAY).exclude(item__outcome__is_undone=False)
    return papers.select_related("meeting__body").order_by("meeting__held_on", "pk")


def obstacle_to_addition(paper: MeetingPaper | None, actor: Actor) -> str:
    """Return the reason why `actor` cannot edit the meeting paper's addition (補足), or "" if there is none.

    The secretariat may edit even after the packet is finalized, because it can regenerate the packet.
    """
    if paper is None:
        return NO_PAPER
    if not rules.may(actor, "distribute_papers") and is_packet_settled(paper.meeting):
        return SETTLED
    return ""


@transaction.atomic
def add_to_paper(proposal: Proposal, *, addition: str, lock: int, actor: Actor) -> MeetingPaper:
    """Save the department's addition (補足) to the proposal's next meeting paper. Raises DomainError, StaleEdit."""
    action = "add_to_paper"
    rules.require(actor, action, proposal)
    paper = open_papers(proposal).first()
    if paper is None:
        raise DomainError(NO_PAPER)
    lock_meeting(paper.meeting)
    paper.refresh_from_db()
    if obstacle := obstacle_to_addition(paper, actor):
        raise DomainError(obstacle)
    paper.check_lock(lock)
    return paper.store_as(actor, action=action, addition=addition)
