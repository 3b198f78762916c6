"""Records that items which were added after the notice concern only some of the persons."""

from dataclasses import asdict
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from incidents.duties.standing import duties_of
from incidents.follow_up_notices.snapshots import present_snapshot
from incidents.models import Incident
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize


@transaction.atomic
def limit_added_items(incident: Incident, *, persons: int, lock: int, on: date, actor: Actor) -> Incident:
    """`persons` of those who were told of fewer items need no new notice; 0 takes that back.

    Raises StaleEdit, and ValidationError for more persons than were told so.
    """
    incident = lock_and_authorize(incident, actor, "limit_added_items")
    incident.check_lock(lock)
    most = duties_of(incident, on).notice.groups.told_of_less
    if persons > most:
        words = f"項目を追加する前の内容で通知した本人は{most:,}人です。{most:,}以下の数を入力してください。"
        raise ValidationError({"persons": words})
    coverage = asdict(present_snapshot(incident).coverage) if persons else None
    return incident.store_as(
        actor, action="limit_added_items", unaffected_persons=persons or None, unaffected_coverage=coverage
    )
