"""Reads from the audit trail what an incident's facts were when each of its texts was last changed."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from itertools import groupby, pairwise, takewhile
from operator import attrgetter
from typing import Any, NamedTuple, Protocol

from django.db.models import Exists, OuterRef

from incidents.models import Counted, Incident, Measure, Quantity, TimelineEvent
from incidents.public_explanation.facts import FIGURES, IncidentRows, facts_in
from incidents.rereading import topics
from incidents.rereading.counts import former_counts
from incidents.rereading.name_edits import is_reworded
from incidents.rereading.topics import Facts, Topics
from nerima_core.common.request_cache import request_cached
from nerima_core.printing.prose.placeholders import alphanumerics


class HistoryRow(Protocol):
    """The protocol for a history row: when it was written, and by which request and action."""

    history_date: datetime
    request_id: str
    action: str


class FactSave(NamedTuple):
    """One write to an incident or its counts, with the incident's facts after it."""

    began_at: datetime
    request_id: str
    facts: Facts


class IncidentText(NamedTuple):
    """One of an incident's free texts, with the key of the section that prints it and the facts that it describes.

    `position` is the index in `FactTrail.saves` at which the text last changed.
    """

    section: str
    topics: Topics
    text: str
    position: int


@dataclass
class FactTrail:
    """The history of an incident's facts, as a list of saves, oldest first. A *position* is an index into that list.

    The departments (所管), timeline (経緯) and measures (再発防止策) are blank in each save, and so are counts that
    have never changed.
    """

    incident_id: int
    rows: Sequence[Any]
    saves: Sequence[FactSave]
    counts: Sequence[Quantity]

    @property
    def now(self) -> Facts:
        return self.saves[-1].facts

    @property
    def has_changes(self) -> bool:
        return any(save.facts != self.now for save in self.saves)

    @cached_property
    def former_counts(self) -> set[int]:
        return former_counts((save.facts[FIGURES] for save in self.saves), self.counts)

    def since(self, position: int) -> list[Facts]:
        """Return the snapshots of the incident's facts from index `position` of `saves` on, oldest first."""
        return [save.facts for save in self.saves[position:]]

    def position_of(self, row: HistoryRow) -> int:
        """Return the index in `saves` of the last change to the incident that the author of the history `row` knew of.

        That is one made earlier, or in the same web request.
        """
        known = [
            position
            for position, save in enumerate(self.saves)
            if save.began_at <= row.history_date or (row.request_id and row.request_id == save.request_id)
        ]
        return max(known, default=0)

    def has_changed(self, spoken_of: Topics) -> bool:
        """Return whether any of the incident's facts on these topics has changed in a way that outdates older text."""
        return any(spoken_of.changes(self.since(position), self.now) for position in range(len(self.saves)))

    @cached_property
    def texts(self) -> list[IncidentText]:
        """The incident's non-empty free texts, including its timeline (経緯) events and measures if those can be
        outdated.
        """
        texts = []
        for column, (section, spoken_of) in topics.INCIDENT_TEXTS.items():
            text = getattr(self.rows[-1], column)
            position = self._last_change(self.rows, attrgetter(column))
            texts.append(IncidentText(section, spoken_of.for_text(text), text, position))
        for model, declared, words_of in (
            (TimelineEvent, topics.EVENT_TEXT, lambda row: f"{row.day.told()}{row.time}{row.text}"),
            (Measure, topics.MEASURE_TEXT, lambda row: row.text),
        ):
            if not (self.has_changed(declared[1]) or self.former_counts):
                continue
            for rows in self._histories(model):
                texts.append(IncidentText(*declared, rows[-1].text, self._last_change(rows, words_of)))
        return [text for text in texts if alphanumerics(text.text)]

    def _histories(self, model: type[TimelineEvent | Measure]) -> Iterator[list[Any]]:
        """Yield the list of history rows for each of the incident's timeline events or measures that is not
        soft-deleted.
        """
        trail = model.history.filter(incident=self.incident_id).order_by("id", "history_id")
        for _pk, group in groupby(trail, key=attrgetter("id")):
            rows = list(group)
            if not rows[-1].is_removed:
                yield rows

    def _last_change(self, rows: Sequence[Any], words_of: Callable[[Any], str]) -> int:
        for after, before in pairwise(reversed(rows)):
            if is_reworded(words_of(before), words_of(after)):
                return self.position_of(after)
        return self.position_of(rows[0])


@request_cached
def fact_trail(incident_id: int) -> FactTrail:
    """Load the history of an incident's facts from the audit trail, in one query, or two if the counts have changed."""
    of_counts = Quantity.history.filter(incident=incident_id, counted=Counted.AFFECTED).order_by("history_id")
    recounts = of_counts.exclude(history_type="+", action=OuterRef("action"), request_id=OuterRef("request_id"))
    of_incident = Incident.history.filter(id=incident_id).select_related("kind").order_by("history_id")
    rows = list(of_incident.annotate(is_recounted=Exists(recounts)))
    count_rows = of_counts if rows[0].is_recounted else []
    incident = Incident()
    quantities: dict[int, Quantity] = {}
    counts: list[Quantity] = []
    saves = []
    for group in _by_save(sorted([*rows, *count_rows], key=attrgetter("history_date"))):
        for row in group:
            if row.instance_type is Incident:
                incident = row.instance
                incident.kind = row.kind
            else:
                quantities[row.id] = row.instance
        counts = sorted((row for row in quantities.values() if not row.is_removed), key=attrgetter("position", "pk"))
        saves.append(
            FactSave(group[0].history_date, group[0].request_id, facts_in(IncidentRows(incident, counts=counts)))
        )
    return FactTrail(incident_id, rows, saves, counts)


def _by_save(rows: Sequence[Any]) -> Iterator[list[Any]]:
    """Group history rows by the request that wrote them.

    Rows without a request ID each form their own group, except those that created the incident.
    """
    creation = list(takewhile(lambda row: _is_same_write(row, rows[0]), rows))
    yield creation
    for _request, group in groupby(rows[len(creation) :], key=lambda row: row.request_id or row):
        yield list(group)


def _is_same_write(row: HistoryRow, first: HistoryRow) -> bool:
    return bool(row.request_id == first.request_id and (row.request_id or row.action == first.action))
