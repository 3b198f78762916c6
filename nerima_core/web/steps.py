"""The steps of a case (手順). An app lists them from its services' rules; `{% steps %}` draws them."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from nerima_core.common.countdown import Countdown


@dataclass(frozen=True)
class StepLink:
    """Where to see more of a step, or to supply what it waits for."""

    label: str
    url: str


@dataclass(frozen=True)
class Button:
    """What takes a step: a link, or with `post` a one-click form with hidden `fields`.

    only_asks  it asks somebody's leave for the step of its URL, and does not take it
    """

    label: str
    url: str
    post: bool = False
    fields: Mapping[str, object] = field(default_factory=dict)
    only_asks: bool = False


@dataclass(frozen=True)
class PendingEvent:
    """A wait for somebody outside. The step's button names the expected event (請求者が来庁した), and opens its form.

    heading  for whom: 請求者の来庁を待っています
    until    the deadline or the day for review, after which the app's task source makes it a task
    facts    labels and values that say what was agreed
    events   what else can happen; a desk opens their forms in place too
    """

    heading: str
    until: date | None = None
    facts: Sequence[tuple[str, str]] = ()
    events: Sequence[StepLink] = ()


@dataclass(frozen=True)
class Step:
    """One step. Without a button it waits, and `note` and `links` say for what or for whom.

    unneeded  this case does not need it
    optional  it may be taken, but never holds up the steps after it
    is_urgent it is to be taken at once, and has no last day
    is_event  it takes place on the day `due`, also if that is a closed day
    count     counts the days left, where the national closed days do not hold
    body      safe HTML under its title, in place of its button
    code      by which code tells it from other steps; the title is for people
    paper     the stored paper that it writes, approves or sends
    wait      shown in place of its form, until the user says what has happened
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

    @property
    def name(self) -> str:
        """The title for use in a sentence, without what it adds in brackets."""
        return self.title.partition("（")[0]

    @property
    def is_open(self) -> bool:
        """Whether it is still to be taken."""
        return not (self.done or self.unneeded)

    def countdown(self, today: date) -> Countdown | None:
        """The days left, while it is open."""
        if self.due is None or not self.is_open:
            return None
        return Countdown((self.due - today).days) if self.is_event else self.count(self.due, today)


def current_step(steps: Iterable[Step]) -> Step | None:
    """The step whose button is the page's primary one."""
    return next((step for step in steps if step.is_open and step.button and not step.optional), None)


def blocking_step(steps: Iterable[Step]) -> Step | None:
    """The first that holds the case up, whoever has to take it."""
    return next((step for step in steps if step.is_open and not step.optional), None)
