"""An incident as a machine: in whatever order facts change and papers go out, no duty gets lost.

What is owed is judged here from the facts and from the words of the issued papers, not by `incidents.duties`.
"""

import pytest

from dispatches.models import Approval
from history.writing import SYSTEM
from incidents.duties.standing import duties_of
from incidents.models import Incident, IncidentStatus, Publication, Reach, StatementKind, StatementStatus
from incidents.models.choices import NoticeExemption
from incidents.models.statements import DUTY_PAPERS
from organization.models import Role
from tests.courses import every_write_refused
from tests.dispatches import desk as papers
from tests.home.dashboards import tasks
from tests.incidents.course_steps import ITEMS, IncidentSteps, is_withdrawal, leading_step
from tests.incidents.factories import reported
from tests.incidents.test_statements import TODAY, texts
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import person
from tests.seeds import seed_layouts
from tests.tasks.ownership import of_apps, ownerless
from tests.wards import shared

pytestmark = pytest.mark.django_db

FEW = "reported accept_incident answer_duties"
MANY = "reported accept_incident edit_incident answer_duties"
PROMPT_SENT = f"{MANY} draft_statement:kind=leak-report-prompt issue_statement:hasty=True"
REPORTS_SENT = f"{PROMPT_SENT} draft_statement:kind=leak-report-final issue_statement"


def _office_with_layouts():
    seed_layouts(SYSTEM)
    papers.choose()
    desk = papers.office()
    desk.browser = papers.browser(desk.clerk)
    facts = CLEAR | {"occurred_on": "R6.5.9", "noticed_on": "R6.5.10", "data_items": ITEMS[0]}
    desk.starts = {"reported": reported(figures="40名分", **facts)}
    desk.reporter = person(Role.CLERK, desk.starts["reported"].department)
    return desk


_rows, office = shared(_office_with_layouts)


class IncidentCourse(IncidentSteps):
    ROUTES = (
        "reported cancel_incident",
        f"{FEW} decide_publication:way=at_once publish_incident",
        f"{FEW} edit_incident:count=40 hold_publication close_incident decide_publication:way=at_once",
        f"{FEW} decide_publication:way=batch publish_batch",
        f"{FEW} edit_incident:count=40 decide_publication:way=withheld close_incident",
        f"{REPORTS_SENT} draft_statement:kind=incident-notice issue_statement:later=True record_sending close_incident",
        *(f"{REPORTS_SENT} exempt_notice:ground={ground} close_incident" for ground in NoticeExemption.values),
        f"{REPORTS_SENT} exempt_notice:persons=20 edit_tellings:persons=280 edit_tellings:reach=undelivered"
        " edit_tellings:reach=told edit_tellings:reach=returned close_incident",
        f"{PROMPT_SENT} edit_incident:count=40 answer_duties follow_the_page follow_the_page close_incident",
        f"{PROMPT_SENT} edit_incident:count=40 answer_duties decide_publication:way=withheld revoke_sending"
        " close_incident record_sending cancel_dispatch",
        f"{PROMPT_SENT} edit_measures draft_statement:kind=leak-report-final leave_an_item_unknown issue_statement"
        " exempt_notice decide_publication:way=at_once close_incident report_measure publish_incident",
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
    MEMORY = {
        "count": 40,
        "items": ITEMS[:1],
        "exempted_for": (0, 0),
        "notices": {},
        "calls": {},
        "approved": {},
        "issued": {},
        "sent_while_open": set(),
    }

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

    def check(self):
        assert ownerless(of_apps("incidents", "dispatches")) == []
        self.the_groups_add_up()
        self.new_papers_tell_the_present_facts()
        self.issued_papers_stay()
        self.issued_papers_were_approved()
        self.a_closed_incident_has_a_task_for_each_promise()
        # A report that is cancelled after its sending has still left.
        sent = {(one.pk, bool(one.sent_on)) for one in (*self.sent(), *self.last_reports().values())}
        if self.case.status == IncidentStatus.CANCELLED and self.unwithdrawn():
            assert "取下げ" in leading_step(self.office.browser, self.case).title
        if self.case.status != IncidentStatus.CLOSED:
            self.memory.sent_while_open = sent
        elif uncovered := self.uncovered_duties():
            # Whether a paper has left may be corrected after the closing; the page then asks to reopen the case.
            assert self.memory.sent_while_open != sent, uncovered
            assert leading_step(self.office.browser, self.case).title == "対応の再開"

    def finish(self):
        """The page's steps alone bring it to its end, and none of them is refused."""
        if self.case.status == IncidentStatus.CANCELLED:
            assert self.take("undo_incident_cancellation")
        for _ in range(30):
            if self.case.status == IncidentStatus.CLOSED:
                return
            assert self.take("follow_the_page"), self.tally.refusals["follow_the_page"]
        pytest.fail("the steps do not end")

    def promises(self):
        """By the code of their tasks, the titles that those must have."""
        case = self.case
        finals = {one.law: one for one in self.sent() if one.kind == StatementKind.FINAL}
        is_incomplete = any("不明（理由" in text for one in finals.values() for text in texts(one).values())
        is_unpublished = case.publication in (Publication.AT_ONCE, Publication.BATCH) and case.published_on.is_blank
        undone = [one.text for one in case.measures.all() if not (one.is_removed or one.done_on)]
        if case.substitute_measure and not case.measures.filter(text=case.substitute_measure, is_removed=False):
            undone.append(case.substitute_measure)
        return {
            "measures": sorted(undone),
            "open_reports": [case.title] * is_incomplete,
            "publications": [case.title] * is_unpublished,
            "held_publications": [case.title] * bool(case.held_until),
        }

    def a_closed_incident_has_a_task_for_each_promise(self):
        if self.case.status == IncidentStatus.CLOSED:
            for code, titles in self.promises().items():
                owner = self.office.reporter if code == "measures" else self.office.clerk
                assert sorted(one.title for one in tasks(owner, code)) == titles

    def the_groups_add_up(self):
        groups = duties_of(self.case, TODAY).notice.groups
        numbers = (groups.told, groups.returned, groups.excused, groups.owed)
        assert (sum(numbers), min(numbers) >= 0) == (self.memory.count, True)
        assert groups.told <= self.most_told()

    def most_told(self):
        """No more can know the present items. A repeat adds nobody, but may bring its readers up to date."""
        notices = [self.memory.notices[one.pk] for one in self.sent() if one.kind == StatementKind.NOTICE]
        calls = self.case.tellings.in_use().exclude(reach=Reach.UNDELIVERED)
        notices += [(self.memory.calls[one.pk], one.persons, one.reach == Reach.TOLD) for one in calls]
        current = [
            (persons, again) for items, persons, again in notices if all(one in items for one in self.memory.items)
        ]
        reached = sum(persons for _, persons, again in notices if not again)
        return min(reached, sum(persons for persons, _ in current))

    def new_papers_tell_the_present_facts(self):
        for one in self.papers().filter(status=StatementStatus.ISSUED).exclude(pk__in=self.memory.issued):
            said = texts(one)
            for key in {"persons", "lost"} & said.keys():
                assert f"{self.memory.count:,}名分" in said[key]
            for key in {"data_items", "lost"} & said.keys():
                assert [item for item in ITEMS if item in said[key]] == self.memory.items

    def issued_papers_stay(self):
        now = {
            one.pk: (one.title, one.number, one.paper_day, one.file_id, one.coverage, texts(one))
            for one in self.case.statements.filter(status=StatementStatus.ISSUED)
        }
        assert {pk: now.get(pk) for pk in self.memory.issued} == self.memory.issued
        self.memory.issued = now

    def issued_papers_were_approved(self):
        for one in self.case.statements.filter(status=StatementStatus.ISSUED):
            went_first = one.kind == StatementKind.PROMPT and papers.dispatch_of(one).approval == Approval.REQUESTED
            assert went_first or self.memory.approved.get(one.pk) == texts(one)

    def uncovered_duties(self):
        case, memory, sent, found = self.case, self.memory, self.sent(), []
        is_many = memory.count > 100
        by_head = {
            "act": is_many or case.is_wrongful or case.has_special_care,
            "mynumber": case.has_my_number and (is_many or case.is_wrongful),
        }
        for law in [law for law, is_owed in by_head.items() if is_owed or (law == "mynumber" and case.has_my_number)]:
            reports = [one for one in sent if one.law == law and (one.kind == StatementKind.FINAL or not by_head[law])]
            if not any(self.is_told_in(texts(one)) for one in reports):
                found.append(f"report under {law}")
        for law, last in self.last_reports().items():
            if not self.is_told_in(texts(last)) or is_withdrawal(last):
                found.append(f"last word under {law}")
        excuses = case.notice_exemption == "difficult" or (case.notice_exemption and not by_head["mynumber"])
        excused = memory.exempted_for[0] if excuses and memory.exempted_for[1] >= len(memory.items) else 0
        if any(by_head.values()) and self.most_told() + excused < memory.count:
            found.append("notice")
        return found

    def is_told_in(self, said):
        persons = int("".join(filter(str.isdecimal, said["persons"])))
        return persons == self.memory.count and [one for one in ITEMS if one in said["data_items"]] == self.memory.items


def test_no_order_of_steps_closes_an_incident_with_a_duty_uncovered(office):
    IncidentCourse(office).run(1, walks=1, length=20).require_ends(IncidentCourse.ENDS)


@pytest.mark.sweep
def test_every_kind_of_step_succeeds_and_long_walks_lose_no_duty(office):
    course = IncidentCourse(office)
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
