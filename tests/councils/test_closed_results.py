"""The words of a closed item's result, entered through the pages: one request writes the proposal and its sheets."""

import pytest
from django.urls import reverse

from councils.models import Outcome, Result
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from tests.audits.sheet_history.pages import history_of
from tests.audits.sheet_history.test_closed_filings import admin_history, everything_on
from tests.councils.sittings import consulted, sitting, told
from tests.organization.factories import person
from tests.records.factories import accepted
from tests.visiting import Visitor

pytestmark = pytest.mark.django_db
WORDS = "処分を見直すこと"
REASON = "処分の件と取り違えたため"


def closed_item(result):
    if result == Result.REPORTED:
        item = told(sitting(), proposal=accepted(OUT_OF_PURPOSE))
    else:
        item = consulted(sitting(), accepted())
    return item.store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground="人事")


def pages_with(words, user, proposal):
    client = Visitor(user).client
    pages = {name: client.get(reverse(name, args=[proposal.pk])) for name in ("view_proposal", "proposal_history")}
    assert [page.status_code for page in pages.values()] == [200, 200]
    return [name for name, page in pages.items() if words in page.text]


@pytest.mark.parametrize(
    ("result", "field"),
    [
        (Result.CONDITIONAL, "conditions"),
        (Result.REPORTED, "conditions"),
        (Result.REJECTED, "phrase"),
        (Result.CONTINUED, "phrase"),
    ],
)
def test_the_words_of_a_result_and_of_its_undo_reach_the_department_but_no_other_staff_and_no_mail(result, field):
    item = closed_item(result)
    proposal = item.proposal
    clerk, other = person(Role.CLERK, proposal.department), person(Role.IT)
    secretariat = Visitor(person(Role.SECRETARIAT)).client
    typed = {"items": item.pk, "result": result, "method": "none", field: WORDS}
    assert secretariat.post(reverse("run_meeting", args=[item.meeting_id]), typed).status_code == 303
    assert pages_with(WORDS, clerk, proposal) == ["view_proposal", "proposal_history"]
    assert pages_with(WORDS, other, proposal) == []

    undo = reverse("undo_outcome", args=[Outcome.objects.get().pk])
    assert secretariat.post(undo, {"reason": REASON}).status_code == 303
    assert pages_with(REASON, clerk, proposal) == ["proposal_history"]
    assert pages_with(WORDS, other, proposal) + pages_with(REASON, other, proposal) == []
    assert Notice.objects.filter(user=clerk, text__contains=REASON).exists()
    assert not [notice for notice in Notice.objects.all() if "処分" in notice.mail_text]


def test_the_reason_for_undoing_a_result_is_in_a_sheets_history_only_for_those_who_read_its_filing():
    item = closed_item(Result.REPORTED)
    (sheet,) = item.proposal.records()
    secretariat = Visitor(person(Role.SECRETARIAT)).client
    typed = {"items": item.pk, "result": Result.REPORTED, "method": "none"}
    secretariat.post(reverse("run_meeting", args=[item.meeting_id]), typed)
    secretariat.post(reverse("undo_outcome", args=[Outcome.objects.get().pk]), {"reason": REASON})

    pages = {
        "own department": everything_on(history_of(sheet, person(Role.CLERK, item.proposal.department))),
        "other staff": everything_on(history_of(sheet, person(Role.IT))),
        "office in the admin": admin_history(sheet, person(Role.OFFICE)),
        "administrator": admin_history(sheet, person(Role.ADMIN)),
    }
    assert [reader for reader, page in pages.items() if REASON in page] == ["own department", "office in the admin"]
