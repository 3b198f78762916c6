"""The summary cards below a meeting's agenda. Each has a fixed position and shows its current step."""

from collections.abc import Sequence
from dataclasses import dataclass

from nerima_core.web.steps import Step


@dataclass(frozen=True)
class Stage:
    label: str
    is_done: bool
    is_current: bool


@dataclass(frozen=True)
class Card:
    """A summary card on the meeting page that shows the current step of one workflow.

    stages  all stages of the workflow, such as drafting, approval, issue and sending (作成, 決裁, 発出, 送付)
    shows   what the template renders instead of the step's button: "outgoing", "making", "retry" or "sending"
    """

    step: Step
    stages: Sequence[Stage] = ()
    shows: str = ""


def stages(labels: Sequence[str], present: str) -> list[Stage]:
    """Return a Stage for each label, marking those before `present` as done, or all if `present` is empty."""
    reached = labels.index(present) if present else len(labels)
    return [Stage(label, place < reached, place == reached) for place, label in enumerate(labels)]
