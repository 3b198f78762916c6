"""Loads the facts that each document, contact and exemption covered at its time, for evaluating the legal duties."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from typing import NamedTuple

from incidents.duties.coverage import Coverage
from incidents.models import FactRecord, Incident, Statement, Telling
from nerima_core.common.request_cache import request_cached


class Exemption(NamedTuple):
    """One decision not to notify some or all affected persons. An empty `ground` revokes the previous decision."""

    ground: str
    measure: str
    persons: int | None
    day: date | None
    covered: Coverage
    position: int = 0


def exemption_of(incident: Incident) -> dict[str, object]:
    """Return the incident's current decision not to notify the persons, as the dict that a FactRecord stores."""
    day = incident.exemption_decided_on
    return {
        "ground": incident.notice_exemption,
        "measure": incident.substitute_measure,
        "persons": incident.exempt_persons,
        "day": day.isoformat() if day else None,
    }


@request_cached
def records_of(keys: tuple[int, ...]) -> list[FactRecord]:
    return list(FactRecord.objects.filter(incident__in=keys))


class PastFacts:
    """A lookup of an incident's facts as they stood at each document, notification and decision not to notify.

    A row without such a snapshot (`FactRecord`) is assumed to cover the current facts, so it creates no further duty to
    report or notify.
    """

    def __init__(self, incidents: Collection[int]) -> None:
        self._papers: dict[tuple[int, int], FactRecord] = {}
        self._tellings: dict[int, FactRecord] = {}
        self._exemptions: dict[int, list[Exemption]] = defaultdict(list)
        for record in records_of(tuple(sorted(incidents))):
            if record.statement_id:
                self._papers[record.incident_id, record.statement_id] = record
            elif record.telling_id:
                self._tellings[record.telling_id] = record
            elif record.exemption:
                exemption = _exemption(record.exemption, Coverage(**record.coverage), record.pk)
                self._exemptions[record.incident_id].append(exemption)

    def _record(self, row: Statement | Telling) -> FactRecord | None:
        if isinstance(row, Telling):
            return self._tellings.get(row.pk)
        return self._papers.get((row.incident_id, row.pk))

    def covered_by(self, row: Statement | Telling, now: Coverage) -> Coverage:
        record = self._record(row)
        return Coverage(**record.coverage) if record else now

    def position(self, row: Statement | Telling) -> int:
        """Return a key that sorts an incident's documents and notifications by when their facts were snapshotted.

        Return 0 if the row has no snapshot (`FactRecord`).
        """
        record = self._record(row)
        return record.pk if record else 0

    def exemptions(self, incident: Incident, day: date, now: Coverage) -> list[Exemption]:
        """Return the incident's decisions not to notify the persons, up to `day` and oldest first.

        If none has a snapshot (`FactRecord`), return the current decision, if any, whatever its date.
        """
        decided = self._exemptions[incident.pk]
        if incident.notice_exemption and not decided:
            return [_exemption(exemption_of(incident), now, 0)]
        return [exemption for exemption in decided if (exemption.day or day) <= day]


def _exemption(stored: dict, covered: Coverage, position: int) -> Exemption:
    day = date.fromisoformat(stored["day"]) if stored["day"] else None
    return Exemption(stored["ground"], stored["measure"], stored["persons"], day, covered, position)
