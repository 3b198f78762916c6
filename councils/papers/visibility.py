"""Checks who may print a meeting's papers, which show each proposal in its current state."""

from django.db.models import QuerySet

from councils.minutes import confidentiality
from councils.models import Meeting, MeetingPaper
from councils.search import BEFORE_THE_COUNCIL
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.records.models import Proposal

CLOSED = "非公開の議題を含むため、閲覧できません。必要な場合は、審議会事務局にお問い合わせください。"


def require_readable(meeting: Meeting, paper: MeetingPaper | None, user: User) -> None:
    """Raise DomainError if `user` may not read the closed-session item of `paper`.

    If `paper` is None, checks every item on the agenda.
    """
    hidden = confidentiality.hidden_items(user).filter(meeting=meeting)
    if (hidden.filter(pk=paper.item_id) if paper else hidden.filter(is_removed=False)).exists():
        raise DomainError(CLOSED)


def require_visible(proposals: QuerySet[Proposal], user: User) -> None:
    """Raise DomainError if any proposal is no longer before the council, and `user` may not view it.

    Such a proposal was withdrawn, or went back to its department and has not been accepted again. Users who distribute
    the council's papers are exempt, since they have them anyway.
    """
    if not rules.may(user, "distribute_papers"):
        taken_back = proposals.exclude(status__in=BEFORE_THE_COUNCIL)
        if taken_back.exclude(pk__in=rules.permitted(Proposal.objects.all(), user, "view_proposal")).exists():
            raise DomainError(
                "所管課が修正中の案件、または取り下げられた案件を含むため、印刷できません。"
                "会議で配布した資料は、審議会事務局にお問い合わせください。"
            )
