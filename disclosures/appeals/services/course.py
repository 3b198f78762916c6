"""審査請求: filed against a decision or 不作為, put to the 審査会, answered and then ruled upon (法第105条)."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q

from common.wareki import format_date
from disclosures.appeals.decisions import in_force
from disclosures.appeals.notifications import notify_departments
from disclosures.appeals.proceedings import last_day_of_hearing
from disclosures.appeals.reports import keep_report
from disclosures.appeals.rules import UPHOLDING, parties_of, why_consultation_is_needed
from disclosures.appeals.services.parties import Person, add_party, list_parties
from disclosures.cases.holders import Holders, Organ
from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import locked, locked_row, require_day
from disclosures.models import (
    ENDINGS,
    Appeal,
    DisclosureRequest,
    Outcome,
    OutcomeKind,
    PartyRole,
    RequestStatus,
    Ruling,
)
from disclosures.requesters.services.people import move_requester
from history.errors import DomainError
from history.writing import Actor


class OutOfTurn(DomainError):
    """順の誤り: a step of a complaint before the one that leads to it, or after the ruling."""


@transaction.atomic
def file_appeal(
    outcome: Outcome,
    *,
    filed_on: date,
    claim: str,
    on: date,
    actor: Actor,
    grounds: str = "",
    appellant: Person | None = None,
    organ: Organ = None,
) -> Appeal:
    """審査請求の受付, by the requester unless `appellant` is another; `organ`: against which of several holders.

    An address of the requester replaces the one that the request has, so that every later letter goes there.
    Raises OutOfTurn, WrongDay, ValidationError.
    """
    outcome = locked_row(outcome, actor, "file_appeal")
    if outcome.kind in ENDINGS:
        raise OutOfTurn(f"{outcome.get_kind_display()}には、審査請求はできません。")
    require_day(outcome.case, "審査請求のあった日", filed_on, on)
    if filed_on < outcome.decided_on:
        raise ValidationError({"filed_on": "審査請求のあった日が、決定した日より前です。"})
    appellant = appellant or Person()
    if not appellant.is_requester and not in_force(outcome, filed_on).discloses:
        raise ValidationError({"who": "第三者の審査請求は、開示する決定について登録します。"})
    if appellant.is_requester and appellant.address.strip():
        move_requester(outcome.case, appellant.postcode, appellant.address, actor, "file_appeal")
        appellant = Person()
    appeal = Appeal(case=outcome.case, outcome=outcome, filed_on=filed_on, organ=organ)
    return _file(appeal, appellant, {"claim": claim, "grounds": grounds}, actor, "file_appeal")


@transaction.atomic
def file_inaction_appeal(
    case: DisclosureRequest,
    *,
    filed_on: date,
    claim: str,
    on: date,
    actor: Actor,
    grounds: str = "",
    organ: Organ = None,
) -> Appeal:
    """不作為についての審査請求の受付 (行政不服審査法第3条). Raises OutOfTurn, WrongDay, ValidationError."""
    case = locked(case, actor, "file_inaction_appeal")
    require_day(case, "審査請求のあった日", filed_on, on)
    later = Q(decided_on__gte=filed_on) | Q(notified_on__gte=filed_on)
    if case.status != RequestStatus.OPEN and not case.outcomes.standing().filter(later).exists():
        raise OutOfTurn("その日には決定済みです。決定についての審査請求として登録してください。")
    appeal = Appeal(case=case, filed_on=filed_on, organ=organ)
    return _file(appeal, Person(), {"claim": claim, "grounds": grounds}, actor, "file_inaction_appeal")


def _file(appeal: Appeal, appellant: Person, texts: dict[str, str], actor: Actor, action: str) -> Appeal:
    """Save a new appeal with its parties; the same one by the same person again gives the first one back."""
    case, holders = appeal.case, Holders(appeal.case)
    organs = holders.of_outcome(appeal.outcome) if appeal.outcome else holders.of_case()
    known = organs if appeal.outcome else holders.of_notices()
    if appeal.organ not in known and (appeal.organ is not None or len(organs) > 1):
        raise ValidationError({"organ": "どの実施機関に対する審査請求かを選択してください。"})
    appeal.is_by_third_party = not appellant.is_requester
    same = {name: getattr(appeal, name) for name in ("outcome", "filed_on", "organ", "is_by_third_party")}
    for there in case.appeals.standing().filter(**same):
        is_theirs = appellant.is_requester or appellant.matches(parties_of(there)[0])
        if is_theirs and all(there.opened(name) == text.strip() for name, text in texts.items()):
            return there
    write(appeal, actor, action, {}, texts)
    add_party(appeal, PartyRole.APPELLANT, appellant, actor, action)
    list_parties(appeal, actor, action)
    notify_departments(appeal, "について、審査請求がありました。", actor)
    return appeal


@transaction.atomic
def consult_appeal(appeal: Appeal, *, consulted_on: date, number: str, on: date, actor: Actor) -> Appeal:
    """審査会への諮問 with its number. Raises OutOfTurn, WrongDay, ValidationError."""
    row = running(appeal, actor, "consult_appeal")
    require_consultable(row, consulted_on, on)
    return write(row, actor, "consult_appeal", {"consulted_on": consulted_on, "consultation_number": number}, {})


def require_consultable(appeal: Appeal, consulted_on: date, on: date) -> None:
    """Raise as `consult_appeal` does."""
    if appeal.ruled_on or appeal.reported_on:
        raise OutOfTurn("裁決済みの審査請求です。" if appeal.ruled_on else "答申の後は、諮問を修正できません。")
    require_day(appeal.case, "諮問した日", consulted_on, on)


@transaction.atomic
def report_appeal(
    appeal: Appeal,
    *,
    reported_on: date,
    on: date,
    actor: Actor,
    number: str = "",
    conclusion: str = "",
    summary: str = "",
    pdf: bytes = b"",
) -> Appeal:
    """審査会の答申; `conclusion`: the Ruling that it advises; `pdf`: the 答申書, checked before.

    Raises OutOfTurn, WrongDay, ValidationError.
    """
    row = running(appeal, actor, "report_appeal")
    if row.consulted_on is None:
        raise OutOfTurn("諮問した日が未登録です。先に諮問を登録してください。")
    require_day(row.case, "答申のあった日", reported_on, on)
    values = {"reported_on": reported_on, "report_number": number, "report_conclusion": conclusion}
    write(row, actor, "report_appeal", values, {"report_summary": summary})
    return write(row, actor, "report_appeal", {"report_file": keep_report(row, pdf, actor)}, {}) if pdf else row


@transaction.atomic
def rule_appeal(
    appeal: Appeal,
    *,
    ruled_on: date,
    ruling: Ruling,
    on: date,
    actor: Actor,
    reason: str = "",
    grants_all: bool = False,
    finding: str = "",
    departure_reason: str = "",
) -> Appeal:
    """裁決, after the 答申 where one is needed; `grants_all`: a ruling on 不作為 grants the whole request.

    Raises OutOfTurn, WrongDay, ValidationError.
    """
    row = running(appeal, actor, "rule_appeal")
    if row.reported_on is None and (why := why_consultation_is_needed(row, ruling, grants_all=grants_all)):
        raise OutOfTurn(f"審査会の答申が未登録です。{why}")
    require_day(row.case, "裁決した日", ruled_on, on)
    if row.reported_on is not None and ruled_on < row.reported_on:
        raise ValidationError({"ruled_on": "裁決した日が、答申のあった日より前です。"})
    if ruled_on < (heard_until := last_day_of_hearing(row)):
        raise ValidationError(
            {"ruled_on": f"裁決した日が、審理手続の最後の日（{format_date(heard_until)}）より前です。"}
        )
    if finding and (row.outcome_id is not None or ruling not in UPHOLDING):
        raise ValidationError(
            {"finding": "違法または不当の別は、不作為についての審査請求を認容するときのみ選択します。"}
        )
    if row.report_conclusion not in ("", ruling) and ruling != Ruling.WITHDRAWN and not departure_reason.strip():
        advised = row.get_report_conclusion_display()
        message = f"答申の結論（{advised}）と異なる理由を入力してください（行政不服審査法第50条第1項）。"
        raise ValidationError({"departure_reason": message})
    values = {"ruled_on": ruled_on, "ruling": ruling, "inaction_finding": finding}
    if ruling in UPHOLDING and row.outcome is not None and row.outcome.is_replaced:
        row.filed_against, row.outcome = row.outcome, _replacement(row.outcome, ruled_on)
    ended = (
        "審査請求が取り下げられました。"
        if ruling == Ruling.WITHDRAWN
        else f"裁決（{Ruling(ruling).label}）がありました。"
    )
    notify_departments(row, f"について、{ended}", actor)
    return write(row, actor, "rule_appeal", values, {"ruling_reason": reason, "departure_reason": departure_reason})


def _replacement(outcome: Outcome, ruled_on: date) -> Outcome:
    """An appeal goes on against a decision as the office has changed it. Raises OutOfTurn."""
    while outcome.is_replaced:
        successor = in_force(outcome, ruled_on).successor
        if outcome.awaits or successor is None or successor.kind in (OutcomeKind.REVOKED, *ENDINGS):
            raise OutOfTurn("決定の見直しが、裁決の日までに完了していません。先に完了するか、取りやめてください。")
        outcome = successor
    return outcome


def running(appeal: Appeal, actor: Actor, action: str) -> Appeal:
    """The complaint under lock, while nothing is ruled. Raises OutOfTurn."""
    row = locked_row(appeal, actor, action)
    if row.ruled_on is not None:
        raise OutOfTurn("裁決済みの審査請求です。")
    list_parties(row, actor, action)
    return row
