"""Every step on a request: taken only while the request is in its state, and either whole or not at all."""

from contextlib import contextmanager

import pytest
from django.core.exceptions import ValidationError
from simple_history.signals import post_create_historical_record

from disclosures.appeals.services import course as appeals
from disclosures.cases.services.entries import remove_row
from disclosures.decisions.services import deciding, documents, referring
from disclosures.decisions.services.documents import Found
from disclosures.execution.recipients import Recipient
from disclosures.execution.services import recipients, third_parties
from disclosures.models import OutcomeKind, RequestStatus
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.rules import NotPermitted
from tests.disclosures.factories import received
from tests.disclosures.steps import ON, TITLE, answered, asked, decided, executed, heard, name_withheld, notified, paid
from tests.organization.factories import DepartmentFactory
from tests.wards import shared
from tests.writes import rolled_back, trail_breaks

pytestmark = [pytest.mark.django_db, pytest.mark.quick]

BY = {"on": ON, "actor": SYSTEM}
REMOVED = {"reason": "誤り", "actor": SYSTEM}
OPEN, DECIDED, CLOSED, WITHDRAWN = (
    RequestStatus.OPEN, RequestStatus.DECIDED, RequestStatus.CLOSED, RequestStatus.WITHDRAWN,
)  # fmt: skip
RUNNING, AFTERWARDS = {OPEN, DECIDED}, {OPEN, DECIDED, CLOSED}

# Each step on the rows of `a_request`, and in which states of the request it may be taken.
STEPS = {
    "refer": ({OPEN}, lambda c: asked(c.case, c.another)),
    "answer": ({OPEN}, lambda c: answered(c.waiting, Found(TITLE, 1, [c.withheld]))),
    "return": ({OPEN}, lambda c: referring.return_referral(c.done, due_on=ON, on=ON, **REMOVED)),
    "remove referral": ({OPEN}, lambda c: referring.remove_referral(c.waiting, on=ON, **REMOVED)),
    "documents": (
        {OPEN}, lambda c: documents.edit_documents(c.case, found=[Found(TITLE)], lock=c.case.lock, actor=SYSTEM)
    ),
    "decide": ({OPEN}, lambda c: decided(c.case, kind=OutcomeKind.DISMISSED, reason="補正に応じなかったため。")),
    "withdraw": ({OPEN}, lambda c: deciding.withdraw_request(c.case, withdrawn_on=ON, **BY)),
    "notify": (RUNNING, lambda c: deciding.notify_outcome(c.refused, notified_on=ON, **BY)),
    "remove outcome": ({OPEN, DECIDED, WITHDRAWN}, lambda c: deciding.remove_outcome(c.refused, **REMOVED)),
    "hear": ({OPEN}, lambda c: heard(c.case, answers=False, name="見本　三郎")),
    "opinion": (
        RUNNING,
        lambda c: third_parties.answer_third_party(c.third, answered_on=ON, opposes=True, opinion="反対", **BY),
    ),
    "tell": (RUNNING, lambda c: third_parties.tell_third_party(c.third, told_on=ON, **BY)),
    "execute": (RUNNING, lambda c: executed(c.shown, sheets=9)),
    "pay": (RUNNING, lambda c: paid(c.shown, c.execution.fee)),
    "remove execution": (RUNNING, lambda c: remove_row(c.execution, action="remove_execution", **REMOVED)),
    "appeal": (AFTERWARDS, lambda c: appeals.file_appeal(c.refused, filed_on=ON, claim="もう一つ", **BY)),
    "consult": (AFTERWARDS, lambda c: appeals.consult_appeal(c.appeal, consulted_on=ON, number="1", **BY)),
    "rule": (AFTERWARDS, lambda c: appeals.withdraw_appeal(c.appeal, ruled_on=ON, **BY)),
    "report": (AFTERWARDS, lambda c: appeals.report_appeal(c.appeal, reported_on=ON, **BY)),
    "recipients": (
        AFTERWARDS, lambda c: recipients.list_recipients(c.case, recipients=[Recipient("東京都")], actor=SYSTEM)
    ),
}  # fmt: skip
# What needs more than `a_request` has: whether it may be taken is asked, what it does is tested elsewhere.
REFUSED_ANYHOW = ("recipients", "remove outcome", "report")


class ARequest:
    """A request with a row of every kind, one department and a part of the decision still outstanding."""

    def __init__(self):
        self.case = received()
        self.third = heard(self.case, opposes=False)
        self.shown = notified(self.case, part="相談票", leaves_rest=True)
        self.refused = notified(self.case, kind=OutcomeKind.REFUSED, part="録音", reason="理由", leaves_rest=True)
        self.execution = executed(self.shown)
        self.appeal = appeals.file_appeal(self.refused, filed_on=ON, claim="", **BY)
        self.done, self.waiting = asked(
            self.case, DepartmentFactory(name="健康推進課"), DepartmentFactory(name="収納課")
        )
        self.done = answered(self.done)
        self.another, self.withheld = DepartmentFactory(name="税務課"), name_withheld()

    def put(self, status):
        """As if the request were in this state."""
        self.case.refresh_from_db()
        self.case.status, self.case.closed_on = status, ON if status == CLOSED else None
        self.case.save_as(SYSTEM, action="edit_request")


_rows, found = shared(ARequest)


def is_refused(step, found):
    """Whether the state of the request forbids it."""
    try:
        step(found)
    except NotPermitted:
        return True
    return False


@pytest.mark.parametrize("status", [DECIDED, CLOSED, WITHDRAWN])
def test_a_step_is_refused_from_every_state_but_its_own(status, found):
    found.put(status)
    others = {name: step for name, (states, step) in STEPS.items() if status not in states}
    assert [name for name, step in others.items() if not is_refused(step, found)] == []
    assert others


@contextmanager
def counted():
    """The history rows that are written."""
    written = []

    def note(sender, **kwargs):
        written.append(sender)

    post_create_historical_record.connect(note)
    try:
        yield written
    finally:
        post_create_historical_record.disconnect(note)


@pytest.mark.parametrize("name", sorted(STEPS.keys() - set(REFUSED_ANYHOW)))
def test_a_step_is_taken_in_its_state_and_leaves_nothing_when_its_last_row_cannot_be_written(found, name):
    states, step = STEPS[name]
    found.put(OPEN if OPEN in states else DECIDED)
    with counted() as written, rolled_back():
        assert step(found)
    assert written
    with trail_breaks(after=len(written)):
        step(found)


@pytest.mark.parametrize("name", REFUSED_ANYHOW)
def test_what_is_missing_is_told_where_the_state_allows_the_step(name, found):
    _states, step = STEPS[name]
    with pytest.raises((DomainError, ValidationError)) as refusal:
        step(found)
    assert not isinstance(refusal.value, NotPermitted)
