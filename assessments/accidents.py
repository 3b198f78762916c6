"""重大事故: which cases of the log count in every しきい値判断 of the ward for a year (規則第6条第1項, 第7条)."""

from dataclasses import dataclass
from datetime import date

from django.db.models import OuterRef, Prefetch, Q, Subquery

from common.leaks import BY_CODE
from incidents.duties.facts import persons_of
from incidents.models import Counted, DutyAnswer, DutyReply, Incident, Quantity
from incidents.repeats import months_before

# 故意によるもの and 本人が101人以上のもの: what the office answers to these heads of 番号法's rule settles it.
_INTENT, _BY_NUMBER = BY_CODE["mynumber-2"], BY_CODE["mynumber-4"]


@dataclass(frozen=True)
class Accident:
    """重大事故, or (`is_settled` false) a case of which the log does not say yet whether it is one."""

    incident: Incident
    is_settled: bool
    why: str


def accidents_before(day: date) -> list[Accident]:
    """特定個人情報に関する重大事故 that occurred within the year up to `day`; two statements for all of them."""
    year_ago = months_before(day, 12).isoformat()
    cases = Incident.objects.as_of(day).exclude(has_my_number=False)
    # 令和6年 or 令和6年5月 counts while its last day does.
    # As a subquery, so that the index of the last day is taken, and not that of the first, which holds all years.
    recent = Incident.objects.filter(Q(occurred_on__end__gte=year_ago) | Q(occurred_on__end=""))
    cases = cases.filter(pk__in=recent.values("pk"))
    affected = Quantity.objects.filter(is_removed=False, counted=Counted.AFFECTED)
    cases = cases.prefetch_related(Prefetch("quantities", affected, to_attr="counts"))
    answers = DutyAnswer.objects.filter(incident=OuterRef("pk"))
    cases = cases.annotate(
        intent=Subquery(answers.filter(head=_INTENT.code).order_by("-pk").values("reply")[:1]),
        by_number=Subquery(answers.filter(head=_BY_NUMBER.code).order_by("-pk").values("reply")[:1]),
    )
    weighed = (_weighed(case) for case in cases.order_by("occurred_on", "pk"))
    return [one for one in weighed if one is not None]


def _weighed(case: Incident) -> Accident | None:
    for head, reply in ((_INTENT, case.intent), (_BY_NUMBER, case.by_number)):
        if reply == DutyReply.YES:
            return Accident(case, True, f"「{head.words}」にあたると判断されています。")
    persons, limit = persons_of(case.counts), _BY_NUMBER.more_than or 0
    is_small = persons is not None and persons.most is not None and persons.most <= limit
    if is_small or case.by_number == DutyReply.NO:
        return None
    is_large = persons is not None and persons.least > limit
    if case.has_my_number and is_large:
        return Accident(case, True, f"本人の数は{persons.words}です。")
    if case.has_my_number:
        return Accident(case, False, f"本人の数が{limit}人をこえるかどうかを、確かめてください。")
    return Accident(case, False, "特定個人情報をふくむかどうかを、確かめてください。") if is_large else None
