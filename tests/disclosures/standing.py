"""Requests in the states that other steps lead to, each row written with its history."""

from datetime import date, timedelta

from disclosures.cases.services.closing import close_request
from disclosures.decisions.outcomes import SHOWING
from disclosures.models import DisclosureRequest, Execution, Method, Outcome, OutcomeKind, RequestStatus
from nerima_core.history.write_context import SYSTEM
from tests.disclosures.factories import RECEIVED_ON, received

DECIDED_ON = RECEIVED_ON + timedelta(days=10)
CLOSED_ON = date(2024, 7, 1)


def row_of(case, model, sealed=None, **values):
    """A row of a table about the request."""
    row = model(case=case, **values)
    row.seal(**(sealed or {}))
    row.full_clean()
    return row.save_as(SYSTEM, action="load_demo")


def in_state(case, status):
    """The request as another step has left it."""
    case.status = status
    return case.save_as(SYSTEM, action="load_demo")


def decided(case=None, kind=OutcomeKind.FULL, notified_on=DECIDED_ON, **given):
    """A request with one outcome, told on the day of the decision; what it shows was read on that day."""
    case = case or received(**given)
    outcome = row_of(case, Outcome, kind=kind, decided_on=DECIDED_ON, notified_on=notified_on)
    if kind in SHOWING and notified_on:
        row_of(case, Execution, outcome=outcome, method=Method.READING, executed_on=notified_on)
    is_withdrawn = kind == OutcomeKind.WITHDRAWN
    return in_state(case, RequestStatus.WITHDRAWN if is_withdrawn else RequestStatus.DECIDED)


def closed(case=None, years=5, on=CLOSED_ON, **given):
    """A request that nothing waits for, kept for so many years."""
    return close_request(case or decided(**given), retention_years=years, on=on, actor=SYSTEM)


def again(case):
    """The request as it stands in the database."""
    return DisclosureRequest.objects.get(pk=case.pk)
