"""Runs the demo users' sample actions in chronological order, because the audit trail lists rows as written."""

from collections.abc import Generator
from dataclasses import dataclass
from datetime import date
from heapq import heappop, heappush
from itertools import count
from typing import Any

from nerima_core.organization.models import Department, Role
from nerima_privacy.home.demo.scenario import Scenario


@dataclass(frozen=True)
class Turn:
    """The role, department and time of the next action in a story (a generator of sample actions)."""

    role: Role
    day: date
    department: Department | None = None
    hour: int = 10


# A story yields a Turn and receives that turn's user. It then runs with the clock at that time until its next yield.
Story = Generator[Turn, Any]


class Timeline:
    def __init__(self, scenario: Scenario) -> None:
        self._scenario = scenario
        self._waiting: list[tuple[tuple[date, int], int, Turn, Story]] = []
        self._serials = count()
        self._reached = (date.min, 0)

    def add(self, *stories: Story) -> None:
        for story in stories:
            self._queue(next(story), story)

    def play(self, before: date = date.max) -> None:
        while self._waiting and self._waiting[0][2].day < before:
            self._reached, _, turn, story = heappop(self._waiting)
            day, hour = self._reached
            with self._scenario.acting(turn.role, day, turn.department, hour) as actor:
                try:
                    self._queue(story.send(actor), story)
                except StopIteration:
                    continue

    def _queue(self, turn: Turn, story: Story) -> None:
        # Holidays and April 1 can move several of a story's days onto one day. The clock must not run backwards then.
        moment = max((turn.day, turn.hour), self._reached)
        heappush(self._waiting, (moment, next(self._serials), turn, story))
