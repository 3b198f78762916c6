"""A request's waits give the desk its heading, the page its state and the home its line."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from disclosures.cases.steps.codes import StepCode
from nerima_core.web.steps import PendingEvent, Step, blocking_step, current_step


@dataclass(frozen=True, kw_only=True)
class RequestWait(PendingEvent):
    """`state` names it on a chip. `verb` is the office's task after `until`, or at once with `is_task`.

    `owed_since` is the target day of such a task.
    """

    state: str
    verb: str
    is_task: bool = False
    owed_since: date | None = None

    def is_due(self, today: date) -> bool:
        return self.is_task or (self.until is not None and self.until < today)


def present_wait(steps: Sequence[Step]) -> RequestWait | None:
    step = current_step(steps) or blocking_step(steps)
    return step.wait if step and isinstance(step.wait, RequestWait) else None


def with_work_first(steps: list[Step], today: date) -> list[Step]:
    """Keep a wait from leading while the office has something to do. A 照会 and the closing can wait with it."""
    others = [
        step for step in steps if not _is_quiet(step, today) and step.code not in (StepCode.REFER, StepCode.CLOSE)
    ]
    if current_step(others) is None:
        return steps
    return [replace(step, optional=True) if _is_quiet(step, today) else step for step in steps]


def _is_quiet(step: Step, today: date) -> bool:
    return isinstance(step.wait, RequestWait) and not step.wait.is_due(today)
