"""Describes the cards under a meeting's agenda. Each keeps its place, and shows its present step."""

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
    """
    stages  the whole way, such as 作成, 決裁, 発出, 送付
    shows   what the template draws in place of the step's button: "outgoing", "making", "retry" or "sending"
    """

    step: Step
    stages: Sequence[Stage] = ()
    shows: str = ""


def stages(labels: Sequence[str], present: str) -> list[Stage]:
    """Mark those before `present` as done. An empty `present` says that all are."""
    reached = labels.index(present) if present else len(labels)
    return [Stage(label, place < reached, place == reached) for place, label in enumerate(labels)]
