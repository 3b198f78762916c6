"""The registry of actions (操作): their codes, and the labels that the audit trail shows.

Apps register their actions at startup; most come from the permission table. An unregistered code cannot be written to
the trail.
"""

from dataclasses import dataclass
from enum import Enum, auto

from nerima_core.common.municipality import localize
from nerima_core.history.errors import ReasonRequired


class Effect(Enum):
    """How an action is recorded in the audit trail when it changes no data (see `history.no_op_saves`)."""

    ACT = auto()  # recorded even if no column changes
    SAVE = auto()  # recorded only if something changes
    LOOK = auto()  # a read: always recorded, and never counted as a change


@dataclass(frozen=True)
class Action:
    """An action that the audit trail can record: its code, its Japanese label, and whether the user must
    give a reason.
    """

    code: str
    label: str
    needs_reason: bool
    effect: Effect = Effect.ACT


class DefaultReason(str):
    """An action's label used as the default reason. The type distinguishes it from the same text entered by a user."""


_ACTIONS: dict[str, Action] = {}
_ACCESSORIES = {
    "add_agenda_block", "carry_change", "carry_correction", "edit_collecting_forms", "keep_paper", "redraft_section",
    "refresh_dispatch", "store_file",
}  # fmt: skip


def register(code: str, label: str, *, needs_reason: bool = False, effect: Effect = Effect.ACT) -> None:
    """Register an action so that it can be written to the audit trail. Called while the apps start."""
    _ACTIONS[code] = Action(code, label, needs_reason, effect)


def is_incidental(code: str) -> bool:
    """Return whether the action is a read or a side effect, rather than the main thing that a user did in a request."""
    return code in _ACCESSORIES or (code in _ACTIONS and _ACTIONS[code].effect is Effect.LOOK)


def only_saves(code: str) -> bool:
    """Return whether the action merely saves a form rather than taking a workflow step.

    An unregistered code gives False, since the audit trail may contain actions that were removed.
    """
    return code in _ACTIONS and _ACTIONS[code].effect is Effect.SAVE


def effect(code: str) -> Effect:
    """Return the action's Effect, which says whether the audit trail records it even if it changes no data."""
    return _ACTIONS[code].effect


def label(code: str) -> str:
    """Return the action's Japanese label. Raises KeyError if it was never registered."""
    return localize(_ACTIONS[code].label)


def reason_or_label(code: str, reason: str) -> str:
    """Return the reason (理由) to store in the audit trail: the user's text, or the action's label if that is blank.

    Raises ReasonRequired if the action requires a reason and the text is blank.
    """
    action = _ACTIONS[code]
    text = reason.strip()
    if action.needs_reason and not text:
        raise ReasonRequired(label(code))
    return text or DefaultReason(label(code))


def entered_reason(code: str, action_label: str, reason: str) -> str:
    """Return the stored reason, or "" if it is only the action's label used as a default.

    An action that requires a reason never has the default.
    """
    is_demanded = code in _ACTIONS and _ACTIONS[code].needs_reason
    return reason if is_demanded or reason != action_label else ""
