"""The home's only write: a preference of the user's own."""

from django.db import transaction

from nerima_core.organization import rules
from nerima_core.organization.models import User


@transaction.atomic
def dismiss_welcome(*, actor: User) -> None:
    """Stop showing this account the sentence that says what the product is for."""
    rules.require_action(actor, "dismiss_welcome")
    actor.hides_welcome = True
    actor.save(update_fields=["hides_welcome"])
