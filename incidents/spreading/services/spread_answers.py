"""横展開への回答: a department answers for itself, the office enters the others', and what was found becomes a case."""

from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from incidents.cases.services.relations import require_linkable
from incidents.cases.services.reporting import report_incident
from incidents.models import Incident, Spread, SpreadAnswer, SpreadReply
from incidents.statements.checks import known_day
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules


class NothingFound(DomainError):
    """「あり」でない回答: only what was found is reported."""

    default_message = "事故を報告できるのは、「あり」と回答した場合に限ります。"


@transaction.atomic
def answer_spread(answer: SpreadAnswer, *, reply: str, note: str, lock: int, actor: Actor, on: date) -> SpreadAnswer:
    """横展開への回答 by the department that was asked, or by the one that took over from it; again to put it right.

    Raises StaleEdit, DomainError, ValidationError (あり without a word).
    """
    answer = _locked(answer, actor, "answer_spread")
    return _write(answer, reply, note, on if reply else None, lock, actor, "answer_spread")


@transaction.atomic
def enter_spread_answer(
    answer: SpreadAnswer, *, reply: str, note: str, answered_on: date | None, lock: int, actor: Actor, on: date
) -> SpreadAnswer:
    """回答の入力 by the office, of a school, a partner, or anybody; an empty `reply` takes an answer back.

    `answered_on`: when it came (None: today). Raises StaleEdit, DomainError, ValidationError.
    """
    answer = _locked(answer, actor, "enter_spread_answer")
    day = (answered_on or on) if reply else None
    # The inquiry may have gone out on paper before it was typed, but not before the incident was known.
    first = min(answer.spread.opened_on, known_day(answer.spread.incident).start or date.max)
    if day is not None and not first <= day <= on:
        raise ValidationError({"answered_on": f"回答日は、{format_date(first)}から本日までの日にしてください。"})
    return _write(answer, reply, note, day, lock, actor, "enter_spread_answer")


@transaction.atomic
def report_found(answer: SpreadAnswer, *, actor: Actor, **report: Any) -> Incident:
    """見つかった事故の報告: a new case of the department, tied to the answer; `report` as `report_incident` takes it.

    Raises NothingFound, DomainError, ValidationError.
    """
    answer = _locked(answer, actor, "report_found")
    if answer.reply != SpreadReply.FOUND:
        raise NothingFound
    if answer.has_case:
        raise DomainError("この回答の事故は、既に報告されています。")
    incident = report_incident(actor=actor, **report)
    answer.store_as(actor, action="report_found", found=incident)
    return incident


@transaction.atomic
def link_found(answer: SpreadAnswer, *, incident: Incident | None, lock: int, on: date, actor: Actor) -> SpreadAnswer:
    """Link an incident that is reported already. None removes the link. Raises NothingFound, ValidationError."""
    answer = _locked(answer, actor, "link_found")
    answer.check_lock(lock)
    if answer.reply != SpreadReply.FOUND:
        raise NothingFound
    require_linkable(incident, actor, on)
    return answer.store_as(actor, action="link_found", found=incident)


def _write(
    answer: SpreadAnswer, reply: str, note: str, day: date | None, lock: int, actor: Actor, action: str
) -> SpreadAnswer:
    answer.check_lock(lock)
    if reply != SpreadReply.FOUND and answer.has_case:
        raise DomainError(
            "この回答から報告された事故があるため、「あり」以外には変更できません。先に事故を取り消してください。"
        )
    if reply != SpreadReply.FOUND:
        answer.found = None  # a cancelled case; the trail knows it
    return answer.store_as(actor, action=action, reply=reply, note=note, answered_on=day)


def _locked(answer: SpreadAnswer, actor: Actor, action: str) -> SpreadAnswer:
    """The answer as it stands, its inquiry locked with it, so that no answer crosses the closing."""
    spread = Spread.objects.select_for_update().get(pk=answer.spread_id)
    answer = SpreadAnswer.objects.select_for_update(of=("self",)).select_related("found").get(pk=answer.pk)
    rules.require(actor, action, answer)
    answer.spread = spread
    return answer
