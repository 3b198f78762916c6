"""開示の実施: when and how what was decided is shown or handed out, and what the copies cost."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q

from disclosures.appeals.current_decision import Decision, decision_in_force, first_notified_on
from disclosures.appeals.effective_dates import why_ineffective
from disclosures.appeals.notices import ThirdPartyPeriod, awaits_decision, third_party_period
from disclosures.appeals.rules import parties_of, rulings_on
from disclosures.appeals.stays import is_contested, last_day_to_apply, stays_of, third_party_appeals
from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import locked_row, require_day
from disclosures.deadlines.services.deadlines import policy_of
from disclosures.deadlines.terms import execution_earliest
from disclosures.decisions.outcomes import wait_runs_from
from disclosures.execution.handovers import DisclosedDocument, current_application, disclosed_by, parts_key
from disclosures.execution.services.settlements import pay_rest, settle
from disclosures.execution.services.third_parties import is_told, opponents
from disclosures.letters.notified_values import announced_days
from disclosures.models import AT_THE_COUNTER, AppealParty, Document, Execution, Handover, Method, Outcome
from disclosures.redaction.copies import FitCopy
from disclosures.redaction.handover import copies_to_hand_over, require_checked
from nerima_core.common.request_cache import request_cache_scope
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

EXECUTION_FIELDS = ("method", "applied_on", "executed_on", "sheets", "fee", "waived")
# What leaves the house as a file is examined first. A copy on paper hides nothing, and need not come from a file.
EXAMINED = frozenset({Method.ONLINE})
_NEEDS_PDF = "提供するPDFを選択してください。墨塗りを検査します。録音等のみのときは、光ディスクの枚数を入力します。"
NEEDS_IDENTITY = "来庁した人の本人確認をして、その書類を選択してください。"
CONTESTED = "第三者の審査請求が審理中です。開示は取り消せないため、執行停止の要否を確認してから実施します。"


class LateApplication(DomainError):
    """期限後の申出: taken where there was a good reason for it (法第87条第4項)."""

    def __init__(self, last: date) -> None:
        super().__init__(
            f"申出の期限（{format_date(last, 'weekday')}）を経過しています。"
            "正当な理由があるときは、チェックを入れてください。"
        )


@transaction.atomic
def execute_disclosure(
    outcome: Outcome,
    *,
    values: Mapping[str, Any],
    copy: FitCopy | None,
    on: date,
    actor: Actor,
    documents: Sequence[Document],
    is_late_excused: bool = False,
    is_repeated: bool = False,
    way: str = "",
    tracking_number: str = "",
    despite_appeal: bool = False,
    payment: tuple[str, date] | None = None,
) -> Execution:
    """開示の実施: `values` of EXECUTION_FIELDS; `copy`: what was sent or given as a file, examined before.

    `documents` is empty only for a decision that names none. Those whose copies the requester has already need
    `is_repeated`. `despite_appeal`: the answer to whether it is to be disclosed
    while a third party's appeal is pending. `payment` has the kind and the day of a
    payment for what earlier ones leave of the fee. `values` may also have `colour_sheets` and `discs`, and at the
    counter it must have `identity_proof`.
    Raises DomainError, LateApplication, WrongDay, ValidationError.
    """
    outcome = locked_row(outcome, actor, "execute_disclosure")
    _check_decision(outcome, values["executed_on"], on)
    require_checked(outcome)
    _check_contest(outcome, despite_appeal)
    _check_application(outcome, values["applied_on"], values["executed_on"], is_late_excused=is_late_excused)
    copies, digest = copies_to_hand_over(outcome, copy, documents)
    of_document = {made.document: made for made in copies}
    chosen = _chosen(outcome, documents)
    _check_returns(outcome, chosen, values["executed_on"])
    if values["method"] in EXAMINED:
        _check_examined(chosen, values, len(copies), digest)
    _check_delivery(values, is_posted=bool(way or tracking_number))
    given = {**values, "outcome": outcome, "copy_digest": digest, "way": way}
    keys = {one.document.pk: parts_key(one.document) for one in chosen}
    if there := _entered_before(outcome, given, keys):  # a second click
        return there
    again = "、".join(one.name for one in chosen if one.is_copied)
    if again and not is_repeated and values["method"] != Method.READING:
        raise DomainError(f"{again}は交付済みです。選択を外すか、「再度交付する」にチェックを入れてください。")
    application = current_application(outcome)
    if application and application.applied_on <= values["executed_on"]:
        given["application"] = application
    texts = {"tracking_number": tracking_number}
    row: Execution = write(Execution(case=outcome.case), actor, "execute_disclosure", given, texts)
    for document in (one.document for one in chosen):
        handed = {"execution": row, "copy": of_document.get(document), "parts_key": keys[document.pk]}
        write(Handover(case=outcome.case, document=document), actor, "execute_disclosure", handed, {})
    for one in copies:
        write(one, actor, "execute_disclosure", {"execution": row}, {})
    if payment and not row.paid_on:
        kind, paid_on = payment
        require_day(outcome.case, "費用の受領日", paid_on, on)
        pay_rest(row, kind, paid_on, actor, "execute_disclosure")
    settle(outcome, actor, "execute_disclosure")
    row.refresh_from_db()
    return row


def _chosen(outcome: Outcome, documents: Sequence[Document]) -> list[DisclosedDocument]:
    disclosed = disclosed_by(outcome)
    chosen = [row for row in disclosed if row.document in documents]
    if len(chosen) != len(set(documents)):
        raise DomainError("この決定で開示しない文書が選択されています。選択し直してください。")
    if disclosed and not chosen:
        raise ValidationError({"documents": "実施する文書を選択してください。"})
    return chosen


def _entered_before(outcome: Outcome, given: Mapping[str, Any], keys: dict[int, int]) -> Execution | None:
    unpriced = {name: value for name, value in given.items() if name not in ("fee", "waived")}
    is_same = Q(**given) | Q(**unpriced, charge=given["fee"])
    for there in outcome.case.executions.standing().filter(is_same, returned_on=None):
        if dict(there.handovers.values_list("document", "parts_key")) in (keys, {}):
            return there
    return None


def _check_delivery(values: Mapping[str, Any], *, is_posted: bool) -> None:
    if values["method"] in AT_THE_COUNTER and not values.get("identity_proof"):
        raise ValidationError({"identity_proof": NEEDS_IDENTITY})
    if is_posted and values["method"] != Method.SENDING:
        raise ValidationError({"way": "送付の方法と追跡番号は、写しの送付の場合のみ入力します。"})


def _check_examined(chosen: Sequence[DisclosedDocument], values: Mapping[str, Any], approved: int, digest: str) -> None:
    papers = [row for row in chosen if not _is_recording(row.document, values.get("discs"))]
    has_paper = bool(papers) if chosen else bool(values.get("sheets")) or not values.get("discs")
    if has_paper and not digest:
        raise ValidationError({"copy": _NEEDS_PDF})
    if 0 < approved < len(papers):
        raise DomainError("承認済みの写しがない文書は、そのPDFを選択して、別に実施を登録してください。")


def _is_recording(document: Document, discs: int | None) -> bool:
    """Return whether it leaves on a disc and has no pages that could be examined."""
    return bool(document.discs or discs) and not (document.pages or document.originals.standing().exists())


def _check_returns(outcome: Outcome, chosen: Sequence[DisclosedDocument], executed_on: date) -> None:
    if chosen and not any(row.is_returned for row in chosen):
        return
    if posting := outcome.executions.standing().filter(returned_on__gt=executed_on).last():
        message = f"実施した日が、写しの返戻日（{format_date(posting.returned_on)}）より前です。"
        raise ValidationError({"executed_on": message})


def earliest(outcome: Outcome) -> date | None:
    """実施できる最初の日 where a third party objects (法第86条第3項, 第107条第1項); None where nobody does."""
    days = [wait.runs_from for _, wait in _overruled(outcome)]
    if opponents(outcome):
        days.append(wait_runs_from(outcome))
    return execution_earliest(policy_of(outcome.case), max(days)) if days else None


def why_not_executable(outcome: Outcome, on: date) -> str:
    """What `execute_disclosure` would refuse for today, as a sentence; else empty."""
    try:
        _check_decision(outcome, on, on)
    except DomainError as refusal:
        return str(refusal)
    except ValidationError as refusal:
        return "".join(refusal.messages)
    return ""


def _overruled(outcome: Outcome) -> list[tuple[AppealParty, ThirdPartyPeriod]]:
    """The third parties against whom a ruling on this decision discloses, or the decision after it."""
    inherited = [one for one in third_party_appeals(outcome) if one.ruled_on and one.outcome_id != outcome.pk]
    parties = [party for appeal in (*rulings_on(outcome), *inherited) for party in parties_of(appeal)]
    return [(party, wait) for party in parties if (wait := third_party_period(party))]


def _check_requester(outcome: Outcome, executed_on: date) -> None:
    if executed_on >= (outcome.case.death_known_on or date.max):
        raise DomainError("本人が死亡したため、遺族や代理人にも開示しません（法第2条第1項、第76条）。")
    lost_on = outcome.case.authority_lost_on
    if lost_on is not None and executed_on >= lost_on:
        raise DomainError("代理人の資格喪失の届出があり、請求は取り下げられたものとみなされます（令第22条第5項）。")


def _check_contest(outcome: Outcome, despite_appeal: bool) -> None:
    if not despite_appeal and is_contested(outcome):
        raise ValidationError({"despite_appeal": f"{CONTESTED}実施するときは、チェックを入れてください。"})


@request_cache_scope()
def _check_decision(outcome: Outcome, executed_on: date, on: date) -> None:
    _check_requester(outcome, executed_on)
    if stay := next((one for one in stays_of(outcome) if one.holds_on(executed_on)), None):
        since = format_date(stay.order.happened_on)
        raise DomainError(f"{since}から執行停止中のため、実施できません（行政不服審査法第25条）。")
    decision = decision_in_force(outcome, executed_on)
    if decision.successor or (outcome.is_replaced and outcome.awaits):
        raise DomainError(
            "この決定は、変更または職権取消しの対象です。見直し後の決定を通知してから、その決定で実施してください。"
        )
    if decision.is_suspended:
        raise DomainError(
            "この開示決定は、裁決により取り消され、または変更されたため、実施できません（行政不服審査法第52条第1項）。"
            "先に、裁決に基づく決定をして通知してください。"
        )
    if decision.appeal and decision.appeal.has_draft:
        raise DomainError("裁決に基づく決定は、決裁前の案です。通知書の決裁の後に実施してください。")
    if not decision.discloses:
        raise DomainError("開示しない決定には、実施はありません。")
    if (told_on := first_notified_on(outcome)) is None:
        raise DomainError("決定を通知した日が未登録です。通知の後に実施してください。")
    require_day(outcome.case, "実施した日", executed_on, on)
    if executed_on < told_on:
        raise ValidationError({"executed_on": "実施した日が、決定を通知した日より前です。"})
    _check_objectors(outcome, executed_on)
    _check_overruled(decision, executed_on)
    if why := why_ineffective(outcome, executed_on):
        raise DomainError(why)


def _check_overruled(decision: Decision, executed_on: date) -> None:
    """The same after a ruling (法第107条第1項), and for the decision that follows it."""
    outcome = decision.outcome
    if decision.appeal and not decision.kind and any(map(awaits_decision, parties_of(decision.appeal))):
        raise DomainError(
            "開示に反対した第三者がいます。先に、裁決に基づく決定をして、第三者に通知してください（法第86条第3項）。"
        )
    for party, wait in _overruled(outcome):
        if wait.since <= executed_on:
            _require_wait(outcome, wait, executed_on)
            if not wait.since <= (party.disclosure_told_on or date.max) <= executed_on:
                raise DomainError(f"裁決により開示する旨を、第三者に通知していません（{wait.article}）。")


def _check_objectors(outcome: Outcome, executed_on: date) -> None:
    """法第86条第3項: whoever objected is told first, and has two weeks."""
    objectors = opponents(outcome)
    if not objectors:
        return
    if not all(is_told(row, outcome) for row in objectors):
        raise DomainError("反対した第三者に、開示決定を通知していません（法第86条第3項）。")
    _require_wait(outcome, ThirdPartyPeriod(outcome.decided_on, True, wait_runs_from(outcome)), executed_on)
    if executed_on < (told_on := max(row.told_on for row in objectors)):
        message = f"実施した日が、反対した第三者に通知した日（{format_date(told_on)}）より前です（法第86条第3項）。"
        raise ValidationError({"executed_on": message})


def _require_wait(outcome: Outcome, wait: ThirdPartyPeriod, executed_on: date) -> None:
    announced, article = announced_days(outcome, wait.since, executed_on), wait.article
    first = max([execution_earliest(policy_of(outcome.case), wait.runs_from), *announced])
    if executed_on < first:
        raise DomainError(f"第三者が反対しているため、実施は{format_date(first, 'weekday')}からです（{article}）。")


def _check_application(outcome: Outcome, applied_on: date | None, executed_on: date, *, is_late_excused: bool) -> None:
    if applied_on is None:
        return
    if applied_on > executed_on:
        raise ValidationError({"applied_on": "申出のあった日が、実施した日より後です。"})
    decision = decision_in_force(outcome, executed_on)
    told_on = decision.told_on or (decision.appeal.ruled_on if decision.appeal else outcome.notified_on)
    last = last_day_to_apply(outcome, told_on)
    if last is not None and applied_on > last and not is_late_excused:
        raise LateApplication(last)
