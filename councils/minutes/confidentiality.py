"""Who reads a closed session: why it was closed, the speech, the result, and whatever quotes them."""

from collections.abc import Iterable

from django.db.models import Q, QuerySet

from councils.models import AgendaItem, FollowUp, Minutes
from nerima_core.history.writing import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import User

ACTION = "read_speech"


def reads_all(actor: Actor) -> bool:
    """Only such a reader sees what was said between the items of a closed meeting."""
    return not isinstance(actor, User) or rules.may_on_all(actor, ACTION)


def readable_items(actor: Actor) -> QuerySet[AgendaItem]:
    return rules.permitted(AgendaItem.objects.all(), actor, ACTION)


def hidden_among(items: Iterable[AgendaItem], user: User) -> set[int]:
    """Return the keys of the items whose speech `user` may not read. Open items cost no query."""
    if reads_all(user):
        return set()
    closed = {item.pk for item in items if item.is_closed}
    return closed - set(readable_items(user).filter(pk__in=closed).values_list("pk", flat=True))


def with_closed_speech() -> QuerySet[Minutes]:
    closed_items = AgendaItem.objects.filter(is_public=False)
    return Minutes.objects.filter(Q(meeting__is_public=False) | Q(meeting__in=closed_items.values("meeting")))


def with_readable_passage(user: User) -> QuerySet[FollowUp]:
    """A 課 that owes an answer reads what it is asked, but the quoted words only if it may read the speech."""
    if reads_all(user):
        return FollowUp.objects.all()
    return FollowUp.objects.filter(FollowUp.shared_with(user.department_ids_today))
