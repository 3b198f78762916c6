"""A granted 訂正 or 利用停止 is carried out by its holder before recipients are told and the request is closed."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.cases.open_points import refusals
from disclosures.cases.services.closing import NotFinished, close_request
from disclosures.decisions.services.documents import Found
from disclosures.execution.recipients import Recipient
from disclosures.execution.services.recipients import list_recipients, record_remedy, tell_recipient
from disclosures.kinds import RequestKind
from disclosures.models import OutcomeKind
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.disclosures.factories import PERSON, RECEIVED_ON, received
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, answered, asked, correction, notified
from tests.disclosures.test_law_requests import won
from tests.dispatches.desk import browser
from tests.home.dashboards import groups
from tests.organization.factories import DepartmentFactory, person
from tests.writes import refused

pytestmark = pytest.mark.django_db

DONE = ON + timedelta(days=2)
BY = {"on": DONE, "actor": SYSTEM}


def tasks(user):
    return [row.url for group in groups(user, DONE, "remedies") for row in group.rows]


def suspension():
    return received(kind=RequestKind.SUSPENSION, values={"disclosed_on": RECEIVED_ON})


def test_the_department_corrects_the_record_before_recipients_are_told_and_the_request_is_closed():
    case = correction()
    referral = answered(*asked(case))
    clerk = person(Role.CLERK, referral.department)
    assert tasks(clerk) == []
    notified(case, kind=OutcomeKind.ACCEPTED)
    assert tasks(clerk) == [referral.get_absolute_url()]
    client, url = browser(clerk), reverse("record_remedy", args=[referral.pk])
    identify = reverse("identify_person", args=[referral.pk]), {"purpose": "記録の訂正"}
    page = client.get(referral.get_absolute_url()).text
    assert ("訂正する" in page, url in page) == (True, True)
    assert PERSON["name"] in client.post(*identify).text
    notice = list_recipients(case, recipients=[Recipient("東京都")], actor=SYSTEM).recipient_notices.get()
    with refused(ValidationError, "訂正を実施した日以後"):
        tell_recipient(notice, notified_on=DONE, needless_reason="", **BY)
    with refused(NotFinished, "所管課が訂正または利用停止を実施していません"):
        close_request(case, retention_years=1, **BY)
    assert browser(person(Role.OFFICE)).post(url, {"day": DONE}).status_code == 403
    assert client.post(url, {"day": RECEIVED_ON}).status_code == 422
    for day, left in ((DONE, 0), ("", 1), (DONE, 0)):
        assert client.post(url, {"day": day}).status_code == 303
        assert len(tasks(clerk)) == left
    assert PERSON["name"] not in client.post(*identify).text
    with refused(ValidationError, "訂正を実施した日以後"):
        tell_recipient(notice, notified_on=ON, needless_reason="", **BY)
    tell_recipient(notice, notified_on=DONE, needless_reason="", **BY)
    close_request(case, retention_years=1, **BY)
    with refused(DomainError, "決定はありません"):
        record_remedy(referral, day=None, **BY)


def test_only_the_department_whose_document_is_granted_has_the_task_until_a_ruling_grants_the_other():
    case = suspension()
    first, second = asked(case, DepartmentFactory(name="健康推進課"), DepartmentFactory(name="収納課"))
    clerks = [person(Role.CLERK, answered(one, Found("記録", 1)).department) for one in (first, second)]
    notified(case, kind=OutcomeKind.ACCEPTED, documents=list(first.documents.all()))
    declined = notified(case, kind=OutcomeKind.DECLINED, reason="理由")
    assert [len(tasks(one)) for one in clerks] == [1, 0]
    assert "決定と実施" not in browser(clerks[1]).get(second.get_absolute_url()).text
    with refused(DomainError):
        record_remedy(first, day=ON, on=ON, actor=clerks[1])
    record_remedy(first, day=ON, on=ON, actor=clerks[0])
    won(declined)
    assert [len(tasks(one)) for one in clerks] == [0, 1]


def test_without_a_referral_the_office_records_it_and_a_request_that_was_closed_without_stays_closed():
    case = again(notified(suspension(), kind=OutcomeKind.ACCEPTED).case)
    assert refusals(case) == ["訂正または利用停止の実施を登録していません"]
    stored = notified(suspension(), kind=OutcomeKind.ACCEPTED).case
    stored.status, stored.closed_on = "closed", ON
    stored.save_as(SYSTEM, action="load_demo")
    office, url = browser(person(Role.OFFICE)), reverse("record_request_remedy", args=[case.pk])
    assert url in office.get(case.get_absolute_url()).text
    assert office.post(url, {"day": ON}).status_code == 303
    assert refusals(case) == refusals(stored) == []
