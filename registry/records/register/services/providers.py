"""Notifies the providing department of an out-of-purpose use (目的外利用) when a user changes the use's dates."""

from collections import defaultdict
from datetime import date
from functools import wraps
from typing import Protocol

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import Department
from registry.filing.timeline import timeline_of
from registry.records.models import OutOfPurposeUseVersion, RecordVersion
from registry.records.proposals.services.notifications import notify

# These actions send the provider their own notification.
_NOTIFYING = ("withdraw_consent", "undo_consent_withdrawal")


class Step(Protocol):
    """The signature of a function that puts a record version into force or takes it out of force."""

    def __call__(self, record: RecordVersion, *, actor: Actor, action: str, reason: str = "") -> None: ...


def notifies_provider(step: Step) -> Step:
    """Decorate `step` to notify a department when the step changes the period in which another may use its data.

    This applies to out-of-purpose uses (目的外利用), except for steps taken by the system and the actions in
    `_NOTIFYING`. Periods are compared before and after, so that a providing department that a change replaces is
    notified too.
    """

    @wraps(step)
    def notifying(record: RecordVersion, *, actor: Actor, action: str, reason: str = "") -> None:
        if not isinstance(record, OutOfPurposeUseVersion) or actor.pk is None or action in _NOTIFYING:
            step(record, actor=actor, action=action, reason=reason)
            return
        before = _periods(record)
        step(record, actor=actor, action=action, reason=reason)
        after = _periods(record)
        for provider in {*before, *after} - {record.owner}:
            if before[provider] != (periods := after[provider]):
                words = _period_words(*periods[-1][1:]) if periods else "は、効力がなくなりました。提供は不要です。"
                url = periods[-1][0] if periods else ""
                notify([provider], timeline_of(record).title(record) + words, url, actor=actor)

    return notifying


def _periods(use: OutOfPurposeUseVersion) -> dict[Department, list[tuple[str, date, date | None]]]:
    rows = timeline_of(use).versions(use).filter(valid_from__isnull=False, is_superseded=False)
    found = defaultdict(list)
    for one in rows.exclude(providing_department=None).select_related("providing_department").order_by("valid_from"):
        found[one.providing_department].append((one.get_absolute_url(), one.valid_from, one.last_day))
    return found


def _period_words(first: date, last: date | None) -> str:
    until = f"{format_date(last)}までです。その後は、提供しないでください。" if last else "です（終了日の定めなし）。"
    return f"の最新の記録票の期間は、{format_date(first)}から{until}"
