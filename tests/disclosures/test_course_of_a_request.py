"""請求の歩み as a machine: whatever anybody tries in whatever order, state, results and documents stay in step."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.db import transaction
from hypothesis import HealthCheck, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, rule, run_state_machine_as_test

from disclosures.appeals.services.hearing import redecide_appeal
from disclosures.appeals.services.parties import Person
from disclosures.appeals.services.reversals import undo_appeal_ruling
from disclosures.holders import Holders
from disclosures.letters.subjects import course_subjects
from disclosures.models import DisclosureRequest, LetterKind, LetterStatus, OutcomeKind, RequestStatus, Ruling
from disclosures.services import appeals
from disclosures.services.deciding import notify_outcome, remove_outcome, withdraw_request
from disclosures.services.documents import Found
from disclosures.services.letters import draft_letter, issue_letter, redraft_letter, words_of
from disclosures.services.referring import remove_referral, return_referral
from dispatches.services import afterwards, approvals
from dispatches.services.issues import Particulars
from history.errors import DomainError
from history.writing import SYSTEM
from organization.models import Role
from tests.disclosures import letters
from tests.disclosures.factories import received
from tests.disclosures.steps import ON, answered, asked, decided, documented, executed, heard, name_withheld
from tests.dispatches import desk as papers
from tests.organization.factories import DepartmentFactory, person
from tests.seeds import seed_layouts

DAYS = st.sampled_from([ON - timedelta(days=30), ON - timedelta(days=1), ON])
KINDS = st.sampled_from(list(OutcomeKind))
AFTER_RULING = st.sampled_from(["", "undo", OutcomeKind.REFUSED, OutcomeKind.FULL])
WHICH = st.integers(0, 2)
ACTORS = st.sampled_from(["office", "office", "office", "clerk", "auditor"])

BEFORE_ISSUE = st.sampled_from(
    [
        "submit approve",
        "submit approve",
        "",
        "submit",
        "submit approve edit",
        "submit approve give_back",
        "submit edit approve",
    ]
)
AFTER_ISSUE = st.lists(st.sampled_from(["edit", "redraft", "send", "revoke", "correct", "cancel"]), max_size=2)


def said(letter):
    return letter.number, letter.paper_day, str(words_of(letter))


class Course(RuleBasedStateMachine):
    """One request, its two departments, and everybody who has a hand in it."""

    def __init__(self, pk, departments, people):
        super().__init__()
        self.pk, self.departments, self.people = pk, departments, people
        self.before = transaction.savepoint()
        self.approved, self.frozen = {}, {}

    def teardown(self):
        """Each example starts from the request as it was received."""
        transaction.savepoint_rollback(self.before)

    @property
    def case(self):
        return DisclosureRequest.objects.select_related("key").get(pk=self.pk)

    def attempt(self, step):
        """A refusal for people, or the step; anything else is a fault."""
        try:
            with transaction.atomic():
                step()
        except (DomainError, ValidationError):
            return  # rolled back: all stands as it did
        case = self.case
        self.the_state_follows_from_the_results(case)
        self.nothing_hangs_on_what_was_taken_back(case)
        self.days_are_in_order(case)
        self.what_is_withheld_fits_the_result(case)
        self.issued_letters_were_approved_and_stay(case)

    def row(self, rows, which):
        standing = list(getattr(self.case, rows).standing())
        return standing[which % len(standing)] if standing else None

    @rule(which=WHICH, who=ACTORS)
    def somebody_asks_a_department(self, which, who):
        self.attempt(lambda: asked(self.case, self.departments[which % 2], actor=self.people[who]))

    @rule(which=WHICH, who=st.sampled_from(["clerk", "office"]), withheld=st.booleans())
    def somebody_answers(self, which, who, withheld):
        if referral := self.row("referrals", which):
            found = Found(f"文書{which}", 1, [name_withheld()] if withheld else [])
            self.attempt(lambda: answered(referral, found, actor=self.people[who]))

    @rule(which=WHICH, who=ACTORS, back=st.booleans())
    def an_answer_goes_back_or_the_question_is_taken_back(self, which, who, back):
        if referral := self.row("referrals", which):
            given = {"reason": "理由", "on": ON, "actor": self.people[who]}
            self.attempt(
                lambda: return_referral(referral, due_on=ON, **given) if back else remove_referral(referral, **given)
            )

    @rule(titles=st.lists(st.sampled_from(["票", "録音", "写真"]), max_size=3, unique=True), who=ACTORS)
    def somebody_edits_the_documents(self, titles, who):
        self.attempt(lambda: documented(self.case, *map(Found, titles), actor=self.people[who]))

    @rule(
        kind=KINDS,
        which=WHICH,
        whole=st.booleans(),
        part=st.sampled_from(["", "録音"]),
        rest=st.booleans(),
        day=DAYS,
        who=ACTORS,
    )
    def somebody_decides(self, kind, which, whole, part, rest, day, who):
        document = None if whole else self.row("documents", which)
        given = {"documents": [document] if document else [], "part": part, "leaves_rest": rest, "decided_on": day}
        self.attempt(lambda: decided(self.case, kind, reason="理由", actor=self.people[who], **given))

    @rule(part=st.sampled_from(["", "録音"]), day=DAYS, who=ACTORS)
    def somebody_withdraws(self, part, day, who):
        given = {"withdrawn_on": day, "part": part, "on": ON, "actor": self.people[who]}
        self.attempt(lambda: withdraw_request(self.case, **given))

    @rule(which=WHICH, day=DAYS, who=ACTORS, back=st.booleans())
    def a_decision_is_told_or_taken_back(self, which, day, who, back):
        if outcome := self.row("outcomes", which):
            actor = self.people[who]
            self.attempt(
                lambda: (
                    remove_outcome(outcome, reason="誤り", actor=actor)
                    if back
                    else notify_outcome(outcome, notified_on=day, on=ON, actor=actor)
                )
            )

    @rule(which=WHICH, day=DAYS, opposes=st.booleans())
    def a_third_party_is_heard_and_a_copy_handed_out(self, which, day, opposes):
        self.attempt(lambda: heard(self.case, opposes=opposes))
        if outcome := self.row("outcomes", which):
            self.attempt(lambda: executed(outcome, executed_on=day))

    @rule(which=WHICH, ruling=st.sampled_from(list(Ruling)), name=st.sampled_from(["", "不服法人"]), then=AFTER_RULING)
    def an_appeal_is_ruled_upon_and_nothing_revoked_is_shown(self, which, ruling, name, then):
        if not (outcome := self.row("outcomes", which)):
            return
        by = {"on": ON, "actor": self.people["office"]}

        def appeal():
            row = appeals.file_appeal(outcome, filed_on=ON, claim="", appellant=Person(name=name), **by)
            appeals.consult_appeal(row, consulted_on=ON, number="1", **by)
            appeals.report_appeal(row, reported_on=ON, **by)
            appeals.rule_appeal(row, ruled_on=ON, ruling=ruling, **by)

        self.attempt(appeal)
        if (last := outcome.appeals.last()) and then == "undo":
            self.attempt(lambda: undo_appeal_ruling(last, reason="誤り", actor=by["actor"]))
        elif last and then:
            self.attempt(lambda: redecide_appeal(last, kind=then, decided_on=ON, notified_on=ON, reason="理由", **by))
        is_withheld = False
        for row in outcome.appeals.filter(ruling__in=["upheld", "partly_upheld"]):
            is_withheld = row.new_kind == OutcomeKind.REFUSED if row.new_kind else row.is_by_third_party
        if is_withheld:
            with pytest.raises(DomainError):
                executed(outcome, on=ON + timedelta(days=60))

    @rule(before=BEFORE_ISSUE, later=st.booleans(), after=AFTER_ISSUE)
    def a_letter_goes_its_way(self, before, later, after):
        if not self.row("outcomes", 0):
            self.attempt(lambda: decided(self.case, OutcomeKind.EXISTENCE_REFUSED, reason="理由"))
        for subject in [one for one in course_subjects(self.case) if one.kind == LetterKind.DECISION][-1:]:
            self.attempt(lambda key=subject.key: draft_letter(self.case, about=key, paper_day=ON, actor=SYSTEM))
        if letter := self.case.letters.filter(status=LetterStatus.DRAFT).last():
            for move in ["edit", *before.split(), "issue_later" if later else "issue", *after]:
                self.attempt(lambda move=move: self.move_letter(self.case.letters.get(pk=letter.pk), move))

    def move_letter(self, letter, move):
        desk, dispatch = self.people["desk"], papers.dispatch_of(letter)
        by, why = {"on": ON, "actor": desk.clerk}, {"reason": "誤りのため"}
        own = {
            "edit": lambda: letters.edited(letter, number=f"6総第{letter.pk}-{letter.lock}号"),
            "redraft": lambda: redraft_letter(letter, actor=desk.clerk),
            "submit": lambda: papers.submitted(letter, desk, ON),
            "issue": lambda: issue_letter(letter, lock=letter.lock, **by),
            "issue_later": lambda: issue_letter(letter, lock=letter.lock, particulars=Particulars(True), **by),
        }
        of_dispatch = {
            "approve": lambda: approvals.approve_dispatch(dispatch, on=ON, actor=desk.head),
            "give_back": lambda: approvals.return_dispatch(dispatch, actor=desk.head, **why),
            "send": lambda: afterwards.record_sending(dispatch, sent_on=ON, way="letter", **by),
            "revoke": lambda: afterwards.revoke_sending(dispatch, **why, **by),
            "correct": lambda: afterwards.correct_dispatch(dispatch, **by),
            "cancel": lambda: afterwards.cancel_dispatch(dispatch, **why, **by),
        }
        if move in own or dispatch is not None:
            (own | of_dispatch)[move]()
            if move in ("approve", "give_back"):
                self.approved[letter.pk] = said(letter) if move == "approve" else None

    def issued_letters_were_approved_and_stay(self, case):
        now = {one.pk: said(one) for one in case.letters.filter(status=LetterStatus.ISSUED)}
        assert now == {pk: self.approved.get(pk) for pk in now}
        assert self.frozen.items() <= now.items()
        self.frozen = now

    def the_state_follows_from_the_results(self, case):
        kinds = {row.kind for row in case.outcomes.standing()}
        left = case.documents.standing().filter(outcome=None).exists()
        if case.status == RequestStatus.DECIDED:
            assert kinds - {OutcomeKind.WITHDRAWN}
            assert not left
        elif case.status == RequestStatus.WITHDRAWN:
            assert kinds == {OutcomeKind.WITHDRAWN}
            assert not left
        else:
            assert case.status == RequestStatus.OPEN

    def nothing_hangs_on_what_was_taken_back(self, case):
        assert not case.documents.standing().filter(outcome__is_removed=True).exists()
        assert not case.withholdings.standing().filter(document__is_removed=True).exists()
        assert not case.executions.standing().filter(outcome__is_removed=True).exists()

    def days_are_in_order(self, case):
        for outcome in case.outcomes.standing():
            assert case.received_on <= outcome.decided_on <= ON
            for execution in outcome.executions.standing():
                assert outcome.decided_on <= outcome.notified_on <= execution.executed_on

    def what_is_withheld_fits_the_result(self, case):
        for document in case.documents.standing().exclude(outcome=None).select_related("outcome"):
            withheld = document.withholdings.standing().exists()
            assert not (withheld and document.outcome.kind == OutcomeKind.FULL)
            assert document.outcome.kind != OutcomeKind.ABSENT
            if document.outcome.kind == OutcomeKind.EXISTENCE_REFUSED:
                holders = Holders(case)
                assert not any(holders.documents_held(document.outcome, one) for one in holders.of_case())


@pytest.mark.django_db
@pytest.mark.parametrize("examples", [4, pytest.param(12, marks=pytest.mark.sweep)])
def test_no_order_of_steps_tears_a_request_apart(examples):
    checks = [HealthCheck.too_slow, HealthCheck.data_too_large, HealthCheck.filter_too_much]
    departments = [DepartmentFactory(name=name) for name in ("健康推進課", "収納課")]
    seed_layouts(SYSTEM)
    papers.choose()
    desk = papers.office()
    people = {
        "desk": desk,
        "office": desk.clerk,
        "clerk": person(Role.CLERK, departments[0]),
        "auditor": person(Role.AUDITOR),
    }
    pk = received().pk
    run_state_machine_as_test(
        lambda: Course(pk, departments, people),
        settings=settings(max_examples=examples, stateful_step_count=25, suppress_health_check=checks),
    )
