"""類似の事故: other cases like one — of its departments, cause, partner, kind, or with its rare words — and why."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import Case, IntegerField, Q, QuerySet, Value, When

from incidents.models import Incident, IncidentDepartment
from incidents.search import KIND
from nerima_core.history.writing import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import Department
from nerima_core.search import rare
from nerima_core.search.places import Audience

# What a case shares with another, in the order in which the reasons are told, and how much each weighs.
WEIGHTS = {"department": 3, "cause": 4, "partner": 4, "kind": 1, "words": 2}
REASONS = {
    "department": "同じ課",
    "cause": "同じ原因",
    "partner": "同じ相手方",
    "kind": "同じ種別",
    "words": "同じ語句",
}
# A word tells something when at most one case in ten, and no more than this, hold it.
MOST_HOLDERS, FEWEST_HOLDERS, ONE_IN = 50, 3, 10
MOST_WORDS_TOLD = 3
COMMONPLACE = "個人情報"  # every case is about it, however few say so


@dataclass(frozen=True)
class Likeness:
    """類似の事故 of one case: the others, the likest and then the newest first, and what they share with it."""

    incident: Incident
    shares: Sequence[IncidentDepartment]
    words: Mapping[int, list[str]]
    rows: QuerySet[Incident]

    def exported_reasons(self, row: Any) -> str:
        """`reasons` in the released words of the exported file."""
        return self.reasons(row).replace(REASONS["words"], "同じことば", 1)  # released

    def reasons(self, row: Any) -> str:
        """「同じ課・同じ原因・同じ語句（電子証明書）」, of one of `rows` with its `shares` read (`with_parts`)."""
        words = self.words.get(row.pk, [])
        shared = {
            "department": any(is_same(mine, share) for mine in self.shares for share in row.shares),
            "cause": row.cause_code_id is not None and row.cause_code_id == self.incident.cause_code_id,
            "partner": row.partner_id is not None and row.partner_id == self.incident.partner_id,
            "kind": row.kind_id == self.incident.kind_id,
            "words": bool(words),
        }
        told = {**REASONS, "words": f"{REASONS['words']}（{'、'.join(words[:MOST_WORDS_TOLD])}）"}
        return "・".join(told[name] for name in WEIGHTS if shared[name])


def similar_to(incident: Incident, shares: Sequence[IncidentDepartment], actor: Actor) -> Likeness:
    """The standing cases in sight of `actor` that share something with `incident`, whose 所管 are `shares`.

    Two statements, and those that read the rows.
    """
    words = _shared_words(incident, shares)
    shared = _conditions(incident, shares, list(words))
    anything = Q(pk__in=[])
    for condition in shared.values():
        anything |= condition
    rows = rules.permitted(Incident.objects.standing(), actor, "view_incident").filter(anything).exclude(pk=incident.pk)
    weights = [
        Case(When(condition, then=Value(WEIGHTS[name])), default=Value(0), output_field=IntegerField())
        for name, condition in shared.items()
    ]
    # Ordered by the sum alone: why a row is alike is read off the few that are shown.
    likeness = sum(weights[1:], start=weights[0])
    return Likeness(incident, shares, words, rows.order_by(likeness.desc(), "-occurred_on__start", "-pk"))


def shared_by(shares: Sequence[IncidentDepartment]) -> Q:
    """The cases that have one of these 所管 (`is_same`)."""
    anyone = Q(pk__in=[])
    for share in shares:
        anyone |= _same_as(share)
    same = IncidentDepartment.objects.filter(anyone, is_removed=False)
    return Q(pk__in=same.order_by().values("incident"))


def is_same(one: IncidentDepartment, other: IncidentDepartment) -> bool:
    """Whether two 所管 are one department: by its row, else by its name as printed.

    Two that bear one name at the same time are two; one that bears it after the other goes on with its work.
    """
    mine, its = one.department, other.department
    if mine is None or its is None or mine == its:
        return one.name == other.name or (mine is not None and mine == its)
    follows = _ends_before(mine, its) or _ends_before(its, mine)
    return one.name == other.name and follows


def _ends_before(one: Department, other: Department) -> bool:
    return one.valid_to is not None and other.valid_from is not None and one.valid_to <= other.valid_from


def _same_as(share: IncidentDepartment) -> Q:
    """`is_same`, as the database is asked."""
    mine = share.department
    if mine is None:
        return Q(name=share.name)
    theirs = Q(department=None)
    if mine.valid_to is not None:
        theirs |= Q(department__valid_from__gte=mine.valid_to)
    if mine.valid_from is not None:
        theirs |= Q(department__valid_to__lte=mine.valid_from)
    return Q(department=mine) | Q(name=share.name) & theirs


def _conditions(incident: Incident, shares: Sequence[IncidentDepartment], holders: Sequence[int]) -> dict[str, Q]:
    """By name what another case must be to share it."""
    found = {"kind": Q(kind=incident.kind_id)}
    if shares:
        found["department"] = shared_by(shares)
    if holders:
        found["words"] = Q(pk__in=holders)
    if incident.cause_code_id:
        found["cause"] = Q(cause_code=incident.cause_code_id)
    if incident.partner_id:
        found["partner"] = Q(partner=incident.partner_id)
    return found


def _shared_words(incident: Incident, shares: Sequence[IncidentDepartment]) -> dict[int, list[str]]:
    """By other case the rare words of the title, the content and the cause that it holds anywhere."""
    named = [COMMONPLACE, incident.kind.name, *(share.name for share in shares)]
    named += [row.name for row in (incident.cause_code, incident.partner) if row is not None]
    words = rare.words_of([incident.title, incident.summary, incident.cause], without=named)
    most = min(MOST_HOLDERS, max(FEWEST_HOLDERS, Incident.objects.count() // ONE_IN))
    found = rare.holders(KIND, Audience.DRAFT, words, most)
    found.pop(incident.pk, None)
    return found
