"""Cite a decision in a letter, and refer to the earlier decision in the notice that revises it."""

import re
from typing import Any

from disclosures.appeals.current_decision import Decision, decision_in_force, notice_of
from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import Organ
from disclosures.models import Letter, LetterKind, OutcomeKind, Revision
from nerima_core.common.wareki import format_date

_LEADS: dict[str, str] = {
    Revision.CHANGE: "{}を変更し、",
    Revision.REVOCATION: "{}を職権により取り消したので、改めて、",
    Revision.SUPPLEMENT: "{}に追加して、",
}
_TWO_DAYS = re.compile(r"((?:令和|平成)[元\d]+年\d+月\d+日)付けの(?=「[^」]+」の決定（(?!\1)[^、。]+?で通知）)")


def as_notified(text: str) -> str:
    """Remove the decision date from citations in `text` that also give a different date for the decision's notice.

    The addressee knows only the notice's date.
    """
    return _TWO_DAYS.sub("", text)


def citation(decision: Decision, organ: Organ) -> str:
    """Return a phrase that cites a decision by its date, result and notice.

    Example: 「令和6年7月1日付けの「部分開示」の決定（令和6年7月1日付け6総第1号で通知）」. The decision's date is left
    out if the notice has a different one.
    """
    sent = prefetches.issued(decision.outcome.case, LetterKind.DECISION, outcome=decision.outcome, appeal=None)
    own = next((one for one in sent if one.organ in (organ, None)), None)
    notice = notice_of(decision.appeal) if decision.appeal else own
    told = f"（{format_date(notice.paper_day)}付け{notice.number}で通知）" if notice else ""
    day = format_date(decision.decided_on or decision.outcome.decided_on)
    return as_notified(f"{day}付けの「{decision.words}」の決定{told}")


def cite_earlier_decision(letter: Letter, words: dict[str, Any]) -> None:
    """Add the earlier decision and the reason for revising it to the draft of a revised decision's notice.

    For a revocation (職権取消し), the title and lead are replaced, and only the subject, appeal and contact sections of
    the layout are kept.
    """
    outcome = letter.outcome
    if letter.kind != LetterKind.DECISION or letter.follows_ruling or not (outcome and (earlier := outcome.earlier)):
        return
    earlier.case = case = outcome.case = letter.case
    first = citation(decision_in_force(earlier), letter.organ)
    if outcome.kind == OutcomeKind.REVOKED:
        words["form_label"], words["title"] = "", f"{case.get_kind_display()}に対する決定の取消通知書"
        words["lead"] = (
            f"{format_date(case.received_on)}に受け付けた{case.get_kind_display()}に対する{first}を、"
            f"{format_date(outcome.decided_on)}に職権により取り消したので通知します。請求については、改めて決定して通知します。"
        )
        words["sections"] = [one for one in words["sections"] if one["key"] in ("subject", "appeal", "contact")]
    else:
        words["title"] += f"（{outcome.revision_words}）"
        words["lead"] = _LEADS[outcome.revision].format(first) + words["lead"]
    heading = f"{outcome.get_revision_display()}の理由"
    plain = {"columns": [], "is_numbered": True, "is_required": True}
    section = {"key": "revision", "heading": heading, "text": outcome.opened("revision_reason"), **plain}
    words["sections"].insert(1, section)
