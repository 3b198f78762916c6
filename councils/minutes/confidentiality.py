"""Decides who may read a closed session's title, department, papers, speech, result, reason and quotations."""

from collections.abc import Iterable

from django.db.models import Q, QuerySet

from councils.models import AgendaItem, FollowUp, Minutes
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import User

ACTION = "read_speech"


def reads_all(actor: Actor) -> bool:
    """Return whether the actor may read every council discussion that was closed to the public.

    Only such a reader sees what was said between the agenda items of a non-public meeting.
    """
    return not isinstance(actor, User) or rules.may_on_all(actor, ACTION)


def readable_items(actor: Actor) -> QuerySet[AgendaItem]:
    return rules.permitted(AgendaItem.objects.all(), actor, ACTION)


def hidden_among(items: Iterable[AgendaItem], user: User) -> set[int]:
    """Return the ids of the agenda items whose discussion `user` may not read. Public items need no query."""
    if reads_all(user):
        return set()
    closed = {item.pk for item in items if item.is_closed}
    return closed - set(readable_items(user).filter(pk__in=closed).values_list("pk", flat=True))


def hidden_items(actor: Actor) -> QuerySet[AgendaItem]:
    """Return the closed-session agenda items that `actor` may not read, including removed items."""
    if reads_all(actor):
        return AgendaItem.objects.none()
    closed = AgendaItem.objects.exclude(is_public=True, meeting__is_public=True)
    return closed.exclude(pk__in=readable_items(actor).values("pk"))


def closed_proposals() -> set[int]:
    """Return the keys of the proposals that have an agenda item which is closed to the public."""
    items = AgendaItem.objects.filter(proposal__isnull=False).exclude(is_public=True, meeting__is_public=True)
    return set(items.values_list("proposal", flat=True))


def with_closed_speech() -> QuerySet[Minutes]:
    closed_items = AgendaItem.objects.filter(is_public=False)
    return Minutes.objects.filter(Q(meeting__is_public=False) | Q(meeting__in=closed_items.values("meeting")))


def with_readable_passage(user: User) -> QuerySet[FollowUp]:
    """Return the follow-ups (要対応事項) whose quotation from the minutes `user` may read.

    A department that must answer can always read the request, but the quotation only if it may read the discussion.
    """
    if reads_all(user):
        return FollowUp.objects.all()
    return FollowUp.objects.filter(FollowUp.shared_with(user.department_ids_today))
