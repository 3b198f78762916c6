"""見本の請求: many finished requests at once, each with its key, its person and its trail, in a few statements.

One by one through the services they would take a minute; what those check is what the maker of a `Sample` keeps to.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID, uuid5

from disclosures.cases.services.receiving import Received, receive_request
from disclosures.deadlines.terms import Facts, decision_deadline
from disclosures.kinds import RequestKind
from disclosures.models import (
    Appeal,
    DisclosureRequest,
    Intake,
    Outcome,
    OutcomeKind,
    ProofKind,
    Proves,
    Requester,
    RequesterIdentity,
    RequesterKind,
    RequestStatus,
    SeenProof,
    TermPolicy,
)
from disclosures.requesters.services.people import Proof
from nerima_core.common import fiscal_year
from nerima_core.history import bulk
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.periods import in_force
from nerima_core.history.write_context import SYSTEM

ACTION = "load_demo"
KEPT_YEARS = 30  # a sample: no source names the 保存年限 of requests
_TOKENS = UUID("1f0c8a53-7a57-4a0e-8d0e-5b1f6f0c2b11")


class Sample(NamedTuple):
    """見本の請求の一件: when it came, who asked, and how it ended."""

    kind: str  # RequestKind
    requester: Requester
    is_resident: bool
    received_on: date
    outcome: str  # OutcomeKind
    decided_on: date
    texts: Mapping[str, str]  # subject, name, address


def write_people(count: int, note: str) -> list[Requester]:
    """`count` persons more."""
    return _written([Requester(source_note=note) for _ in range(count)])


def write_samples(samples: Sequence[Sample], note: str, first_serial: int = 1) -> list[Outcome]:
    """The requests, finished, numbered from `first_serial` in their order; answers their outcomes."""
    kind = RequesterKind.objects.filter(is_representative=False).earliest("position")
    proof = ProofKind.objects.filter(proves=Proves.IDENTITY).earliest("position")
    policies = list(TermPolicy.objects.all())
    cases = [
        _case(sample, serial, kind, _last_day(sample, policies), note)
        for serial, sample in enumerate(samples, start=first_serial)
    ]
    _written(cases)
    pairs = list(zip(cases, samples, strict=True))
    _written([_identity(case, sample) for case, sample in pairs])
    _written([SeenProof(case=case, kind=proof, seen_on=case.received_on) for case in cases])
    return _written([Outcome(case=case, kind=one.outcome, decided_on=one.decided_on) for case, one in pairs])


def write_appeals(outcomes: Sequence[Outcome], on: date) -> None:
    """審査請求 about these outcomes, filed on a day."""
    _written([Appeal(case=one.case, outcome=one, filed_on=on) for one in outcomes])


def _last_day(sample: Sample, policies: Sequence[TermPolicy]) -> date | None:
    on = sample.received_on
    policy = next(policy for policy in policies if policy.kind == sample.kind and in_force(policy, on))
    return decision_deadline(policy, Facts(on)).day


def _case(sample: Sample, serial: int, kind: RequesterKind, due_on: date | None, note: str) -> DisclosureRequest:
    year, is_withdrawn = fiscal_year.of(sample.received_on), sample.outcome == OutcomeKind.WITHDRAWN
    case = DisclosureRequest(
        fiscal_year=year,
        serial=serial,
        kind=sample.kind,
        requester=sample.requester,
        requester_kind=kind,
        is_resident=sample.is_resident,
        received_on=sample.received_on,
        intake=Intake.COUNTER,
        status=RequestStatus.WITHDRAWN if is_withdrawn else RequestStatus.CLOSED,
        closed_on=None if is_withdrawn else sample.decided_on,
        retention_years=None if is_withdrawn else KEPT_YEARS,
        due_on=due_on,
        key=CaseKey.objects.create(),
        token=uuid5(_TOKENS, f"{year}/{serial}"),
        source_note=note,
    )
    case.seal(subject=sample.texts["subject"])
    return case


def _identity(case: DisclosureRequest, sample: Sample) -> RequesterIdentity:
    identity = RequesterIdentity(case=case)
    identity.seal(name=sample.texts["name"], address=sample.texts["address"])
    return identity


def _written(rows: list[Any]) -> list[Any]:
    """Each row cleaned but for what the database itself holds: its keys, what is unique, its constraints."""
    if rows:
        relations = {field.name for field in rows[0]._meta.concrete_fields if field.remote_field}
        for row in rows:
            row.clean_fields(exclude=relations)
        bulk.create_all_as(rows, SYSTEM, action=ACTION)
    return rows


def receive_sample(texts: Mapping[str, str], day: date, note: str = "") -> DisclosureRequest:
    """Receive one request through the service, from a resident at the counter. `texts` are as in a `Sample`."""
    requester_kind = RequesterKind.objects.get(name="本人")
    received = Received(
        kind=RequestKind.DISCLOSURE,
        values={"requester_kind": requester_kind, "is_resident": True, "received_on": day, "intake": Intake.COUNTER},
        subject=texts["subject"],
        person={"name": texts["name"], "address": texts["address"]},
        proofs=[Proof(ProofKind.objects.get(name="個人番号カード"), day)],
        source_note=note,
    )
    return receive_request(received, on=day, actor=SYSTEM)
