"""重大事故: which incidents count in the しきい値判断 of an 実施機関, and have it correct its 評価書.

One counts for a year from when it occurred, and for a year from when it became known (規則第4条第8号ロ, 第6条第1項).
The duty to correct (第14条第1項) lasts until it is met.
"""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from django.db.models import OuterRef, Prefetch, Q, QuerySet, Subquery

from incidents.cases.repeats import months_before
from incidents.duties.responsible_organs import holders_of
from incidents.duties.severity import CERTAIN_CODES, HEAD_CODES, UNKNOWN_DATA, Severity, severity_of
from incidents.models import ActorKind, Counted, DutyAnswer, DutyReply, Incident, Quantity
from incidents.models.incidents import MY_NUMBER_OR_SERIOUS
from nerima_core.common.wareki import BLANK, PartialDate


@dataclass(frozen=True)
class Accident:
    """重大事故, or (`is_settled` false) a case of which the log does not say yet whether it is one.

    `organs`: the 実施機関 that hold its data (`incidents.duties.responsible_organs.organ_key`); empty where none is
    known.
    `is_recent`: it occurred or became known within the year. `is_of_my_number`: false while even that is open.
    """

    incident: Incident
    is_settled: bool
    why: str
    organs: frozenset[str]
    known_on: PartialDate
    is_recent: bool
    is_of_my_number: bool

    def concerns(self, organs: Collection[str]) -> bool:
        """Whether it counts for a 事務 of `organs`; where either side is unknown, it does."""
        return not self.organs or not organs or not self.organs.isdisjoint(organs)

    def owed_from(self, day: date) -> date:
        """The first day on which a correction of the 評価書 can have told of it, as seen on `day`."""
        known = self.known_on.start
        return known if known and known <= day else self.incident.occurred_on.start


def accidents_until(day: date) -> list[Accident]:
    """The 重大事故 up to `day`, and the possible ones of its last year; at most three queries."""
    year_ago = months_before(day, 12)
    weighed = []
    for case in _candidates(day, year_ago):
        replies = {code: getattr(case, _column(code)) for code in HEAD_CODES}
        severity = severity_of(case, case.counts, replies)
        if severity is not None and severity.is_serious is not False:
            weighed.append((case, severity))
    if not weighed:
        return []
    holders = holders_of([case.pk for case, _ in weighed])
    found = [
        _accident(case, severity, {holder.organ for holder in holders[case.pk]}, day, year_ago)
        for case, severity in weighed
    ]
    return [accident for accident in found if accident.is_settled or accident.is_recent]


def _candidates(day: date, year_ago: date) -> QuerySet[Incident]:
    """With `counts` and the reply to each head. A union, so that each part takes its index and none reads all years."""
    rows = Incident.objects.order_by().values("pk")
    certain = DutyAnswer.objects.filter(head__in=CERTAIN_CODES, reply=DutyReply.YES).order_by().values("incident")
    keys = rows.filter(Q(occurred_on__end__gte=year_ago.isoformat()) | Q(occurred_on__end="")).union(
        rows.filter(filed_on__gte=year_ago), rows.filter(MY_NUMBER_OR_SERIOUS), certain
    )
    answers = DutyAnswer.objects.filter(incident=OuterRef("pk"))
    affected = Quantity.objects.filter(is_removed=False, counted=Counted.AFFECTED)
    return (
        Incident.objects.as_of(day)
        .filter(pk__in=keys)
        .exclude(has_my_number=False)
        .annotate(**{_column(code): Subquery(answers.filter(head=code).values("reply")[:1]) for code in HEAD_CODES})
        .prefetch_related(Prefetch("quantities", affected, to_attr="counts"))
        .order_by("occurred_on", "pk")
    )


def _column(code: str) -> str:
    return f"reply_{code.replace('-', '_')}"


def _accident(case: Incident, severity: Severity, organs: set[str], day: date, year_ago: date) -> Accident:
    known = _known_on(case)
    # 令和6年 or 令和6年5月 counts while its last day does.
    is_recent = any(
        when.start is not None and when.start <= day and (when.end is None or year_ago <= when.end)
        for when in (case.occurred_on, known)
    )
    return Accident(
        incident=case,
        is_settled=bool(severity.is_serious),
        why=severity.why,
        organs=frozenset(organs - {""}),
        known_on=known,
        is_recent=is_recent,
        is_of_my_number=severity.ground != UNKNOWN_DATA,
    )


def _known_on(case: Incident) -> PartialDate:
    """When the 実施機関 itself knew. A contractor's earlier day would end the year too soon, so it comes last."""
    own_notice = case.noticed_on if case.actor == ActorKind.WARD else BLANK
    filed = PartialDate.of(case.filed_on) if case.filed_on else BLANK
    return case.knew_first_on or own_notice or case.office_knew_on or case.noticed_on or filed
