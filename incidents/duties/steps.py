"""Helpers for the steps that judge an incident's reporting duties: the form's URL, notes and the wait for facts."""

from collections.abc import Sequence

from django.urls import reverse

from incidents.duties.standing import Duties, PersonsNotice
from incidents.models import DutyReply, Incident
from nerima_core.common.wareki import month_day
from nerima_core.web.steps import PendingEvent, Step, StepLink

OPEN_ONLY = "open"


def needs_review(duties: Duties) -> bool:
    """Return whether an answer on the reporting duty must be reviewed, because the incident's facts have
    changed since.
    """
    return bool(duties.strays) or any(question.is_overtaken for question in duties.questions)


def review_note(duties: Duties) -> str:
    has_new_items = any(question.new_items for question in duties.questions)
    return "判定後に、項目が増えました。" if has_new_items else "判定後に事故の内容が変わりました。"


def judgement_url(incident: Incident, duties: Duties) -> str:
    query = None if duties.strays else {"only": OPEN_ONLY}
    return reverse("answer_duties", args=[incident.pk], query=query)


def wait_for_facts(duties: Duties) -> PendingEvent | None:
    """Return the wait for a department's findings that will decide whether an incident must be reported, or None.

    There is a wait only if every undecided reporting criterion is "checking" (確認中) and no answer needs review. The
    legal deadline keeps running, so the decision remains a task.
    """
    if not duties.unsettled or needs_review(duties):
        return None
    if any(not question.answer or question.suggestion.reply != DutyReply.UNKNOWN for question in duties.unsettled):
        return None
    heads = list(dict.fromkeys(question.head.words for question in duties.unsettled))
    facts = [("確認中の要件", "、".join(heads[:2]) + ("など" if heads[2:] else ""))]
    if duties.awaited:
        deadline = duties.awaited[-1] if duties.running else duties.awaited[0]
        facts.append(("確認の期限", f"{month_day(deadline.last)}（{deadline.label}）"))
    return PendingEvent("所管課の調査の結果を待っています", facts=facts)


def voluntary_notice_step(notice: PersonsNotice, links: Sequence[StepLink]) -> Step:
    """Return an optional step to notify the remaining persons affected by an incident, where no law requires it.

    It stays open, but is not a task.
    """
    return Step("本人への通知（任意）", optional=True, note=notice.untold_note, links=links)
