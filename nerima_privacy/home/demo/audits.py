"""Sample audits: a finalized one whose finding is still open, and a planned one."""

from datetime import date

from nerima_core.common import fiscal_year
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import SAMPLE
from nerima_privacy.home.demo.scenario import ACTION, Scenario
from oversight.audits.models import Audit, AuditItem, AuditKind, Reply
from oversight.audits.services import findings, planning, results
from registry.activities.demo import MARK


def load_audits(scenario: Scenario) -> None:
    """Create one finalized and one planned sample audit, for the departments that the fixture names."""
    plan, day = scenario.data["audits"], scenario.ago(18)
    audit = _plan(scenario, plan["settled"], day)
    items = list(AuditItem.objects.as_of(day))
    unmet = next(item for item in items if item.register == "outsourcings")
    answers = {
        item: results.Said(Reply.UNMET if item == unmet else Reply.MET, f"{MARK}関係書類を確認した。") for item in items
    }
    results.answer_audit(audit, held_on=day, answers=answers, remarks="", lock=audit.lock, actor=SYSTEM, on=day)
    text = f"{MARK}{plan['finding']}"
    findings.add_finding(audit, item=unmet, text=text, due_on=scenario.ahead(30), actor=SYSTEM, on=day)
    results.settle_audit(audit, actor=SYSTEM, on=day)
    _plan(scenario, plan["planned"], scenario.ahead(16))


def _plan(scenario: Scenario, department: str, day: date) -> Audit:
    audit = planning.plan_audit(
        fiscal_year=fiscal_year.of(day),
        department=scenario.departments[department],
        kind=AuditKind.OFFICE,
        with_security=False,
        planned_on=day,
        actor=SYSTEM,
    )
    audit.name, audit.source_note = f"{MARK}{audit.name}", SAMPLE
    audit.save_as(SYSTEM, action=ACTION)
    office = scenario.departments["disclosure"]
    name = f"{MARK}{office.name}の職員"
    planning.name_auditor(audit, user=None, department=office, name=name, actor=SYSTEM, on=scenario.today)
    return audit
