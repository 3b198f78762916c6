"""Classes that describe a case's steps (手順).

Apps build them from their services' rules; `{% steps %}` renders them.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from nerima_core.common.countdown import Countdown


@dataclass(frozen=True)
class StepLink:
    """A link to more details of a step, or to the page that supplies what the step is waiting for."""

    label: str
    url: str


@dataclass(frozen=True)
class Button:
    """The button that takes a step: a link, or with `post` a one-click form with hidden `fields`.

    only_asks  the button only requests approval for the step at its URL, and does not take that step
    """

    label: str
    url: str
    post: bool = False
    fields: Mapping[str, object] = field(default_factory=dict)
    only_asks: bool = False


@dataclass(frozen=True)
class PendingEvent:
    """Something that a case awaits from outside, such as the requester's visit.

    The step's button, if any, usually names the expected event (請求者が来庁した) and opens its form.

    heading  says what is awaited: 請求者の来庁を待っています
    until    the deadline or review date, after which the app's task source makes it a task
    facts    labels and values that say what was agreed
    events   what else can happen; a case page opens their forms in place too
    """

    heading: str
    until: date | None = None
    facts: Sequence[tuple[str, str]] = ()
    events: Sequence[StepLink] = ()


@dataclass(frozen=True)
class Step:
    """One step of a case's procedure. Without a button it is waiting, and `note` and `links` say for what or whom.

    unneeded   this case does not need the step
    optional   the step may be taken, but never blocks the steps after it
    is_urgent  the step must be taken at once, and has no deadline
    is_event   the step takes place on the day `due`, even if that is a closed day
    count      counts the days left; set it where the national closed days do not apply
    body       safe HTML under the title, in place of the button
    code       identifies the step in code; the title is for display
    paper      the stored document that the step writes, approves or sends
    wait       a pending event, shown in place of the form until the user reports what has happened
    number     its fixed number; if any step of a list has one, the steps without one are shown unnumbered
    """

    title: str
    done: bool = False
    unneeded: bool = False
    optional: bool = False
    note: str = ""
    links: Sequence[StepLink] = ()
    button: Button | None = None
    due: date | None = None
    is_event: bool = False
    body: str = ""
    code: str = ""
    paper: Any = None
    count: Callable[[date, date], Countdown] = field(default=Countdown.to, compare=False)
    wait: PendingEvent | None = None
    is_urgent: bool = False
    number: int | None = None

    @property
    def name(self) -> str:
        """The step's title without its bracketed suffix, for use in a sentence."""
        return self.title.partition("（")[0]

    @property
    def is_open(self) -> bool:
        """Whether the step is still to be taken: it is neither done nor unneeded."""
        return not (self.done or self.unneeded)

    def countdown(self, today: date) -> Countdown | None:
        """Return the days left until the step is due, or None if it has no due date or is not open."""
        if self.due is None or not self.is_open:
            return None
        return Countdown((self.due - today).days) if self.is_event else self.count(self.due, today)


def current_step(steps: Iterable[Step]) -> Step | None:
    """Return the first open, required step that has a button, or None. That button is the page's primary one."""
    return next((step for step in steps if step.is_open and step.button and not step.optional), None)


def blocking_step(steps: Iterable[Step]) -> Step | None:
    """Return the first open, required step, whoever has to take it, or None."""
    return next((step for step in steps if step.is_open and not step.optional), None)
