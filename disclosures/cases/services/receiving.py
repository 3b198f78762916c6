"""請求の受付: a request gets its number, its key and its deadline; what is personal in it is encrypted at once."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.db.models import Max
from django.urls import reverse
from django.utils import timezone

from disclosures.cases.services.entries import drop_draft
from disclosures.cases.services.erasing import discard_contents
from disclosures.cases.services.rows import first_step, locked
from disclosures.cases.special_rules import EXCHANGE_RECORD_NOTE
from disclosures.deadlines.services.deadlines import policy_of, recount
from disclosures.deadlines.terms import require_soon_after_disclosure
from disclosures.decisions.outcomes import OUTCOMES
from disclosures.kinds import RequestKind, kinds_on
from disclosures.models import DisclosureRequest, Intake, OutcomeKind, Requester, RequesterKind
from disclosures.requesters.services.names import clear_columns, refuse_names
from disclosures.requesters.services.people import NotProven, Proof, unproven, write_person, write_proofs
from disclosures.strike_outs import REQUEST
from nerima_core.common import fiscal_year, regime
from nerima_core.common.wareki import format_date
from nerima_core.history.casekeys import CaseKey, CaseKeyErased
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.organization import rules
from nerima_core.organization.strike_outs import strike_out
from registry.records.surveys.services.campaigns import tell_department

TRIES = 5  # for a number that somebody else takes at the same moment

# What one may still put right while the request runs.
EDITABLE = (
    "requester_kind", "is_resident", "received_on", "intake", "disclosed_on", "disclosure", "wished_method",
    "wished_on", "is_exchange_record", "transferred_from", "transferred_on",
)  # fmt: skip


@dataclass(frozen=True)
class Received:
    """受付票: what is written down when a request comes in.

    `values`: EDITABLE by name; `person`: PERSON by name, in clear; `same_as`: an earlier request of the same person.
    """

    kind: RequestKind
    values: Mapping[str, Any]
    subject: str
    person: Mapping[str, str]
    proofs: Sequence[Proof] = field(default_factory=tuple)
    same_as: DisclosureRequest | None = None
    source_note: str = ""
    information: str = ""  # of a 訂正 or 利用停止: which disclosed data it is about


@transaction.atomic
def receive_request(received: Received, *, on: date, actor: Actor, is_late_checked: bool = False) -> DisclosureRequest:
    """請求の受付 with the next number of its year.

    `on`: today; `is_late_checked`: somebody knows that too many days have passed since the disclosure. Raises
    ValidationError, DomainError, TooLongAfterDisclosure, NotProven.
    """
    rules.require_action(actor, "receive_request")
    key = CaseKey.objects.create()
    requester = received.same_as.requester if received.same_as else Requester().save_as(actor, action="receive_request")
    case = DisclosureRequest(
        kind=received.kind, requester=requester, key=key, token=uuid4(), source_note=received.source_note,
        **received.values,
    )  # fmt: skip
    _check_facts(case, on, is_late_checked=is_late_checked)
    case.seal(subject=received.subject, information=received.information)
    recount(case)
    _save_numbered(case, actor)
    write_person(case, received.person, actor, "receive_request")
    # The request was saved before there was a name to look for.
    refuse_names(case, **{name: getattr(case, name) for name in clear_columns(DisclosureRequest)})
    write_proofs(case, received.proofs, on, actor, "receive_request")
    if case.intake == Intake.COUNTER and (missing := unproven(case)):
        raise NotProven(missing)
    return case


@transaction.atomic
def edit_request(
    case: DisclosureRequest,
    *,
    values: Mapping[str, Any],
    subject: str,
    proofs: Sequence[Proof] | None,
    lock: int,
    on: date,
    actor: Actor,
    kind: str,
    information: str,
    is_late_checked: bool = False,
) -> DisclosureRequest:
    """受付票の編集; `proofs` None: as they are. Raises as `receive_request`, and StaleEdit, WrongTerm."""
    case = locked(case, actor, "edit_request")
    case.check_lock(lock)
    _move(case, values.get("received_on", case.received_on))
    for name in EDITABLE:
        if name in values:
            setattr(case, name, values[name])
    if kind != case.kind:
        _require_untouched(case, "kind", "請求の種類を変更できません")
        drop_draft(case, actor, "edit_request")
        case.kind = kind
        if kind == RequestKind.DISCLOSURE:
            case.disclosed_on, case.disclosure, information = None, None, ""
        for referral in case.referrals.standing():
            words = f"開示等請求（{case.number}）は、{case.get_kind_display()}に訂正されました。"
            tell_department(referral, mailable(words), on, actor)
    _check_facts(case, on, is_late_checked=is_late_checked)
    case.seal(subject=subject, information=information)
    recount(case)
    case.full_clean()
    if case.requester_kind.is_representative and not case.identity.principal_name:
        raise ValidationError({"requester_kind": "先に「請求者を表示」で本人の氏名を入力してください。"})
    case.save_as(actor, action="edit_request")
    if proofs is not None:
        write_proofs(case, proofs, on, actor, "edit_request")
    return case


@transaction.atomic
def correct_request_day(
    case: DisclosureRequest, *, received_on: date, reason: str, on: date, actor: Actor
) -> DisclosureRequest:
    """請求のあった日の訂正, also after the decision. Raises ReasonRequired, CaseKeyErased, as `edit_request`."""
    case = locked(case, actor, "correct_request_day")
    if case.erased_on is not None:
        raise CaseKeyErased
    _move(case, received_on)
    _check_facts(case, on, is_late_checked=True)
    recount(case)
    case.lock += 1
    return case.store_as(actor, action="correct_request_day", reason=reason)


@transaction.atomic
def strike_out_request(case: DisclosureRequest, *, reason: str, on: date, actor: Actor) -> None:
    """受付の取消し. The trail keeps its rows, so the key is destroyed. Raises ValidationError, as `strike_out`."""
    case = locked(case, actor, REQUEST.action)
    refuse_names(case, reason=reason)
    for referral in case.referrals.standing():
        words = f"開示等請求（{case.number}）の受付は取り消されました。対応は不要です。"
        tell_department(referral, mailable(words), on, actor, reverse("home"))
    discard_contents(case, action="discard_file", actor=actor)
    strike_out(case, kind=REQUEST, reason=reason, actor=actor)
    case.key.erase(timezone.now())


def _move(case: DisclosureRequest, day: date) -> None:
    """Unsaved. In another fiscal year it gets the next number of that year. Raises ValidationError."""
    if regime.on(day).regime != case.regime:
        _require_untouched(case, "received_on", "制度の異なる日には変更できません")
    case.received_on = day
    if case.fiscal_year != fiscal_year.of(day):
        _give_number(case)


def _require_untouched(case: DisclosureRequest, field: str, refusal: str) -> None:
    """Raise ValidationError once something was entered that depends on the kind of request or on its regime."""
    names = ("outcomes", "documents", "third_parties", "corrections", "appeals")
    rows = [case.letters.issued(), *(getattr(case, name).standing() for name in names)]
    found = [str(one.model._meta.verbose_name) for one in rows if one.exists()]
    found += ["期限の延長"] * bool(case.extended_on or case.mass_notified_on) + ["手数料"] * bool(case.request_fee)
    if found:
        way_out = "その登録も誤りのときは、先に取り消します。受付を取り消すと内容は消去され、元に戻せません。"
        raise ValidationError({field: f"{'、'.join(found)}の登録があるため、{refusal}。{way_out}"})


def _give_number(case: DisclosureRequest) -> None:
    """Counted from the trail, so that the number of a request that was struck out or moved is never given again."""
    case.fiscal_year = fiscal_year.of(case.received_on)
    given = DisclosureRequest.history.filter(fiscal_year=case.fiscal_year)
    case.serial = (given.aggregate(last=Max("serial"))["last"] or 0) + 1


def _check_facts(case: DisclosureRequest, on: date, *, is_late_checked: bool) -> None:
    """Raise ValidationError, at its field, for what cannot be on the day of the request; TooLongAfterDisclosure."""
    wrong = {}
    if case.received_on > on:
        wrong["received_on"] = f"請求のあった日は、本日（{format_date(on)}）までの日にしてください。"
    elif case.kind not in kinds_on(case.received_on):
        wrong["kind"] = f"{format_date(case.received_on)}には、「{case.get_kind_display()}」の制度がありません。"
    if not RequesterKind.objects.as_of(case.received_on).filter(pk=case.requester_kind_id).exists():
        wrong["requester_kind"] = "請求のあった日には、この区分で請求できません。"
    if case.disclosed_on is not None and case.disclosed_on > case.received_on:
        wrong["disclosed_on"] = "開示を受けた日が、請求のあった日より後です。"
    if case.pk and (done := first_step(case)) is not None and done < case.received_on:
        wrong["received_on"] = (
            f"{format_date(done)}に、この請求について決定または照会をしています。その日以前の日にしてください。"
        )
    wrong |= _wrong_wishes(case) | _wrong_transfer(case, on)
    if wrong:
        raise ValidationError(wrong)
    policy = policy_of(case)
    if policy.after_disclosure_days is not None and case.disclosed_on is None:
        raise ValidationError({"disclosed_on": f"開示を受けた日が必要です（{policy.after_disclosure_article}）。"})
    _check_disclosure(case)
    if case.disclosed_on is not None and not is_late_checked:
        require_soon_after_disclosure(policy, case.disclosed_on, case.received_on)


def _wrong_wishes(case: DisclosureRequest) -> dict[str, str]:
    if case.kind != RequestKind.DISCLOSURE:
        given = [name for name in ("wished_method", "wished_on") if getattr(case, name)]
        return dict.fromkeys(given, "開示の実施の希望は、開示請求の場合のみ入力します。")
    if case.wished_on is not None and case.wished_on < case.received_on:
        return {"wished_on": "希望する日が、請求のあった日より前です。"}
    return {}


def _wrong_transfer(case: DisclosureRequest, on: date) -> dict[str, str]:
    """What cannot be of a case that another body transferred here (法第85条, 第96条)."""
    if not case.transferred_from and case.transferred_on is None:
        return {}
    if OutcomeKind.TRANSFERRED not in OUTCOMES[case.regime].get(case.kind, {}):
        return {"transferred_from": "移送の対象は、法による開示請求と訂正請求に限られます（法第85条、第96条）。"}
    if case.is_exchange_record:
        return {"transferred_from": EXCHANGE_RECORD_NOTE}
    if not case.transferred_from:
        return {"transferred_from": "移送元の行政機関の長等を入力してください。"}
    if case.transferred_on is None or not case.received_on <= case.transferred_on <= on:
        return {"transferred_on": "移送を受けた日は、請求のあった日（移送元が受け付けた日）から本日までの日です。"}
    return {}


def _check_disclosure(case: DisclosureRequest) -> None:
    """Raise ValidationError where the earlier request, if it is one of this ward, was not carried out on that day."""
    if case.disclosure is None:
        return
    delivered = case.disclosure.executions.standing().filter(returned_on=None)
    days = delivered.order_by("executed_on").values_list("executed_on", flat=True)
    if not days:
        raise ValidationError({"disclosure": f"{case.disclosure.number}には、開示の実施の記録がありません。"})
    if case.disclosed_on not in days:
        shown = "、".join(map(format_date, days))
        raise ValidationError({"disclosed_on": f"{case.disclosure.number}の開示を実施した日は、{shown}です。"})


def _save_numbered(case: DisclosureRequest, actor: Actor) -> None:
    """Save the request under the next number of its year."""
    for attempt in range(TRIES):
        _give_number(case)
        case.full_clean(validate_constraints=attempt == 0)
        with suppress(IntegrityError), transaction.atomic():
            case.save_as(actor, action="receive_request")
            return
    raise DomainError("別の画面で同時に受付が行われています。もう一度「受付」を押してください。")
