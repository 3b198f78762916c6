"""The `Blocker` class: a reason, shown on the page, why a step cannot be taken yet."""

from dataclasses import dataclass
from typing import Self

from nerima_core.history.fact_snapshots import ChangedFact
from nerima_core.web.steps import StepLink


@dataclass(frozen=True)
class Blocker:
    """A reason why a step cannot be taken yet, and where the user can remove the cause.

    url        the page on which it is corrected; the message `words` links to it
    remedy     a button that replaces the step's own
    field      the editor field in which it is corrected; `label` is that field's name on the document
    action     the action that corrects it, if a step provides one
    code       its kind, for pages that treat some kinds differently
    """

    words: str
    url: str = ""
    remedy: StepLink | None = None
    field: str = ""
    label: str = ""
    action: str = ""
    code: str = ""
    changes: tuple[ChangedFact, ...] = ()  # the facts that have changed; `url` then brings them up to date

    @classmethod
    def in_field(cls, field: str, label: str, words: str, code: str = "") -> Self:
        """Return a blocker that the user corrects in the given field of an editor."""
        return cls(words, field=field, label=label, code=code)
