"""The questions asked on confirming a new public explanation: whether to inform each audience for whom
it has changed.
"""

from dataclasses import dataclass, replace
from datetime import date

from incidents.duties.standing import duties_of
from incidents.follow_up_notices.sent_notices import logs_of
from incidents.follow_up_notices.updates import CAUSE_OWED, Update, explanation_updates, lacks_cause
from incidents.models import Audience, Incident, Recovery
from incidents.models.incidents import HARMS
from incidents.public_explanation.audience_texts import POSTING, PUBLIC, differences, is_progress
from incidents.public_explanation.facts import RECOVERY
from incidents.public_explanation.status import ExplanationStatus
from incidents.public_explanation.versions import PublicExplanation

_RECOVERED = {Recovery.NONE: 0, Recovery.PART: 1, Recovery.PART_DELETED: 1, Recovery.ALL: 2, Recovery.DELETED: 2}
_RANKS = {"": 0, **{str(recovery.label): rank for recovery, rank in _RECOVERED.items()}}


@dataclass(frozen=True)
class Question:
    """The question whether to tell one audience, such as the press, that an incident's public explanation changed.

    If `needs_reason`, declining requires a reason.
    """

    update: Update
    needs_reason: bool


def questions_about(
    incident: Incident, account: PublicExplanation, standing: ExplanationStatus, on: date
) -> list[Question]:
    """Return a question for each audience that may need to be told of the incident's new public explanation.

    `account` is the new text, which is being confirmed. A question that an earlier version already raised is not
    repeated.
    """
    log = logs_of((incident.pk,))[incident.pk]
    if not (log.messages or standing.page):
        return []
    duties = duties_of(incident, on)
    last = standing.version
    asked = last.asked if last else []
    answered = []
    if last:
        former = explanation_updates(incident, duties, log, standing, PublicExplanation.of(last), asked)
        answered = [(update.key, update.values) for update in former]
    # A document from an earlier release has no version either, but it stated the facts as they were when it was issued.
    if standing.may_be_untrue or not any(message.paper and not message.version for message in log.messages):
        asked = [Audience.PERSONS, Audience.PRESS, POSTING]
    updates = explanation_updates(incident, duties, log, standing, account, asked)
    news = [update for update in updates if (update.key, update.values) not in answered and not update.is_waived]
    return [Question(update, _needs_reason(update, account, standing)) for update in news]


def still_owed(incident: Incident, standing: ExplanationStatus, on: date) -> list[str]:
    """Return the keys to store in a first version's `asked` if a call that the law required did not give the cause.

    The cause is a required item of the notice (規則第45条), so telling it stays a task without any question.
    """
    if standing.first:
        return []
    notices = [notice for notice, _ in logs_of((incident.pk,))[incident.pk].last_notices()]
    calls = [notice for notice in notices if notice.reach and not notice.paper]
    if any(lacks_cause(call, incident.cause) for call in calls) and duties_of(incident, on).notice.articles:
        return [Audience.PERSONS, CAUSE_OWED]
    return []


def possible_questions(
    incident: Incident, account: PublicExplanation, standing: ExplanationStatus, on: date
) -> list[Question]:
    """Return a question on sending an update for each audience that has received the incident's public explanation.

    These are all the questions that an edit could raise. They are found by blanking the summary, because every audience
    reads the summary and none has received an empty one.
    """
    return questions_about(incident, replace(account, summary="", cause="?"), standing, on)


def _needs_reason(update: Update, account: PublicExplanation, standing: ExplanationStatus) -> bool:
    if update.key in (PUBLIC, POSTING):
        return True
    if standing.account is None:
        return standing.may_be_untrue
    changes = differences(standing.account, account, update.key)
    if update.last and not update.last.version and standing.may_be_untrue and not _has_recovered(standing):
        return True
    return not is_progress(changes, account, has_recovered=_has_recovered(standing))


def _has_recovered(standing: ExplanationStatus) -> bool:
    changes = {change.label: change for change in standing.changes}
    if RECOVERY not in changes or any(changes[label].before for label in changes.keys() & HARMS.values()):
        return False
    return _RANKS.get(changes[RECOVERY].before, 2) < _RANKS.get(changes[RECOVERY].after, 0)
