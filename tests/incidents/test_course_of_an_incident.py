"""An incident as a machine: in whatever order facts change and papers go out, no duty gets lost.

What is owed is judged here from the facts and from the words of the issued papers, not by `incidents.duties`.
"""

import random
from functools import partial
from urllib.parse import urlsplit

import pytest
from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import resolve

from dispatches.errors import NotApproved
from dispatches.models import Approval
from history.errors import DomainError
from history.writing import SYSTEM
from incidents.duties.standing import duties_of
from incidents.models import DutyReply, Incident, IncidentStatus, Publication, StatementKind, StatementStatus
from incidents.models.statements import DUTY_PAPERS
from incidents.services import reporting, reversals, statements
from incidents.services.duties import answer_duties, exempt_notice
from incidents.services.publishing import decide_publication
from incidents.statements.checks import behind_the_facts
from tests.dispatches import desk as papers
from tests.incidents.factories import edited, reported
from tests.incidents.test_statements import TODAY, complete, drafted, issued, texts
from tests.incidents.test_steps import CLEAR, step
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import kept_writes

pytestmark = pytest.mark.django_db

COUNTS = [40, 300, 8000, 48213]
ITEMS = ["氏名", "住所", "口座番号"]
BY = {"on": TODAY, "actor": SYSTEM}
REASON = {"reason": "誤りのため", "actor": SYSTEM}


def _office_with_layouts():
    seed_layouts(SYSTEM)
    papers.choose()
    desk = papers.office()
    desk.browser = papers.browser(desk.clerk)
    return desk


_rows, office = shared(_office_with_layouts)


class Course:
    """One incident, and a seed that chooses what happens to it."""

    def __init__(self, seed, office):
        self.random, self.office, self.log = random.Random(seed), office.browser, []
        self.desk, self.haste, self.approved = office, random.Random(seed), {}
        self.count, self.items = self.random.choice(COUNTS[:2]), ITEMS[:1]
        facts = CLEAR | {"occurred_on": "R6.5.9", "noticed_on": "R6.5.10", "data_items": ITEMS[0]}
        self.pk = reported(figures=f"{self.count}名分", **facts).pk
        self.notices, self.exempted_for, self.frozen = [], (0, 0), {}

    @property
    def case(self):
        return Incident.objects.get(pk=self.pk)

    def wander(self):
        """Mostly what the page leads to; between, anything."""
        others = [self.judge, self.draft, self.issue, self.tamper, self.exempt, self.move]
        self.attempt(self.random.choice([*[self.follow] * 7, *[self.learn] * 3, *others]))

    def attempt(self, move):
        """A refusal writes nothing; anything but a refusal is a fault."""
        self.log.append(move.__name__)
        refusal = None
        with kept_writes() as kept:
            try:
                move()
            except (DomainError, ValidationError) as error:
                refusal = error
                self.log[-1] += f" refused: {error}"
        assert not (refusal and kept), self.log
        self.issued_papers_stay()
        self.issued_papers_were_approved()
        if self.case.status == IncidentStatus.CLOSED:
            self.every_duty_is_covered()
        return refusal

    def learn(self):
        count, items = self.random.choice(COUNTS), ITEMS[: self.random.randint(1, 3)]
        flag = self.random.choice(["has_my_number", "has_my_number", "is_wrongful", "has_special_care"])
        facts = {"data_items": "、".join(items), flag: self.random.choice([True, False, None])}
        edited(self.case, f"{count}名分", **facts)
        self.count, self.items = count, items

    def judge(self, open_reply=DutyReply.UNKNOWN):
        """As the facts suggest."""
        case, questions = self.case, duties_of(self.case, TODAY).answerable
        replies = {one.head.code: one.suggestion.reply for one in questions}
        answers = {
            code: (open_reply if reply == DutyReply.UNKNOWN else reply, f"確認{len(self.log)}")
            for code, reply in replies.items()
        }
        answer_duties(case, answers=answers, lock=case.lock, **BY)

    def draft(self):
        kind = self.random.choice(DUTY_PAPERS)
        drafted(self.case, kind, "" if kind == StatementKind.NOTICE else self.random.choice(["act", "mynumber"]), TODAY)

    def issue(self):
        """Perhaps behind the facts, and perhaps to some persons only."""
        if paper := self.paper(StatementStatus.DRAFT):
            self.send(paper, self.random.choice([None, 20]), facts_checked=self.random.random() < 0.7)

    def send(self, paper, persons=None, **given):
        persons = persons if paper.kind == StatementKind.NOTICE else None
        with transaction.atomic():  # the typing is no part of the step that may be refused
            issued(self.approve(complete(paper)), TODAY, persons=persons, **given)
        if paper.kind == StatementKind.NOTICE:
            self.notices.append((texts(paper)["data_items"], persons or self.count))

    def approve(self, paper):
        """In haste a 速報 goes first; any other paper is edited after its approval, and tried."""
        is_hasty = self.haste.random() < 0.5
        if is_hasty and paper.kind == StatementKind.PROMPT:
            return paper
        if is_hasty:
            papers.approved(paper, self.desk)
            paper = complete(paper)
            with pytest.raises(NotApproved):
                issued(paper, TODAY, facts_checked=True)
        papers.approved(paper, self.desk)
        self.approved[paper.pk] = texts(paper)
        return paper

    def tamper(self):
        if paper := self.paper(StatementStatus.ISSUED):
            redraft = partial(statements.redraft_section, key="data_items", actor=SYSTEM)
            self.random.choice([complete, issued, redraft, partial(statements.drop_statement, **REASON)])(paper)

    def exempt(self):
        case, ground = self.case, self.random.choice(["", "difficult", "not_disclosable"])
        exempt_notice(case, exemption=ground, measure="公表", lock=case.lock, **BY)
        self.exempted_for = (self.count, len(self.items))

    def move(self):
        undos = [reporting.reopen_incident, reversals.undo_incident_acceptance, reversals.undo_incident_cancellation]
        moves = [partial(one, **REASON) for one in (*undos, reporting.cancel_incident)]
        self.random.choice([*moves, *[partial(reporting.close_incident, **BY)] * 3])(self.case)

    def paper(self, status):
        rows = list(self.case.statements.filter(status=status))
        return self.random.choice(rows) if rows else None

    def follow(self):
        """Take the step that the office's page leads to. An open case always has one."""
        case = self.case
        if case.status == IncidentStatus.CANCELLED:
            return reversals.undo_incident_cancellation(case, **REASON)
        if case.status == IncidentStatus.CLOSED:
            return reporting.reopen_incident(case, **REASON)
        lead = step(self.office, case)
        assert lead is not None, self.log
        route = resolve(urlsplit(lead.button.url).path)
        self.log[-1] += f" {lead.title} {route.url_name}"
        if lead.button.post:
            return self.office.post(lead.button.url, lead.button.fields)
        return getattr(self, f"on_{route.url_name}")(case, *list(route.kwargs.values())[1:])

    def on_answer_duties(self, case):
        self.judge(DutyReply.NO)

    def on_edit_incident(self, case):
        unknown = {name: False for name in CLEAR if getattr(case, name) is None}
        edited(case, f"{self.count}名分", cause="確認不足", **unknown)

    def on_complete_statement(self, case, row):
        paper = case.statements.get(pk=row)
        with transaction.atomic():
            for section in behind_the_facts(paper):
                statements.redraft_section(paper, key=section.key, actor=SYSTEM)
            self.send(paper)

    def on_decide_publication(self, case):
        given = {"publication_ground": "理由", "public_summary": "", "names_checked": True, "reason": ""}
        decide_publication(case, publication=Publication.WITHHELD, lock=case.lock, **given, **BY)

    def finish(self):
        """The steps alone bring it to its end, and none of them is refused."""
        for _ in range(30):
            if self.case.status == IncidentStatus.CLOSED:
                return
            assert self.attempt(self.follow) is None, self.log
        pytest.fail(f"the steps do not end: {self.log}")

    def issued_papers_stay(self):
        now = {
            one.pk: (one.title, one.number, one.paper_day, one.file_id, one.coverage, texts(one))
            for one in self.case.statements.filter(status=StatementStatus.ISSUED)
        }
        assert {pk: now.get(pk) for pk in self.frozen} == self.frozen, self.log
        self.frozen = now

    def issued_papers_were_approved(self):
        for one in self.case.statements.filter(status=StatementStatus.ISSUED):
            went_first = one.kind == StatementKind.PROMPT and papers.dispatch_of(one).approval == Approval.REQUESTED
            assert went_first or self.approved.get(one.pk) == texts(one), self.log

    def every_duty_is_covered(self):
        case, is_many = self.case, self.count > 100
        by_head = {
            "act": is_many or case.is_wrongful or case.has_special_care,
            "mynumber": case.has_my_number and (is_many or case.is_wrongful),
        }
        papers = case.statements.filter(status=StatementStatus.ISSUED)
        for law in [law for law, is_owed in by_head.items() if is_owed or (law == "mynumber" and case.has_my_number)]:
            reports = papers.filter(law=law, kind=StatementKind.FINAL) if by_head[law] else papers.filter(law=law)
            assert any(self.is_told_in(texts(one)) for one in reports), (law, self.log)
        excuses = case.notice_exemption == "difficult" or (case.notice_exemption and not by_head["mynumber"])
        is_excused = excuses and self.exempted_for[0] >= self.count and self.exempted_for[1] >= len(self.items)
        if any(by_head.values()) and not is_excused:
            told = sum(persons for items, persons in self.notices if all(one in items for one in self.items))
            assert told >= self.count, self.log

    def is_told_in(self, said):
        persons = int("".join(filter(str.isdecimal, said["persons"])))
        return persons >= self.count and all(one in said["data_items"] for one in self.items)


@pytest.mark.parametrize("seed", [3, *(pytest.param(seed, marks=pytest.mark.sweep) for seed in (1, 2, 4))])
def test_no_order_of_steps_closes_an_incident_with_a_duty_uncovered(office, seed):
    course = Course(seed, office)
    for _ in range(40):
        course.wander()
    course.finish()
