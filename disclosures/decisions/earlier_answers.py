"""Reads from the audit trail the department's answer on which an earlier decision was based.

A department that is asked again overwrites its answer in the same row.
"""

from datetime import date

from disclosures.cases import prefetches
from disclosures.models import ENDINGS, Outcome, Referral


def follows_decision(referral: Referral) -> bool:
    return bool(_earlier_decisions(referral))


def earlier_answers(referral: Referral) -> list[Referral]:
    """Return the department's superseded answers on which earlier decisions on a disclosure request were based.

    Each is the referral (所管課への照会) as it was last answered before such a decision.
    """
    decisions = _earlier_decisions(referral)
    if not decisions:
        return []
    entries = list(Referral.history.filter(id=referral.pk, action="answer_referral").order_by("-history_id"))
    if referral.answered_on and len(entries) < 2:
        return []
    made = Outcome.history.filter(id__in=[decision.pk for decision in decisions], is_draft=False)
    made_at = dict(made.order_by("-history_id").values_list("id", "history_date"))
    answers: dict[int, Referral] = {}
    for decision in decisions:
        moment = (decision.decided_on, made_at[decision.pk])
        before = [entry for entry in entries if entry.answered_on and (entry.answered_on, entry.history_date) <= moment]
        if not before or (referral.answered_on and before[0] == entries[0]):
            continue
        answer = before[0].instance
        answer.case = referral.case
        answers[before[0].history_id] = answer
    return list(answers.values())


def _earlier_decisions(referral: Referral) -> list[Outcome]:
    """Return the decisions on a disclosure request that precede the department's current answer to the referral.

    While it is unanswered, return them all. A decision on the day of the answer is included only if it was revised,
    which saves queries for other requests.
    """
    outcomes = prefetches.active_rows(referral.case, "outcomes")
    revised = {row.earlier_id for row in outcomes} | {row.pk for row in outcomes if row.awaits}
    day = referral.answered_on or date.max
    decisions = [row for row in outcomes if row.kind not in ENDINGS]
    return [row for row in decisions if row.decided_on < day or (row.decided_on == day and row.pk in revised)]
