"""The details of a department's task to supply facts while a reporting criterion (号) is unconfirmed (確認中).

They are loaded as annotations on the incident query.
"""

from datetime import date, timedelta

from django.db.models import Exists, OuterRef, QuerySet, Subquery

from incidents.duties.asking import knowing
from incidents.models import DutyAnswer, DutyReply, Incident, IncidentStatus, TimelineEvent
from nerima_core.common.breach_rules import BY_CODE, PROMPT_DAYS


def with_awaited_facts(incidents: QuerySet) -> QuerySet:
    answers = DutyAnswer.objects.filter(incident=OuterRef("pk"))
    unknown = answers.filter(reply=DutyReply.UNKNOWN, suggested=DutyReply.UNKNOWN).order_by("pk").values("head")
    unread = TimelineEvent.objects.in_use().filter(incident=OuterRef("pk"), is_unread=True)
    as_new_fact = TimelineEvent.history.filter(id=OuterRef("pk"), action="send_new_facts")
    return incidents.annotate(
        first_unknown=Subquery(unknown[:1]),
        second_unknown=Subquery(unknown[1:2]),
        has_found_head=Exists(answers.filter(reply=DutyReply.YES)),
        has_sent_facts=Exists(unread.filter(Exists(as_new_fact))),
    )


def awaited_facts_text(incident: Incident) -> str:
    """Return a text naming the criterion for mandatory reporting that awaits facts from the department, or "".

    It is also "" while the privacy office has not read the department's answer. The incident must come from a queryset
    annotated by `with_awaited_facts`.
    """
    facts = vars(incident)
    if incident.status != IncidentStatus.OPEN or not facts["first_unknown"] or facts["has_sent_facts"]:
        return ""
    more = "など" if facts["second_unknown"] else ""
    return f"確認中の要件：{BY_CODE[facts['first_unknown']].words}{more}"


def facts_due_on(incident: Incident) -> date | None:
    """Return the date by which the department should supply an incident's facts: the prompt report's (速報) last day.

    Return None if the day on which the incident became known is missing, or if another reporting criterion already
    makes that report required.
    """
    known = knowing(incident)
    first = known.reportable_on or known.day
    if first is None or vars(incident)["has_found_head"]:
        return None
    return first + timedelta(days=PROMPT_DAYS[-1] - 1)
