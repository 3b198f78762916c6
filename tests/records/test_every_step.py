"""案件の歩み, exhaustively: each kind, state, route, verb, role, department is allowed or refused by name."""

import ast
import re
from datetime import date
from functools import partial
from typing import Any, NamedTuple

import pytest
from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.files.forms import Upload
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_core.organization.permissions import RECORDS, Scope
from nerima_core.organization.rules import NotPermitted
from registry.records.contracts.services import contracts, supervision
from registry.records.filings.services import reply_to_comment
from registry.records.importing.services import completion
from registry.records.models import Checklist, Proposal
from registry.records.papers.services import clauses, paper_errata, paper_parts, papers, policies, supplements
from registry.records.papers.services.papers import PaperEntry
from registry.records.planning.services import linking
from registry.records.proposals.services import (
    conditions,
    documents,
    drafting,
    late_reasons,
    scheduling,
    settling,
    steps,
    undoing,
)
from registry.records.proposals.services.errors import NotInForce
from registry.records.register.services import amending, endings, late_answers, record_ends, reversals
from registry.records.review.services import checks, comments
from registry.records.sheets.kinds import KINDS, OUT_OF_PURPOSE, OUTSOURCING, RecordKind
from registry.records.sheets.services import templates
from registry.records.states import Route, Status
from tests.organization.factories import person
from tests.records.cast import REASON, everybody
from tests.records.factories import (
    FOR_COUNCIL,
    NUMBER,
    SUBMITTED_ON,
    UNDER_THE_ACT,
    accepted_under_the_act,
    draft,
    in_each_state,
    proposal_in,
    section,
    the_record,
)
from tests.records.machine.goals import KINDS_OF_STEP
from tests.records.paper_factories import layout, paper_draft
from tests.registry.factories import VALUES as ACTIVITY
from tests.wards import shared

pytestmark = pytest.mark.django_db

COUNCIL_DATE = date(2023, 5, 1)  # after every submission of these tests
WRITERS = {"担当", "課長"}
WAITING = {"accepted", "scheduled"}
OPEN = {"draft", "awaiting_head", "submitted", *WAITING}
COUNCIL = ["情報公開課", "審議会事務局"]
CONCLUDED = {"decided", "reported", "notified"}
SETTLED = {*CONCLUDED, "migrated"}
# Who may, in which states; everything else is refused by the permission table.
ALLOWED = {
    "edit_proposal": {who: {"draft"} for who in WRITERS},
    "add_record": {who: {"draft"} for who in WRITERS},
    "edit_record": {who: {"draft"} for who in WRITERS},
    "remove_record": {who: {"draft"} for who in WRITERS},
    "request_approval": {"担当": {"draft"}},
    "submit_proposal": {"課長": {"draft"}},
    "approve_proposal": {"課長": {"awaiting_head"}},
    "send_back_proposal": {"課長": {"awaiting_head"}},
    "return_proposal": {"情報公開課": {"submitted"}},
    "accept_proposal": {"情報公開課": {"submitted"}},
    "schedule_proposal": {who: {"accepted"} for who in COUNCIL},
    "unschedule_proposal": {who: {"scheduled"} for who in COUNCIL},
    "report_instead": dict.fromkeys(COUNCIL, WAITING),
    "decide_proposal": dict.fromkeys(COUNCIL, WAITING),
    "report_proposal": dict.fromkeys(COUNCIL, WAITING),
    "reject_proposal": dict.fromkeys(COUNCIL, WAITING),
    "undo_decision": {who: {*WAITING, *CONCLUDED, "rejected"} for who in COUNCIL},
    "undo_acceptance": {"情報公開課": {*WAITING, "notified"}},
    "reopen_proposal": {who: {"accepted"} for who in WRITERS},
    "undo_withdrawal": {who: {"withdrawn"} for who in (*WRITERS, "情報公開課")},
    "withdraw_proposal": {**dict.fromkeys(WRITERS, OPEN), "情報公開課": {"submitted", *WAITING}},
    "revise_record": {who: {*WAITING, *SETTLED} for who in WRITERS},
    "end_record": {who: {*WAITING, *SETTLED} for who in WRITERS},
    "correct_record": {"情報公開課": {*WAITING, *SETTLED}},
    "complete_record": {who: {"migrated"} for who in (*WRITERS, "情報公開課")},
}
# The papers of a file are written with its draft, by its department alone.
OF_PAPERS = (
    "create_paper",
    "edit_paper",
    "remove_paper",
    "attach_policies",
    "edit_attachment",
    "own_attachment",
    "edit_checklist",
)
# Beside the way of a file: who may, in which states. What each verb does is tested with its service.
IN_FORCE = {*WAITING, *SETTLED}
WITH_OFFICE = (*WRITERS, "情報公開課")
SENT = {"submitted", *IN_FORCE, "rejected", "withdrawn"}
BESIDE = {
    verb: allowed
    for verbs, allowed in [
        ("attach_clauses remove_clauses answer_comments edit_end", {who: {"draft"} for who in WRITERS}),
        ("answer_check take_back_answer", {"担当": {"draft"}, "課長": {"draft", "awaiting_head"}}),
        ("comment_on_proposal", {"課長": {"awaiting_head"}, "情報公開課": {"submitted"}}),
        ("keep_templates", {}),  # the system alone
        ("number_proposal", {**dict.fromkeys(WRITERS, Status.values), "情報公開課": SENT}),
        ("start_registration", dict.fromkeys(WRITERS, OPEN | CONCLUDED)),
        ("link_activity", dict.fromkeys(WITH_OFFICE, OPEN | CONCLUDED)),
        (
            "explain_late_filing",
            {
                **{who: {*OPEN, *CONCLUDED, "rejected"} for who in WRITERS},
                "情報公開課": SENT - {"migrated", "withdrawn"},
            },
        ),
        ("request_paper cancel_paper_request", dict.fromkeys(COUNCIL, WAITING)),
        ("supplement_paper", dict.fromkeys([*WRITERS, *COUNCIL], WAITING)),
        ("submit_papers", dict.fromkeys(WRITERS, WAITING)),
        ("correct_paper", {"情報公開課": SETTLED}),
        ("fulfil_conditions undo_fulfilment", {who: {*WAITING, "decided", "reported"} for who in (*WRITERS, *COUNCIL)}),
        ("record_contract undo_contract confirm_data_categories add_supervision", dict.fromkeys(WITH_OFFICE, IN_FORCE)),
        ("answer_ending undo_ending_answer", dict.fromkeys(WRITERS, IN_FORCE)),
        ("undo_record_removal", {who: {"withdrawn"} for who in WRITERS}),
        ("undo_completion", {who: {"migrated"} for who in WITH_OFFICE}),
        ("undo_migration", {"情報公開課": {"migrated"}}),
    ]
    for verb in verbs.split()
}
OF_THE_PROVIDER = {
    "confirm_provision": steps.confirm_provision,
    "object_to_provision": partial(steps.object_to_provision, reason=REASON),
    "undo_provider_answer": partial(reversals.undo_provider_answer, reason=REASON),
}
# Steps of the state machine, whose sweep fails unless each succeeds, and only for those whom the table allows it.
TRIED_BY_THE_MACHINE = {"create_proposal", "end_activity_records", "withdraw_consent", "undo_consent_withdrawal"}
# Pages without a service, and verbs on rows of their own: the file and the name of the test that tries each.
TRIED_BY = {
    verb: (file, test)
    for verbs, file, test in [
        ("discard_buffer", "test_cell_pages.py", "test_a_draft_of_another_department_does_not_exist"),
        ("autosave_paper", "test_paper_pages.py", "test_a_paper_of_another_departments_draft_does_not_exist"),
        (
            "discard_paper_buffer",
            "test_paper_pages.py",
            "test_what_was_autosaved_can_be_thrown_away_and_a_colleague_does_not_see_it",
        ),
        (
            "answer_questions resume_proposal",
            "test_interview.py",
            "test_one_can_stop_half_way_and_resume_but_not_go_on",
        ),
        ("answer_cell open_sheet", "test_filings.py", "test_only_the_department_opens_a_cell_and_only_in_a_draft"),
        ("review_proposal", "test_comments.py", "test_only_those_who_review_the_file_comment_on_it"),
        ("proposal_checks", "test_check_pages.py", "test_another_department_does_not_see_them"),
        ("filing_text", "test_filing.py", "test_page_text_file_and_word_say_the_same_to_whoever_sees_the_file"),
        (
            "carry_correction",
            "test_errata.py",
            "test_a_change_under_way_loses_the_slip_too_and_marks_only_what_changes",
        ),
        (
            "refresh_record",
            "test_changed_facts.py",
            "test_a_corrected_slip_is_marked_on_the_renewed_sheet_and_one_button_takes_it",
        ),
        ("ask_inquiry", "test_inquiries.py", "test_each_role_asks_exactly_whom_it_may"),
        ("answer_inquiry", "test_inquiries.py", "test_each_role_sees_and_answers_exactly_what_concerns_it"),
        (
            "supervision correct_supervision",
            "test_supervision.py",
            "test_the_pages_add_list_correct_and_keep_what_was_typed",
        ),
        (
            "attach_supervision_file remove_supervision_file",
            "test_contractors.py",
            "test_an_inspection_keeps_its_checks_and_files_for_its_department",
        ),
    ]
    for verb in verbs.split()
}


class Case(NamedTuple):
    """A state of a file of one kind, and for 受理 the route that the office chose."""

    kind: RecordKind
    status: Status
    route: Route | None = None
    under_act: bool = False

    def proposal(self, department: Department) -> Proposal:
        if self.under_act:
            values = UNDER_THE_ACT.get(self.kind.code, {})
            return accepted_under_the_act(draft(self.kind, department=department, **values), self.route)
        by_council = self.kind.has_grounds and self.route == Route.CONSULTATION
        return proposal_in(self.status, self.kind, department=department, **(FOR_COUNCIL if by_council else {}))

    def __str__(self) -> str:
        return "-".join([self.kind.code, self.status, self.route or "", "act" * self.under_act]).strip("-")


CASES = [
    *(Case(kind, status) for kind in KINDS.values() for status in Status if status not in WAITING),
    *(Case(kind, Status(status), Route.CONSULTATION) for kind in KINDS.values() for status in sorted(WAITING)),
    *(
        Case(kind, Status(status), Route.REPORT)
        for kind in KINDS.values()
        for status in sorted(WAITING)
        if kind.has_grounds
    ),
    *(
        Case(kind, Status.ACCEPTED, route, under_act=True)
        for kind in KINDS.values()
        for route in (Route.CONSULTATION, Route.REPORT)
    ),
]


def build_cast():
    """The department that files, and everybody of the ward."""
    department = section("収納課")
    return department, everybody(department)


_rows, cast = shared(build_cast)


def in_its_run(case):
    """The table is the same for all kinds: the one with the most parties stands for them, the others are a sweep."""
    return pytest.param(case, marks=[] if case.kind is OUT_OF_PURPOSE else [pytest.mark.sweep])


def refusal_of_the_permitted(case: Case, verb: str) -> type[DomainError] | None:
    """What those hear whom the table lets try, in this very case; None: it is done."""
    by_council = case.route == Route.CONSULTATION
    refusals: dict[str, Any] = {
        "submit_proposal": "自ら起案した案件だけです",  # the files of these tests were taken over, no head wrote them
        "accept_proposal": "提供する課の確認が済んでいません" if case.kind is OUT_OF_PURPOSE else None,
    }
    if case.status in WAITING:
        refusals |= {
            "reject_proposal": None if by_council else "諮問の記録票がありません",
            "report_instead": None if by_council else "諮問の記録票がありません",
            "undo_decision": "取り消す結果がありません",
            "reopen_proposal": None if by_council else "下書きに戻せません",
            "decide_proposal": None if by_council else "諮問の記録票がありません",
            "report_proposal": "報告の記録票がありません" if by_council else None,
            "withdraw_proposal": None if by_council else "効力のある記録票があるため",
            "revise_record": "手続中の変更があります" if by_council else None,
            "correct_record": "効力発生前の記録票は訂正できません" if by_council else None,
            "end_record": NotInForce if by_council else None,
        }
    return refusals.get(verb)


def attempts(proposal, record, actor):
    """Each verb as a call."""
    return {
        "edit_proposal": lambda: drafting.edit_proposal(
            proposal, title="別の件名", filing_reason="", lock=proposal.lock, actor=actor
        ),
        "add_record": lambda: drafting.add_records(proposal, kind=KINDS["linkage"], activities=[], actor=actor),
        "edit_record": lambda: drafting.edit_record(
            record, values={"purpose": "直した目的"}, lock=record.lock, actor=actor
        ),
        "remove_record": lambda: drafting.remove_record(record, actor=actor),
        "request_approval": lambda: steps.request_approval(proposal, actor=actor),
        "submit_proposal": lambda: steps.submit_proposal(proposal, actor=actor, on=SUBMITTED_ON),
        "approve_proposal": lambda: steps.approve_proposal(proposal, actor=actor, on=SUBMITTED_ON),
        "send_back_proposal": lambda: steps.send_back_proposal(proposal, reason=REASON, actor=actor),
        "return_proposal": lambda: steps.return_proposal(proposal, reason=REASON, actor=actor),
        "accept_proposal": lambda: settling.accept_proposal(proposal, actor=actor),
        "decide_proposal": lambda: settling.decide_proposal(
            proposal, council_date=COUNCIL_DATE, consultation_number=NUMBER, actor=actor
        ),
        "report_proposal": lambda: settling.report_proposal(proposal, on=COUNCIL_DATE, actor=actor),
        "schedule_proposal": lambda: scheduling.schedule_proposal(proposal, actor=actor),
        "unschedule_proposal": lambda: scheduling.unschedule_proposal(proposal, actor=actor),
        "report_instead": lambda: settling.report_instead(proposal, actor=actor),
        "reject_proposal": lambda: settling.reject_proposal(
            proposal, council_date=COUNCIL_DATE, consultation_number=NUMBER, reason=REASON, actor=actor
        ),
        "undo_decision": lambda: undoing.undo_decision(proposal, reason=REASON, actor=actor),
        "undo_acceptance": lambda: undoing.undo_acceptance(proposal, reason=REASON, actor=actor),
        "reopen_proposal": lambda: steps.reopen_proposal(proposal, reason=REASON, actor=actor),
        "undo_withdrawal": lambda: undoing.undo_withdrawal(proposal, reason=REASON, actor=actor),
        "withdraw_proposal": lambda: steps.withdraw_proposal(proposal, reason=REASON, actor=actor),
        "revise_record": lambda: amending.revise_record(
            record, title="変更", reason=REASON, actor=actor, starts_on=None
        ),
        "end_record": lambda: record_ends.end_record(
            record,
            title="終了",
            ends_on=record.valid_from or COUNCIL_DATE,
            reason=REASON,
            actor=actor,
        ),
        "complete_record": lambda: completion.complete_record(
            record, values={"responsible": "収納課長"}, lock=record.lock, actor=actor
        ),
        "correct_record": lambda: amending.correct_record(
            record, values={"responsible": "訂正"}, reason=REASON, lock=record.lock, actor=actor
        ),
    }


def outcome(step):
    """Return None, the refusal's class, or the words of a plain DomainError. Nothing of the try remains."""
    refusal = None
    with transaction.atomic():
        try:
            step()
        except (DomainError, ValidationError) as error:
            refusal = str(error) if type(error) is DomainError else type(error)
        transaction.set_rollback(True)
    return refusal


@pytest.mark.usefixtures("internal_meeting")
@pytest.mark.parametrize("case", [in_its_run(case) for case in CASES], ids=str)
def test_each_verb_is_done_for_those_whom_the_list_names_or_refused_by_name(case, cast):
    department, people = cast
    proposal = case.proposal(department)
    record = the_record(proposal)
    for who, actor in people.items():
        for verb, step in attempts(proposal, record, actor).items():
            permitted = case.status in ALLOWED[verb].get(who, ())
            expected = refusal_of_the_permitted(case, verb) if permitted else NotPermitted
            if permitted and verb == "undo_withdrawal" and who in WRITERS:
                expected = "が行った取下げは"  # the office has withdrawn it
            if isinstance(expected, str):
                assert expected in str(outcome(step)), (str(case), verb, who)
            else:
                assert outcome(step) is expected, (str(case), verb, who)


def attempts_on_papers(paper):
    """Each verb on a paper, an attachment and a checklist as a call that takes the actor."""
    line = paper.attachments.get()
    attachment = line.attachment
    checklist = Checklist.objects.get(paper__proposal=paper.proposal)
    kind, asked = layout(paper.layout_code), layout(checklist.layout_code)
    return {
        "create_paper": lambda actor: papers.create_paper(paper.proposal, layout=kind, actor=actor),
        "edit_paper": lambda actor: papers.edit_paper(
            paper, layout=kind, entry=PaperEntry(title="別の標題"), lock=paper.lock, actor=actor
        ),
        "remove_paper": lambda actor: papers.remove_paper(paper, actor=actor),
        "attach_policies": lambda actor: policies.attach_policies(
            paper, layout=kind, names=[], lock=paper.lock, actor=actor
        ),
        "edit_attachment": lambda actor: paper_parts.edit_attachment(
            attachment, text="別の文", is_third_party=False, lock=attachment.lock, actor=actor
        ),
        "own_attachment": lambda actor: paper_parts.own_attachment(line, actor=actor),
        "edit_checklist": lambda actor: paper_parts.edit_checklist(
            checklist, layout=asked, answers={}, lock=checklist.lock, actor=actor
        ),
    }


@pytest.mark.usefixtures("layouts")
def test_papers_attachments_and_checklists_are_written_with_the_draft_of_their_department_alone(cast):
    department, people = cast
    paper = paper_draft(draft(department=department), texts={"attachments": "・システム構成図"})
    paper_draft(paper.proposal, code="paper-linkage-sheet", texts={"protection": "別紙チェックリストのとおり"})

    def check(proposal):
        for verb, step in attempts_on_papers(proposal.papers.get(pk=paper.pk)).items():
            for who, actor in people.items():
                expected = None if who in WRITERS and proposal.status == Status.DRAFT else NotPermitted
                assert outcome(partial(step, actor)) is expected, (verb, who)

    in_each_state(paper.proposal, check, but=["migrated"])  # which has no papers


def answer_comments(proposal, *, actor):
    reply_to_comment(proposal, comment=0, reply=REASON, actor=actor)


def attempts_beside(proposal):
    """Each verb of BESIDE as a call that takes the actor. Its values only have to bring it to the permission check."""
    record, paper = the_record(proposal), proposal.papers.first()
    department, stale = proposal.department, {"lock": -1}
    calls = [
        partial(clauses.attach_clauses, record, upload=Upload("a.pdf", b"")),
        partial(clauses.remove_clauses, record),
        partial(answer_comments, proposal),
        partial(record_ends.edit_end, record, ends_on=COUNCIL_DATE, reason=REASON, **stale),
        partial(checks.answer_check, proposal, rule="K5", reason="", **stale),
        partial(checks.take_back_answer, proposal, rule="K5", **stale),
        partial(comments.comment_on_proposal, proposal, part=record, places=[], texts={}),
        partial(templates.keep_templates, record, templates={}),
        partial(documents.number_proposal, proposal, document_number="", retention=None, **stale),
        partial(linking.start_registration, proposal, department=department, values=ACTIVITY),
        partial(linking.link_activity, proposal, sheet="", activity=""),
        partial(late_reasons.explain_late_filing, proposal, late_reason=""),
        partial(supplements.request_paper, proposal, due_on=COUNCIL_DATE),
        partial(supplements.cancel_paper_request, proposal),
        partial(supplements.supplement_paper, proposal, layout=layout()),
        partial(supplements.submit_papers, proposal),
        partial(conditions.fulfil_conditions, proposal, met_on=COUNCIL_DATE, report=""),
        partial(conditions.undo_fulfilment, proposal, reason=REASON),
        partial(contracts.record_contract, record, values={}, **stale),
        partial(late_answers.confirm_data_categories, record, sensitive_data="", number_data="", **stale),
        partial(supervision.add_supervision, record, values={"on": date.max}),
        partial(endings.answer_ending, record, note="", day=COUNCIL_DATE),
        partial(reversals.undo_contract, record, names=[], reason=REASON),
        partial(reversals.undo_ending_answer, record, reason=REASON),
        partial(reversals.undo_record_removal, record, reason=REASON),
        partial(reversals.undo_completion, record, names=[], reason=REASON),
        partial(reversals.undo_migration, record, reason=REASON),
        partial(paper_errata.correct_paper, paper, layout=layout(), texts={}, reason=REASON, **stale),
    ]
    assert {call.func.__name__ for call in calls} == set(BESIDE)
    return {call.func.__name__: call for call in calls if call.args != (None,)}  # a migrated record has no paper


@pytest.mark.usefixtures("layouts")
@pytest.mark.parametrize(
    "states",
    [
        pytest.param({"draft", "accepted"}, id="two"),
        pytest.param({*Status.values} - {"draft", "accepted"}, id="others", marks=pytest.mark.sweep),
    ],
)
def test_each_verb_beside_the_way_of_a_file_is_open_to_those_whom_the_list_names_alone(states, cast):
    department, people = cast

    def check(proposal):
        if proposal.is_waiting:  # a department adds a paper only on request
            supplements.request_paper(proposal, due_on=date.max, actor=SYSTEM)
        for verb, step in attempts_beside(proposal).items():
            let_in = {who for who, actor in people.items() if outcome(partial(step, actor=actor)) is not NotPermitted}
            assert let_in == {who for who, allowed in BESIDE[verb].items() if proposal.status in allowed}, verb

    paper = paper_draft(draft(OUTSOURCING, department=department))
    in_each_state(paper.proposal, check, but={*Status.values} - states)


def test_no_verb_of_the_table_is_left_untried():
    verbs = {
        action
        for action, rule in RECORDS.items()
        if any(grant.states or grant.scope == Scope.OWN for grant in rule.grants.values())
        and not action.startswith(("view_", "print_", "export_"))
        and not action.endswith(("_list", "_history"))
    }
    assert verbs - {*ALLOWED, *OF_PAPERS, *BESIDE, *OF_THE_PROVIDER} == {*TRIED_BY_THE_MACHINE, *TRIED_BY}
    assert not TRIED_BY_THE_MACHINE - set(KINDS_OF_STEP)


def code_of(file, test):
    """Of the tests of this name in the files of this name, with the functions of their module that they name."""
    for path in (settings.BASE_DIR / "tests").rglob(file):
        functions = {one.name: one for one in ast.walk(ast.parse(path.read_text())) if isinstance(one, ast.FunctionDef)}
        if test in functions:
            names = {one.id for one in ast.walk(functions[test]) if isinstance(one, ast.Name)}
            yield from (ast.unparse(functions[name]) for name in {test, *names} & functions.keys())


def test_a_verb_that_is_left_to_another_test_is_used_by_it():
    for verb, (file, test) in TRIED_BY.items():
        assert any(re.search(rf"'{verb}'|\b{verb}\(", code) for code in code_of(file, test)), (verb, test)


@pytest.mark.parametrize("kind", list(KINDS.values()), ids=list(KINDS))
def test_every_way_through_ends_settled_and_in_force(kind):
    for status in SETTLED:
        record = the_record(proposal_in(status, kind))
        assert (record.status, record.valid_from is not None) == (status, True)


def test_only_the_providing_department_answers_and_only_while_the_file_is_submitted(cast):
    department, people = cast

    def check(proposal):
        use = proposal.outofpurposeuseversions.get()
        if proposal.status == Status.SUBMITTED:  # an answer to undo
            steps.confirm_provision(use, actor=SYSTEM)
        for who, actor in (people | {"提供課": person(Role.CLERK, use.providing_department)}).items():
            expected = None if who == "提供課" and proposal.status == Status.SUBMITTED else NotPermitted
            for verb, step in OF_THE_PROVIDER.items():
                assert outcome(partial(step, use, actor=actor)) is expected, (verb, who)

    in_each_state(draft(OUT_OF_PURPOSE, department=department, **FOR_COUNCIL), check)
