"""請求の歩み as a machine: whatever anybody tries in whatever order, state, results and documents stay in step."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest

from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.deadlines.notice_dates import TERMS
from disclosures.letters.drafting import draft
from disclosures.letters.notified_values import notified_values_of
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.subjects import ABOUT
from disclosures.letters.validation import AFTER_LAPSE
from disclosures.models import AT_THE_COUNTER, DisclosureRequest, LetterKind, OutcomeKind, Proves, RequestStatus, Ruling
from disclosures.requesters.services.people import Proof, person_of
from disclosures.requesters.views.reading import documents_shown
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.courses import every_write_refused
from tests.disclosures.course_steps import RequestSteps, said, undated
from tests.disclosures.draft_steps import DRAFT_ROUTES, DraftSteps
from tests.disclosures.entry_steps import ENTRY_ROUTES, EntrySteps
from tests.disclosures.factories import RECEIVED_ON, ground, proof_kind, received, requester_kind
from tests.disclosures.handover_steps import HANDOVER_ROUTES, HandoverSteps
from tests.disclosures.notice_steps import NOTICE_ROUTES, NoticeSteps
from tests.disclosures.revision_steps import RevisionSteps
from tests.disclosures.steps import ON, correction, executed
from tests.dispatches import desk as papers
from tests.organization.factories import DepartmentFactory, person
from tests.seeds import seed_layouts
from tests.tasks.ownership import of_apps, ownerless
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

UPHOLDING = (Ruling.UPHELD, Ruling.PARTLY_UPHELD)

FOUND = "disclosure refer_request answer_referral:withheld=True"
SHOWN = f"{FOUND} decide_request:kind=partial notify_outcome"
REFUSED = f"{FOUND} decide_request:kind=refused notify_outcome"
HEARD = f"{REFUSED} file_appeal consult_appeal report_appeal"
OPPOSED = "disclosure edit_documents ask_third_party answer_third_party decide_request:kind=full notify_outcome"
HALF = "disclosure edit_documents decide_request:kind=full notify_outcome execute_disclosure:documents=first pay_fee"
DRAFTED = "disclosure decide_request:kind=existence_refused draft_letter"
APPROVED = "submit_dispatch approve_dispatch"
STAYED = f"{SHOWN} file_appeal:third_party=True stay_disclosure"
ISSUED = f"{DRAFTED} {APPROVED} issue_letter:later=True"


def _ward():
    seed_layouts(SYSTEM)
    papers.choose()
    ground()
    desk, departments = papers.office(), [DepartmentFactory(name=name) for name in ("健康推進課", "収納課")]
    clerks = {one.name: person(Role.CLERK, one) for one in departments}
    agent = {
        "values": {"requester_kind": requester_kind("任意代理人", is_representative=True)},
        "person": {"principal_name": "見本　太郎"},
        "proofs": [Proof(proof_kind(proves), RECEIVED_ON) for proves in (Proves.IDENTITY, Proves.AUTHORITY)],
    }
    return SimpleNamespace(
        starts={"disclosure": received(), "correction": correction(), "by_agent": received(**agent)},
        departments=departments,
        clerks=clerks,
        head=desk.head,
        people={"office": desk.clerk, "clerk": clerks["健康推進課"], "auditor": person(Role.AUDITOR)},
    )


_rows, ward = shared(_ward)


class RequestCourse(DraftSteps, EntrySteps, HandoverSteps, NoticeSteps, RevisionSteps, RequestSteps):
    ROUTES = (
        *NOTICE_ROUTES,
        f"{SHOWN} execute_disclosure pay_fee close_request erase_request",
        f"{HALF} execute_disclosure:documents=last pay_fee close_request reopen_request remove_execution",
        f"{HALF} close_request:gives_up=True",
        f"{HEARD} rule_appeal:ruling=upheld redecide_appeal execute_disclosure",
        *(f"{HEARD} rule_appeal:ruling={ruling}" for ruling in Ruling.values if ruling != Ruling.WITHDRAWN),
        f"{HEARD} withdraw_appeal",
        f"{OPPOSED} tell_third_party file_appeal:third_party=True consult_appeal report_appeal rule_appeal",
        f"{STAYED} lift_stay execute_disclosure",
        f"{STAYED} revise_outcome decide_request:kind=partial notify_outcome",
        f"{STAYED} consult_appeal withdraw_appeal withdraw_consultation execute_disclosure",
        f"{HEARD} draft_ruling",
        f"{SHOWN} file_appeal:third_party=True record_appeal_event:kind=stay_asked decide_stay",
        f"{REFUSED} file_appeal consult_appeal move_appeal_review",
        f"{HEARD} rule_appeal:ruling=rejected begin_public_notice complete_public_notice",
        "disclosure extend_again take_back_extension",
        f"{SHOWN} revise_outcome abandon_revision",
        f"{SHOWN} revise_outcome:revision=revocation notify_outcome decide_request:kind=refused remove_outcome",
        f"{SHOWN} execute_disclosure revise_outcome:revision=supplement refer_request:row=1",
        f"{HEARD} revise_outcome decide_request:kind=partial notify_outcome rule_appeal",
        f"{DRAFTED} drop_letter",
        f"{DRAFTED} submit_dispatch remove_outcome",
        f"{ISSUED} cancel_dispatch",
        f"{DRAFTED} {APPROVED} edit_requester redraft_letter {APPROVED} issue_letter",
        f"{ISSUED} record_sending correct_dispatch edit_letter submit_dispatch approve_dispatch issue_letter",
        *(f"disclosure decide_request:kind={kind}" for kind in ("absent", "dismissed", "transferred")),
        *(f"correction decide_request:kind={kind}" for kind in ("accepted", "partly_accepted", "declined")),
        *ENTRY_ROUTES,
        *HANDOVER_ROUTES,
        *DRAFT_ROUTES,
        "disclosure withdraw_request close_request file_inaction_appeal",
        "disclosure file_inaction_appeal withdraw_request",
        f"{FOUND} return_referral withdraw_request:documents=first,part=録音",
        "by_agent decide_request notify_outcome report_authority_loss",
    )
    ENDS = (
        *(f"request {status}" for status in RequestStatus.values if status != RequestStatus.OPEN),
        *(f"outcome {kind}" for kind in OutcomeKind.values),
        *(f"ruling {ruling}" for ruling in Ruling.values),
        *(f"letter {status}" for status in Status.values if status != Status.DRAFT),
        "executed",
        "given up",
        "redecided",
        "authority lost",
        "erased",
    )
    MEMORY = {"today": ON, "approved": {}, "issued": {}, "decided": {}}

    def read(self, pk):
        return DisclosureRequest.objects.select_related("key").get(pk=pk)

    def ends(self):
        case, appeals = self.case, self.case.appeals.standing()
        outcomes = case.outcomes.standing() if case.status != RequestStatus.OPEN else []
        facts = {
            "executed": case.executions.standing().exists(),
            "given up": case.handovers.standing().filter(execution=None).exists(),
            "redecided": any(one.new_kind for one in appeals),
            "authority lost": case.authority_lost_on,
            "erased": case.key.erased_at,
        }
        return {
            f"request {case.status}",
            *(f"outcome {one.kind}" for one in outcomes),
            *(f"ruling {one.ruling}" for one in appeals),
            *(f"letter {one.stage}" for one in self.papers()),
            *(name for name, holds in facts.items() if holds),
        }

    def check(self):
        case = self.case
        assert self.who != "auditor"
        assert ownerless(of_apps("disclosures", "dispatches")) == []
        self.the_state_follows_from_the_results(case)
        self.nothing_hangs_on_what_was_taken_back(case)
        self.whatever_left_is_on_record(case)
        self.days_are_in_order(case)
        self.only_what_has_left_moves_the_deadline(case)
        self.check_entries(case)
        self.the_money_adds_up(case)
        self.what_is_withheld_fits_the_result(case)
        self.a_decision_is_a_draft_until_its_approval(case)
        self.nothing_refused_or_revoked_is_shown(case)
        self.nothing_is_disclosed_under_a_stay(case)
        assert not case.executions.filter(method__in=AT_THE_COUNTER, identity_proof="")
        self.each_document_is_charged_once_and_none_is_forgotten(case)
        assert case.status != RequestStatus.CLOSED or not case.appeals.standing().filter(ruled_on=None)
        if not case.erased_on:
            self.decided_documents_stay(case)
            self.the_desk_offers_what_was_issued_last(case)
            self.issued_letters_were_approved_and_stay(case)
            self.no_live_draft_has_a_dead_subject(case)
            self.the_withheld_parts_shown_are_those_in_force(case)

    def finish(self):
        assert papers.browser(self.ward.people["office"]).get(self.case.get_absolute_url()).status_code == 200

    def no_live_draft_has_a_dead_subject(self, case):
        """Read from the rows, and not from the list of subjects that the services use."""
        for letter in case.letters.filter(status=PaperStatus.DRAFT):
            assert case.status not in (RequestStatus.WITHDRAWN, RequestStatus.DECEASED)
            assert not case.lapsed_on or letter.kind in AFTER_LAPSE
            assert not any(row.is_removed for name in ABOUT if (row := getattr(letter, name)))
            assert letter.kind not in TERMS or getattr(case, TERMS[letter.kind])
            assert letter.kind != LetterKind.RULING or letter.appeal.ruled_on or letter.appeal.draft_ruling
            if letter.kind == LetterKind.DECISION:
                assert not letter.outcome.further.standing().exclude(revision="supplement").exclude(notified_on=None)
                won = letter.outcome.appeals.standing().filter(ruling__in=UPHOLDING, is_by_third_party=True)
                assert letter.appeal or not won
        pending = Dispatch.objects.filter(kind="letter", case=case.pk, status=Status.DRAFT).values("row")
        assert not case.letters.filter(pk__in=pending).exclude(status=PaperStatus.DRAFT)

    def the_withheld_parts_shown_are_those_in_force(self, case):
        documents = case.documents.standing()
        for document, shown in zip(documents, documents_shown(case, documents, reads=True), strict=True):
            upheld = case.appeals.standing().filter(outcome__documents=document, ruling__in=UPHOLDING)
            won = upheld.exclude(outcome__kind=OutcomeKind.TRANSFERRED).order_by("ruled_on", "pk").last()
            rows = won.withholdings.filter(document=document) if won else document.withholdings
            assert [one.part for one in shown.withheld] == [row.opened("part") for row in rows.standing()]
            is_withdrawn = document.outcome is not None and document.outcome.kind == OutcomeKind.WITHDRAWN
            assert ("裁決" in shown.note, "取下げ" in shown.note) == (bool(won), is_withdrawn and not won)

    def issued_letters_were_approved_and_stay(self, case):
        issued = list(case.letters.filter(status=PaperStatus.ISSUED))
        now = {one.pk: said(one) for one in issued}
        for letter in (one for one in issued if one.pk not in self.memory.issued):
            assert undated(letter) == self.memory.approved.get(letter.pk)
            assert letter.paper_day >= papers.dispatch_of(letter).approved_on
            self.it_was_issued_with_the_present_facts(letter)
            offered = notified_values_of(letter).offered_days
            assert not offered or letter.paper_day <= offered[0] <= offered[-1] != letter.paper_day
        assert self.memory.issued.items() <= now.items()
        self.memory.issued = now

    def it_was_issued_with_the_present_facts(self, letter):
        """Against a fresh draft, and not by the comparison that the services use."""
        fresh, words = draft(letter, person_of(letter.case)), decrypt_letter(letter)
        assert [words[name] for name in ("to_name", "to_address")] == [fresh["to_name"], fresh["to_address"]]
        known = {one["key"]: one["text"] for one in fresh["sections"] if one["key"] in ("subject", "documents", "due")}
        typed = {one["key"]: one["text"] for one in words["sections"]}
        assert {key: text for key, text in known.items() if TO_FILL not in text}.items() <= typed.items()

    def decided_documents_stay(self, case):
        now = {outcome.pk: [] for outcome in case.outcomes.standing()}
        for one in case.documents.exclude(outcome=None):  # of a replaced decision, those that it keeps
            now[one.outcome_id].append((one.opened("title"), one.withholdings.standing().count()))
        assert now == {pk: self.memory.decided.get(pk, documents) for pk, documents in now.items()}
        self.memory.decided = now

    def the_state_follows_from_the_results(self, case):
        """A request with an appeal does not count as withdrawn, because the appeal's steps are barred there."""
        kinds = {row.kind for row in case.outcomes.standing()}
        left = case.documents.standing().filter(outcome=None).exists()
        is_withdrawn = kinds == {OutcomeKind.WITHDRAWN} and not case.appeals.standing().exists()
        if case.status != RequestStatus.OPEN:
            assert kinds
            assert not left
        if case.status in (RequestStatus.DECIDED, RequestStatus.WITHDRAWN):
            assert is_withdrawn == (case.status == RequestStatus.WITHDRAWN)
        assert case.status == RequestStatus.CLOSED or not case.erased_on

    def nothing_hangs_on_what_was_taken_back(self, case):
        assert not case.documents.standing().filter(outcome__is_removed=True).exists()
        assert not case.withholdings.standing().filter(document__is_removed=True, document__current=None).exists()
        assert not case.executions.standing().filter(outcome__is_removed=True).exists()
        assert not case.appeals.standing().filter(outcome__is_removed=True).exists()

    def each_document_is_charged_once_and_none_is_forgotten(self, case):
        """Of the decisions that no ruling has changed."""
        handovers = case.handovers.filter(is_removed=False).exclude(execution__is_removed=True)
        handovers = handovers.filter(execution__returned_on=None)
        is_resumed = case.appeals.exists() or case.history.filter(action="record_request_return").exists()
        assert case.status == RequestStatus.CLOSED or is_resumed or not handovers.filter(execution=None)
        outcomes = case.outcomes.standing().filter(kind__in=(OutcomeKind.FULL, OutcomeKind.PARTIAL))
        for outcome in outcomes.exclude(appeals__ruling__in=UPHOLDING).exclude(notified_on=None):
            for document in outcome.documents.standing():
                assert handovers.filter(document=document, execution__outcome=outcome).count() <= 1
                if case.status == RequestStatus.CLOSED and not case.lapsed_on:
                    assert handovers.filter(document=document)

    def days_are_in_order(self, case):
        for outcome in case.outcomes.standing():
            assert case.received_on <= outcome.decided_on <= self.memory.today
        for execution in case.executions.standing().select_related("outcome"):
            outcome = execution.outcome
            if outcome.notified_on or not outcome.appeals.standing().filter(ruling__in=UPHOLDING).exists():
                assert outcome.decided_on <= outcome.notified_on <= execution.executed_on
            assert outcome.decided_on <= execution.executed_on <= self.memory.today

    def what_is_withheld_fits_the_result(self, case):
        for document in case.documents.standing().exclude(outcome=None).select_related("outcome"):
            withheld = document.withholdings.standing().exists()
            assert not (withheld and document.outcome.kind == OutcomeKind.FULL)
            assert document.outcome.kind != OutcomeKind.ABSENT
            if document.outcome.kind == OutcomeKind.EXISTENCE_REFUSED:
                holders = ResponsibleOrgans(case)
                assert not any(holders.documents_held(document.outcome, one) for one in holders.of_case())

    def nothing_is_disclosed_under_a_stay(self, case):
        """Read from the events. A disclosure on the day of a stay came before it."""
        for stay in case.appeal_events.standing().filter(kind="stay", appeal__is_removed=False):
            lifting = stay.appeal.events.standing().filter(kind="stay_lifted", pk__gt=stay.pk).first()
            ended_on = lifting.happened_on if lifting else stay.appeal.ruled_on
            changed = stay.appeal.outcome.further.standing().exclude(revision="supplement")
            outcomes = [stay.appeal.outcome, *changed]
            later = case.executions.standing().filter(outcome__in=outcomes, executed_on__gt=stay.happened_on)
            assert not later.filter(executed_on__lt=ended_on or date.max)
            for outcome in () if ended_on else outcomes:
                with refused(DomainError):
                    executed(outcome, on=self.memory.today + timedelta(days=60))

    def nothing_refused_or_revoked_is_shown(self, case):
        for outcome in case.outcomes.standing():
            won = outcome.appeals.standing().filter(ruling__in=UPHOLDING).order_by("ruled_on", "pk").last()
            if won is None:
                assert outcome.kind in (OutcomeKind.FULL, OutcomeKind.PARTIAL) or not outcome.executions.standing()
                continue
            is_withheld = won.new_kind == OutcomeKind.REFUSED if won.new_kind else won.is_by_third_party
            # A letter alone may tell the decision after a ruling.
            if is_withheld and (won.new_kind or not won.letters.issued().filter(kind=LetterKind.DECISION)):
                with refused(DomainError):
                    executed(outcome, on=self.memory.today + timedelta(days=60))


def test_no_order_of_steps_tears_a_request_apart(ward):
    RequestCourse(ward).run(1, walks=6, length=15).require_ends(RequestCourse.ENDS)


@pytest.mark.sweep
def test_every_kind_of_step_succeeds_and_long_walks_tear_no_request_apart(ward):
    course = RequestCourse(ward)
    tally = course.run(2, walks=24, length=25, every_step=True)
    tally.require_ends(course.ENDS)
    tally.require_steps(course.steps)


def test_the_machine_fails_when_its_services_refuse_everything(ward):
    course = RequestCourse(ward)
    with every_write_refused():
        tally = course.run(1, walks=0)
    with pytest.raises(AssertionError, match="never reached"):
        tally.require_ends(course.ENDS)
    with pytest.raises(AssertionError, match=r"never succeeded: .*'decide_request': 'この操作はできません。'"):
        tally.require_steps(course.steps)
    assert not tally.succeeded
