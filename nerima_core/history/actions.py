"""操作: the names of what can be done, as the trail prints them.

The permission table (organization.rules) registers every action once, at start; a code that is not registered cannot
be written into the trail.
"""

from dataclasses import dataclass
from enum import Enum, auto

from nerima_core.common.municipality import localize
from nerima_core.history.errors import ReasonRequired


class Effect(Enum):
    """What the entry of an action stands for (`history.no_op_saves`)."""

    ACT = auto()  # it counts even if no column changes
    SAVE = auto()  # it means nothing unless something changes
    LOOK = auto()  # always written, and no change


@dataclass(frozen=True)
class Action:
    """One action: its code in the programme, its Japanese name, and whether the person must say why."""

    code: str
    label: str
    needs_reason: bool
    effect: Effect = Effect.ACT


class Untyped(str):
    """An action's name that stands in for a reason. The same words, typed by somebody, are a reason."""


_ACTIONS: dict[str, Action] = {}
_ACCESSORIES = {
    "add_agenda_block", "carry_change", "carry_correction", "edit_collecting_forms", "keep_paper", "redraft_section",
    "refresh_dispatch", "store_file",
}  # fmt: skip


def register(code: str, label: str, *, needs_reason: bool = False, effect: Effect = Effect.ACT) -> None:
    """Make `code` known; called while the applications start."""
    _ACTIONS[code] = Action(code, label, needs_reason, effect)


def is_accessory(code: str) -> bool:
    """Return whether a person's other action in the same request is what they really did."""
    return code in _ACCESSORIES or (code in _ACTIONS and _ACTIONS[code].effect is Effect.LOOK)


def only_saves(code: str) -> bool:
    """Return whether it is the saving of a form, and no step. The trail may hold an action that is gone."""
    return code in _ACTIONS and _ACTIONS[code].effect is Effect.SAVE


def effect(code: str) -> Effect:
    """As it was registered."""
    return _ACTIONS[code].effect


def label(code: str) -> str:
    """The Japanese name of an action; KeyError for one that was never registered."""
    return localize(_ACTIONS[code].label)


def reason_or_label(code: str, reason: str) -> str:
    """The text to keep as 理由: what was typed, or the action's own name where no reason is demanded.

    Raises ReasonRequired when the action demands one and only blanks were typed.
    """
    action = _ACTIONS[code]
    text = reason.strip()
    if action.needs_reason and not text:
        raise ReasonRequired(label(code))
    return text or Untyped(label(code))


def typed_reason(code: str, action_label: str, reason: str) -> str:
    """A stored reason, unless it is the stand-in; an action that demands a reason never has one."""
    is_demanded = code in _ACTIONS and _ACTIONS[code].needs_reason
    return reason if is_demanded or reason != action_label else ""
