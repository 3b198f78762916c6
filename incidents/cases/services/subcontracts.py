"""Records whether the ward had consented to the subcontract (再委託) at which an incident happened."""

from django.db import transaction

from incidents.models import Incident
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize


@transaction.atomic
def check_subcontract(incident: Incident, *, consent: str, lock: int, actor: Actor) -> Incident:
    """Store the office's finding, a `SubcontractConsent`. Raises StaleEdit."""
    incident = lock_and_authorize(incident, actor, "check_subcontract")
    incident.check_lock(lock)
    return incident.store_as(actor, action="check_subcontract", subcontract_consent=consent)
