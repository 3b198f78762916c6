"""A report that is entered among the contacts settles nothing, but leads the office to enter it as having left."""

from datetime import timedelta

import pytest
from django.urls import reverse

from incidents.duties.standing import duties_of
from incidents.models import Incident, Statement, StatementKind
from nerima_core.common.breach_rules import Law
from nerima_core.dispatches.models import Approval, Mode
from nerima_core.dispatches.services.approvals import record_approval
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.dispatches import desk as approval
from tests.incidents.factories import sent
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_case_page import TODAY, _people, leak, press
from tests.incidents.test_follow_up_notices import FACTS, FINAL, change, submit
from tests.incidents.test_statements import complete, drafted, issued, texts
from tests.incidents.test_steps import listed, step
from tests.wards import shared

pytestmark = pytest.mark.django_db

PROMPT = StatementKind.PROMPT
EARLIER = TODAY - timedelta(days=2)
_rows, people = shared(_people)


def contact(client, incident, kind, day=EARLIER):
    return submit(client, "edit_tellings", incident, audience="state", commission=kind, told_on=str(day), means="form")


def enter(office, url, **typed):
    """Follow the way for a report that has left to its end."""
    begun = office.post(url, boxes(office, url) | typed)
    assert begun.status_code == 303, begun.context["form"].errors
    report = complete(Statement.objects.latest("pk"))
    issue = reverse("issue_statement", args=[report.incident_id, report.pk])
    done = office.post(issue, boxes(office, issue))
    assert done.status_code == 303, done.context["form"].errors
    return Statement.objects.get(pk=report.pk)


def running():
    return [(deadline.law, deadline.label) for deadline in duties_of(Incident.objects.get(), TODAY).running]


def lines(incident):
    return [(row.report_kind, row.told_on.start) for row in incident.tellings.in_use()]


def test_the_office_is_led_from_its_contact_and_the_final_report_is_then_not_the_first(people):
    office = people[0]
    incident = leak(**FACTS)
    url = contact(office, incident, "prompt")["Location"]
    assert running() == [("act", "速報"), ("act", "確報")]
    assert office.post(url, boxes(office, url)).status_code == 303
    press(office, incident, "送付済みとして登録")
    assert (Statement.objects.get().sent_on, running()) == (EARLIER, [("act", "確報")])
    assert lines(incident) == [("prompt", EARLIER)]
    assert "兼ねる" not in "".join(texts(drafted(incident, FINAL, law="act", day=TODAY)).values())


@pytest.mark.parametrize("mode", [Mode.IN_APPLICATION, Mode.RECORDED])
def test_a_departments_final_report_counts_once_the_office_enters_it_and_a_change_then_owes_another(people, mode):
    approval.choose(mode)
    office = people[0]
    incident = leak(**FACTS)
    sent(incident, PROMPT, EARLIER, "act")
    clerk = signed_in(Role.CLERK, incident.department)
    assert contact(clerk, incident, "final")["Location"] == reverse("edit_tellings", args=[incident.pk])
    assert running() == [("act", "確報")]
    owed = listed(office, incident)["個人情報保護委員会への確報"]
    assert "報告の記録があります" in owed.note
    (link,) = [link for link in owed.links if "既に" in link.label]
    assert clerk.post(link.url, boxes(office, link.url)).status_code == 403

    report = enter(office, link.url, sent_on=str(EARLIER), means="form")
    assert (report.kind, report.sent_on, running(), lines(incident)) == (FINAL, EARLIER, [], [("final", EARLIER)])
    dispatch = approval.dispatch_of(report)
    assert dispatch.approval == (Approval.OWED if mode == Mode.RECORDED else Approval.REQUESTED)
    if mode == Mode.RECORDED:
        record_approval(dispatch, approved_on=TODAY, approver="課長", on=TODAY, actor=SYSTEM)
    change(incident, "160名分")
    assert listed(office, incident)[f"個人情報保護委員会への続報（{Law.ACT.label}）"].button.label == "続報を作成"
    url = contact(office, incident, "final", TODAY)["Location"]
    enter(office, url)
    assert duties_of(Incident.objects.get(), TODAY).follow_ups == []
    assert lines(incident) == [("final", EARLIER), ("final", TODAY)]


def test_under_two_laws_the_office_says_which_and_may_correct_the_day(people):
    office = people[0]
    incident = leak(has_my_number=True, **FACTS)
    url = contact(office, incident, "prompt")["Location"]
    assert office.post(url, boxes(office, url)).status_code == 422
    day = EARLIER + timedelta(days=1)
    report = enter(office, url, law="mynumber", sent_on=str(day))
    assert (report.law, lines(incident)) == ("mynumber", [("prompt", day)])
    assert step(office, incident).button.label == "速報を作成"


def test_a_report_that_was_written_here_takes_over_only_the_contact_of_its_own_day(people):
    office = people[0]
    incident = leak(**FACTS)
    contact(office, incident, "prompt")
    contact(office, incident, "prompt", TODAY)
    issued(complete(drafted(incident, PROMPT, law="act", day=TODAY)), TODAY, records_telling=True)
    assert lines(incident) == [("prompt", EARLIER), ("prompt", TODAY)]


def test_a_call_for_advice_leads_nowhere(people):
    incident = leak(**FACTS)
    assert contact(people[0], incident, "other")["Location"] == reverse("edit_tellings", args=[incident.pk])
    assert step(people[0], incident).button.label == "速報を作成"
