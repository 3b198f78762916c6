"""Dates in letters that depend on the waiting period after a third party's objection (法第86条第3項, 第107条第1項)."""

import re
from copy import copy
from datetime import date

from disclosures.appeals.notices import third_party_period
from disclosures.appeals.rules import as_ruled, parties_of
from disclosures.deadlines.services.deadlines import policy_of
from disclosures.deadlines.terms import execution_earliest, open_day
from disclosures.decisions.outcomes import wait_runs_from
from disclosures.execution.services.executing import earliest
from disclosures.models import Letter
from nerima_core.common.wareki import format_date

EXECUTION = "execution"
_UNMET_WISH = re.compile(r"ご希望(?:（.*?）|の「.*?」)のとおり(?=には実施できません|の実施の可否)")


def first_day(letter: Letter) -> date | None:
    """Return the earliest open day on which the letter's decision may be carried out despite an objection.

    Return None if the letter is about no decision, or no third party objects.
    """
    if letter.outcome is None:
        return None
    letter.outcome.case = letter.case
    day = earliest(letter.outcome)
    if letter.follows_ruling and letter.appeal and letter.appeal.has_draft:  # as if decided on the letter's day
        planned = copy(as_ruled(letter.appeal))
        planned.ruled_on = planned.ruled_on or letter.paper_day
        planned.case, planned.new_decided_on = letter.case, letter.paper_day
        if any(
            wait and (wait.follows_decision or planned.draft_ruling)
            for wait in map(third_party_period, parties_of(planned))
        ):
            day = max(day or date.min, execution_earliest(policy_of(letter.case), letter.paper_day))
    return day and open_day(policy_of(letter.case), day)


def waits_since(letter: Letter) -> date | None:
    """Return the date of the decision or ruling that starts the waiting period of the letter's addressee.

    The addressee is a third party, and under the Act the period is at least two weeks. Return None if there is no such
    decision or ruling yet.
    """
    if letter.appeal is None:
        return letter.outcome.decided_on if letter.outcome else None
    wait = third_party_period(letter.party) if letter.party else None
    return wait.since if wait else letter.appeal.ruled_on


def execution_day(letter: Letter, decided_on: date | None) -> date | None:
    """Return the disclosure date to announce to a third party, or None if `decided_on` is None.

    This is the first open day after the waiting period, and never before the letter's date.
    """
    if decided_on is None:
        return None
    if letter.appeal is None and letter.outcome:
        decided_on = max(decided_on, wait_runs_from(letter.outcome))
    elif letter.party and (wait := third_party_period(letter.party)):
        decided_on = max(decided_on, wait.runs_from)
    policy = policy_of(letter.case)
    return open_day(policy, max(execution_earliest(policy, decided_on), letter.paper_day))


def earliest_day_sentence(day: date) -> str:
    """Return the sentence that notifies the requester that disclosure takes place on or after `day`."""
    return f"・開示の実施は、{format_date(day)}以後となります。"


def without_unmet_wish(text: str) -> str:
    """Remove from `text` the quotation of a requester's preference that is not granted.

    A date in that quotation must not count as an offered date.
    """
    return _UNMET_WISH.sub("", text)
