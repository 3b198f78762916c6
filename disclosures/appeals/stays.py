"""Stays of execution (執行停止, 行政不服審査法第25条).

While a third party's appeal is heard, the reviewing authority (審査庁) may forbid the disclosure.
"""

from datetime import date
from typing import NamedTuple

from disclosures.cases import prefetches
from disclosures.deadlines.services.deadlines import policy_of
from disclosures.deadlines.terms import application_deadline
from disclosures.models import Appeal, AppealEvent, EventKind, Outcome, Revision
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError

STAY_EVENTS = (EventKind.STAY, EventKind.STAY_LIFTED)
STAY_DECISIONS = (EventKind.STAY, EventKind.STAY_REFUSED)


class Stay(NamedTuple):
    """A stay of execution (執行停止), in force from the day of its `order` until the day before `ended_on`.

    `ended_on` is the day on which the stay was lifted or the appeal ended, and None while it lasts.
    """

    order: AppealEvent
    ended_on: date | None
    is_lifted: bool = False

    def holds_on(self, day: date) -> bool:
        """Return whether the stay is in force on `day`, so that nothing may be disclosed."""
        return bool(self.order.happened_on <= day < (self.ended_on or date.max))


def stays_in(appeal: Appeal) -> list[Stay]:
    """Return the stays of execution ordered in the appeal, oldest first. Only a third party's appeal has any."""
    if not appeal.is_by_third_party:
        return []
    found: list[Stay] = []
    for event in prefetches.of(appeal, "appeal_events"):
        if event.kind == EventKind.STAY:
            found.append(Stay(event, appeal.ruled_on))
        elif event.kind == EventKind.STAY_LIFTED and found:
            found[-1] = Stay(found[-1].order, event.happened_on, is_lifted=True)
    return found


def last_stay(appeal: Appeal) -> Stay | None:
    """Return the appeal's latest stay of execution, or None. The stay notices refer to this one."""
    return next(reversed(stays_in(appeal)), None)


def is_stayed(appeal: Appeal) -> bool:
    """Return whether the appeal has a stay of execution that has not ended."""
    return any(stay.ended_on is None for stay in stays_in(appeal))


def open_stay_application(appeal: Appeal) -> AppealEvent | None:
    """Return the appeal's undecided application for a stay of execution; None if there is none or the
    appeal has ended.
    """
    events = _since_application(appeal)
    return events[0] if events and not any(event.kind in STAY_DECISIONS for event in events) else None


def needs_stay_answer(appeal: Appeal) -> bool:
    """Return whether an application for a stay has been decided but the applicant has not been notified yet.

    Always False once the appeal has ended.
    """
    kinds = {event.kind for event in _since_application(appeal)}
    return not kinds.isdisjoint(STAY_DECISIONS) and EventKind.STAY_ANSWERED not in kinds


def _since_application(appeal: Appeal) -> list[AppealEvent]:
    events = [] if appeal.ruled_on else prefetches.of(appeal, "appeal_events")
    positions = [position for position, event in enumerate(events) if event.kind == EventKind.STAY_ASKED]
    return events[positions[-1] :] if positions else []


def third_party_appeals(outcome: Outcome) -> list[Appeal]:
    """Return the third parties' appeals against the decision, or against any decision that it replaced.

    An appeal continues against the changed decision.
    """
    appeals = [one for one in prefetches.active_rows(outcome.case, "appeals") if one.is_by_third_party]
    keys, earlier = {outcome.pk}, outcome
    while appeals and earlier.earlier and earlier.revision != Revision.SUPPLEMENT:
        earlier = earlier.earlier
        keys.add(earlier.pk)
    return [one for one in appeals if one.outcome_id in keys]


def is_contested(outcome: Outcome) -> bool:
    """Return whether a third party's appeal against the decision is pending."""
    return any(one.ruled_on is None for one in third_party_appeals(outcome))


def stays_of(outcome: Outcome) -> list[Stay]:
    """Return the stays of execution in all third-party appeals against the decision."""
    return [stay for appeal in third_party_appeals(outcome) for stay in stays_in(appeal)]


def require_no_execution(appeal: Appeal) -> None:
    """Raise DomainError if a disclosure is recorded as carried out while the appeal had it suspended (執行停止).

    A disclosure on the suspension's first day counts as having come before it.
    """
    for stay in stays_in(appeal):
        for row in appeal.case.executions.standing().filter(executed_on__gt=stay.order.happened_on):
            if stay.holds_on(row.executed_on) and appeal in third_party_appeals(row.outcome):
                day = format_date(row.executed_on)
                raise DomainError(
                    f"{day}の開示の実施が、執行停止の期間中となります。執行停止と実施の日を確認してください。"
                )


def last_day_to_apply(outcome: Outcome, told_on: date) -> date | None:
    """Return the requester's deadline (申出の期限) to ask for a disclosure, notified on `told_on`, to be carried out.

    Returns None if the deadline policy sets no limit, or while an appeal suspends the disclosure (執行停止). The period
    starts again when the suspension ends.
    """
    ends = [stay.ended_on for stay in stays_of(outcome)]
    return None if None in ends else application_deadline(policy_of(outcome.case), max([told_on, *filter(None, ends)]))
