"""Closes a request together with its last step, such as sending its last letter, if nothing else remains."""

from copy import deepcopy
from datetime import date

from django import forms
from django.db.models import Exists, OuterRef

from disclosures.cases import prefetches
from disclosures.cases.forms.closing import CloseForm
from disclosures.cases.open_points import POINTS, refusals
from disclosures.cases.services.closing import awaited_executions, close_request, unfinished
from disclosures.decisions.outcomes import ACCEPTING, SHOWING
from disclosures.execution.handover_plans import plans_of
from disclosures.execution.payment_balances import accounts_of
from disclosures.models import Appeal, DisclosureRequest, Execution, Letter, LetterKind, Outcome, Payment, RequestStatus
from nerima_core.dispatches.models import UNDELIVERED, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules

_REFUSALS = {point.code: point.refusal for point in POINTS}


def default_retention_years(case: DisclosureRequest) -> int | None:
    """Return the default retention period in years: the request's own, or else that of the last closed similar request.

    A similar request has the same kind, and has an appeal only if this one does. Returns None if there is none.
    """
    is_appealed = Exists(Appeal.objects.standing().filter(case=OuterRef("pk")))
    like = is_appealed if prefetches.active_rows(case, "appeals") else ~is_appealed
    closed = DisclosureRequest.objects.filter(like, kind=case.kind, closed_on__isnull=False)
    return (
        case.retention_years or closed.order_by("-closed_on", "-pk").values_list("retention_years", flat=True).first()
    )


def years_field(case: DisclosureRequest) -> forms.Field:
    """Return an optional retention period field. Filling it in makes the form close the request too."""
    field: forms.Field = deepcopy(CloseForm.base_fields["retention_years"])
    field.required = False
    field.initial = default_retention_years(case)
    field.help_text = "残る手続がないときは、あわせて請求を終了します。終了しないときは、空欄にします。"
    return field


def closing_fields(letter: Letter) -> dict[str, forms.Field]:
    """Return the retention period field, by name, if sending this letter is all that remains before
    closing; else {}.
    """
    if letter.kind == LetterKind.DECISION and letter.outcome and not letter.appeal_id:
        is_last = is_last_notice(letter.outcome)
    elif letter.kind == LetterKind.DECISION and letter.appeal:
        is_last = letter.appeal.new_kind not in ("", *SHOWING, *ACCEPTING) and _lacks_only(letter.case, "granted")
    else:
        is_last = letter.kind == LetterKind.RULING and _is_last_service(letter)
    if not is_last or has_open_letters(letter.case, besides=letter):
        return {}
    return {"retention_years": years_field(letter.case)}


def is_last_notice(outcome: Outcome) -> bool:
    """Return whether sending this decision's notice is the last thing to do before the request can be closed."""
    if outcome.kind in SHOWING | ACCEPTING:
        return False
    others = [other for other in prefetches.active_rows(outcome.case, "outcomes") if other != outcome]
    return all(other.notified_on for other in others) and _lacks_only(outcome.case, "notice")


def lacks_only_money(case: DisclosureRequest, on: date) -> bool:
    """Return whether everything has been handed over, and at most a payment or a refund is outstanding."""
    if case.status != RequestStatus.DECIDED or plans_of(case, awaited_executions(case), on) or unfinished(case, on):
        return False
    return refusals(case) in ([], [_REFUSALS["fee"]])


def _is_last_service(letter: Letter) -> bool:
    parties = prefetches.active_rows(letter.case, "appeal_parties")
    others = [party for party in parties if party.appeal_id == letter.appeal_id and party.pk != letter.party_id]
    return all(party.ruling_told_on for party in others) and _lacks_only(letter.case, "ruling_notice")


def _lacks_only(case: DisclosureRequest, point: str) -> bool:
    if case.status != RequestStatus.DECIDED or case.fee_owed or awaited_executions(case):
        return False
    return refusals(case) == [_REFUSALS[point]]


def has_open_letters(case: DisclosureRequest, besides: Letter | None = None) -> bool:
    others = [letter for letter in prefetches.all_rows(case, "letters") if letter != besides]
    return any(other.status == PaperStatus.DRAFT or other.stage in (Status.ISSUED, UNDELIVERED) for other in others)


def is_finished(case: DisclosureRequest, on: date) -> bool:
    if refusals(case) or unfinished(case, on) or plans_of(case, awaited_executions(case), on):
        return False
    return not any(account.refundable for account in accounts_of(case))


def close_if_finished(row: Letter | Outcome | Execution | Payment, years: int | None, on: date, actor: Actor) -> str:
    """Close the row's request if a retention period in `years` is given, nothing remains, and `actor` may close it.

    Returns a success message if it was closed, else "".
    """
    if not years:
        return ""
    case = DisclosureRequest.objects.select_related("key").get(pk=row.case_id)
    may_close = case.status != RequestStatus.OPEN and rules.may_on(actor, "close_request", case)
    if not (may_close and is_finished(case, on)):
        return ""
    close_request(case, retention_years=years, on=on, actor=actor)
    return "請求を終了しました。"
