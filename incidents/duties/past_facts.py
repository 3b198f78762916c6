"""The facts of cases at earlier moments, from the audit trail: for exemptions, tellings and older papers."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import UTC, date, datetime
from typing import Any

from history.sealed import STAND_IN
from incidents.duties.coverage import Coverage, coverage_of, items_in
from incidents.models import DutyAnswer, DutyReply, Incident, Quantity, Statement, StatementStatus, Telling
from incidents.models.statements import DUTY_PAPERS

Decision = tuple[Incident, datetime, Coverage]
_NEVER = datetime.min.replace(tzinfo=UTC)


class PastFacts:
    """Five queries for any number of cases; none where every paper has its `coverage` and the rest is empty."""

    def __init__(self, papers: Sequence[Statement], excused: Collection[int], tellings: Sequence[Telling]) -> None:
        older = [paper for paper in papers if paper.coverage is None and paper.kind in DUTY_PAPERS]
        numbers = {*excused, *(row.incident_id for row in older), *(row.incident_id for row in tellings)}
        keys = [paper.pk for paper in papers if paper.incident_id in numbers]
        issues = Statement.history.filter(id__in=keys, status=StatementStatus.ISSUED)
        self._tellings = _by("id", Telling.history.filter(id__in=[row.pk for row in tellings]))
        self._issued_at = dict(issues.order_by("-history_id").values_list("id", "history_date"))
        self._cases = _by("id", Incident.history.filter(id__in=numbers))
        self._quantities = _by("incident_id", Quantity.history.filter(incident__in=numbers))
        self._answers = _by("incident_id", DutyAnswer.history.filter(incident__in=numbers))

    def of_paper(self, paper: Statement) -> Coverage:
        """What it named; without a record of that, the facts when it was issued."""
        if paper.coverage is not None:
            named = Coverage(**paper.coverage)
            written = paper.sections.filter(key="data_items", is_removed=False) if STAND_IN in named.items else ()
            return replace(named, items=items_in(written[0].text)) if written else named
        return self._at(paper.incident_id, self._issued_at.get(paper.pk))

    def entered_at(self, row: Statement | Telling) -> datetime:
        """For the order within a day."""
        moment = self._tellings[row.pk][0].history_date if isinstance(row, Telling) else self._issued_at.get(row.pk)
        return moment or _NEVER

    def of_telling(self, telling: Telling) -> Coverage:
        """The facts when it got its number; a reworded note tells nobody of later ones."""
        trail = self._tellings[telling.pk]
        moments = [row.history_date for row in trail if (row.reach, row.persons) == (telling.reach, telling.persons)]
        return self._at(telling.incident_id, min(moments, default=None))

    def exemptions(self, incident: Incident, day: date) -> list[Decision]:
        """Each decision by `day` on who is not notified: the case as it left it, its moment, and the facts then."""
        decided = [row for row in self._cases[incident.pk] if row.action == "exempt_notice"]
        if incident.notice_exemption and not decided:
            return [(incident, _NEVER, self._at(incident.pk, None))]
        rows = [row for row in decided if (row.exemption_decided_on or day) <= day]
        return [(row, row.history_date, self._at(incident.pk, row.history_date)) for row in rows]

    def _at(self, number: int, moment: datetime | None) -> Coverage:
        cases = _latest(self._cases[number], moment) or self._cases[number][:1]
        heads = [row.head for row in _latest(self._answers[number], moment) if row.reply == DutyReply.YES]
        return coverage_of(cases[0], _latest(self._quantities[number], moment), heads) if cases else Coverage()


def _by(column: str, trail: Any) -> dict[int, list[Any]]:
    found: dict[int, list[Any]] = defaultdict(list)
    for row in trail.order_by("history_id"):
        found[getattr(row, column)].append(row)
    return found


def _latest(trail: Sequence[Any], moment: datetime | None) -> list[Any]:
    return list({row.id: row for row in trail if moment is None or row.history_date <= moment}.values())
