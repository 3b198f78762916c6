"""A draft ends with its subject, and the desk offers the paper that was issued."""

from datetime import timedelta

import pytest
from django.urls import reverse

from councils.meetings.services.meetings import cancel_meeting
from disclosures.decisions.services.deciding import remove_outcome
from disclosures.letters.services.issuance import issue_letter
from disclosures.models import OutcomeKind
from incidents.cases.services.reporting import cancel_incident
from incidents.models import Statement, StatementKind
from nerima_core.dispatches.errors import WrongStage
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services import orphaned_drafts, upgrade
from nerima_core.dispatches.services.after_issue import cancel_dispatch, correct_dispatch
from nerima_core.dispatches.services.approvals import return_dispatch, submit_paper
from nerima_core.history.signals import rows_written
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from oversight.audits.services.planning import drop_audit
from tests.audits import test_audit_papers as audit_papers
from tests.audits.factories import AuditItemFactory, planned
from tests.councils.factories import TermFactory, meeting_of
from tests.disclosures.letters import decided, drafted, edited, ward
from tests.disclosures.pages import desk_form
from tests.disclosures.standing import again, in_state
from tests.dispatches.desk import TODAY, approved, browser, choose, dispatch_of, office, read_and_approve, submitted
from tests.home.dashboards import tasks
from tests.incidents import test_statements as statements
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import nothing_written, refused, rolled_back

pytestmark = pytest.mark.django_db
WHY = {"reason": "誤りのため", "actor": SYSTEM}


def _desk():
    ward()
    choose()
    desk = office()
    desk.letter = edited(drafted(decided(OutcomeKind.FULL).case))
    return desk


_rows, desk = shared(_desk)


def issued_unsent(letter, desk):
    approved(letter, desk, letter.paper_day)
    given = {"lock": letter.lock, "on": letter.paper_day}
    return issue_letter(letter, actor=SYSTEM, **given)


def test_after_a_cancelled_full_disclosure_the_desk_prints_the_decision_that_was_issued(desk):
    full, case, clerk = desk.letter, desk.letter.case, browser(desk.clerk)
    for reach in (
        lambda: return_dispatch(submitted(full, desk), reason="第三者の氏名", actor=desk.head),
        lambda: issued_unsent(full, desk),
    ):
        with rolled_back():
            reach()
            remove_outcome(full.outcome, **WHY)
            for document in case.documents.all():
                document.store_as(SYSTEM, action="edit_documents", is_removed=True)
            case.referrals.get().store_as(SYSTEM, action="load_demo", answered_on=TODAY, is_held=True)
            decided(OutcomeKind.PARTIAL, case)
            partial = edited(drafted(in_state(again(case), "decided")), number="6総第2号")
            approved(partial, desk, partial.paper_day)
            action, values = desk_form(clerk.get(case.get_absolute_url(), {"letter": partial.pk}))
            sending = {"issuing": "left", "means": "letter", "sent_on": partial.paper_day}
            page = clerk.get(clerk.post(action, values | sending)["Location"])
            assert ("発出し、送付を登録しました" in page.text, "PDFを印刷して送付" in page.text) == (True, False)
            for shown in (page.text, clerk.get(case.get_absolute_url()).text):
                offered = [reverse("print_letter", args=[case.pk, one.pk]) in shown for one in (partial, full)]
                assert offered == [True, False]


def test_the_draft_of_a_cancelled_decision_is_dropped_with_its_request_for_approval(desk):
    dispatch = submitted(desk.letter, desk)
    remove_outcome(desk.letter.outcome, **WHY)
    assert (dispatch_of(desk.letter).status, desk.letter.stage) == ("dropped", "dropped")
    assert tasks(desk.head, "papers_to_approve") == []
    assert "取りやめました" in Notice.objects.filter(user=desk.clerk).get().text
    with refused(WrongStage):
        read_and_approve(dispatch, on=TODAY, actor=desk.head)


def test_the_draft_of_a_correction_ends_with_the_paper_that_it_corrects(desk):
    dispatch = dispatch_of(issued_unsent(desk.letter, desk))
    correction = correct_dispatch(dispatch, on=TODAY, actor=SYSTEM)
    cancel_dispatch(dispatch, on=TODAY, **WHY)
    assert correction.stage == "dropped"


def test_the_drafts_of_a_cancelled_incident_meeting_or_audit_are_dropped(desk):
    prompt = statements.complete(statements.drafted(kind=StatementKind.PROMPT, law="act"))
    submitted(prompt, desk)
    meeting = meeting_of(TermFactory(), held_on=TODAY + timedelta(20), place="会議室")
    submit_paper("convocation", meeting, on=TODAY, actor=person(Role.SECRETARIAT, desk.department))
    AuditItemFactory()
    audits = [planned(DepartmentFactory(name=name)) for name in ("住宅課", "収納課")]
    paper = audit_papers.drafted()
    cancel_incident(prompt.incident, **WHY)
    cancel_meeting(meeting, **WHY)
    assert [drop_audit(audit, **WHY) and paper.stage for audit in audits] == ["draft", "dropped"]
    assert ({*Dispatch.objects.values_list("status", flat=True)}, prompt.stage) == ({"dropped"}, "dropped")
    assert Statement.objects.get().drop_reason == orphaned_drafts.REASON


def test_an_upgrade_drops_those_that_an_earlier_release_left(desk):
    alive = drafted(decided().case)
    submitted(desk.letter, desk)
    rows_written.disconnect(orphaned_drafts.after_write)
    try:
        remove_outcome(desk.letter.outcome, **WHY)
    finally:
        rows_written.connect(orphaned_drafts.after_write)
    assert desk.letter.stage == "requested"
    upgrade.after_migrate("default")
    assert (desk.letter.stage, alive.case.letters.get().status) == ("dropped", "draft")
    with nothing_written():
        upgrade.after_migrate("default")


def test_every_preview_of_a_draft_says_so_and_that_of_the_issued_letter_does_not(desk):
    letter, mark = desk.letter, '<p class="statement-mark">下書き</p>'
    urls = [letter.case.get_absolute_url(), letter.get_absolute_url()]
    issue, approval = reverse("issue_letter", args=[letter.case_id, letter.pk]), submitted(letter, desk)
    assert [browser(desk.clerk).get(url).text.count(mark) for url in [*urls, issue]] == [1, 1, 1]
    assert mark in browser(desk.head).get(reverse("approve_dispatch", args=[approval.pk])).text
    issued_unsent(letter, desk)
    assert [mark in browser(desk.clerk).get(url).text for url in urls] == [False, False]
