"""Plays what the demo's users did in order of time. The audit trail lists its rows as they were written."""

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
    """Who acts next in a story, and when."""

    role: Role
    day: date
    department: Department | None = None
    hour: int = 10


# A story yields a turn, is sent that user, and runs under that clock until it yields the next.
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
        # Holidays and April 1 put several of a story's days on one, where the clock must not run backwards.
        moment = max((turn.day, turn.hour), self._reached)
        heappush(self._waiting, (moment, next(self._serials), turn, story))
