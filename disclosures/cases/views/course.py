"""処理の経過: the panels of a request's page from the 照会 to what comes after the decision, in the order of the work.

The office reads all of it, an auditor numbers, days and results; a department finds its own answers there alone.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.http import HttpRequest
from django.utils import timezone

from disclosures.appeals.current_decision import Decision, decision_in_force
from disclosures.appeals.views import appeals_shown
from disclosures.cases import prefetches
from disclosures.deadlines.services.deadlines import deadline_of, policy_of
from disclosures.deadlines.terms import execution_earliest
from disclosures.decisions.earlier_answers import earlier_answers
from disclosures.decisions.outcomes import wait_runs_from, words_of
from disclosures.execution.copy_prices import handed_quantity
from disclosures.execution.handovers import document_names
from disclosures.execution.recipients import corrected_on
from disclosures.execution.services.third_parties import concerns, is_told, opponents
from disclosures.models import ENDINGS, DisclosureRequest, Outcome, OutcomeKind, ThirdParty
from disclosures.redaction.handover import why_unchecked
from disclosures.requesters.views.reading import ShownDocument, documents_shown, opened
from nerima_core.organization import rules


@dataclass(frozen=True)
class ShownOutcome:
    """処理の結果 as the page shows it; `days` from the request to the decision."""

    row: Outcome
    words: str
    part: str
    reason: str
    days: int
    is_late: bool
    documents: list[int]
    in_force: Decision
    revision_reason: str
    former_documents: list[ShownDocument]  # as a replaced decision had them
    remaining: str
    absent_part: str
    absent_reason: str

    @property
    def is_told(self) -> bool:
        """取下げ is told by who asked."""
        return self.row.notified_on is not None or self.row.kind in ENDINGS

    @property
    def is_shown(self) -> bool:
        """Whether an execution follows."""
        return self.in_force.discloses and self.row.notified_on is not None and self.row.case.lapsed_on is None

    @property
    def awaits_copy(self) -> bool:
        return bool(why_unchecked(self.row))

    @property
    def may_be_revised(self) -> bool:
        """Whether a further decision can change, revoke or supplement it."""
        return self.row.notified_on is not None and not self.row.is_replaced and self.row.kind != OutcomeKind.REVOKED

    @property
    def may_be_appealed(self) -> bool:
        """Whether somebody was told something to complain of."""
        return self.row.notified_on is not None


@dataclass(frozen=True)
class ShownThirdParty:
    """第三者 as the page shows it: a number for who does not read the name; `is_to_tell`: of a decision, still."""

    row: ThirdParty
    name: str
    opinion: str
    is_to_tell: bool


def referrals_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """所管課への照会: to a department its own."""
    rows, documents = prefetches.active_rows(case, "referrals"), prefetches.active_rows(case, "documents")
    if not rules.may_on_all(request.user, "view_referral"):
        rows = list(
            rules.permitted(case.referrals.standing(), request.user, "view_referral").select_related("department")
        )
    reads = rules.may(request.user, "return_referral")
    for row in rows:
        row.said, row.found = opened(row, "opinion", reads=reads), sum(one.referral_id == row.pk for one in documents)
        row.earlier_answers = [(answer, opened(answer, "opinion", reads=reads)) for answer in earlier_answers(row)]
    return {"referrals": list(rows), "today": timezone.localdate()}


def course_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """対象文書、決定、第三者、実施、審査請求、提供先, for whoever has `view_request_outcome`."""
    reads = rules.may(request.user, "decide_request")
    approves = rules.may(request.user, "view_letter")  # who reads the letter reads what it is about
    documents = documents_shown(case, prefetches.active_rows(case, "documents"), reads=approves)
    documents = documents if reads else [replace(one, url="") for one in documents]
    appeals = appeals_shown(case, reads=reads)
    outcomes = _outcomes(case, documents, reads=approves)
    third_parties = _third_parties(case, outcomes, reads=reads)
    # A third party's objection keeps a decision back (法第86条第3項).
    opposed = [wait_runs_from(outcome.row) for outcome in outcomes if opponents(outcome.row)]
    correction, executions = corrected_on(case), prefetches.active_rows(case, "executions")
    return {
        "documents": documents,
        "outcomes": outcomes,
        "third_parties": third_parties,
        "executions": [(row, opened(row, "tracking_number", reads=reads), handed_quantity(row)) for row in executions],
        "applications": prefetches.active_rows(case, "applications"),
        "payments": prefetches.active_rows(case, "payments"),
        "handovers": _handovers(case, reads=reads) if outcomes and documents else [],
        "earliest": execution_earliest(policy_of(case), max(opposed)) if opposed else None,
        "appeals": appeals,
        "correction": correction,
        "recipients": prefetches.active_rows(case, "recipient_notices") if correction else [],
    }


def _handovers(case: DisclosureRequest, *, reads: bool) -> list[tuple[int | None, str, str]]:
    """The key of the execution, the document's name, and the reason of one that was given up."""
    names = {document.pk: name for document, name in document_names(case).items()}
    rows = [one for one in prefetches.active_rows(case, "handovers") if one.document_id in names]
    rows = [one for one in rows if not (one.execution and one.execution.is_removed)]
    return [(row.execution_id, names[row.document_id], opened(row, "reason", reads=reads)) for row in rows]


def kept_outcomes_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """処理の結果 of an erased request: kind and days, which outlast its content."""
    return {"outcomes": [(row, words_of(row)) for row in case.outcomes.standing()]}


def _outcomes(case: DisclosureRequest, documents: Iterable[Any], *, reads: bool) -> list[ShownOutcome]:
    numbers: dict[int, list[int]] = {}
    for one in documents:
        if one.outcome is not None:
            numbers.setdefault(one.outcome.pk, []).append(one.number)
    rows, ends = prefetches.active_rows(case, "outcomes"), deadline_of(case)
    first = min(rows, key=lambda row: row.decided_on, default=None)
    return [
        ShownOutcome(
            row=row,
            words=words_of(row),
            part=opened(row, "part", reads=reads),
            reason=opened(row, "reason", reads=reads),
            remaining=opened(row, "remaining", reads=reads),
            absent_part=opened(row, "absent_part", reads=reads),
            absent_reason=opened(row, "absent_reason", reads=reads),
            days=(row.decided_on - case.received_on).days,
            is_late=_is_late(row, ends.part_by if row == first else None, ends.day),
            documents=numbers.get(row.pk, []),
            in_force=decision_in_force(row),
            revision_reason=opened(row, "revision_reason", reads=reads),
            former_documents=documents_shown(case, row.documents.exclude(current=None), reads=reads)
            if row.is_replaced
            else [],
        )
        for row in rows
    ]


def _is_late(row: Outcome, *ends: date | None) -> bool:
    return row.earlier_id is None and any(end is not None and row.decided_on > end for end in ends)


def _third_parties(case: DisclosureRequest, outcomes: Iterable[ShownOutcome], *, reads: bool) -> list[ShownThirdParty]:
    return [
        ShownThirdParty(
            row=row,
            name=opened(row, "name", reads=reads) or f"第三者{number}",
            opinion=opened(row, "opinion", reads=reads),
            is_to_tell=bool(row.opposes)
            and any(concerns(row, one.row) and not is_told(row, one.row) for one in outcomes),
        )
        for number, row in enumerate(prefetches.active_rows(case, "third_parties"), start=1)
    ]
