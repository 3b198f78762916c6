"""The steps of a request's state machine (tests/courses.py)."""

import re
from datetime import timedelta

from django.db import transaction

from disclosures.appeals.effective_dates import deemed_served_on, public_notice_of
from disclosures.appeals.notices import required_notices
from disclosures.appeals.pending_events import public_notice_wait
from disclosures.appeals.rules import results_allowed
from disclosures.appeals.services import course as appeals
from disclosures.appeals.services import hearing, parties, public_notices, reversals
from disclosures.appeals.services.parties import Person
from disclosures.appeals.stays import is_stayed, open_stay_application
from disclosures.cases.open_points import refusals
from disclosures.cases.services import closing, erasing
from disclosures.cases.services.entries import remove_row
from disclosures.deadlines.services import corrections, extending
from disclosures.decisions.outcomes import SHOWING
from disclosures.decisions.services import deciding, referring
from disclosures.decisions.services.documents import Found, undecided
from disclosures.execution.recipients import Recipient, corrected_on
from disclosures.execution.services import fees, payments, recipients, third_parties
from disclosures.letters.services import drafts, issuance
from disclosures.letters.services.decisions import rule_with_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.subjects import course_subjects
from disclosures.models import OutcomeKind, PartyRole, Ruling
from disclosures.models.appeals import EventKind
from disclosures.requesters.services import people, representation
from nerima_core.dispatches.approval_bundles import submitted_with
from nerima_core.dispatches.models import Approval
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services import approvals
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.courses import Course, step, usually
from tests.disclosures.factories import PERSON
from tests.disclosures.steps import all_titles, answered, asked, decided, documented, executed, name_withheld, paid
from tests.dispatches.desk import has_left, read_and_approve
from tests.dispatches.sending import WHY, Sending, dispatches

NO_YES, RARELY = [False, True], usually(False, True)
PARTS = usually("", "録音")
# "first" and "last" are of the documents that are not decided yet.
DOCUMENTS = usually("all", "first", "last")


def standing(name):
    return lambda course: getattr(course.case, name).standing()


def papers(course):
    return course.papers()


def subjects(course):
    return course_subjects(course.case) if course.case.erased_on is None else []


def is_draft(letter):
    return letter.status == PaperStatus.DRAFT


def is_running(appeal):
    return appeal.ruled_on is None


def is_decision(outcome):
    return outcome.kind not in (OutcomeKind.WITHDRAWN, OutcomeKind.DECEASED)


def may_show(outcome):
    return outcome.notified_on and (outcome.kind in SHOWING or outcome.appeals.exclude(ruled_on=None).exists())


def untold(party):
    return [] if party.appeal.is_removed else [name for name in required_notices(party) if not getattr(party, name)]


def some_documents(case, which):
    left = list(undecided(case))
    return {"all": [], "first": left[:1], "last": left[-1:]}[which]


def said(letter):
    return letter.number, letter.paper_day, str(decrypt_letter(letter))


def undated(letter):
    """What is approved: the date is set at the issue, and the days counted from it follow."""
    words = decrypt_letter(letter)
    texts = {one["key"]: one["text"] for one in words["sections"]}
    counted = {"application", "execute_on", "rebuttal", "consulted_on"} & set(texts)
    texts |= {key: re.sub(r"令和\d+年\d+月\d+日|（諮問書を送付する日）", "", texts[key]) for key in counted}
    return letter.number, [words[name] for name in drafts.HEADER_FIELDS], texts


class RequestSteps(Sending, Course):
    """One request, its two departments, and everybody who has a hand in it."""

    # `after`: the days since the last step; `dated`: the day that is typed, counted from today.
    COMMON = {
        "who": ["office"] * 15 + ["clerk", "auditor"],
        "after": [0] * 9 + [1, 1, 15],
        "dated": [0] * 15 + [-1, -30, 1],
    }

    def __init__(self, ward):
        super().__init__(ward.starts)
        self.ward = ward

    def prepare(self, who, after, dated):
        self.memory.today += timedelta(days=after)
        self.today, self.day = self.memory.today, self.memory.today + timedelta(days=dated)
        self.who, self.actor, self.due_on = who, self.ward.people[who], self.today + timedelta(days=7)
        self.by, self.why = {"on": self.today, "actor": self.actor}, {"reason": WHY, "actor": self.actor}

    def papers(self):
        return self.case.letters.all()

    @step(weight=0.3)
    def ask_request_correction(self, case):
        corrections.ask_request_correction(
            case, text="年度の記載", asked_on=self.day, due_on=None, sends_later=False, **self.by
        )

    @step(standing("corrections"), lambda row: not row.corrected_on, weight=4)
    def settle_request_correction(self, row):
        corrections.settle_request_correction(row, corrected_on=self.day, wording="", **self.by)

    @step(standing("corrections"))
    def take_back_request_correction(self, row):
        corrections.take_back_request_correction(row, **self.why)

    @step(weight=0.3)
    def extend_request(self, case):
        extending.extend_request(
            case,
            extended_on=self.day,
            extension_reason="確認のため",
            lock=case.lock,
            extension_days=30,
            sends_later=False,
            **self.by,
        )

    @step(when=lambda case: case.status == "open", weight=0.3)
    @transaction.atomic
    def extend_again(self, case):
        """After a first extension of fewer days than are allowed."""
        if case.extended_on is None:
            first = {"extended_on": case.received_on, "extension_reason": "確認のため", "extension_days": 14}
            case = extending.extend_request(case, lock=case.lock, sends_later=False, **first, **self.by)
        given = {"days": 8, "reason": "追加の文書のため", "sends_later": True, "lock": case.lock}
        extending.extend_again(case, extended_on=self.day, **given, **self.by)

    @step(weight=0.3)
    def notify_mass(self, case):
        given = {"rest_by": self.today + timedelta(days=120), "mass_reason": "大量であるため", "lock": case.lock}
        extending.notify_mass(case, mass_notified_on=self.day, sends_later=False, **given, **self.by)

    @step(when=lambda case: case.extended_on or case.mass_notified_on)
    def take_back_extension(self, case):
        extending.take_back_extension(case, **self.why)

    @step(weight=0.3, paid=usually(True, False))
    def record_request_fee(self, case, paid):
        given = {"request_fee": 300, "fee_waived": None, "waiver_reason": "", "lock": case.lock}
        fees.record_request_fee(case, fee_paid_on=self.day if paid else None, **given, **self.by)

    @step(when=lambda case: not case.erased_on, weight=1.5, address=["転居先町9-9-9", PERSON["address"]])
    def edit_requester(self, case, address):
        """A change of address, and back."""
        person = PERSON if case.erased_on else people.person_of(case)
        people.edit_requester(case, person=person | {"address": address}, lock=case.lock, actor=self.actor)

    @step(lambda course: course.ward.departments)
    def refer_request(self, department):
        asked(self.case, department, due_on=self.due_on, **self.by)

    @step(standing("referrals"), lambda row: not row.answered_on, weight=4, withheld=NO_YES, title=["票", "記録"])
    def answer_referral(self, referral, withheld, title):
        """The usual actor is the clerk of the department that was asked."""
        actor = self.ward.clerks[referral.department.name] if self.who == "office" else self.actor
        answered(referral, Found(title, 1, [name_withheld()] if withheld else []), on=self.today, actor=actor)

    @step(standing("referrals"), lambda row: row.answered_on)
    def return_referral(self, referral):
        referring.return_referral(referral, reason=WHY, due_on=self.due_on, **self.by)

    @step(standing("referrals"), weight=0.5)
    def remove_referral(self, referral):
        referring.remove_referral(referral, reason=WHY, **self.by)

    @step(count=[2, 0, 1, 3])
    def edit_documents(self, case, count):
        documented(case, *map(Found, ["票", "録音", "写真"][:count]), actor=self.actor)

    @step(weight=0.5)
    def ask_third_party(self, case):
        given = {"document": None, "name": "見本　次郎", "address": "", "due_on": self.due_on}
        third_parties.ask_third_party(case, asked_on=self.day, sends_later=False, **given, **self.by)

    @step(standing("third_parties"), lambda row: not row.answered_on, weight=4, opposes=usually(True, False))
    def answer_third_party(self, row, opposes):
        third_parties.answer_third_party(row, answered_on=self.day, opposes=opposes, opinion="", **self.by)

    @step(standing("third_parties"), lambda row: row.case.outcomes.standing().filter(kind__in=SHOWING).exists())
    def tell_third_party(self, row):
        third_parties.tell_third_party(row, told_on=self.day, **self.by)

    @step(standing("third_parties"), weight=0.5)
    def remove_third_party(self, row):
        remove_row(row, action="remove_third_party", **self.why)

    @step(weight=4, kind=list(OutcomeKind), documents=DOCUMENTS, part=PARTS, rest=RARELY)
    def decide_request(self, case, kind, documents, part, rest):
        transfer = {"transferred_to": "見本市長", "conferred_on": self.day} if kind == OutcomeKind.TRANSFERRED else {}
        given = {"decided_on": self.day, "reason": "理由", "particulars": deciding.Particulars(**transfer)}
        decided(case, kind, some_documents(case, documents), part, rest, **given, **self.by)

    @step(documents=DOCUMENTS, part=PARTS)
    def withdraw_request(self, case, documents, part):
        given = {"documents": some_documents(case, documents), "part": part}
        deciding.withdraw_request(case, withdrawn_on=self.day, **given, **self.by)

    @step(standing("outcomes"), lambda row: is_decision(row) and not row.notified_on, weight=3)
    def notify_outcome(self, outcome):
        deciding.notify_outcome(outcome, notified_on=self.day, **self.by)

    @step(standing("outcomes"))
    def remove_outcome(self, outcome):
        deciding.remove_outcome(outcome, **self.why)

    @step(when=representation.may_lose_authority)
    def report_authority_loss(self, case):
        representation.report_authority_loss(case, reported_on=self.day, **self.by)

    @step(when=lambda case: case.authority_lost_on)
    def revoke_authority_loss(self, case):
        representation.revoke_authority_loss(case, **self.why)

    @step(standing("outcomes"), may_show, weight=3, documents=["all", "first", "last"])
    def execute_disclosure(self, outcome, documents):
        rows = list(outcome.documents.standing())
        chosen = {"all": rows, "first": rows[:1], "last": rows[-1:]}[documents]
        executed(outcome, executed_on=self.day, documents=chosen, despite_appeal=True, **self.by)

    @step(standing("executions"), lambda row: not row.paid_on, weight=3)
    def pay_fee(self, execution):
        paid(execution.outcome, execution.fee, paid_on=self.day, **self.by)

    @step(standing("executions"))
    def remove_execution(self, execution):
        payments.remove_execution(execution, keeps_payment=False, **self.why)

    @step(when=corrected_on)
    def list_recipients(self, case):
        recipients.list_recipients(case, recipients=[Recipient("見本市長")], actor=self.actor)

    @step(standing("recipient_notices"), weight=2)
    def tell_recipient(self, notice):
        recipients.tell_recipient(notice, notified_on=self.day, needless_reason="", **self.by)

    @step(standing("recipient_notices"))
    def remove_recipient(self, notice):
        remove_row(notice, action="remove_recipient", **self.why)

    @step(standing("outcomes"), is_decision, third_party=NO_YES)
    def file_appeal(self, outcome, third_party):
        appellant = Person(name="不服法人" if third_party else "")
        appeals.file_appeal(outcome, filed_on=self.day, claim="", appellant=appellant, **self.by)

    @step(weight=0.3)
    def file_inaction_appeal(self, case):
        appeals.file_inaction_appeal(case, filed_on=self.day, claim="", **self.by)

    @step(standing("appeals"), is_running, weight=0.5, opposes=NO_YES)
    def join_appeal(self, appeal, opposes):
        parties.join_appeal(appeal, person=Person(name="参加法人"), joined_on=self.day, opposes=opposes, **self.by)

    @step(standing("appeal_parties"), lambda row: row.role == PartyRole.PARTICIPANT)
    def remove_participant(self, party):
        parties.remove_participant(party, **self.why)

    @step(standing("appeal_parties"), untold, weight=3)
    def notify_party(self, party):
        parties.notify_party(party, days=dict.fromkeys(untold(party), self.day), **self.by)

    @step(standing("appeals"), is_running, weight=0.5, kind=list(EventKind))
    def record_appeal_event(self, appeal, kind):
        due_on = self.due_on if kind in (EventKind.ORDER, EventKind.PERIOD, EventKind.ORAL_SET) else None
        hearing.record_appeal_event(appeal, kind=kind, happened_on=self.day, due_on=due_on, note="記載", **self.by)

    @step(standing("appeal_events"))
    def remove_appeal_event(self, event):
        hearing.remove_appeal_event(event, **self.why)

    @step(standing("appeals"), lambda row: is_running(row) and not row.consulted_on, weight=4)
    def consult_appeal(self, appeal):
        appeals.consult_appeal(appeal, consulted_on=self.day, number="1", **self.by)

    @step(standing("appeals"), lambda row: is_running(row) and row.consulted_on and not row.reported_on, weight=4)
    def report_appeal(self, appeal):
        appeals.report_appeal(appeal, reported_on=self.day, **self.by)

    @step(standing("appeals"), is_running, weight=3, ruling=[ruling for ruling in Ruling if ruling != Ruling.WITHDRAWN])
    def rule_appeal(self, appeal, ruling):
        appeals.rule_appeal(appeal, ruled_on=self.day, ruling=ruling, **self.by)

    @step(standing("appeals"), lambda row: is_running(row) and row.reported_on, ruling=["rejected", "upheld"])
    def draft_ruling(self, appeal, ruling):
        rule_with_letter(appeal, ruled_on=None, ruling=Ruling(ruling), reason="理由", **self.by)

    @step(standing("appeals"), is_running, weight=0.3)
    def withdraw_appeal(self, appeal):
        appeals.withdraw_appeal(appeal, ruled_on=self.day, **self.by)

    @step(standing("appeals"), lambda row: row.has_needless_consultation)
    def withdraw_consultation(self, appeal):
        appeals.withdraw_consultation(appeal, told_on=self.day, **self.by)

    @step(standing("appeals"), lambda row: is_running(row) and row.is_by_third_party, weight=4)
    def stay_disclosure(self, appeal):
        hearing.stay_disclosure(appeal, happened_on=self.day, **self.by)

    @step(standing("appeals"), open_stay_application, weight=4, granted=NO_YES)
    def decide_stay(self, appeal, granted):
        hearing.decide_stay(appeal, is_granted=granted, happened_on=self.day, note="理由", **self.by)

    @step(standing("appeals"), lambda row: is_running(row) and row.consulted_on, weight=0.3)
    def move_appeal_review(self, appeal):
        appeals.move_appeal_review(appeal, review_on=self.due_on, **self.by)

    @step(
        standing("appeal_parties"), lambda row: "ruling_told_on" in untold(row) and not row.letters.exists(), weight=0.5
    )
    def begin_public_notice(self, party):
        public_notices.begin_public_notice(party, happened_on=self.day, note="所在不明", **self.by)

    @step(standing("appeal_parties"), public_notice_wait)
    def complete_public_notice(self, party):
        if notice := public_notice_of(party):
            self.memory.today = max(self.memory.today, deemed_served_on(notice))
        public_notices.complete_public_notice(party, on=self.memory.today, actor=self.actor)

    @step(standing("appeals"), is_stayed)
    def lift_stay(self, appeal):
        hearing.lift_stay(appeal, happened_on=self.day, **self.by)

    @step(standing("appeals"), lambda row: row.ruled_on)
    def undo_appeal_ruling(self, appeal):
        reversals.undo_appeal_ruling(appeal, **self.why)

    @step(standing("appeals"), results_allowed, weight=3, kind=["full", "refused", "accepted"], told=[True, False])
    def redecide_appeal(self, appeal, kind, told):
        given = {"decided_on": self.day, "notified_on": self.day if told else None, "reason": "理由"}
        hearing.redecide_appeal(
            appeal, kind=OutcomeKind(kind), checked_titles=all_titles(appeal.case), **given, **self.by
        )

    @step(standing("appeals"), weight=0.5)
    def remove_appeal(self, appeal):
        reversals.remove_appeal(appeal, **self.why)

    @step(subjects, weight=1.5)
    @transaction.atomic
    def draft_letter(self, subject):
        """With its blanks filled in."""
        self.edit_letter(drafts.draft_letter(self.case, about=subject.key, paper_day=self.day, actor=self.actor))

    @step(papers, is_draft)
    def edit_letter(self, letter):
        texts = {one["key"]: one["text"].replace(TO_FILL, "見本") for one in decrypt_letter(letter)["sections"]}
        given = {"number": f"6総第{self.papers().count()}-{letter.lock}号", "head": {}, "texts": texts}
        drafts.edit_letter(letter, paper_day=letter.paper_day, lock=letter.lock, actor=self.actor, **given)

    @step(papers, is_draft, weight=0.5)
    def redraft_letter(self, letter):
        drafts.redraft_letter(letter, actor=self.actor)

    @step(papers, is_draft, weight=0.5)
    def drop_letter(self, letter):
        drafts.drop_letter(letter, actor=self.actor)

    @step(papers, lambda row: row.stage in (PaperStatus.DRAFT, Approval.RETURNED), weight=4)
    def submit_dispatch(self, letter):
        approvals.submit_paper(letter.PAPER_KIND, letter, **self.by)

    @step(dispatches, lambda row: row.stage == Approval.REQUESTED, weight=8)
    def approve_dispatch(self, dispatch):
        shown = submitted_with(dispatch, self.papers().get(pk=dispatch.row))
        read_and_approve(dispatch, on=self.today, actor=self.approver)
        for _, letter in shown:
            self.memory.approved[letter.pk] = undated(self.papers().get(pk=letter.pk))

    @step(dispatches, lambda row: row.stage in (Approval.REQUESTED, Approval.APPROVED))
    def return_dispatch(self, dispatch):
        approvals.return_dispatch(dispatch, reason=WHY, actor=self.approver)
        self.memory.approved.pop(dispatch.row, None)

    @step(dispatches, lambda row: row.stage in (Approval.REQUESTED, Approval.APPROVED), weight=0.5)
    def withdraw_dispatch(self, dispatch):
        approvals.withdraw_dispatch(dispatch, actor=self.actor)
        self.memory.approved.pop(dispatch.row, None)

    @step(papers, lambda row: row.stage == Approval.APPROVED, weight=8, later=NO_YES)
    def issue_letter(self, letter, later):
        given = {
            "harmless": "題名の一部であるため。",
            "particulars": IssueDetails() if later else has_left(letter, self.day),
        }
        issuance.issue_letter(letter, lock=letter.lock, **given, **self.by)

    @step(when=lambda case: not refusals(case), weight=3, gives_up=NO_YES)
    def close_request(self, case, gives_up):
        closing.close_request(case, retention_years=1, undelivered_reason=WHY if gives_up else "", **self.by)

    @step(weight=2)
    def reopen_request(self, case):
        closing.reopen_request(case, **self.why)

    @step(when=lambda case: not case.erased_on, weight=0.5, years=usually(2, 0))
    def erase_request(self, case, years):
        self.memory.today += timedelta(days=366 * years)
        erasing.erase_request(case, on=self.memory.today, actor=self.actor)

    @property
    def approver(self):
        return self.ward.head if self.who == "office" else self.actor
