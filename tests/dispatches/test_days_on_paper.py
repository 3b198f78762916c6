"""A recorded 決裁 may be older than the typing of its paper, for every kind of paper."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from councils.meetings.services.convening import convene_meeting
from councils.models import Minutes
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Dispatch, Mode
from nerima_core.dispatches.services.approvals import mark_recorded
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.reports.models import AnnualReport
from tests.audits import test_audit_papers as audit_papers
from tests.audits.factories import planned
from tests.councils import letters as council_letters
from tests.councils.factories import TermFactory, meeting_of
from tests.councils.sittings import post_previewed
from tests.disclosures import letters
from tests.dispatches.desk import TODAY, browser, choose
from tests.incidents import test_statements as statements
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
_rows, _ = shared(audit_papers.layouts_and_an_item)
EARLIER, LONG_AGO = TODAY - timedelta(3), date(1990, 4, 1)
BOX = '<input type="checkbox" name="is_day_confirmed"'


def meeting():
    return meeting_of(TermFactory(), held_on=TODAY + timedelta(20), place="会議室")


def papers():
    """One of each kind, typed today about something older."""
    letters.ward()
    planned(DepartmentFactory(name="住宅課"))
    return [
        letters.drafted(letters.decided().case),
        statements.drafted(),
        audit_papers.drafted(),
        meeting(),
        council_letters.drafted(council_letters.asked(meeting()), "consultation"),
        Minutes(meeting=meeting_of(TermFactory(), held_on=EARLIER)),
        AnnualReport(fiscal_year=TODAY.year - 2),
    ]


def test_every_kind_takes_a_day_before_its_typing_and_none_a_day_long_past_without_a_word():
    rows = {type(row): row for row in papers()}
    for kind in kinds.every():
        dispatch, given = Dispatch(kind=kind.code), ("総務部長", TODAY, SYSTEM)
        with pytest.raises(ValidationError, match=r"対象が生じた日|日前です"):
            mark_recorded(dispatch, rows[kind.model], LONG_AGO, *given)
        mark_recorded(dispatch, rows[kind.model], EARLIER, *given)
        assert (dispatch.approved_on, dispatch.approval_typed_on) == (EARLIER, TODAY), kind.code


def test_no_answer_makes_an_approval_older_than_the_finding_of_the_leak():
    dispatch = Dispatch(kind="statement")
    with pytest.raises(ValidationError, match="対象が生じた日"):
        mark_recorded(dispatch, statements.drafted(), LONG_AGO, "総務部長", TODAY, SYSTEM, is_day_confirmed=True)


def test_the_page_of_issue_asks_about_a_day_long_past():
    choose(Mode.RECORDED)
    client, url = browser(person(Role.SECRETARIAT)), reverse("convene_meeting", args=[meeting().pk])
    typed = {"issuing": "print", "approved_on": TODAY - timedelta(31), "approver": "総務部長"}
    asked = post_previewed(client, url, typed)
    assert (BOX in client.get(url).text, asked.status_code, BOX in asked.text) == (False, 422, True)
    assert post_previewed(client, url, typed | {"is_day_confirmed": "on"}).status_code == 303
    assert "決裁を事後入力した日" in client.get(Dispatch.objects.get().get_absolute_url(), follow=True).text


def test_a_correction_asks_once_and_keeps_the_day_of_the_typing_while_the_day_stays():
    choose(Mode.RECORDED)
    secretary = person(Role.SECRETARIAT)
    convene_meeting(meeting(), actor=secretary, particulars=IssueDetails(approved_on=TODAY, approver="総務部長"))
    dispatch = Dispatch.objects.get()
    assert dispatch.approval_typed_on is None
    client, url = browser(secretary), reverse("record_approval", args=[dispatch.pk])
    typed = {"approved_on": format_date(TODAY - timedelta(31)), "approver": "総務部長"}
    assert BOX in client.post(url, typed).text
    assert client.post(url, typed | {"is_day_confirmed": "on"}).status_code == 303
    assert client.post(url, typed | {"approver": "総務課長"}).status_code == 303
    assert Dispatch.objects.get().approval_typed_on == TODAY
