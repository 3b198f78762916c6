"""審議会での案件: on the page of a file, the meetings on whose agenda it stands."""

from dataclasses import dataclass

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.template.loader import render_to_string
from django.utils.safestring import SafeString, mark_safe

from councils.minutes import confidentiality
from councils.models import AgendaItem, CouncilLetter, FollowUp, FollowUpStatus, MeetingStatus, Outcome
from councils.papers import proposal_papers
from councils.papers.readiness import UNDER_WAY
from nerima_core.notices.harmless_names import register_closed
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.filing.timeline import timeline_of
from registry.records.models import Proposal, RecordVersion
from registry.records.proposals import mentions
from registry.records.states import Status

# Not on its way to the council yet.
# With the office, before the council has it.
_LOOKED_AT = {Status.SUBMITTED, Status.ACCEPTED}
MOST = 10
_BEFORE = {Status.DRAFT, Status.AWAITING_HEAD, Status.SUBMITTED, Status.ACCEPTED}


@dataclass(frozen=True)
class ItemMention:
    item: AgendaItem
    letters: list[CouncilLetter]
    follow_ups: list[FollowUp]

    @property
    def outcome(self) -> Outcome | None:
        outcome = getattr(self.item, "outcome", None)
        return None if outcome is None or outcome.is_undone else outcome

    @property
    def place(self) -> str:
        return str(self.item.consultation or self.item.block.get_kind_display())

    @property
    def is_ahead(self) -> bool:
        return self.item.meeting.status in UNDER_WAY


def register_mentions() -> None:
    """Called once, while the application starts."""
    mentions.MENTIONS.append(on_agendas)
    mentions.MENTIONS.append(owed)
    mentions.NOTES.append(on_proposal)
    mentions.RECORD_MENTIONS.append(on_record)
    mentions.CLOSED_SESSIONS.append(was_closed_to)
    register_closed(Proposal, confidentiality.closed_proposals)


def was_closed_to(user: User, proposal: Proposal) -> bool:
    return confidentiality.hidden_items(user).filter(proposal=proposal).exists()


def on_agendas(user: User, proposal: Proposal) -> SafeString:
    """「第7期第7回審議会　諮問第9号に付議」 for each; nothing for a file that stands on none.

    No query for a file that has not come so far: with its place on an agenda it is 付議.
    """
    if (proposal.status in _BEFORE and not proposal.deferred_on) or not rules.may(user, "view_agenda"):
        return mark_safe("")
    found = _mentions(AgendaItem.objects.filter(proposal=proposal), user)
    if not found:
        return mark_safe("")
    paper = proposal_papers.open_papers(proposal).first() if proposal.is_waiting else None
    may_add = (
        paper is not None
        and rules.may_on(user, "add_to_paper", proposal)
        and not proposal_papers.obstacle_to_addition(paper, user)
    )
    context = {"mentions": found, "proposal": proposal, "paper": paper, "may_add": may_add}
    return render_to_string("councils/_mentions.html", context)


def on_proposal(user: User, proposal: Proposal) -> SafeString:
    """Show its points and the council's opinions where they cannot be missed."""
    if proposal.status in _BEFORE or not rules.may(user, "view_agenda"):
        return mark_safe("")
    return _notes("councils/_record_mentions.html", Q(proposal=proposal), proposal.pk, user)


def on_record(user: User, record: RecordVersion) -> SafeString:
    """Show the points and opinions on this version and on those before it, which its sheet cannot tell."""
    if not (record.has_effect or record.is_change) or not rules.may(user, "view_agenda"):
        return mark_safe("")
    of_record = Q(proposal=record.proposal_id)
    if record.is_change:
        earlier = timeline_of(record).versions(record).filter(pk__lt=record.pk)
        of_record |= Q(proposal__in=earlier.values("proposal"))
    return _notes("councils/_record_panel.html", of_record, record.proposal_id, user)


def _notes(template: str, condition: Q, proposal_key: int, user: User) -> SafeString:
    has_opinion = Q(outcome__is_undone=False, outcome__opinion__gt="")
    items = AgendaItem.objects.filter(condition, ~Q(point="") | has_opinion)
    # Most proposals have none, and the query for their rows is long.
    found = _mentions(items, user) if items.exists() else []
    if not found:
        return mark_safe("")
    return render_to_string(template, {"mentions": found, "proposal_key": proposal_key})


def _mentions(rows: QuerySet[AgendaItem], user: User) -> list[ItemMention]:
    """A letter stands at the item from which it was drafted."""
    rows = rows.filter(is_removed=False).exclude(meeting__status=MeetingStatus.CANCELLED)
    rows = rows.select_related("meeting__body", "consultation", "block", "outcome").order_by("meeting__held_on", "pk")
    raised = FollowUp.objects.exclude(status=FollowUpStatus.DROPPED).select_related("department")
    items = list(rows.annotate(has_follow_ups=Exists(raised.filter(item=OuterRef("pk")))))
    hidden = confidentiality.hidden_among(items, user)
    items = [item for item in items if item.pk not in hidden]
    follow_ups = []
    if raising := [item.pk for item in items if item.has_follow_ups]:
        follow_ups = list(rules.permitted(raised, user, "view_followup").filter(item__in=raising))
    letters = CouncilLetter.objects.in_force().filter(item__in=[item for item in items if item.consultation_id])
    return [
        ItemMention(
            item,
            [letter for letter in letters if letter.item_id == item.pk],
            [follow_up for follow_up in follow_ups if follow_up.item_id == item.pk],
        )
        for item in items
    ]


def owed(user: User, proposal: Proposal) -> SafeString:
    """要対応事項 that the file's department owes the council: whoever decides on its next file sees what was promised.

    One statement for the office while it looks at the file; for others only the way to them, and none.
    """
    if not rules.may(user, "view_followup"):
        return mark_safe("")
    if proposal.status not in _LOOKED_AT or not rules.may(user, "accept_proposal"):
        return render_to_string("councils/_owed.html", {"department": proposal.department_id})
    rows = FollowUp.objects.filter(status=FollowUpStatus.OPEN, department=proposal.department_id)
    rows = rows.select_related("meeting__body").order_by("-meeting__held_on", "pk")[:MOST]
    return render_to_string("councils/_owed.html", {"rows": rows}) if rows else mark_safe("")
