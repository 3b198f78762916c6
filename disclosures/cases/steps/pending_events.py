"""The events that a request is waiting for.

They supply the case page's heading and status, and the home page's task.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from disclosures.cases.steps.codes import StepCode
from nerima_core.web.steps import PendingEvent, Step, blocking_step, current_step


@dataclass(frozen=True, kw_only=True)
class RequestWait(PendingEvent):
    """An outside event that a disclosure request is waiting for, such as the requester's visit.

    `state` is its status label. `verb` names what the office must do once `until` has passed, or at once if `is_task`.
    `owed_since` is the target day of such an immediate task.
    """

    state: str
    verb: str
    is_task: bool = False
    owed_since: date | None = None

    def is_due(self, today: date) -> bool:
        return self.is_task or (self.until is not None and self.until < today)


def current_wait(steps: Sequence[Step]) -> RequestWait | None:
    step = current_step(steps) or blocking_step(steps)
    return step.wait if step and isinstance(step.wait, RequestWait) else None


def with_work_first(steps: list[Step], today: date) -> list[Step]:
    """Return a disclosure request's steps, with those that only wait marked optional if the office has other work.

    Referring the request to a department (照会) and closing it do not count as such work.
    """
    others = [
        step
        for step in steps
        if not _is_only_waiting(step, today) and step.code not in (StepCode.REFER, StepCode.CLOSE)
    ]
    if current_step(others) is None:
        return steps
    return [replace(step, optional=True) if _is_only_waiting(step, today) else step for step in steps]


def _is_only_waiting(step: Step, today: date) -> bool:
    return isinstance(step.wait, RequestWait) and not step.wait.is_due(today)
