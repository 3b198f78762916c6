"""The steps of an incident's state machine (tests/courses.py)."""

import re
from datetime import date, timedelta
from typing import NamedTuple
from unittest.mock import patch
from urllib.parse import parse_qs, urlsplit

import pytest
from django.db import transaction
from django.urls import resolve
from django.utils import timezone

from incidents import occurrence
from incidents.cases.figure_type import Figure
from incidents.cases.services import measures, reporting, reversals
from incidents.cases.services.items import ItemChange
from incidents.duties.services import duties, tellings
from incidents.duties.standing import duties_of
from incidents.models import (
    ActorKind,
    Audience,
    Certainty,
    DutyReply,
    IncidentStatus,
    Publication,
    Reach,
    ReleasePosting,
    StatementKind,
)
from incidents.models.choices import NoticeExemption
from incidents.models.quantities import PERSONS
from incidents.models.statements import DUTY_PAPERS, LEAK_REPORTS
from incidents.public_explanation.facts import source_of
from incidents.public_explanation.text_suggestions import suggested_texts
from incidents.publication.publishing import Period
from incidents.publication.services import postings, publishing
from incidents.spreading.addressees import Whom
from incidents.spreading.services import spreading
from incidents.statements import services as statements
from incidents.timeline import services as timeline
from incidents.timeline.chronicle_reading import Line
from nerima_core.common.wareki import PartialDate
from nerima_core.dispatches.errors import NotApproved
from nerima_core.dispatches.models import Approval, Dispatch
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from tests.courses import Course, step, usually
from tests.dispatches import desk as papers
from tests.dispatches.sending import WHY, Sending
from tests.incidents.factories import confirmed, spread, ticked
from tests.incidents.test_statements import TODAY, complete, redrafted, texts
from tests.incidents.test_statements import edited as edited_paper
from tests.incidents.test_steps import CLEAR
from tests.incidents.test_steps import step as leading_step

COUNTS = [300, 40, 8000, 48213]
ITEMS = ["氏名", "住所", "口座番号"]
CAUSES = ["確認不足", "手順の誤り"]
OCCURRED = date(2024, 5, 9)  # in a period of publication that is over
NOTICED = TODAY - timedelta(days=3)
DEPARTMENT_KNEW = TODAY - timedelta(days=1)
FLAGS = ["has_my_number", "has_my_number", "is_wrongful", "has_special_care"]
KINDS = [*DUTY_PAPERS, *DUTY_PAPERS, *StatementKind]
PERIOD = Period(date(2024, 4, 1), date(2024, 9, 30), "令和6年度上期")
REASON = {"reason": WHY, "actor": SYSTEM}
NO_YES = [False, True]
REACHES = usually(Reach.OWED, Reach.TOLD, Reach.RETURNED)

ENVELOPES = 7  # a further count, in a unit of the department's own
OWN_TEXTS = {
    "title": "メールの誤送信について",
    "summary": "メールを誤って送信しました。",
    "state": "削除を依頼しました。",
    "damage_note": "不審なメールが届いています。",
    "contact": "見本課\n電話　03-0000-0000",
    **dict.fromkeys(("measures", "course", "actor_note", "advice"), ""),
}
COPIED_PARTS = ["cause", "state", "data_items", "measures", "course", "damage_note", "actor_note"]
COLUMNS = ["summary", "title", "actor_note", "recovery_note", "secondary_damage_note", "finder", "media", "remarks"]
# A change of one of these outdates the account, as does one of the figures, the timeline or the measures.
FACTS = (
    "summary", "occurred_on", "actor", "actor_note", "data_items", "cause", "leakage", "recovery", "recovery_note",
    "secondary_damage", "secondary_damage_note",
)  # fmt: skip


def word(place, number=0):
    """Return a word that only this text of a department has. Digits would be read as a figure."""
    return "ZQ" + place.replace("_", "") + "".join("abcdefghij"[int(digit)] for digit in str(number))


def words_in(*texts):
    return set(re.findall("ZQ[a-z]+", " ".join(texts)))


def typed_items(number):
    return "、".join([word("items"), *ITEMS[:number]])


class Contact(NamedTuple):
    """A contact as it was entered. `items` are the incident's at that time."""

    day: date
    persons: int | None
    reach: str
    made_by: str
    items: str


def in_use(name):
    return lambda course: getattr(course.case, name).in_use()


def statements_of(course):
    return course.papers()


def is_draft(paper):
    return paper.status == PaperStatus.DRAFT


def is_posted(release):
    return ReleasePosting.objects.filter(statement=release, is_removed=False).exists()


def is_withdrawal(paper):
    return "取り下げます" in texts(paper)["report_type"]


def waits_for(way):
    return lambda case: case.publication == way and case.published_on.is_blank


class IncidentSteps(Sending, Course):
    """One incident. `after` lets days pass before a step. `MEMORY` is what the steps have entered."""

    COMMON = {"after": usually(0, 1, 2, 19)}
    MEMORY = {
        "today": TODAY,
        "count": 40,
        "items": ITEMS[:1],
        "cause": "",
        "exempted_for": (0, 0),
        "notices": {},
        "contacts": {},
        "copied": set(),
        "confirmed_facts": None,
        "approved": {},
        "issues": [],
        # These only grow, because an older paper keeps the former facts.
        "days": {OCCURRED, NOTICED, DEPARTMENT_KNEW},
        "counts": {40},
        "persons": set(),
        "actors": set(),
    }

    def __init__(self, office):
        super().__init__(office.starts)
        self.office = office

    def run(self, seed, **options):
        """The application's clock follows the machine's day, also back to where a walk branched off."""
        now = timezone.now
        with patch.object(timezone, "now", lambda: now() + (self.today - TODAY)):
            return super().run(seed, **options)

    def prepare(self, after):
        self.memory.today += timedelta(days=after)
        self.memory.days.add(self.today)

    @property
    def today(self):
        return self.memory.today

    @property
    def by(self):
        return {"on": self.today, "actor": SYSTEM}

    def leading_step(self):
        """The clerk signs in anew, because no session outlasts a day."""
        return leading_step(papers.browser(self.office.clerk), self.case)

    def papers(self):
        return self.case.statements.order_by("pk")

    @step()
    def accept_incident(self, case):
        reporting.accept_incident(case, actor=SYSTEM)

    @step(weight=0.5)
    def undo_incident_acceptance(self, case):
        reversals.undo_incident_acceptance(case, **REASON)

    @step(weight=5, count=COUNTS, items=[1, 2, 3], flag=FLAGS, value=[False, True, None], cause=usually(*CAUSES, ""))
    def edit_incident(self, case, count, items, flag, value, cause):
        self.enter(case, count, cause, data_items=typed_items(items), **{flag: value})
        self.memory.items = ITEMS[:items]

    @step(actor=[ActorKind.CONTRACTOR, ActorKind.WARD], occurred=[occurrence.UNKNOWN, str(OCCURRED)])
    def edit_origin(self, case, actor, occurred):
        self.edit(case, actor=actor, occurred_on=occurrence.parse(occurred))
        self.memory.actors.add(actor)

    @step(weight=2, leakage=["yes", "feared", "no"], recovery=["none", "all"], secondary_damage=["feared", "none"])
    def edit_state(self, case, **values):
        self.edit(case, **values)

    @step(column=["all", *COLUMNS])
    def type_into_the_report(self, case, column):
        self.edit(case, **self.words_for(*COLUMNS if column == "all" else [column]))

    def words_for(self, *places):
        return {place: word(place, len(self.log)) for place in places}

    def enter(self, case, count, cause, **facts):
        self.memory.count = count
        self.memory.cause = cause
        self.memory.counts.add(count)
        self.edit(case, cause=cause and cause + word("cause", CAUSES.index(cause)), **facts)

    def edit(self, case, **values):
        counts = [
            Figure(self.memory.count, PERSONS, word("label"), Certainty.EXACT, is_breakdown=False),
            Figure(ENVELOPES, word("unit"), "", Certainty.EXACT, is_breakdown=False),
        ]
        given = {"figures": counts, "departments": None, "item_change": ItemChange.ADDED}
        reporting.edit_incident(case, values=values, lock=case.lock, **given, **self.by)

    @step(weight=6, copies=usually("", *COPIED_PARTS), ticks=usually(True, False))
    def confirm_account(self, case, copies="", ticks=True):
        """The office writes its own words, and `copies` what is offered for one part."""
        items = [*self.memory.items, *["個人番号"] * bool(case.has_my_number)]
        parts = OWN_TEXTS | {"data_items": "、".join(items), "cause": self.memory.cause or "調査中"}
        if copies and (offered := suggested_texts(source_of(case), self.today)[copies]):
            parts[copies] = offered
        version = confirmed(case, self.today, count_labels={}, rereads=ticks, **parts)
        self.note_account(parts, version.ticked_parts if ticks else [])
        self.memory.copied |= words_in(*parts.values())
        self.memory.confirmed_facts = self.present_facts()

    def note_account(self, parts, ticked_parts):
        """Remember that these parts were confirmed, some of them with a tick."""
        raise NotImplementedError

    def note_reading(self, paper, keys):
        """Remember that these sections were edited or ticked."""
        raise NotImplementedError

    def present_facts(self):
        case = self.read(self.case.pk)
        rows = [row.text for name in ("events", "measures") for row in getattr(case, name).in_use()]
        counts = [str(row) for row in case.quantities.filter(is_removed=False)]
        return [*(getattr(case, name) for name in FACTS), bool(case.has_my_number), counts, rows]

    @step(weight=2, unknown=[DutyReply.NO, DutyReply.UNKNOWN])
    def answer_duties(self, case, unknown):
        """As the facts suggest; `unknown`: the reply where they suggest none."""
        replies = {one.head.code: one.suggestion.reply for one in duties_of(case, self.today).answerable}
        answers = {
            code: (unknown if reply == DutyReply.UNKNOWN else reply, f"確認{len(self.log)}")
            for code, reply in replies.items()
        }
        duties.answer_duties(case, answers=answers, lock=case.lock, **self.by)

    @step(reply=[DutyReply.NO, DutyReply.UNKNOWN])
    def settle_duties(self, case, reply):
        facts = {name: False for name in CLEAR if getattr(case, name) is None and reply == DutyReply.NO}
        replies = {question.head.code: reply for question in duties_of(case, self.today).unsettled}
        duties.settle_duties(case, facts=facts, replies=replies, lock=case.lock, **self.by)

    @step(ground=[*NoticeExemption.values, ""], persons=[None, 20])
    def exempt_notice(self, case, ground, persons):
        duties.exempt_notice(case, exemption=ground, measure="公表", persons=persons, lock=case.lock, **self.by)
        self.memory.exempted_for = (persons or self.memory.count, len(self.memory.items))
        self.memory.persons.add(persons)

    @step(weight=0.3, is_serious=NO_YES)
    def settle_severity(self, case, is_serious):
        duties.settle_severity(case, is_serious=is_serious, lock=case.lock, **REASON)

    @step(weight=2, kind=KINDS, law=["act", "mynumber"], voluntary=NO_YES)
    def draft_statement(self, case, kind, law, voluntary):
        given = {"kind": kind, "law": law if kind in LEAK_REPORTS else "", "is_voluntary": voluntary}
        statements.draft_statement(case, paper_day=self.today, actor=SYSTEM, **given)

    @step(statements_of, is_draft, weight=0.5)
    def edit_statement(self, paper):
        self.completed(paper)

    def completed(self, paper):
        """Fill in a draft's blanks. The account has given an outward paper all but its number."""
        before = texts(paper)
        paper = complete(paper) if paper.law else edited_paper(paper)
        self.note_reading(paper, [key for key, text in texts(paper).items() if text != before.get(key)])
        return paper

    @step(statements_of, lambda row: is_draft(row) and row.law)
    def add_a_sentence(self, paper):
        """Add the office's own line to the overview, which later reports and corrections take over."""
        if paper.law:  # a blind step tries any paper
            edited_paper(paper, overview=f"{texts(paper)['overview']}\n{word('typed', len(self.log))}")
            self.note_reading(paper, ["overview"])

    @step(statements_of, lambda row: is_draft(row) and row.law, weight=0.5)
    def redraft_section(self, paper):
        redrafted(paper, "data_items")

    @step(statements_of, is_draft)
    def refresh_statement(self, paper):
        statements.refresh_statement(paper, **self.by)

    @step(statements_of, is_draft, weight=0.5)
    def drop_statement(self, paper):
        statements.drop_statement(paper, **REASON)

    @step(
        statements_of,
        is_draft,
        weight=2,
        persons=[None, 20],
        checked=usually(True, False),
        hasty=NO_YES,
        later=NO_YES,
        reach=REACHES,
        ticks=usually(True, False),
    )
    @transaction.atomic  # the typing and the approval are no part of the step that may be refused
    def issue_statement(
        self, paper, persons=None, checked=False, hasty=False, later=False, reach=Reach.OWED, ticks=True
    ):
        """Perhaps without taking the new facts first, and perhaps to some persons only."""
        if checked:
            self.refresh_statement(paper)
        persons = persons if paper.kind == StatementKind.NOTICE else None
        paper = self.completed(paper)
        if ticks:
            self.note_reading(paper, ticked(paper))
        self.issue(self.approve(paper, hasty), persons=persons, reach=reach)
        if not later:
            self.record_sending(papers.dispatch_of(paper))
        if paper.kind == StatementKind.NOTICE:
            is_repeat = reach == Reach.TOLD and not papers.dispatch_of(paper).replaces
            self.memory.notices[paper.pk] = (texts(paper)["data_items"], persons or self.memory.count, is_repeat)
            self.memory.persons.add(persons)

    def issue(self, paper, **given):
        paper.refresh_from_db()
        statements.issue_statement(paper, lock=paper.lock, publishes=True, **given, **self.by)
        self.memory.issues.append(paper.pk)

    def approve(self, paper, is_hasty):
        """In haste a 速報 goes first; any other paper is edited after its approval, and tried."""
        if is_hasty and paper.kind == StatementKind.PROMPT:
            return paper
        if is_hasty:
            papers.approved(paper, self.office, self.today)
            paper = self.completed(paper)
            with pytest.raises(NotApproved):
                self.issue(paper, reach=Reach.OWED)
        papers.approved(paper, self.office, self.today)
        self.memory.approved[paper.pk] = texts(paper)
        return paper

    @step(way=[Publication.WITHHELD, *Publication])
    def decide_publication(self, case, way, held_until=None):
        given = {"publication": way, "publication_ground": "理由", "held_until": held_until}
        publishing.decide_publication(case, lock=case.lock, **given, **self.by)

    @step(statements_of, lambda row: is_draft(row) and row.kind not in DUTY_PAPERS)
    def approve_statement(self, paper):
        with transaction.atomic():
            self.approve(self.completed(paper), is_hasty=False)

    @step(statements_of, lambda row: is_draft(row) and papers.dispatch_of(row).approval == Approval.APPROVED)
    def issue_as_approved(self, paper):
        """The facts may have changed since. A letter needs its group, which `issue_statement` gives."""
        if paper.kind not in DUTY_PAPERS:
            self.issue(paper)

    @step(when=lambda case: bool(case.published_on))
    def correct_the_page(self, case):
        given = {"publication": case.publication, "publication_ground": "理由", "reason": "訂正"}
        publishing.decide_publication(case, lock=case.lock, **given, **self.by)

    @step(statements_of, lambda row: row.kind == StatementKind.PRESS_RELEASE and row.sent_on and not is_posted(row))
    def post_release(self, release):
        postings.post_release(release, **self.by)

    @step(statements_of, is_posted, weight=0.3)
    def take_down_release(self, release):
        postings.take_down_release(release, **REASON)

    @step(weight=0.5)
    def hold_publication(self, case):
        self.decide_publication(case, Publication.WITHHELD, self.today + timedelta(days=60))

    @step(when=waits_for(Publication.AT_ONCE))
    def publish_incident(self, case):
        publishing.publish_incident(case, published_on=self.today, lock=case.lock, **self.by)

    @step(when=waits_for(Publication.BATCH))
    def publish_batch(self, case):
        publishing.publish_batch(PERIOD, incidents=[case.pk], published_on=self.today, **self.by)

    @step(weight=0.5)
    def edit_timeline(self, case):
        line = Line(PartialDate.of(NOTICED), *self.words_for("time", "event").values())
        timeline.edit_timeline(case, lines=[line], actor=SYSTEM)

    @step(weight=0.5)
    def send_new_facts(self, case):
        by = {"on": self.today, "actor": self.office.reporter}
        timeline.send_new_facts(case, found_on=self.today, text=word("news", len(self.log)), **by)

    @step(when=lambda case: case.events.in_use().filter(is_unread=True).exists())
    def review_new_facts(self, case):
        timeline.review_new_facts(case, seen=timeline.last_report_key(case), actor=SYSTEM)

    @step(in_use("events"), weight=0.2)
    def remove_event(self, event):
        timeline.remove_event(event, actor=SYSTEM)

    @step(weight=0.5)
    def edit_measures(self, case):
        measures.edit_measures(case, values=self.words_for("text", "by_whom"), **self.by)

    @step(in_use("measures"), weight=0.2, reason=[WHY, ""])
    def remove_measure(self, measure, reason):
        measures.remove_measure(measure, reason=reason, actor=SYSTEM)

    @step(lambda course: course.case.measures.filter(is_removed=False, done_on=None), weight=0.3)
    def report_measure(self, measure):
        measures.report_measure(measure, done_on=self.today, **self.by)

    @step(statements_of, lambda row: is_draft(row) and row.kind == StatementKind.FINAL)
    def leave_an_item_unknown(self, paper):
        if "finder" in texts(paper):  # a blind step tries any paper
            edited_paper(paper, finder="不明（理由：確認を続けているため）")

    @step(
        weight=3, reach=[*Reach.values, ""], persons=[20, 280, 300], made_by=["", ActorKind.CONTRACTOR, ActorKind.WARD]
    )
    def edit_tellings(self, case, reach, persons, made_by):
        """Without a `reach` it is an apology, which is not the notice."""
        self.record_contact(case, reach, persons, made_by, audience=Audience.PERSONS)

    @step(weight=0.5)
    def call_the_commission(self, case):
        self.record_contact(case, "", None, "", audience=Audience.STATE, is_commission=True)

    def record_contact(self, case, reach, persons, made_by, **values):
        values |= {"told_on": PartialDate.of(self.today), "means": "phone", "persons": persons, "reach": reach}
        values |= self.words_for("name", "by_whom", "asked", "note")
        if made_by:
            values["made_by"] = made_by
        row = tellings.edit_tellings(case, values=values, **self.by)
        self.memory.contacts[row.pk] = Contact(self.today, persons, reach, made_by, "、".join(self.memory.items))
        self.memory.persons.add(persons)
        self.memory.actors.add(made_by)

    @step(in_use("tellings"), weight=0.3)
    def remove_telling(self, telling):
        tellings.remove_telling(telling, **REASON)

    @step(weight=0.2)
    def open_spread(self, case):
        spread(case, self.today, whom=Whom(names=["見本センター"]))

    @step(lambda course: course.case.spreads.order_by("pk"), lambda row: not row.closed_on)
    def close_spread(self, row):
        spreading.close_spread(row, **self.by)

    @step(weight=3)
    def close_incident(self, case):
        reporting.close_incident(case, **self.by)

    @step(weight=2)
    def reopen_incident(self, case):
        reporting.reopen_incident(case, **REASON)

    @step(weight=0.5)
    def cancel_incident(self, case):
        reporting.cancel_incident(case, **REASON)

    @step(weight=2)
    def undo_incident_cancellation(self, case):
        reversals.undo_incident_cancellation(case, **REASON)

    @step(when=lambda case: case.status != IncidentStatus.CLOSED, weight=12, hasty=NO_YES)
    def follow_the_page(self, case, hasty):
        """Take the step that the office's page leads to. A case that is not over always has one."""
        if case.status == IncidentStatus.CLOSED or (case.status == IncidentStatus.CANCELLED and not self.unwithdrawn()):
            return
        lead = self.leading_step()
        assert lead is not None
        if lead.button.post:
            response = papers.browser(self.office.clerk).post(lead.button.url, lead.button.fields)
            if response.status_code != 303:
                raise DomainError(f"{lead.button.label}: {response.status_code}")
            return
        url = urlsplit(lead.button.url)
        if event := parse_qs(url.query).get("event"):  # a wait's button opens its form on the desk
            url = urlsplit(event[0])
        route = resolve(url.path)
        row = list(route.kwargs.values())[-1]
        {
            "answer_duties": lambda: self.answer_duties(case, DutyReply.NO),
            "edit_incident": lambda: self.enter_what_is_unknown(case),
            "complete_statement": lambda: self.redraft_and_issue(self.papers().get(pk=row), hasty),
            "issue_statement": lambda: self.redraft_and_issue(self.papers().get(pk=row), hasty),
            "close_incident": lambda: reporting.close_incident(
                case, measures="研修を行う。", due_on=self.today, **self.by
            ),
            "record_sending": lambda: self.record_sending(Dispatch.objects.get(pk=row)),
            "confirm_account": lambda: self.confirm_account(case),
            "review_new_facts": lambda: self.review_new_facts(case),
            "post_release": lambda: self.post_release(self.papers().get(pk=row)),
            "decide_publication": lambda: self.settle_publication(case),
            "publish_incident": lambda: self.publish_incident(case),
        }[route.url_name]()

    def settle_publication(self, case):
        if case.published_on:
            self.correct_the_page(case)
        elif self.papers().filter(kind=StatementKind.PRESS_RELEASE, status=PaperStatus.ISSUED).exists():
            self.decide_publication(case, Publication.AT_ONCE)
        else:
            self.decide_publication(case, Publication.WITHHELD)

    def sent(self):
        return [one for one in self.papers().filter(status=PaperStatus.ISSUED) if one.sent_on]

    def last_reports(self):
        """An older draft may leave after a newer one."""
        reports = [report for report in self.papers() if report.law and report.left_on]
        reports.sort(key=lambda report: (report.left_on, self.memory.issues.index(report.pk)))
        return {report.law: report for report in reports}

    def unwithdrawn(self):
        last = self.last_reports().items()
        return [law for law, one in last if one.kind != StatementKind.FINAL or not is_withdrawal(one)]

    def enter_what_is_unknown(self, case):
        unknown = {name: False for name in CLEAR if getattr(case, name) is None}
        self.enter(case, self.memory.count, self.memory.cause or CAUSES[0], **unknown)

    @transaction.atomic
    def redraft_and_issue(self, paper, hasty):
        self.issue_statement(paper, checked=True, hasty=hasty)
