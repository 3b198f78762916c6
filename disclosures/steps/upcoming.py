"""The current step of many open requests in one query, for the home page; tests hold it against `steps_of`."""

from datetime import date
from typing import Any

from django.db.models import Case, CharField, Exists, OuterRef, Q, QuerySet, Value, When

from disclosures.kinds import ACT_BEGINS
from disclosures.models import (
    Document,
    Intake,
    Letter,
    LetterKind,
    LetterStatus,
    Outcome,
    OutcomeKind,
    Proves,
    Referral,
    RequestCorrection,
    SeenProof,
    ThirdParty,
)


def with_next_step(rows: QuerySet, today: date) -> QuerySet:
    """`next_step`: the title of the step with the primary button, or what is waited for."""
    correction, heard = Q(corrected_on=None), Q(answered_on=None, due_on__gte=today)
    issued = Letter.objects.filter(case=OuterRef("pk"), status=LetterStatus.ISSUED)
    is_undecided = ~_has(Outcome)

    def untold(kind: LetterKind, day: str) -> Q:
        sent = Exists(issued.filter(kind=kind, paper_day=OuterRef(day)))
        return Q((f"{day}__isnull", False)) & is_undecided & ~Q(sent)

    steps = {
        "本人確認": _unproven(),
        "補正の求め": _has(RequestCorrection, correction & ~Q(letters__status=LetterStatus.ISSUED)),
        "補正": _has(RequestCorrection, correction),
        "期限の延長の通知": untold(LetterKind.EXTENSION, "extended_on"),
        "期限の特例の通知": untold(LetterKind.MASS, "mass_notified_on"),
        "所管課への照会": ~_has(Referral) & ~_has(Document) & is_undecided,
        "第三者への意見照会": _has(ThirdParty, heard & ~Q(letters__status=LetterStatus.ISSUED)),
        "第三者の意見書": _has(ThirdParty, heard),
        "決定の通知": _has(Outcome, Q(notified_on=None) & ~Q(kind=OutcomeKind.WITHDRAWN)),
        "所管課の回答待ち": _has(Referral, Q(answered_on=None)),
        "残りの部分の決定": _has(Outcome),
    }
    cases = [When(condition, then=Value(title)) for title, condition in steps.items()]
    annotated: QuerySet = rows.annotate(next_step=Case(*cases, default=Value("決定"), output_field=CharField()))
    return annotated


def _has(model: Any, *conditions: Q) -> Q:
    return Q(Exists(model.objects.standing().filter(*conditions, case=OuterRef("pk"))))


def _unproven() -> Q:
    """As disclosures.services.people.unproven."""
    identity = Q(kind__proves=Proves.IDENTITY)
    residence = Q(kind__proves=Proves.RESIDENCE) | (identity & Q(kind__fresh_days__isnull=False))
    by_post = Q(intake=Intake.POST, received_on__gte=ACT_BEGINS) & ~_has(SeenProof, residence)
    by_agent = Q(requester_kind__is_representative=True) & ~_has(SeenProof, Q(kind__proves=Proves.AUTHORITY))
    return Q(transferred_on=None) & (~_has(SeenProof, identity) | by_post | by_agent)
