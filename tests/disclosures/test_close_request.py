"""請求の終了: not while anything is left to do, each named in words."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError

from disclosures.appeals.services.course import file_inaction_appeal
from disclosures.appeals.services.reversals import remove_appeal
from disclosures.cases.services.closing import NotFinished, close_request, reopen_request
from disclosures.models import (
    Appeal,
    Document,
    Execution,
    Outcome,
    OutcomeKind,
    RecipientNotice,
    Referral,
    RequestCorrection,
    RequestStatus,
)
from nerima_core.history.errors import ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from tests.disclosures.factories import RECEIVED_ON, received
from tests.disclosures.standing import CLOSED_ON, DECIDED_ON, again, closed, decided, row_of
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared

pytestmark = pytest.mark.django_db


_case, case = shared(decided)


def refusal(case):
    """Why the request cannot be closed."""
    with pytest.raises(NotFinished) as refused:
        closed(case)
    assert again(case).status == case.status
    return str(refused.value)


def document(case):
    row_of(case, Document, {"title": "健康相談票"})


def notice(case):
    row_of(case, Outcome, kind=OutcomeKind.PARTIAL, decided_on=DECIDED_ON)


def fee(case):
    row_of(case, Execution, outcome=case.outcomes.get(), method="copy", executed_on=DECIDED_ON, sheets=3, fee=30)


def appeal(case):
    row_of(case, Appeal, outcome=case.outcomes.get(), filed_on=DECIDED_ON)


def recipient(case):
    row_of(case, RecipientNotice, name="東京都")


def referral(case):
    due = RECEIVED_ON + timedelta(days=7)
    row_of(case, Referral, department=DepartmentFactory(), asked_on=RECEIVED_ON, due_on=due)


def correction(case):
    row_of(case, RequestCorrection, {"text": "日付"}, asked_on=RECEIVED_ON)


@pytest.mark.parametrize(
    ("left", "words"),
    [
        (document, "未決定の文書"), (notice, "通知していない決定"), (fee, "未受領の費用"),
        (appeal, "裁決のない審査請求"),
        (recipient, "通知していない提供先"), (referral, "回答のない照会"), (correction, "補正が完了していません"),
    ],
)  # fmt: skip
def test_what_is_left_to_do_is_named(left, words, case):
    left(case)
    assert words in refusal(case)


def test_nothing_decided_is_named_too():
    assert "決定がありません" in refusal(received())


def test_everything_left_is_named_at_once(case):
    for left in (fee, appeal, recipient):
        left(case)
    words = refusal(case)
    assert all(part in words for part in ("費用", "審査請求", "提供先"))


def test_nobody_decides_about_the_documents_of_a_withdrawn_request():
    case = decided(kind=OutcomeKind.WITHDRAWN, notified_on=None)
    for left in (document, referral, correction):
        left(case)
    assert closed(case).status == RequestStatus.CLOSED


def test_a_closed_request_is_kept_for_some_years_and_can_be_opened_again(case):
    case = close_request(case, retention_years=5, on=CLOSED_ON, actor=person(Role.OFFICE))
    assert (case.status, case.closed_on, case.retention_years) == ("closed", CLOSED_ON, 5)
    with pytest.raises(ReasonRequired):
        reopen_request(case, reason="", actor=SYSTEM)
    case = reopen_request(case, reason="審査請求があったため", actor=SYSTEM)
    assert (case.status, case.closed_on) == (RequestStatus.DECIDED, None)


def test_what_was_withdrawn_is_withdrawn_again_when_it_is_opened():
    case = closed(decided(kind=OutcomeKind.WITHDRAWN))
    assert reopen_request(case, reason="誤り", actor=SYSTEM).status == RequestStatus.WITHDRAWN


def test_a_withdrawn_request_counts_as_decided_only_while_it_has_an_appeal():
    """The steps of an appeal are barred on a withdrawn request."""
    case = closed(decided(kind=OutcomeKind.WITHDRAWN))
    appeal = file_inaction_appeal(case, filed_on=DECIDED_ON, claim="", on=CLOSED_ON, actor=SYSTEM)
    assert again(case).status == RequestStatus.DECIDED
    remove_appeal(appeal, reason="誤り", actor=SYSTEM)
    assert reopen_request(case, reason="誤り", actor=SYSTEM).status == RequestStatus.WITHDRAWN


@pytest.mark.parametrize("years", [0, 101])
def test_a_number_of_years_that_cannot_be_is_refused(years, case):
    with pytest.raises(ValidationError, match="保存年限"):
        closed(case, years=years)


def test_only_the_office_closes_and_only_once(case):
    department = DepartmentFactory()
    for role in (Role.CLERK, Role.HEAD, Role.AUDITOR):
        with pytest.raises(NotPermitted):
            close_request(case, retention_years=5, on=date(2024, 7, 1), actor=person(role, department))
    closed(case)
    with pytest.raises(NotPermitted):
        closed(case)
