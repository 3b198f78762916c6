"""What is public stays as it was published when the reference data behind it is edited."""

from datetime import date

from incidents.models import Incident, IncidentKind
from incidents.publication import corrections, publishing
from nerima_core.history.writing import current_write


def keep_published_kind(instance: IncidentKind, **kwargs: object) -> None:
    """Receiver of `pre_save`, while the old name is stored: each published incident then awaits its correction."""
    if (write := current_write()) is None or instance.pk is None:
        return
    renamed = Incident.objects.filter(kind=instance.pk).exclude(kind__name=instance.name)
    for incident in publishing.published(renamed.select_for_update(of=("self",)), date.max):
        before, incident.kind = corrections.present_facts(incident), instance
        corrections.keep_published(incident, before)
        incident.save_as(write.actor, action=write.action, reason=write.reason)
