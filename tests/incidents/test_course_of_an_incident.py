"""An incident as a machine: in whatever order facts change and papers go out, no duty or secret is lost."""

from dataclasses import replace

import pytest

from incidents.models import Incident, IncidentStatus, Publication, PublicationPolicy
from incidents.models.choices import NoticeExemption
from incidents.models.statements import DUTY_PAPERS
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.courses import every_write_refused
from tests.dispatches import desk as papers
from tests.incidents.course_invariants import IncidentInvariants
from tests.incidents.course_outward import DOORS, READERS
from tests.incidents.course_rereading import REREADINGS
from tests.incidents.course_steps import CAUSES, DEPARTMENT_KNEW, NOTICED, OCCURRED, typed_items, word
from tests.incidents.factories import reported
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import person
from tests.public.factories import ward
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db

FEW = "reported accept_incident answer_duties"
MANY = "reported accept_incident edit_origin edit_incident:cause= answer_duties"
APOLOGY = f"{MANY} edit_tellings:reach=,made_by=contractor"
PROMPT_SENT = f"{APOLOGY} draft_statement:kind=leak-report-prompt,after=2 issue_statement:hasty=True"
# The cause becomes known seven days before the 確報 is due.
REPORTS_SENT = (
    f"{PROMPT_SENT} edit_incident:after=19 draft_statement:kind=leak-report-final leave_an_item_unknown issue_statement"
)


def _office_with_layouts():
    seed_layouts(SYSTEM)
    papers.choose()
    ward()
    PublicationPolicy(basis="公表基準", by_decision=True).save_as(SYSTEM, action="load_demo")
    desk = papers.office()
    days = {"occurred_on": str(OCCURRED), "noticed_on": str(NOTICED), "department_knew_on": str(DEPARTMENT_KNEW)}
    facts = CLEAR | days | {"data_items": typed_items(1), "channel": "mail_cc", "leakage": "feared"}
    facts |= {"title": word("title"), "summary": word("summary"), "has_private_note": True}
    desk.starts = {"reported": reported(figures="40名分", **facts)}
    desk.reporter = person(Role.CLERK, desk.starts["reported"].department)
    return desk


_rows, office = shared(_office_with_layouts)


class IncidentCourse(IncidentInvariants):
    ROUTES = (
        "reported cancel_incident",
        f"{FEW} edit_incident:count=40 hold_publication close_incident decide_publication:way=at_once",
        f"{FEW} decide_publication:way=batch confirm_account publish_batch",
        f"{FEW} edit_incident:count=40 decide_publication:way=withheld close_incident",
        f"{APOLOGY} call_the_commission confirm_account:copies=course draft_statement:kind=press-release",
        f"{REPORTS_SENT} confirm_account draft_statement:kind=incident-notice issue_statement:later=True"
        f" record_sending:after=1 edit_incident:cause={CAUSES[1]} close_incident cancel_dispatch",
        f"{REPORTS_SENT} exempt_notice:persons=20 edit_tellings:persons=280 edit_tellings:reach=undelivered"
        " edit_tellings:reach=told edit_tellings:reach=returned close_incident",
        f"{REPORTS_SENT} edit_measures exempt_notice:ground=not_disclosable decide_publication:way=at_once"
        " close_incident report_measure confirm_account publish_incident",
        f"{PROMPT_SENT} edit_incident:count=40 answer_duties follow_the_page follow_the_page close_incident",
        f"{PROMPT_SENT} edit_incident:count=40 answer_duties decide_publication:way=withheld revoke_sending"
        " close_incident record_sending cancel_dispatch",
        f"{PROMPT_SENT} cancel_incident follow_the_page follow_the_page",
    )
    ENDS = (
        IncidentStatus.CLOSED.value,
        IncidentStatus.CANCELLED.value,
        *(f"publication {way}" for way in Publication.values),
        *(f"closed with {kind}" for kind in DUTY_PAPERS),
        *(f"closed with exemption {ground}" for ground in NoticeExemption.values),
        "closed without papers",
        "withdrawn",
        *(f"closed with open {code}" for code in ("measures", "open_reports", "publications", "held_publications")),
    )

    def read(self, pk):
        return Incident.objects.get(pk=pk)

    def ends(self):
        case, found = self.case, {self.case.status}
        if case.publication == Publication.WITHHELD or not case.published_on.is_blank:
            found.add(f"publication {case.publication}")
        if case.status == IncidentStatus.CLOSED:
            found |= {f"closed with {one.kind}" for one in self.sent()} or {"closed without papers"}
            found.add(f"closed with exemption {case.notice_exemption}")
            found |= {f"closed with open {code}" for code, promised in self.promises().items() if promised}
        if case.status == IncidentStatus.CANCELLED and self.last_reports() and not self.unwithdrawn():
            found.add("withdrawn")
        return found

    def finish(self):
        """The page's steps alone bring it to its end, and none of them is refused."""
        if self.case.status == IncidentStatus.CANCELLED:
            assert self.take("undo_incident_cancellation")
        for _ in range(30):
            if self.case.status == IncidentStatus.CLOSED:
                return
            assert self.take("follow_the_page"), self.tally.refusals["follow_the_page"]
        pytest.fail("the steps do not end")


TYPED = f"{MANY} edit_state type_into_the_report edit_timeline edit_measures edit_tellings:reach= send_new_facts"
DRAFTED = " ".join(f"draft_statement:kind={kind}" for kind in ("incident-report", "incident-notice", "press-release"))
ANNOUNCED = f"{TYPED} confirm_account {DRAFTED} decide_publication:way=at_once issue_statement"


class AccountCourse(IncidentCourse):
    """Each text holds a word before the first account, and a fact changes while each way out is open."""

    ROUTES = (
        f"{FEW} edit_incident:count=40 confirm_account decide_publication:way=batch edit_state:leakage=no",
        f"{TYPED} confirm_account {DRAFTED} decide_publication:way=at_once approve_statement edit_state:leakage=no"
        " confirm_account issue_as_approved",
        f"{ANNOUNCED} edit_incident:count=8000 confirm_account:copies=cause {DRAFTED} correct_the_page issue_statement"
        " post_release",
    )
    ENDS = (*(f"copied words reach {reader}" for reader in READERS), *(f"{door} is refused" for door in DOORS))


class RereadingCourse(IncidentCourse):
    """Texts are written, copied and taken over, and facts change between each two papers."""

    ROUTES = (
        f"{MANY} type_into_the_report edit_timeline draft_statement:kind=leak-report-prompt add_a_sentence"
        " issue_statement:hasty=True edit_state draft_statement:kind=leak-report-prompt issue_statement:hasty=True",
        f"{MANY} type_into_the_report edit_state confirm_account:copies=state edit_state:leakage=no,recovery=all"
        " confirm_account:copies=state decide_publication:way=at_once publish_incident",
    )
    ENDS = REREADINGS
    FAVOURITES = (
        "edit_incident", "edit_state", "edit_origin", "type_into_the_report", "add_a_sentence", "draft_statement",
        "issue_statement", "confirm_account",
    )  # fmt: skip

    def __init__(self, office):
        super().__init__(office)
        self.steps |= {name: replace(self.steps[name], weight=25) for name in self.FAVOURITES}


def test_no_paper_leaves_with_a_text_that_is_older_than_its_fact_and_was_not_ticked(office):
    RereadingCourse(office).run(1, walks=1, length=20).require_ends(REREADINGS)


def test_outsiders_read_only_a_confirmed_account_and_nothing_new_while_it_needs_review(office):
    AccountCourse(office).run(1, walks=1, length=20).require_ends(AccountCourse.ENDS)


def test_no_order_of_steps_closes_an_incident_with_a_duty_uncovered(office):
    IncidentCourse(office).run(1, walks=1, length=20).require_ends(IncidentCourse.ENDS)


@pytest.mark.sweep
def test_every_kind_of_step_succeeds_and_long_walks_lose_no_duty(office):
    course = IncidentCourse(office)
    course.ROUTES += AccountCourse.ROUTES + RereadingCourse.ROUTES
    course.opens_every_home = True
    tally = course.run(2, walks=9, length=30, every_step=True)
    tally.require_ends(course.ENDS)
    tally.require_steps(course.steps)


def test_the_machine_fails_when_its_services_refuse_everything(office):
    course = IncidentCourse(office)
    with every_write_refused():
        tally = course.run(1, walks=0)
    with pytest.raises(AssertionError, match="never reached"):
        tally.require_ends(course.ENDS)
    with pytest.raises(AssertionError, match=r"never succeeded: .*'accept_incident': 'この操作はできません。'"):
        tally.require_steps(course.steps)
    assert not tally.succeeded
