"""所管課への照会: departments are asked, each answers for itself, and an answer may go back to it."""

from collections.abc import Sequence
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse

from disclosures.appeals import searches
from disclosures.cases.services.entries import enter, take_back, write
from disclosures.cases.services.rows import RowTakenBack, locked, require
from disclosures.decisions.answered_documents import copy_of_documents
from disclosures.decisions.earlier_answers import earlier_answers
from disclosures.decisions.outcomes import under_revision
from disclosures.decisions.services.documents import Found, write_documents
from disclosures.execution.corrections_and_suspensions import remedy_of
from disclosures.models import DisclosureRequest, Referral, Withholding
from disclosures.requesters.services.people import read_data_subject
from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import SECTION_STAFF, holders
from nerima_core.organization.models import Assignment, Department, Role
from nerima_core.organization.models.users import in_service
from registry.records.surveys.services.campaigns import require_due, tell_department


class AlreadyAnswered(DomainError):
    """回答ずみ: an answer changes only after the office has given it back."""

    def __init__(self) -> None:
        super().__init__(localize("この照会は回答済みです。修正するときは、情報公開課に差戻しを依頼してください。"))


@transaction.atomic
def refer_request(
    case: DisclosureRequest, *, departments: Sequence[Department], question: str, due_on: date, on: date, actor: Actor
) -> DisclosureRequest:
    """所管課への照会: each of `departments` is asked, and told by the number alone that something waits.

    For a further decision, one that has answered is asked again; its answer stays in its fields.
    Raises DuePassed, ValidationError (nobody chosen, a department asked before).
    """
    case = locked(case, actor, "refer_request")
    require_due(due_on, on)
    if not departments:
        raise ValidationError({"departments": "照会する課を選択してください。"})
    answered = case.referrals.standing().exclude(answered_on=None) if under_revision(case) else []
    again = {row.department_id: row for row in answered}
    if appeal := searches.appeal_awaiting_redecision(case):
        searches.require_own_departments(appeal, departments)
        awaited = searches.awaited_referrals(case)
        again = {row.department_id: row for row in case.referrals.standing() if row not in awaited}
    for department in departments:
        if row := again.get(department.pk):
            values = {"answered_on": None, "is_held": None, "asked_on": on, "due_on": due_on}
            is_new = True
            write(row, actor, "refer_request", values, {"question": question})
        else:
            values = {"department": department, "asked_on": on, "due_on": due_on}
            row, is_new = enter(Referral(case=case), actor, "refer_request", values, {"question": question})
        if is_new:
            words = f"{_named(case)}の照会があります。回答期限は{format_date(due_on)}です。"
            tell_department(row, mailable(words), on, actor, task="referrals")
    return case


def why_unanswerable(awaited: Sequence[Referral], on: date) -> dict[Referral, str]:
    """For those whose department has no user, what to do instead; one query."""
    charges = Assignment.objects.as_of(on).filter(in_service("user__"), role__in=SECTION_STAFF)
    asked = [row.department_id for row in awaited]
    staffed = set(charges.filter(department__in=asked).values_list("department", flat=True))
    words = (
        "には、回答できる利用者がいません。管理者がその課の担当者か課長を利用者に登録するか、"
        "課に確認した内容を、代わりに回答として入力してください。"
    )
    return {row: row.department.name + words for row in awaited if row.department_id not in staffed}


def may_identify(referral: Referral) -> bool:
    """Whether the department is still looking for the records, or has to correct them or to stop their use."""
    if referral.answered_on is None:
        return not referral.is_needless
    return (remedy := remedy_of(referral)) is not None and remedy.is_owed


@transaction.atomic
def identify_person(referral: Referral, *, purpose: str, actor: Actor) -> dict[str, str]:
    """照会の対象者の閲覧 by the department that is asked; logged with its purpose. Raises DomainError."""
    referral = locked_referral(referral, actor, "identify_person")
    if not may_identify(referral):
        raise DomainError("回答済みの照会では、対象者を表示できません。")
    return read_data_subject(referral.case, purpose=purpose, actor=actor, action="identify_person")


@transaction.atomic
def answer_referral(
    referral: Referral, *, is_held: bool, found: Sequence[Found], opinion: str, lock: int, on: date, actor: Actor
) -> Referral:
    """照会への回答: whether the department holds it, the documents with what to withhold, and its opinion.

    The office is told. Raises AlreadyAnswered, StaleEdit, DomainError, ValidationError.
    """
    referral = locked_referral(referral, actor, "answer_referral")
    if referral.answered_on is not None:
        raise AlreadyAnswered
    referral.check_lock(lock)
    if found and not is_held:
        raise ValidationError({"documents": "保有していないときは、対象文書を空欄にしてください。"})
    if is_held and not found:
        raise ValidationError({"documents": "保有している文書を、1件以上入力してください。"})
    case = referral.case
    decided = _decided_documents(referral)
    with searches.revising_documents(searches.appeal_awaiting_redecision(case), actor, "answer_referral"):
        write_documents(case, found, referral.documents.standing(), actor, "answer_referral", referral)
    if _decided_documents(referral) != decided:
        message = (
            "決定済みまたは取下げ済みの文書は、変更も削除もできません。その文書は、元の内容のまま回答してください。"
        )
        raise ValidationError({"documents": message})
    values = {"is_held": is_held, "answered_on": on}
    texts = {"opinion": opinion, "return_reason": "", "answered_documents": copy_of_documents(referral)}
    write(referral, actor, "answer_referral", values, texts)
    for user in (one for one in holders([Role.OFFICE], on) if one != actor):
        tell(
            user,
            mailable(f"{_named(case)}の照会に、{referral.department.name}が回答しました。"),
            case.get_absolute_url(),
        )
    return referral


@transaction.atomic
def return_referral(referral: Referral, *, reason: str, due_on: date, on: date, actor: Actor) -> Referral:
    """回答の差戻し with a reason that only the department reads; what it answered stays in its boxes.

    Raises DomainError, DuePassed, ValidationError.
    """
    referral = locked_referral(referral, actor, "return_referral")
    if referral.answered_on is None:
        raise DomainError("この照会は未回答です。")
    if not (under_revision(referral.case) or searches.appeal_awaiting_redecision(referral.case)):
        _refuse_decided(referral)
    require_due(due_on, on)
    if not reason.strip():
        raise ValidationError({"reason": "差戻しの理由を入力してください。"})
    values = {"answered_on": None, "is_held": None, "due_on": due_on}
    write(referral, actor, "return_referral", values, {"return_reason": reason})
    tell_department(
        referral, mailable(f"{_named(referral.case)}の照会の回答が、差し戻されました。"), on, actor, task="referrals"
    )
    return referral


@transaction.atomic
def remove_referral(referral: Referral, *, reason: str, on: date, actor: Actor) -> Referral:
    """照会の取消し: the department no longer sees the request; what it found stays with the office.

    Where it was asked again and has not answered, only that question is revoked, and its earlier answer holds.
    Raises DomainError, ReasonRequired.
    """
    referral = locked_referral(referral, actor, "remove_referral")
    if not (referral.answered_on or referral.return_reason) and (answers := earlier_answers(referral)):
        _spare(referral, f"{_named(referral.case)}の再度の照会は取り消されました。", on, actor)
        names = ("asked_on", "due_on", "question", "answered_on", "is_held", "opinion", "answered_documents")
        values = {name: getattr(answers[-1], name) for name in names}
        return referral.store_as(actor, action="remove_referral", reason=reason, **values)
    _refuse_decided(referral)
    if referral.answered_on is None:
        _spare(referral, f"{_named(referral.case)}の照会は取り消されました。", on, actor)
    return take_back(referral, actor, "remove_referral", reason)


def spare_departments(case: DisclosureRequest, on: date, actor: Actor | None = None) -> None:
    """回答の不要の知らせ, once the request is over, to the departments that had still to answer."""
    for referral in case.referrals.standing().filter(answered_on=None).select_related("department"):
        _spare(referral, f"{_named(case)}の処理は終了しました（{case.get_status_display()}）。", on, actor)


def _spare(referral: Referral, words: str, on: date, actor: Actor | None) -> None:
    """The notice leads to the first page: the referral is out of sight, or can no longer be answered."""
    tell_department(referral, mailable(f"{words}照会への回答は不要です。"), on, actor, reverse("home"))


def locked_referral(referral: Referral, actor: Actor, action: str) -> Referral:
    """The referral as it stands, its request under lock: a department is asked about its own row, not the request."""
    case = DisclosureRequest.objects.select_for_update(of=("self",)).select_related("key").get(pk=referral.case_id)
    found = Referral.objects.standing().select_related("department").filter(pk=referral.pk).first()
    if found is None:
        raise RowTakenBack
    require(actor, action, found, case)
    found.case = case
    return found


def _refuse_decided(referral: Referral) -> None:
    if searches.decided(referral).exists():
        raise DomainError("この課の文書は決定済みです。先に決定の取消しまたは見直しをしてください。")


def _decided_documents(referral: Referral) -> list[tuple[object, ...]]:
    """What they say. 却下 and 取下げ wait for no answer, so one that was returned may have such documents."""
    documents = searches.decided(referral)
    parts = Withholding.objects.standing().filter(document__in=documents)
    return [*documents.values_list("pk", "title", "pages"), *parts.values_list("pk", "part", "ground", "reason")]


def _named(case: DisclosureRequest) -> str:
    """A notice names a request by nothing but its number."""
    return f"開示等請求（{case.number}）"
