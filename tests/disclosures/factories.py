"""Requests for tests, each received as the office receives it; every row is written with its history."""

from datetime import date
from typing import Any

from disclosures.cases.services.receiving import Received, receive_request
from disclosures.kinds import RequestKind
from disclosures.models import (
    DisclosureRequest,
    Ground,
    Intake,
    ProofKind,
    Proves,
    RequesterKind,
    TermPolicy,
)
from disclosures.requesters.services.people import Proof
from nerima_core.common.regime import Regime
from nerima_core.history.write_context import SYSTEM, Actor

RECEIVED_ON = date(2024, 6, 3)  # a Monday
PERSON = {"name": "見本　花子", "address": "練馬区豊玉北九丁目99番99号", "phone": "03-0000-0000"}
SUBJECT = "令和5年度に私が受けた健康相談の記録"

_ACT_DAYS = {
    "days": 30, "article": "法第83条第1項", "extension_days": 30, "extension_article": "法第83条第2項",
    "mass_days": 60, "mass_article": "法第84条", "objection_days": 14, "objection_article": "法第86条第3項",
    "application_days": 30, "application_article": "法第87条第4項",
}  # fmt: skip


def terms(kind: RequestKind = RequestKind.DISCLOSURE, **days: Any) -> TermPolicy:
    """期限の方針 of the Act for a kind, unless there is one."""
    there = TermPolicy.objects.filter(kind=kind, valid_from=date(2023, 4, 1)).first()
    if there is not None:
        return there
    given = _ACT_DAYS | {"valid_from": date(2023, 4, 1), "basis": "個人情報の保護に関する法律"} | days
    return reference(TermPolicy, kind=kind, regime=Regime.ACT, **given)


def reference(model: Any, **values: Any) -> Any:
    """A row of reference data."""
    row = model(**values)
    row.full_clean()
    return row.save_as(SYSTEM, action="edit_reference", reason="試験のため")


def requester_kind(name: str = "本人", **values: Any) -> RequesterKind:
    """請求者の区分 of that name."""
    return RequesterKind.objects.filter(name=name).first() or reference(RequesterKind, name=name, **values)


def proof_kind(proves: Proves = Proves.IDENTITY, **values: Any) -> ProofKind:
    """A paper that proves it."""
    name = values.pop("name", "個人番号カード" if proves == Proves.IDENTITY else "委任状")
    return ProofKind.objects.filter(name=name).first() or reference(ProofKind, name=name, proves=proves, **values)


def ground(code: str = "78-1-2", **values: Any) -> Ground:
    """A head of 法第78条第1項."""
    given = {
        "regime": Regime.ACT, "article": "法第78条第1項第2号", "words": "開示請求者以外の個人に関する情報",
        "valid_from": date(2023, 4, 1),
    }  # fmt: skip
    return Ground.objects.filter(code=code).first() or reference(Ground, code=code, **given | values)


def ticket(received_on: date = RECEIVED_ON, kind: RequestKind = RequestKind.DISCLOSURE, **given: Any) -> Received:
    """受付票 of 見本 花子, who asks at the counter; `values` and `person` add to or replace what she says."""
    values = {
        "requester_kind": requester_kind(), "is_resident": True, "received_on": received_on, "intake": Intake.COUNTER,
    }  # fmt: skip
    return Received(
        kind=kind,
        values=values | given.pop("values", {}),
        subject=given.pop("subject", SUBJECT),
        person=PERSON | given.pop("person", {}),
        proofs=given.pop("proofs", [Proof(proof_kind(), received_on)]),
        **given,
    )


def received(
    received_on: date = RECEIVED_ON, actor: Actor = SYSTEM, on: date | None = None, **given: Any
) -> DisclosureRequest:
    """A request as it was received on that day."""
    terms(given.get("kind", RequestKind.DISCLOSURE))
    return receive_request(ticket(received_on, **given), on=on or received_on, actor=actor)
