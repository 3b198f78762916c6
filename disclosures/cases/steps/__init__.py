"""Builds a request's list of steps (対応の手順) from the same conditions that its services enforce."""

from collections.abc import Collection
from dataclasses import replace
from datetime import date

from disclosures.appeals import steps as appeals
from disclosures.cases.steps import after_decision, before_decision, handover
from disclosures.cases.steps.codes import StepCode
from disclosures.cases.steps.pending_events import with_work_first
from disclosures.cases.steps.progress import RequestProgress
from disclosures.deadlines.office_days import OfficeDays
from disclosures.models import DisclosureRequest
from disclosures.redaction import steps as redaction
from disclosures.requesters.steps import own_wish
from nerima_core.common.request_cache import request_cache_scope
from nerima_core.web.steps import Step, blocking_step


@request_cache_scope()
def steps_of(case: DisclosureRequest, may: Collection[str], today: date, *, compares: bool = True) -> list[Step]:
    """Return a disclosure request's steps in working order. `may` has the actions that the user is allowed on it.

    `compares=False` skips the checks that are too costly for a list of requests. No step quotes encrypted text.
    """
    progress = RequestProgress(case, may, today, compares)
    recipients = list(after_decision.recipients(progress))
    is_ruled = any(appeal.ruled_on for appeal in progress.appeals)
    steps = [
        *before_decision.receipt(progress),
        *before_decision.corrections(progress),
        *before_decision.extension_notices(progress),
        *before_decision.search(progress),
        *before_decision.third_parties(progress),
        *own_wish(progress),
        *before_decision.decision(progress),
        *after_decision.notices(progress),
        *redaction.copies(progress),
        *handover.execution(progress),
        *handover.fees(progress),
        *([] if is_ruled else recipients),
        *appeals.appeals(progress),
        *handover.execution_after_ruling(progress),
        *(recipients if is_ruled else []),
    ]
    steps = redaction.with_copy_first(progress, _without_early_reasons(steps))
    steps += after_decision.closing(progress, is_next=blocking_step(steps) is None)
    steps = handover.with_originals_in_handover(with_work_first(steps, today))
    count = OfficeDays().countdown
    return [replace(step, count=count) if step.due else step for step in steps]


def _without_early_reasons(steps: list[Step]) -> list[Step]:
    """Return a disclosure request's steps, clearing the note of an unavailable "decide" step that is not next.

    An earlier step then already shows what prevents the decision.
    """
    first = blocking_step(steps)
    return [
        replace(step, note="") if step.code == StepCode.DECIDE and not step.button and step is not first else step
        for step in steps
    ]


def steps_after_notice(case: DisclosureRequest, may: Collection[str], today: date) -> list[Step]:
    """Return only the steps that carry out a disclosure request's decisions, such as redaction, handover and fees.

    It is for lists of many requests, and skips the costly checks.
    """
    progress = RequestProgress(case, may, today, compares=False)
    steps = [
        *redaction.copies(progress),
        *handover.execution(progress),
        *handover.fees(progress),
        *handover.execution_after_ruling(progress),
        *after_decision.recipients(progress),
    ]
    return with_work_first(steps, today)
