"""決定の期限: counted anew with every fact that moves it."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from disclosures.cases import prefetches
from disclosures.deadlines.notice_dates import date_if_sent, open_part_by
from disclosures.deadlines.terms import Correction, Deadline, Facts, MassNotice, decision_deadline
from disclosures.decisions.outcomes import is_decided_in_full
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, TermPolicy
from nerima_core.history import side_effects
from nerima_core.history.periods import in_force
from nerima_core.history.write_context import SYSTEM, Actor, current_write


def policy_of(case: DisclosureRequest) -> TermPolicy:
    """期限の方針 of the day on which the request was received. Raises DomainError."""
    return prefetches.cached_read(
        case, "policy", lambda: TermPolicy.objects.of(RequestKind(case.kind), case.received_on)
    )


def prefetch_policies(cases: Sequence[DisclosureRequest]) -> None:
    """Read `policy_of` for many prefetched requests with one query."""
    policies = TermPolicy.objects.all()
    for case in cases:
        for policy in policies:
            if case.read_once is not None and policy.kind == case.kind and in_force(policy, case.received_on):
                case.read_once.setdefault("policy", policy)


def deadline_of(case: DisclosureRequest, policy: TermPolicy | None = None, *, as_planned: bool = False) -> Deadline:
    """By when the request is decided, and why that day; under `policy`, or that of its day.

    `as_planned`: with an extension or a notice of 84条 that has not left. Raises DomainError, WrongTerm.
    """
    day_of = getattr if as_planned else date_if_sent
    mass_on = day_of(case, "mass_notified_on")
    mass = MassNotice(mass_on, case.rest_by) if mass_on and case.rest_by else None
    extensions = _earlier(case) + ([(day, case.extension_days)] if (day := day_of(case, "extended_on")) else [])
    return decision_deadline(policy or policy_of(case), _facts(case, _corrections(case), extensions, mass))


def unextended_deadline_of(case: DisclosureRequest) -> Deadline:
    """The deadline as it stood before the latest extension, without a 補正 that was asked for after it."""
    if (extended_on := date_if_sent(case, "extended_on")) is None:
        return deadline_of(case)
    corrections = [one for one in _corrections(case) if one.asked_on < extended_on]
    return decision_deadline(policy_of(case), _facts(case, corrections, _earlier(case)))


def _earlier(case: DisclosureRequest) -> list[tuple[date, int]]:
    return [(date.fromisoformat(one["on"]), one["days"]) for one in case.earlier_extensions]


def _facts(
    case: DisclosureRequest,
    corrections: Sequence[Correction],
    extensions: Sequence[tuple[date, int]],
    mass: MassNotice | None = None,
) -> Facts:
    first_on, days = extensions[0] if extensions else (None, None)
    return Facts(case.received_on, corrections, first_on, mass, days, extensions[1:])


def _corrections(case: DisclosureRequest) -> list[Correction]:
    rows = prefetches.active_rows(case, "corrections") if case.pk else []
    return [Correction(day, row.corrected_on) for row in rows if (day := date_if_sent(row, "asked_on"))]


def received_under(policy: TermPolicy) -> Iterator[DisclosureRequest]:
    """The requests of its kind and days, without those erased."""
    rows = DisclosureRequest.objects.filter(kind=policy.kind, erased_on=None)
    rows = rows.filter(received_on__gte=policy.valid_from) if policy.valid_from else rows
    rows = rows.filter(received_on__lt=policy.valid_to) if policy.valid_to else rows
    yield from rows.order_by("pk").iterator(500)


def recount_all(sender: Any, rows: Sequence[TermPolicy], **kwargs: Any) -> None:
    """`history.signals.rows_written`: a policy that was put right moves the ends of its requests, in the same write."""
    write = current_write()
    for policy in rows:
        for case in received_under(policy):
            before = case.due_on
            save_recounted(case, write.actor if write else SYSTEM, "edit_reference", f"{policy}の変更")
            if case.due_on != before:
                side_effects.report(f"開示等請求（{case.number}）の期限")


def recount_rolling(sender: Any, **kwargs: Any) -> None:
    """The same for a closed day of the municipality, under the policies whose last day moves off such days."""
    recount_all(sender, list(TermPolicy.objects.filter(rolls=True)))


def recount(case: DisclosureRequest) -> None:
    """Put the next end into the row, which the caller saves. Raises DomainError, WrongTerm.

    Under 84条 that is the day for the part, until a decision has left, and then the day for the rest.
    """
    if case.is_notice_unsent:
        deadline_of(case, as_planned=True)  # its letter must stay possible
    deadline = deadline_of(case)
    case.due_on = open_part_by(case, deadline) or deadline.day
    if case.pk and is_decided_in_full(case):
        case.due_on = None


def save_recounted(case: DisclosureRequest, actor: Actor, action: str, reason: str = "") -> None:
    """Count anew after a change of a row of the request, and save the request where its deadline moved.

    Raises as `recount`.
    """
    before = case.due_on
    recount(case)
    if case.due_on != before:
        case.store_as(actor, action=action, reason=reason)
