"""監査 and 研修, and the approval of an outgoing paper by the example of an audit's."""

from datetime import timedelta

from nerima_core.common import fiscal_year
from nerima_core.dispatches.services import approvals
from nerima_core.printing.prose.placeholders import TO_FILL
from oversight.audits.rotation import services as rotations
from oversight.audits.services import findings, papers, planning, results, trainings
from oversight.audits.services.results import Said
from tests.audits import factories
from tests.dispatches.desk import choose, dispatch_of, read_and_approve
from tests.reverses.pairs import REASON, Pair, in_turn, start
from tests.reverses.remains import returned
from tests.reverses.ward import DAY

YEAR = fiscal_year.of(DAY)
KEPT = "nothing is deleted: it stays, marked so"


@start(on=DAY)
def reference(w):
    w.item = factories.AuditItemFactory()
    factories.TrainingKindFactory()


def plan_rotation(w):
    return rotations.plan_rotation(first_year=YEAR, years=3, on=DAY, actor=w.office)


@start(reference)
def rotation(w):
    w.rotation = plan_rotation(w)


def plan_audit(w):
    given = {"fiscal_year": YEAR, "department": w.department, "kind": "office", "with_security": False}
    return planning.plan_audit(planned_on=DAY, actor=w.office, **given)


@start(rotation)
def held(w):
    audit = plan_audit(w)
    planning.name_auditor(audit, user=None, department=w.office_department, name="主査", on=DAY, actor=w.office)
    audit.refresh_from_db()
    given = {"held_on": DAY, "answers": {w.item: Said("met", "登録票を確認")}, "remarks": "", "lock": audit.lock}
    w.audit = results.answer_audit(audit, on=DAY, actor=w.office, **given)


def add_finding(w):
    due_on = DAY + timedelta(days=7)
    return findings.add_finding(w.audit, item=None, text="施錠の記録がない", due_on=due_on, on=DAY, actor=w.office)


@start(held)
def found(w):
    w.finding = add_finding(w)


def settle(w):
    results.settle_audit(w.audit, on=DAY, actor=w.office)


@start(found)
def settled(w):
    settle(w)


def report_improvement(w):
    given = {"improvement": "記録簿を作成した。", "improved_on": DAY, "proof": factories.picture()}
    findings.report_improvement(w.finding, lock=w.finding.lock, on=DAY, actor=w.clerk, **given)


def draft_paper(w):
    return papers.draft_audit_paper(fiscal_year=YEAR, paper_day=DAY, actor=w.office)


@start(settled)
def paper(w):
    choose()
    draft = draft_paper(w)
    texts = {name: getattr(draft, name).replace(TO_FILL, "見本") for name in ("title", "issuer", "overview", "results")}
    w.paper = papers.edit_audit_paper(draft, paper_day=DAY, lock=draft.lock, actor=w.office, **texts)


def submit(w):
    approvals.submit_paper(w.paper.PAPER_KIND, w.paper, on=DAY, actor=w.office)


def give_back(w):
    approvals.return_dispatch(dispatch_of(w.paper), reason=REASON, actor=w.auditor)


@start(paper)
def submitted(w):
    submit(w)


PAIRS = [
    Pair(
        "record_training",
        reference,
        lambda w: factories.trained(w.department, DAY),
        lambda w: trainings.cancel_training(w.result, reason=REASON, actor=w.clerk),
        stays={f"Training gained * cancel_reason={REASON}": KEPT},
    ),
    Pair(
        "plan_rotation",
        reference,
        plan_rotation,
        lambda w: rotations.cancel_rotation(w.result, reason=REASON, actor=w.office),
        stays=dict.fromkeys(
            ["AuditRotation gained *is_cancelled=True*", "AuditTurn gained *"], "the plan can be restored"
        ),
    ),
    Pair(
        "cancel_rotation",
        rotation,
        lambda w: rotations.cancel_rotation(w.rotation, reason=REASON, actor=w.office),
        lambda w: rotations.restore_rotation(w.rotation, reason=REASON, actor=w.office),
    ),
    Pair(
        "plan_audit",
        rotation,
        plan_audit,
        lambda w: planning.drop_audit(w.result, reason=REASON, actor=w.office),
        stays={"Audit gained status=dropped *": KEPT},
    ),
    Pair(
        "add_finding",
        held,
        add_finding,
        lambda w: findings.withdraw_finding(w.result, reason=REASON, on=DAY, actor=w.office),
        stays={"AuditFinding gained status=withdrawn *": KEPT},
    ),
    Pair("settle_audit", found, settle, lambda w: results.reopen_audit(w.audit, reason=REASON, on=DAY, actor=w.office)),
    Pair(
        "report_improvement",
        settled,
        report_improvement,
        lambda w: findings.return_improvement(w.finding, reason=REASON, on=DAY, actor=w.office),
        stays=returned(
            "AuditFinding.return_reason: '' -> *",
            "list finding_list.状態: * -> '差戻し'",
            "task audit_findings of *.state: * -> '差戻し'",
        )
        | dict.fromkeys(
            ["AuditFinding.improvement: '' -> *", "AuditFinding.proof_id: *", "StoredFile gained name=記録簿.png *"],
            "the report and its proof stay in the form, to be corrected",
        ),
    ),
    Pair(
        "draft_audit_paper",
        settled,
        draft_paper,
        lambda w: papers.drop_audit_paper(w.result, reason=REASON, actor=w.office),
        stays={"AuditPaper gained status=dropped *": KEPT, "Dispatch gained status=dropped *": KEPT},
        stays_again=dict.fromkeys(["Dispatch.status: * -> 'dropped'", "Dispatch gained status=draft *"], KEPT),
    ),
    Pair(
        "submit_dispatch",
        paper,
        submit,
        give_back,
        stays=returned(
            "Dispatch.approval: '' -> 'returned'",
            *(f"Dispatch.{name}: *" for name in ("department_id", "requested_by_id", "digest", "comment")),
            "task papers_to_send of office gained state=差戻し *",
            "task audit_papers of office lost *",  # that task stands in its place
        ),
    ),
    Pair(
        "withdraw_dispatch",
        submitted,
        lambda w: approvals.withdraw_dispatch(dispatch_of(w.paper), actor=w.office),
        submit,
    ),
    Pair(
        "approve_dispatch",
        submitted,
        lambda w: read_and_approve(dispatch_of(w.paper), on=DAY, actor=w.auditor),
        in_turn(give_back, submit),
    ),
]
