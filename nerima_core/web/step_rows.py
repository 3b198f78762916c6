"""Orders a case's steps for display: the finished ones (collapsed), the current one, then the rest."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.utils import timezone

from nerima_core.common.countdown import Countdown
from nerima_core.web.steps import Step, blocking_step, current_step


@dataclass(frozen=True)
class StepRow:
    """A case's step as its page shows it.

    `position` is the step's place in its app's list, which links use. `number` is the number shown on the page.
    """

    step: Step
    position: int
    number: int | None
    is_present: bool

    @property
    def state(self) -> str:
        if self.step.done:
            return "done"
        if self.is_present:
            return "now" if self.step.button else "held"
        return "open" if self.step.is_open and self.step.button else "later"

    @property
    def button_class(self) -> str:
        if self.is_present:
            return "btn-expected" if self.is_waiting else "btn-p"
        return "btn-s" if self.step.is_open else "btn-s btn-n"

    @property
    def is_waiting(self) -> bool:
        return self.step.is_open and self.step.wait is not None and not self.step.body

    @property
    def countdown(self) -> Countdown | None:
        return self.step.countdown(timezone.localdate())


def arrange(steps: Sequence[Step]) -> tuple[list[StepRow], list[StepRow]]:
    """Split the steps into two lists of rows: the finished or unneeded ones, and the open ones with the
    current first.
    """
    present = current_step(steps) or blocking_step(steps)
    ordered = sorted(enumerate(steps, start=1), key=lambda entry: (entry[1].is_open, entry[1] is not present))
    finished: list[StepRow] = []
    remaining: list[StepRow] = []
    has_fixed_numbers = any(step.number for step in steps)
    count = 0
    for position, step in ordered:
        if step.done or step.is_open:
            count += 1
        number = step.number if has_fixed_numbers else count
        rows = remaining if step.is_open else finished
        rows.append(StepRow(step, position, number, is_present=step is present))
    return finished, remaining
