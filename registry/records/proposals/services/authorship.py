"""起案: who wrote into a file, as its trail says."""

from collections.abc import Collection
from functools import reduce
from operator import or_

from django.db.models import Exists, Q, Subquery

from nerima_core.history.write_context import Actor
from nerima_core.organization.models import User
from registry.records.models import Proposal
from registry.records.proposals.services.trails import file_trails

# What a person writes; the steps of the procedure leave rows too.
WRITING = (
    *("create_proposal", "edit_proposal", "add_record", "edit_record", "remove_record", "revise_record"),
    *("end_record", "end_activity_records", "edit_end", "copy_proposal", "undo_record_removal"),
    *("create_paper", "edit_paper", "remove_paper", "edit_attachment", "edit_checklist"),
    *("answer_check", "take_back_answer", "attach_clauses", "remove_clauses"),
)


def others_wrote(proposal: Proposal, writers: Collection[int]) -> bool:
    """Whether somebody other than `writers` (user ids) wrote into the file, one of its sheets or one of its papers."""
    by_people = {"action__in": WRITING, "history_user_id__isnull": False}
    trails = file_trails(proposal)
    return any(trail.filter(**by_people).exclude(history_user_id__in=writers).exists() for trail in trails)


def is_own_work(proposal: Proposal, actor: Actor) -> bool:
    """Whether `actor` began the proposal, or took it over, and nobody else wrote into it."""
    if not isinstance(actor, User) or proposal.written_by_id not in actor.writer_ids_today:
        return False
    return not others_wrote(proposal, actor.writer_ids_today)


def edited_since_return(proposal: Proposal) -> bool:
    """Whether anything of a returned proposal was written after its last return; one query."""
    returns = Proposal.history.filter(id=proposal.pk, action__in=("send_back_proposal", "return_proposal"))
    since = Subquery(returns.order_by("-history_id").values("history_date")[:1])
    written = Q(action__in=(*WRITING, "answer_comments"), history_date__gte=since)
    found = reduce(or_, (Exists(trail.filter(written)) for trail in file_trails(proposal)))
    return Proposal.objects.filter(found, pk=proposal.pk).exists()
