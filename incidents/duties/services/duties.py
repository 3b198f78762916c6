"""報告義務の判定と、本人への通知の例外: what is answered to each head of the law, and who is not told."""

from collections.abc import Mapping
from datetime import date, timedelta

from django.core.exceptions import ValidationError
from django.db import transaction

from incidents.duties.asking import knowing
from incidents.duties.notice_groups import EXCUSED
from incidents.duties.severity import severity_from_facts
from incidents.duties.standing import duties_of
from incidents.follow_up_notices.services import record_exemption
from incidents.models import DutyAnswer, DutyReply, Incident, Measure
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize


@transaction.atomic
def answer_duties(
    incident: Incident,
    *,
    answers: Mapping[str, tuple[DutyReply, str]],
    lock: int,
    on: date,
    actor: Actor,
    reportable: tuple[date | None, str] | None = None,
) -> Incident:
    """報告義務の判定: to each head, by its code, a reply and its reason; heads left out stay as they are.

    What was answered before stays in the history. The same answer with the same reason is none anew: one that the facts
    have left since stays so. `reportable`: the later day from which the deadlines count, and why.
    Raises StaleEdit, DomainError, ValidationError (「非該当」 without a reason, a day that cannot be that one).
    """
    incident = lock_and_authorize(incident, actor, "answer_duties")
    incident.check_lock(lock)
    suggested = _suggestions(incident, answers, on)
    if reportable and reportable != (incident.reportable_on, incident.reportable_reason):
        _count_from(incident, *reportable, on)
    before = {row.head: row for row in incident.duty_answers.all()}
    asked_again = {question.head.code for question in duties_of(incident, on).questions if question.new_items}
    for code, (reply, reason) in answers.items():
        row = before.get(code) or DutyAnswer(incident=incident, head=code)
        if row.pk and (row.reply, row.reason) == (reply, reason) and code not in asked_again:
            continue
        row.reply, row.reason, row.answered_on, row.suggested = reply, reason, on, suggested[code]
        row.judged_items = incident.data_items
        row.judged_additions = incident.item_additions
        row.store_as(actor, action="answer_duties")
    return incident.save_as(actor, action="answer_duties")


@transaction.atomic
def settle_duties(
    incident: Incident,
    *,
    facts: Mapping[str, bool | None],
    replies: Mapping[str, DutyReply],
    lock: int,
    on: date,
    actor: Actor,
) -> Incident:
    """Store `facts`, and answer every undecided head as they suggest. `replies` answer those that no fact settles.

    What is still unknown is recorded as 確認中. Raises StaleEdit.
    """
    incident = lock_and_authorize(incident, actor, "answer_duties")
    undecided = duties_of(incident, on).undecided
    if facts:
        rules.require(actor, "edit_incident", incident)
    if any(getattr(incident, name) != value for name, value in facts.items()):
        incident.check_lock(lock)
        lock = incident.store_as(actor, action="edit_incident", **facts).lock
    answers = {}
    for question in duties_of(incident, on).questions:
        if question.head not in undecided:
            continue
        reply, reason = question.suggestion
        if reply == DutyReply.UNKNOWN:
            reply = replies.get(question.head.code, DutyReply.UNKNOWN)
            reason = f"「{question.words}」に「{'はい' if reply == DutyReply.YES else 'いいえ'}」と回答"
        if reply == DutyReply.UNKNOWN:
            reason = question.answer.reason if question.answer and not question.is_settled else ""
        answers[question.head.code] = (reply, reason)
    return answer_duties(incident, answers=answers, lock=lock, on=on, actor=actor)


def _count_from(incident: Incident, day: date | None, reason: str, on: date) -> None:
    """No deadline that was running before `day` is put off."""
    incident.reportable_on, incident.reportable_reason = day, reason if day else ""
    if day is None:
        return
    if not reason.strip():
        raise ValidationError({"reportable_reason": "後から判明した事実と、その経緯を入力してください。"})
    if day > on or not knowing(incident).reportable_on:
        raise ValidationError({"reportable_on": "事故を知った日の翌日から本日までの日を入力してください。"})
    if found := duties_of(incident, day - timedelta(days=1)).found:
        words = f"この日より前に、{found[0].article}に該当すると判定しています。その判定の日までの日にしてください。"
        raise ValidationError({"reportable_on": words})


def _suggestions(incident: Incident, answers: Mapping[str, tuple[DutyReply, str]], on: date) -> dict[str, DutyReply]:
    """By head what the facts say to it on the day. Raises DomainError where one of `answers` is not asked for."""
    duties = duties_of(incident, on)
    asked = {question.head.code: question.suggestion.reply for question in duties.answerable}
    if not answers.keys() <= asked.keys():
        words = "" if duties.is_known else duties.knowing.words
        why = words or "".join(part.not_asked for part in duties.laws)
        raise DomainError(f"報告義務は判定できません。{why}")
    return asked


@transaction.atomic
def exempt_notice(
    incident: Incident,
    *,
    exemption: str,
    measure: str,
    lock: int,
    on: date,
    actor: Actor,
    persons: int | None = None,
    due_on: date | None = None,
    done_on: date | None = None,
) -> Incident:
    """本人に通知しない場合: the ground and what is done in its place; without a ground it is taken back.

    `persons`: how many it covers; None for all who are not yet told. `due_on`, `done_on`: of the measure. Raises
    StaleEdit, DomainError, ValidationError (a difficult notice without a measure, more persons than are left).
    """
    incident = lock_and_authorize(incident, actor, "exempt_notice")
    incident.check_lock(lock)
    notice, persons = duties_of(incident, on).notice, persons if exemption else None
    if not (exemption or incident.notice_exemption):
        return incident  # nothing was decided, so no day of a decision is recorded
    if exemption and not notice.articles:
        raise DomainError("報告義務に該当する号がないため、本人への通知の例外は記録できません。")
    if why := notice.groups.why_not(EXCUSED, persons):
        raise ValidationError({"persons": why})
    incident.notice_exemption, incident.substitute_measure = exemption, measure if exemption else ""
    for row in incident.measures.promised().filter(is_substitute=True).exclude(text=incident.substitute_measure):
        row.store_as(actor, action="exempt_notice", is_removed=True)
    task = {"incident": incident, "text": incident.substitute_measure, "is_substitute": True, "is_removed": False}
    row = Measure.objects.filter(**task).first() or Measure(department=incident.department, **task)
    if row.text and due_on and due_on < (incident.occurred_on.start or due_on):
        raise ValidationError({"due_on": "措置の期限は、事故の発生日以降の日にしてください。"})
    if row.text and done_on and not (incident.occurred_on.start or done_on) <= done_on <= on:
        raise ValidationError({"done_on": "実施した日は、事故の発生日から本日までの日にしてください。"})
    if row.text and (row.pk is None or due_on not in (None, row.due_on) or done_on not in (None, row.done_on)):
        row.store_as(actor, action="exempt_notice", due_on=due_on or row.due_on, done_on=done_on or row.done_on)
    incident.store_as(actor, action="exempt_notice", exemption_decided_on=on, exempt_persons=persons)
    record_exemption(incident, actor=actor)
    return incident


@transaction.atomic
def settle_severity(incident: Incident, *, is_serious: bool, reason: str, lock: int, actor: Actor) -> Incident:
    """Record whether the incident is a 重大事故. Raises StaleEdit, ReasonRequired, DomainError."""
    incident = lock_and_authorize(incident, actor, "settle_severity")
    incident.check_lock(lock)
    if not reason.strip():
        raise ReasonRequired(rules.RULES["settle_severity"].label)
    if is_serious and incident.has_my_number is False:
        raise DomainError(
            "特定個人情報を含まない事故は、重大事故に該当しません。"
            "含む場合は、先に事故の「特定個人情報」を修正してください。"
        )
    replies = dict(incident.duty_answers.values_list("head", "reply"))
    found = severity_from_facts(incident, incident.quantities.filter(is_removed=False), replies)
    incident.is_serious, incident.serious_reason = is_serious, reason
    incident.serious_ground = found.ground if found else ""
    return incident.store_as(actor, action="settle_severity", reason=reason)
