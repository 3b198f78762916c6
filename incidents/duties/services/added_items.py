"""Records that data items added to an incident after the notice concern only some of the affected persons."""

from dataclasses import asdict
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from incidents.duties.standing import duties_of
from incidents.follow_up_notices.snapshots import current_snapshot
from incidents.models import Incident
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize


@transaction.atomic
def limit_added_items(incident: Incident, *, persons: int, lock: int, on: date, actor: Actor) -> Incident:
    """Record that `persons` of those already notified need no new notice about the added data items. 0 undoes this.

    Raises StaleEdit, and ValidationError if fewer persons than that were notified before the items were added.
    """
    incident = lock_and_authorize(incident, actor, "limit_added_items")
    incident.check_lock(lock)
    most = duties_of(incident, on).notice.groups.told_of_less
    if persons > most:
        words = f"項目を追加する前の内容で通知した本人は{most:,}人です。{most:,}以下の数を入力してください。"
        raise ValidationError({"persons": words})
    coverage = asdict(current_snapshot(incident).coverage) if persons else None
    return incident.store_as(
        actor, action="limit_added_items", unaffected_persons=persons or None, unaffected_coverage=coverage
    )
