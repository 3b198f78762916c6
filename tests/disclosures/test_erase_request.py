"""請求の消去: after the retention period the content is gone for good; number, days, outcomes and trail stay."""

from datetime import date
from hashlib import sha256

import pytest

from disclosures.cases.services.closing import AlreadyErased, NotFinished, reopen_request
from disclosures.cases.services.erasing import StillKept, erasable_from, erase_request
from disclosures.deadlines.services.deadlines import deadline_of
from disclosures.models import Appeal, DisclosureRequest, RequestCorrection
from disclosures.requesters.services.people import look_at_requester
from nerima_core.history.casekeys import CaseKeyErased
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from tests.disclosures.factories import RECEIVED_ON
from tests.disclosures.standing import again, closed, decided, row_of
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared

pytestmark = pytest.mark.django_db

FIRST = date(2030, 4, 1)  # closed on 2024-07-01, five years from 2025-04-01


_case, case = shared(decided)


@pytest.mark.parametrize(
    ("closed_on", "first"),
    [
        (date(2024, 7, 1), FIRST), (date(2025, 3, 31), FIRST), (date(2025, 4, 1), date(2031, 4, 1)),
        (date(2025, 1, 1), FIRST),
    ],
)  # fmt: skip
def test_the_years_count_from_the_april_after_the_closing(closed_on, first, case):
    case = closed(case, on=closed_on)
    assert erasable_from(case) == first
    over = [day for day in (first.replace(month=3, day=31), first) if DisclosureRequest.objects.kept_long_enough(day)]
    assert over == [first]


def test_not_a_day_earlier(case):
    case = closed(case)
    with pytest.raises(StillKept, match="令和12年4月1日から"):
        erase_request(case, on=date(2030, 3, 31), actor=SYSTEM)
    assert look_at_requester(case, purpose="確認", actor=SYSTEM)["name"]


def test_a_complaint_that_came_after_the_closing_is_settled_first(case):
    case = closed(case)
    row_of(case, Appeal, outcome=case.outcomes.get(), filed_on=date(2024, 8, 1))
    with pytest.raises(NotFinished, match="消去できません。裁決のない審査請求"):
        erase_request(case, on=FIRST, actor=SYSTEM)


def test_nothing_personal_can_be_read_afterwards_and_the_rest_stays(case):
    correction = row_of(case, RequestCorrection, {"text": "日付"}, asked_on=RECEIVED_ON, corrected_on=RECEIVED_ON)
    closed(case)
    rows = case.history.count()
    case = again(erase_request(case, on=FIRST, actor=person(Role.OFFICE)))
    for row, name in ((case, "subject"), (case.identity, "name"), (again(case).corrections.get(), "text")):
        with pytest.raises(CaseKeyErased):
            row.opened(name)
    assert (case.erased_on, case.outcomes.count(), case.history.count()) == (FIRST, 1, rows + 1)
    assert deadline_of(case).day == case.due_on
    tokens = [case.subject, correction.text]
    identity = [getattr(case.identity, name) for name in ("name", "address", "phone")]
    assert case.erasure.texts == len(tokens + identity)


def test_the_certificate_names_what_was_destroyed_by_its_digest(case):
    case = erase_request(closed(case), on=FIRST, actor=SYSTEM)
    identity = case.identity
    tokens = {case.subject, identity.name, identity.address, identity.phone}
    # In the order of the tables, whatever that is: the digest is that of one order of exactly these texts.
    orders = (
        [case.subject, identity.name, identity.address, identity.phone],
        [identity.name, identity.address, identity.phone, case.subject],
    )
    assert case.erasure.texts == len(tokens)
    assert case.erasure.digest in {sha256("\n".join(order).encode()).hexdigest() for order in orders}


def test_what_is_erased_is_neither_erased_again_nor_reopened(case):
    case = erase_request(closed(case), on=FIRST, actor=SYSTEM)
    with pytest.raises(AlreadyErased):
        erase_request(case, on=FIRST, actor=SYSTEM)
    with pytest.raises(AlreadyErased):
        reopen_request(case, reason="審査請求", actor=SYSTEM)


def test_only_the_office_erases_and_only_what_is_closed(case):
    with pytest.raises(NotPermitted):
        erase_request(case, on=FIRST, actor=person(Role.OFFICE))
    closed(case)
    for role in (Role.CLERK, Role.AUDITOR, Role.ADMIN):
        with pytest.raises(NotPermitted):
            erase_request(case, on=FIRST, actor=person(role, DepartmentFactory()))
