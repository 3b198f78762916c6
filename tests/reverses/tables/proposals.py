"""案件, from its draft to the council's result."""

from datetime import date, timedelta

from django.utils import timezone

from registry.activities.consistency import services as misfits
from registry.filing.procedure import transitions
from registry.records.papers.services import papers, supplements
from registry.records.planning.procedures import Plan
from registry.records.planning.services import linking, planning
from registry.records.proposals.services import conditions, drafting, scheduling, settling, steps, undoing
from registry.records.register.services import reversals
from registry.records.review.services import checks
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING
from registry.records.states import Route
from tests.councils.factories import internal_meeting
from tests.records.factories import CONFIRMED, UNDER_THE_ACT, VALUES
from tests.records.paper_factories import TEXTS, layout
from tests.registry.answers import dismiss_as_shown
from tests.registry.factories import VALUES as ACTIVITY
from tests.registry.factories import registered_activity
from tests.reverses.pairs import REASON, Pair, in_turn, start
from tests.reverses.remains import WITHDRAWN_PROPOSAL, returned, withdrawn_first_version
from tests.reverses.ward import DAY

DECISION = {"council_date": DAY, "consultation_number": "5"}
SECTIONS = {"PaperSection gained *": "the texts of the removed paper, which no page shows"}
RETURNED = returned(
    "Proposal.return_reason: '' -> *", "list proposal_list.状態: * -> '差戻し'", "task drafts of clerk.*差戻し*"
)
FILED = "the day of the last submission stays until the next"
ONCE_SUBMITTED = {
    "Proposal.form_date: None -> *": FILED,
    "list proposal_list.提出日: '' -> *": FILED,
    "LinkageVersion.route: 'consultation' -> 'notification'": "the route suggested for that day",
}


def create(w, actor=None):
    return drafting.create_proposal(title="見本の案件", department=w.department, actor=actor or w.clerk)


def write_draft(w, actor, kind=LINKAGE, **values):
    w.proposal = create(w, actor)
    (record,) = drafting.add_records(w.proposal, kind=kind, activities=[w.activity], actor=actor)
    values = VALUES[kind.code] | CONFIRMED | {"activity_name": w.activity.name} | values
    w.record = drafting.edit_record(record, values=values, lock=record.lock, actor=actor)


def withdraw_result(w):
    steps.withdraw_proposal(w.result, reason=REASON, actor=w.clerk)


def request_approval(w):
    steps.request_approval(w.proposal, actor=w.clerk)


def approve(w):
    steps.approve_proposal(w.proposal, actor=w.head, on=timezone.localdate())


def give_back(w):
    steps.return_proposal(w.proposal, reason=REASON, actor=w.office)


def accept(w, route=Route.CONSULTATION):
    settling.accept_proposal(w.proposal, routes={w.record: route}, actor=w.office)


def undo_acceptance(w):
    undoing.undo_acceptance(w.proposal, reason=REASON, actor=w.office)


def decide(w):
    settling.decide_proposal(w.proposal, **DECISION, conditions="見本の条件", actor=w.secretary)


def undo_decision(w):
    undoing.undo_decision(w.proposal, reason=REASON, actor=w.secretary)


def request_paper(w):
    supplements.request_paper(w.proposal, due_on=DAY + timedelta(days=7), text="構成図", actor=w.secretary)


def supplement(w):
    return supplements.supplement_paper(w.proposal, layout=layout(), actor=w.clerk)


def remove_paper(w):
    papers.remove_paper(w.result, actor=w.clerk)


def answer_check(w):
    lock = w.result.lock if hasattr(w, "result") else 0
    return checks.answer_check(w.proposal, rule="K5", reason="件数は非公表のため", lock=lock, actor=w.clerk)


def undo_answer(w):
    reversals.undo_provider_answer(w.record, reason=REASON, actor=w.other_clerk)


def withdraw(w):
    steps.withdraw_proposal(w.proposal, reason=REASON, actor=w.clerk)


def undo_withdrawal(w):
    undoing.undo_withdrawal(w.proposal, reason=REASON, actor=w.clerk)


@start(on=DAY)
def business(w):
    w.body = internal_meeting()
    w.activity = registered_activity(w.department, date(2024, 4, 1), number_as_printed="1303-01")


@start(business)
def draft(w):
    write_draft(w, w.clerk, linked_on="令和8年3月2日")


@start(business)
def draft_of_the_head(w):
    write_draft(w, w.head, linked_on="令和8年3月2日")


awaiting_head = start(draft)(request_approval)
submitted = start(awaiting_head)(approve)
accepted = start(submitted)(accept)
decided = start(accepted)(decide)
paper_requested = start(accepted)(request_paper)


@start(submitted)
def to_be_reported(w):
    accept(w, Route.REPORT)


@start(paper_requested)
def paper_written(w):
    paper, entry = supplement(w), papers.PaperEntry(title="見本の資料", texts=TEXTS)
    papers.edit_paper(paper, layout=layout(), entry=entry, lock=paper.lock, actor=w.clerk)


@start(business)
def use_submitted(w):
    period = {"period_from": "令和8年4月1日", "period_to": "令和9年3月31日"}
    values = UNDER_THE_ACT[OUT_OF_PURPOSE.code] | period | {"providing_department": w.other_department}
    write_draft(w, w.clerk, OUT_OF_PURPOSE, **values)
    request_approval(w)
    approve(w)


PAIRS = [
    Pair("create_proposal", business, create, withdraw_result, stays=WITHDRAWN_PROPOSAL),
    Pair(
        "find_procedures",
        business,
        lambda w: planning.start_proposal(
            Plan(w.department, [OUTSOURCING], w.activity, w.activity.name), title="見本", actor=w.clerk
        ),
        withdraw_result,
        logged_as={"find_procedures": "create_proposal"},
        stays=WITHDRAWN_PROPOSAL | withdrawn_first_version("Outsourcing"),
    ),
    Pair(
        "add_record",
        draft,
        lambda w: drafting.add_records(w.proposal, kind=OUTSOURCING, activities=[w.activity], actor=w.clerk),
        lambda w: drafting.remove_record(*w.result, actor=w.clerk),
        stays=withdrawn_first_version("Outsourcing"),
    ),
    Pair(
        "remove_record",
        draft,
        lambda w: drafting.remove_record(w.record, actor=w.clerk),
        lambda w: reversals.undo_record_removal(w.record, reason=REASON, actor=w.clerk),
    ),
    Pair(
        "create_paper",
        draft,
        lambda w: papers.create_paper(w.proposal, layout=layout(), actor=w.clerk),
        remove_paper,
        stays=SECTIONS,
        stays_again={"Paper * position=*": "it comes behind the removed one"},
    ),
    Pair(
        "answer_check",
        draft,
        answer_check,
        lambda w: checks.take_back_answer(w.proposal, rule="K5", lock=w.result.lock, actor=w.clerk),
        stays={"CheckAnswer gained * is_taken_back=True": "nothing is deleted; the warning stands again"},
    ),
    Pair(
        "start_registration",
        draft,
        lambda w: linking.start_registration(
            w.proposal, department=w.department, values=ACTIVITY | {"name": "見本"}, actor=w.clerk
        ),
        lambda w: transitions.withdraw(w.result, reason=REASON, actor=w.clerk),
        stays=withdrawn_first_version("Activity")
        | {"Proposal.new_activity_id: None -> *": "the link holds again if the withdrawal is undone"},
    ),
    Pair(
        "request_approval",
        draft,
        request_approval,
        lambda w: steps.send_back_proposal(w.proposal, reason=REASON, actor=w.head),
        stays=RETURNED,
    ),
    Pair(
        "submit_proposal",
        draft_of_the_head,
        lambda w: steps.submit_proposal(w.proposal, actor=w.head, on=timezone.localdate()),
        give_back,
        stays=RETURNED
        | ONCE_SUBMITTED
        | returned("task own_drafts of head.*差戻し*")
        | {"task *drafts of *.day: None -> *": FILED},
    ),
    Pair(
        "approve_proposal",
        awaiting_head,
        approve,
        in_turn(give_back, request_approval),
        stays=ONCE_SUBMITTED | {"task to_approve of head.day: None -> *": FILED},
    ),
    Pair("return_proposal", submitted, give_back, in_turn(request_approval, approve)),
    Pair(
        "confirm_provision",
        use_submitted,
        lambda w: steps.confirm_provision(w.record, actor=w.other_clerk),
        undo_answer,
    ),
    Pair(
        "object_to_provision",
        use_submitted,
        lambda w: steps.object_to_provision(w.record, reason=REASON, actor=w.other_clerk),
        undo_answer,
    ),
    Pair(
        "accept_proposal",
        submitted,
        lambda w: accept(w, Route.NOTIFICATION),
        undo_acceptance,
        stays_again={"LinkageVersion.partner_id: *": "the undo removes the new partner, so it is registered anew"},
    ),
    Pair("withdraw_proposal", accepted, withdraw, undo_withdrawal),
    Pair(
        "reopen_proposal",
        accepted,
        lambda w: steps.reopen_proposal(w.proposal, reason=REASON, actor=w.clerk),
        in_turn(request_approval, approve, accept),
    ),
    Pair(
        "request_paper",
        accepted,
        request_paper,
        lambda w: supplements.cancel_paper_request(w.proposal, actor=w.secretary),
    ),
    Pair("supplement_paper", paper_requested, supplement, remove_paper, stays=SECTIONS),
    Pair("submit_papers", paper_written, lambda w: supplements.submit_papers(w.proposal, actor=w.clerk), request_paper),
    Pair(
        "schedule_proposal",
        accepted,
        lambda w: scheduling.schedule_proposal(w.proposal, actor=w.secretary),
        lambda w: scheduling.unschedule_proposal(w.proposal, actor=w.secretary),
    ),
    Pair("decide_proposal", accepted, decide, undo_decision),
    Pair(
        "reject_proposal",
        accepted,
        lambda w: settling.reject_proposal(w.proposal, **DECISION, reason=REASON, actor=w.secretary),
        undo_decision,
    ),
    Pair(
        "report_proposal",
        to_be_reported,
        lambda w: settling.report_proposal(w.proposal, on=DAY, conditions="見本の条件", actor=w.secretary),
        undo_decision,
    ),
    Pair(
        "fulfil_conditions",
        decided,
        lambda w: conditions.fulfil_conditions(w.proposal, met_on=DAY, report="対応済み", actor=w.clerk),
        lambda w: conditions.undo_fulfilment(w.proposal, reason=REASON, actor=w.clerk),
    ),
    Pair(
        "dismiss_misfit",
        decided,
        lambda w: dismiss_as_shown(w.proposal, rule="conditions", reason=REASON, actor=w.clerk),
        lambda w: misfits.undo_dismissal(w.proposal, rule="conditions", reason=REASON, actor=w.clerk),
    ),
]
