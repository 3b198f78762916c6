"""審査請求: filed against a decision or 不作為, put to the 審査会, answered and then ruled upon (法第105条)."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q

from disclosures.appeals import part_rulings
from disclosures.appeals.agents import Agent
from disclosures.appeals.board_opinions import store_board_opinion
from disclosures.appeals.current_decision import decision_in_force
from disclosures.appeals.notifications import notify_departments
from disclosures.appeals.part_rulings import Opened
from disclosures.appeals.procedure_warnings import last_day_of_hearing
from disclosures.appeals.rules import UPHOLDING, first_served, parties_of, why_consultation_is_needed
from disclosures.appeals.services.parties import Person, add_party, store_agent, sync_parties
from disclosures.appeals.services.redecisions import discard_decision, draft_from_ruling, plan_decision
from disclosures.cases.responsible_organs import Organ, ResponsibleOrgans
from disclosures.cases.services.closing import resume_for_appeal
from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import WrongDay, locked, locked_row, require_day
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
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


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
    agent: Agent | None = None,
) -> Appeal:
    """審査請求の受付, by the requester unless `appellant` is another; `organ`: against which of several holders.

    An address of the requester replaces the one that the request has, so that every later letter goes there.
    Raises DomainError, WrongDay, ValidationError.
    """
    outcome = locked_row(outcome, actor, "file_appeal")
    if outcome.kind in ENDINGS:
        raise DomainError(f"{outcome.get_kind_display()}には、審査請求はできません。")
    require_day(outcome.case, "審査請求のあった日", filed_on, on)
    if filed_on < outcome.decided_on:
        raise ValidationError({"filed_on": "審査請求のあった日が、決定した日より前です。"})
    appellant = appellant or Person()
    if not appellant.is_requester and not decision_in_force(outcome, filed_on).discloses:
        raise ValidationError({"who": "第三者の審査請求は、開示する決定について登録します。"})
    if appellant.is_requester and appellant.address.strip():
        move_requester(outcome.case, appellant.postcode, appellant.address, actor, "file_appeal")
        appellant = Person()
    appeal = Appeal(case=outcome.case, outcome=outcome, filed_on=filed_on, organ=organ)
    return _file(appeal, appellant, {"claim": claim, "grounds": grounds}, actor, "file_appeal", agent)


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
    agent: Agent | None = None,
) -> Appeal:
    """不作為についての審査請求の受付 (行政不服審査法第3条). Raises DomainError, WrongDay, ValidationError."""
    case = locked(case, actor, "file_inaction_appeal")
    require_day(case, "審査請求のあった日", filed_on, on)
    later = Q(decided_on__gte=filed_on) | Q(notified_on__gte=filed_on)
    if case.status != RequestStatus.OPEN and not case.outcomes.standing().filter(later).exists():
        raise DomainError("その日には決定済みです。決定についての審査請求として登録してください。")
    appeal = Appeal(case=case, filed_on=filed_on, organ=organ)
    return _file(appeal, Person(), {"claim": claim, "grounds": grounds}, actor, "file_inaction_appeal", agent)


def _file(
    appeal: Appeal, appellant: Person, texts: dict[str, str], actor: Actor, action: str, agent: Agent | None
) -> Appeal:
    """Save a new appeal with its parties; the same one by the same person again gives the first one back."""
    case, holders = appeal.case, ResponsibleOrgans(appeal.case)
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
    party = add_party(appeal, PartyRole.APPELLANT, appellant, actor, action)
    if agent:
        store_agent(party, agent, actor, action)
    sync_parties(appeal, actor, action)
    resume_for_appeal(case, actor)
    notify_departments(appeal, "について、審査請求がありました。", actor)
    return appeal


@transaction.atomic
def consult_appeal(appeal: Appeal, *, consulted_on: date, number: str, on: date, actor: Actor) -> Appeal:
    """審査会への諮問 with its number. Raises DomainError, WrongDay, ValidationError."""
    row = running(appeal, actor, "consult_appeal")
    require_consultable(row, consulted_on, on)
    return write(row, actor, "consult_appeal", {"consulted_on": consulted_on, "consultation_number": number}, {})


@transaction.atomic
def move_appeal_review(appeal: Appeal, *, review_on: date, on: date, actor: Actor) -> Appeal:
    """Set the day until which the 答申 is only awaited. Raises DomainError, ValidationError."""
    row = running(appeal, actor, "move_appeal_review")
    if row.consulted_on is None or row.reported_on:
        raise DomainError("答申を待っている審査請求ではありません。")
    if review_on < on:
        raise ValidationError({"review_on": f"本日（{format_date(on)}）以後の日にしてください。"})
    write(row, actor, "move_appeal_review", {"review_on": review_on}, {})
    return row


def require_consultable(appeal: Appeal, consulted_on: date, on: date) -> None:
    """Raise as `consult_appeal` does."""
    if appeal.ruled_on or appeal.reported_on:
        raise DomainError("裁決済みの審査請求です。" if appeal.ruled_on else "答申の後は、諮問を修正できません。")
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
    opened: Opened | None = None,
) -> Appeal:
    """審査会の答申; `conclusion`: the Ruling that it advises; `pdf`: the 答申書, checked before.

    `opened`: the withheld parts that it would disclose. A draft of the ruling does not outlast another advice.
    Raises DomainError, WrongDay, ValidationError.
    """
    row, action = running(appeal, actor, "report_appeal"), "report_appeal"
    if row.consulted_on is None:
        raise DomainError("諮問した日が未登録です。先に諮問を登録してください。")
    require_day(row.case, "答申のあった日", reported_on, on)
    part_rulings.check_conclusion(row, opened, conclusion, "conclusion")
    values: dict[str, object] = {"reported_on": reported_on, "report_number": number, "report_conclusion": conclusion}
    texts = {"report_summary": summary, part_rulings.REPORTED: part_rulings.as_text(opened)}
    if (conclusion, opened) != (row.report_conclusion, part_rulings.disclosed_parts(row, part_rulings.REPORTED)):
        discard_decision(row, actor, action)
        values |= without_draft(row)
    write(row, actor, action, values, texts)
    return write(row, actor, action, {"report_file": store_board_opinion(row, pdf, actor)}, {}) if pdf else row


@transaction.atomic
def rule_appeal(
    appeal: Appeal,
    *,
    ruled_on: date | None,
    ruling: Ruling,
    on: date,
    actor: Actor,
    reason: str = "",
    grants_all: bool = False,
    finding: str = "",
    departure_reason: str = "",
    opened: Opened | None = None,
) -> Appeal:
    """裁決, after the 答申 where one is needed. Without `ruled_on` it is a draft until the 決裁 of its 裁決書.

    `grants_all`: a ruling on 不作為 grants the whole request. `opened`: the withheld parts that it discloses.
    Raises DomainError, WrongDay, ValidationError.
    """
    if ruling == Ruling.WITHDRAWN:
        raise ValidationError({"ruling": "取下げは、裁決ではありません。審査請求の取下げとして登録してください。"})
    row = running(appeal, actor, "rule_appeal")
    if row.reported_on is None and (why := why_consultation_is_needed(row, ruling, grants_all=grants_all)):
        raise DomainError(f"審査会の答申が未登録です。{why}")
    if ruled_on is None and first_served(row) is None:
        raise ValidationError({"ruled_on": "裁決書を送付する相手がいないため、裁決した日を入力してください。"})
    _check_finding(row, ruling, finding)
    part_rulings.check_conclusion(row, opened, ruling, "ruling")
    if not departure_reason.strip() and (advised := _departure(row, ruling, opened)):
        message = f"答申の{advised}と異なる理由を入力してください（行政不服審査法第50条第1項）。"
        raise ValidationError({"departure_reason": message})
    values = without_draft(row) | {"draft_ruling": ruling, "inaction_finding": finding}
    if ruling in UPHOLDING and (first := row.filed_against or row.outcome) and first.is_replaced:
        values |= {"filed_against": first, "outcome": _replacement(first, ruled_on or on)}
    texts = {
        "ruling_reason": reason,
        "departure_reason": departure_reason,
        part_rulings.RULED: part_rulings.as_text(opened),
    }
    drafted = (row.draft_ruling, row.outcome, row.opened(part_rulings.RULED))
    outdates_decision = row.has_draft and drafted != (ruling, values["outcome"], texts[part_rulings.RULED])
    if ruled_on is None:
        write(row, actor, "rule_appeal", values, texts)
        if outdates_decision:
            plan_decision(row, actor)
        return row
    if outdates_decision:
        discard_decision(row, actor, "rule_appeal")
    row.seal(**texts)
    for name, value in values.items():
        setattr(row, name, value)
    require_day(row.case, "裁決した日", ruled_on, on)
    return make_ruling(row, ruled_on, actor, follows_approval=False)


def _check_finding(appeal: Appeal, ruling: Ruling, finding: str) -> None:
    if finding and (appeal.outcome_id is not None or ruling not in UPHOLDING):
        raise ValidationError(
            {"finding": "違法または不当の別は、不作為についての審査請求を認容するときのみ選択します。"}
        )


def _departure(appeal: Appeal, ruling: Ruling, opened: Opened | None) -> str:
    """What of the 答申 the ruling does not follow, in words; else empty."""
    if appeal.report_conclusion not in ("", ruling):
        return f"結論（{appeal.get_report_conclusion_display()}）"
    advised = part_rulings.disclosed_parts(appeal, part_rulings.REPORTED)
    return "部分ごとの判断" if None not in (advised, opened) and advised != opened else ""


def without_draft(appeal: Appeal) -> dict[str, object]:
    """The values by which a running appeal has no draft of its ruling. What was typed for it stays."""
    return {"draft_ruling": "", "outcome": appeal.filed_against or appeal.outcome, "filed_against": None}


def make_ruling(appeal: Appeal, day: date, actor: Actor, *, follows_approval: bool) -> Appeal:
    """The draft of a locked appeal becomes its ruling of `day`, and drafts the decision. Raises ValidationError."""
    if appeal.draft_ruling in UPHOLDING and appeal.outcome and appeal.outcome.is_replaced:
        raise ValidationError("裁決の案の作成後に、決定が見直されました。「案を修正」で保存し直してください。")
    if appeal.reported_on is not None and day < appeal.reported_on:
        raise ValidationError({"ruled_on": "裁決した日が、答申のあった日より前です。"})
    if day < (heard_until := last_day_of_hearing(appeal)):
        raise ValidationError(
            {"ruled_on": f"裁決した日が、審理手続の最後の日（{format_date(heard_until)}）より前です。"}
        )
    values = {"ruled_on": day, "ruling": appeal.draft_ruling, "draft_ruling": "", "follows_approval": follows_approval}
    write(appeal, actor, "rule_appeal", values, {})
    notify_departments(appeal, f"について、裁決（{appeal.get_ruling_display()}）がありました。", actor)
    draft_from_ruling(appeal, actor)
    return appeal


@transaction.atomic
def withdraw_appeal(appeal: Appeal, *, ruled_on: date, on: date, actor: Actor, reason: str = "") -> Appeal:
    """審査請求の取下げ on `ruled_on` (行政不服審査法第27条): the decision stands. Raises DomainError, WrongDay."""
    row = running(appeal, actor, "withdraw_appeal")
    require_day(row.case, "取り下げられた日", ruled_on, on)
    if ruled_on < row.filed_on:
        raise WrongDay("取り下げられた日が、審査請求のあった日より前です。")
    discard_decision(row, actor, "withdraw_appeal")
    values = without_draft(row) | {"ruled_on": ruled_on, "ruling": Ruling.WITHDRAWN, "inaction_finding": ""}
    notify_departments(row, "について、審査請求が取り下げられました。", actor)
    texts = {"ruling_reason": reason, "departure_reason": "", part_rulings.RULED: ""}
    return write(row, actor, "withdraw_appeal", values, texts)


@transaction.atomic
def withdraw_consultation(appeal: Appeal, *, told_on: date, on: date, actor: Actor) -> Appeal:
    """諮問の取下げ: the 審査会 was told that no 答申 is needed. Raises DomainError, WrongDay."""
    row = locked_row(appeal, actor, "withdraw_consultation")
    require_needless(row, told_on, on)
    return write(row, actor, "withdraw_consultation", {"board_told_on": told_on}, {})


def require_needless(appeal: Appeal, told_on: date, on: date) -> None:
    """Raise as `withdraw_consultation` does."""
    if not appeal.has_needless_consultation:
        raise DomainError("諮問を取り下げるのは、答申の前に審査請求が終了したときです。")
    require_day(appeal.case, "通知した日", told_on, on)
    if told_on < appeal.ruled_on:
        raise WrongDay(f"通知した日が、審査請求の終了した日（{format_date(appeal.ruled_on)}）より前です。")


def _replacement(outcome: Outcome, ruled_on: date) -> Outcome:
    """An appeal goes on against a decision as the office has changed it. Raises DomainError."""
    while outcome.is_replaced:
        successor = decision_in_force(outcome, ruled_on).successor
        if outcome.awaits or successor is None or successor.kind in (OutcomeKind.REVOKED, *ENDINGS):
            raise DomainError("決定の見直しが、裁決の日までに完了していません。先に完了するか、取りやめてください。")
        outcome = successor
    return outcome


def running(appeal: Appeal, actor: Actor, action: str) -> Appeal:
    """The complaint under lock, while nothing is ruled. Raises DomainError."""
    row = locked_row(appeal, actor, action)
    if row.ruled_on is not None:
        raise DomainError("取り下げられた審査請求です。" if row.is_withdrawn else "裁決済みの審査請求です。")
    sync_parties(row, actor, action)
    return row
