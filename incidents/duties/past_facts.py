"""The facts of cases at earlier moments, from the audit trail: for exemptions, and for papers without `coverage`."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from history.sealed import STAND_IN
from incidents.duties.coverage import Coverage, coverage_of, items_in
from incidents.models import DutyAnswer, DutyReply, Incident, Quantity, Statement, StatementStatus
from incidents.models.statements import DUTY_PAPERS


class PastFacts:
    """Four queries for any number of cases; none where every paper has its `coverage` and nobody is `excused`."""

    def __init__(self, papers: Iterable[Statement], excused: Collection[int]) -> None:
        older = [paper for paper in papers if paper.coverage is None and paper.kind in DUTY_PAPERS]
        numbers = {*excused, *(paper.incident_id for paper in older)}
        issues = Statement.history.filter(id__in=[paper.pk for paper in older], status=StatementStatus.ISSUED)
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

    def of_exemption(self, number: int) -> Coverage:
        """The facts when it was last decided not to notify."""
        moments = [row.history_date for row in self._cases[number] if row.action == "exempt_notice"]
        return self._at(number, max(moments, default=None))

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
