"""請求者: name, address and what proved them, written encrypted; whoever reads them is written down."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, timedelta
from typing import NamedTuple

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from disclosures.cases import prefetches
from disclosures.cases.services.entries import enter
from disclosures.cases.services.rows import locked, require
from disclosures.models import (
    CaseNote,
    DisclosureRequest,
    Intake,
    Look,
    NoteKind,
    ProofKind,
    Proves,
    RequesterIdentity,
    SeenProof,
)
from disclosures.models.reference import Authority, authority_of
from disclosures.requesters import birth_dates
from disclosures.requesters.services import names
from nerima_core.common.regime import Regime
from nerima_core.common.request_cache import request_cached
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import User

PERSON = ("name", "kana", "postcode", "address", "phone", "principal_name", "principal_address", "birth_date")
_VISIT = timedelta(minutes=30)
_AUTHORITY_PAPERS = {
    Authority.MANDATE: "委任による代理権（委任状など）",
    Authority.STATUTORY: "法定代理人の資格（戸籍謄本など）",
}


class Proof(NamedTuple):
    """確認した書類: its kind, when it was seen, and when it was made where that matters."""

    kind: ProofKind
    seen_on: date
    made_on: date | None = None


class NotProven(DomainError):
    """確認書類の不足: nobody asks at the counter for somebody without showing who they are and that they may."""

    def __init__(self, missing: Sequence[str]) -> None:
        super().__init__(f"{'と、'.join(missing)}を確認した書類を選択してください。")


@transaction.atomic
def look_at_requester(case: DisclosureRequest, *, purpose: str, actor: Actor) -> dict[str, str]:
    """請求者の閲覧: PERSON in clear, for whoever works on the request; the look is written down with its purpose.

    Raises CaseKeyErased.
    """
    return _read(locked(case, actor, "look_at_requester"), purpose, actor, "look_at_requester")


@transaction.atomic
def unlock_requester(case: DisclosureRequest, *, reason: str, actor: Actor) -> dict[str, str]:
    """請求者の開示（監査）: the same for who does not work on it, with a typed reason. Raises ReasonRequired."""
    return _read(locked(case, actor, "unlock_requester"), reason, actor, "unlock_requester", reason)


def note_reading(case: DisclosureRequest, *, actor: User, at: datetime) -> None:
    """請求の内容の閲覧: that `actor` has what is asked for before them; once a day for each request."""
    day_began = timezone.localtime(at).replace(hour=0, minute=0, second=0, microsecond=0)
    if not Look.objects.at_contents().filter(case=case, user=actor, looked_at__gte=day_began).exists():
        look = Look(case=case, user=actor, looked_at=at)
        look.full_clean(exclude=["purpose"])
        look.save_as(actor, action="read_request_subject")


@transaction.atomic
def edit_requester(
    case: DisclosureRequest,
    *,
    person: Mapping[str, str],
    lock: int,
    actor: Actor,
    same_as: DisclosureRequest | None = None,
) -> DisclosureRequest:
    """請求者の氏名・住所の編集: PERSON in clear, by name; `same_as`: another request of the same person.

    Raises StaleEdit, ValidationError, CaseKeyErased.
    """
    case = locked(case, actor, "edit_requester")
    case.check_lock(lock)
    former_address = person_of(case)["address"]
    write_person(case, person, actor, "edit_requester")
    if person.get("address", former_address).strip() != former_address and case.letters.issued().exists():
        values = {"kind": NoteKind.OTHER, "happened_on": timezone.localdate()}
        enter(CaseNote(case=case), actor, "edit_requester", values, {"text": "請求者の住所を変更しました。"})
    if same_as is not None:
        case.requester = same_as.requester
    return case.save_as(actor, action="edit_requester")


def move_requester(case: DisclosureRequest, postcode: str, address: str, actor: Actor, action: str) -> None:
    """A new address, for a service that has locked the request. Raises ValidationError, CaseKeyErased."""
    person = person_of(case)
    if address.strip() != person["address"] or postcode not in ("", person["postcode"]):
        del person["birth_date"]
        write_person(case, person | {"postcode": postcode, "address": address}, actor, action)
        case.check_lock(case.lock)  # an editor that is open with the old address gets a conflict
        case.save_as(actor, action=action)


def read_data_subject(case: DisclosureRequest, *, purpose: str, actor: Actor, action: str) -> dict[str, str]:
    """Name, reading, address and birth date of the person whose data is asked for; never of a representative.

    A logged look. The caller has locked the request and checked `action`.
    """
    person = _read(case, purpose, actor, action)
    if case.requester_kind.is_representative:
        person |= {"name": person["principal_name"], "kana": "", "address": person["principal_address"]}
    return {name: person[name] for name in ("name", "kana", "address", "birth_date")}


def note_look(case: DisclosureRequest, *, purpose: str, actor: Actor) -> None:
    """Log a look at a paper that names the person, for a `purpose` that nobody typed. Raises NotPermitted."""
    require(actor, "look_at_requester", case, case)
    _note_look(case, purpose, actor, "look_at_requester")


def note_visit(case: DisclosureRequest, *, purpose: str, actor: Actor) -> None:
    """As `note_look`, but once for a page that is previewed and loaded again within a visit. Raises NotPermitted."""
    require(actor, "look_at_requester", case, case)
    recent = case.looks.at_names().filter(user=actor.pk, looked_at__gte=timezone.now() - _VISIT)
    if all(one.purpose != purpose for one in recent):
        _note_look(case, purpose, actor, "look_at_requester")


def _note_look(case: DisclosureRequest, purpose: str, actor: Actor, action: str, reason: str = "") -> None:
    look = Look(case=case, user_id=actor.pk, looked_at=timezone.now(), purpose=purpose)
    look.full_clean(exclude=["user", "case"])  # the system has no user; the case is at hand
    names.refuse_in_purpose(case, names.REASON if reason else "purpose", purpose)
    look.save_as(actor, action=action, reason=reason)


def _read(case: DisclosureRequest, purpose: str, actor: Actor, action: str, reason: str = "") -> dict[str, str]:
    _note_look(case, purpose, actor, action, reason)
    return person_of(case)


@request_cached
def person_of(case: DisclosureRequest) -> dict[str, str]:
    """PERSON in clear, for a comparison. No look is logged: whoever shows any of it logs one. Raises CaseKeyErased."""
    identity = RequesterIdentity.objects.get(case=case)
    identity.case = case
    return {name: identity.opened(name) for name in PERSON}


def unproven(case: DisclosureRequest) -> list[str]:
    """足りない確認: what no paper has shown yet, 「本人であること」, 「代理権」, or by post the address.

    What the body that transferred a case has checked counts as checked (法第85条第2項, 第96条第2項).
    """
    if case.transferred_on is not None:
        return []
    kinds = [row.kind for row in prefetches.active_rows(case, "proofs")]
    papers = {(kind.proves, kind.fresh_days) for kind in kinds}
    seen = {proves for proves, _ in papers}
    # A proof of identity that must be recent is the set of 令第22条第2項: a copy with a 住民票の写し.
    if any(proves == Proves.IDENTITY and fresh_days is not None for proves, fresh_days in papers):
        seen.add(Proves.RESIDENCE)
    needed = [Proves.IDENTITY]
    if case.intake == Intake.POST and case.regime == Regime.ACT:
        needed.append(Proves.RESIDENCE)
    if case.requester_kind.is_representative:
        needed.append(Proves.AUTHORITY)
    return [str(one.label) for one in needed if one not in seen] + _other_authority(case, kinds)


def _other_authority(case: DisclosureRequest, kinds: Sequence[ProofKind]) -> list[str]:
    """What is missing where every paper shows another authority than the representative claims."""
    claimed = authority_of(case.requester_kind)
    shown = {authority_of(kind) for kind in kinds if kind.proves == Proves.AUTHORITY}
    if not case.requester_kind.is_representative or not shown or shown & {claimed, Authority.EITHER}:
        return []
    return [_AUTHORITY_PAPERS[claimed]] if claimed in _AUTHORITY_PAPERS else []


def write_person(case: DisclosureRequest, person: Mapping[str, str], actor: Actor, action: str) -> None:
    """Encrypt PERSON, given in clear by name; a birth date that is left out stays. Raises ValidationError."""
    identity = RequesterIdentity.objects.filter(case=case).first() or RequesterIdentity(case=case)
    identity.case = case
    before = {name: getattr(identity, name) for name in PERSON}
    identity.seal(**{name: person.get(name, "") for name in PERSON if name != "birth_date"})
    if "birth_date" in person:
        identity.seal(birth_date=birth_dates.normalized(person["birth_date"], case.received_on))
    if case.requester_kind.is_representative and not identity.principal_name:
        raise ValidationError({"principal_name": "代理人の請求には、本人の氏名が必要です。"})
    if identity.pk and before == {name: getattr(identity, name) for name in PERSON}:
        return
    identity.store_as(actor, action=action)


def write_proofs(case: DisclosureRequest, proofs: Sequence[Proof], on: date, actor: Actor, action: str) -> None:
    """Exactly these papers; what stands already is not written again."""
    before = {(row.kind_id, row.seen_on, row.made_on): row for row in case.proofs.standing()}
    given = {(one.kind.pk, one.seen_on, one.made_on): one for one in proofs}
    for key, row in before.items():
        if key not in given:
            row.is_removed = True
            row.save_as(actor, action=action)
    for key, one in given.items():
        if key not in before:
            _check_proof(case, one, on)
            row = SeenProof(case=case, kind=one.kind, seen_on=one.seen_on, made_on=one.made_on)
            row.store_as(actor, action=action)


def _check_proof(case: DisclosureRequest, proof: Proof, on: date) -> None:
    """Raise ValidationError for a paper seen in the future, or made too long before the request (令第22条)."""
    if proof.seen_on > on:
        raise ValidationError({"proofs": f"「{proof.kind}」を確認した日が、本日より後です。"})
    if proof.made_on is not None and proof.made_on > proof.seen_on:
        raise ValidationError({"proofs": f"「{proof.kind}」の作成日が、確認した日より後です。"})
    if proof.kind.fresh_days is None:
        return
    if proof.made_on is None:
        raise ValidationError({"proofs": f"「{proof.kind}」の作成日を入力してください。"})
    if (case.received_on - proof.made_on).days > proof.kind.fresh_days:
        limit = f"請求の前{proof.kind.fresh_days}日以内に作成されたもの"
        raise ValidationError({"proofs": f"「{proof.kind}」は、{limit}に限ります。"})
