"""Why a step cannot be taken yet, as pages list it."""

from dataclasses import dataclass
from typing import Self

from nerima_core.history.fact_snapshots import ChangedFact
from nerima_core.web.steps import StepLink


@dataclass(frozen=True)
class Blocker:
    """What is missing or wrong, and where the user can remove the cause.

    url        the page on which it is corrected; `words` link to it
    remedy     a button that takes the place of the step's own
    field      the field of the editor in which it is corrected, and `label` that field's name on the paper
    action     the action that corrects it, where a step offers that
    code       its kind, where a page treats some kinds apart
    """

    words: str
    url: str = ""
    remedy: StepLink | None = None
    field: str = ""
    label: str = ""
    action: str = ""
    code: str = ""
    changes: tuple[ChangedFact, ...] = ()  # the facts that differ; `url` is then the button that takes them

    @classmethod
    def in_field(cls, field: str, label: str, words: str, code: str = "") -> Self:
        """One that is corrected in a field of an editor."""
        return cls(words, field=field, label=label, code=code)
