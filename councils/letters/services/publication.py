"""Records whether an issued opinion is published."""

from datetime import date

from django.db import transaction

from councils.letters import blockers
from councils.models import CouncilLetter, OpinionPublication
from nerima_core.files.gate.services import require_cleared
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize


@transaction.atomic
def publish_opinion(letter: CouncilLetter, *, on: date, actor: Actor) -> OpinionPublication:
    """Publish an issued opinion (答申書).

    A republished opinion keeps its URL and original publication date. Raises DomainError, FileHeld.
    """
    letter = lock_and_authorize(letter, actor, "publish_opinion")
    if obstacle := blockers.publication_blocker(letter):
        raise DomainError(obstacle)
    if letter.upload is not None:
        require_cleared(letter.upload)
    publication = _publication_of(letter)
    publication.published_on = publication.published_on or on
    return publication.store_as(actor, action="publish_opinion", withheld_reason="")


@transaction.atomic
def withhold_opinion(letter: CouncilLetter, *, reason: str, actor: Actor) -> OpinionPublication:
    """Record the decision not to publish an opinion (答申書), unpublishing it if it is online.

    Raises DomainError, ReasonRequired.
    """
    letter = lock_and_authorize(letter, actor, "withhold_opinion")
    if not letter.is_opinion:
        raise DomainError(blockers.publication_blocker(letter))
    return _publication_of(letter).store_as(actor, action="withhold_opinion", reason=reason, withheld_reason=reason)


def _publication_of(letter: CouncilLetter) -> OpinionPublication:
    return OpinionPublication.objects.filter(letter=letter).first() or OpinionPublication(letter=letter)
