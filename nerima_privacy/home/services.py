"""The home page's only write: dismissing the welcome message."""

from django.db import transaction

from nerima_core.organization import rules
from nerima_core.organization.models import User


@transaction.atomic
def dismiss_welcome(*, actor: User) -> None:
    """Stop showing this user the welcome message, which says what the product is for."""
    rules.require_action(actor, "dismiss_welcome")
    actor.hides_welcome = True
    actor.save(update_fields=["hides_welcome"])
