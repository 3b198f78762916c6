"""Audits and trainings for tests, brought to their state by the services themselves."""

from datetime import date, timedelta
from io import BytesIO
from typing import Any

import factory
from PIL import Image

from nerima_core.files.forms import Upload
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.organization.models import Department
from oversight.audits.models import Audit, AuditFinding, AuditItem, Register, Training, TrainingKind
from oversight.audits.services.findings import add_finding, report_improvement
from oversight.audits.services.planning import name_auditor, plan_audit
from oversight.audits.services.results import Said, answer_audit, settle_audit
from oversight.audits.services.trainings import record_training
from tests.councils.factories import ReferenceFactory
from tests.organization.factories import DepartmentFactory

TODAY = date(2024, 10, 1)
HELD_ON = date(2024, 9, 10)
DUE_ON = date(2024, 12, 27)


class AuditItemFactory(ReferenceFactory):
    """監査項目."""

    class Meta:
        model = AuditItem

    mark = "ア"
    text = "業務について、定める手続を行っている"
    register = Register.ACTIVITIES
    position = factory.Sequence(int)


class TrainingKindFactory(ReferenceFactory):
    """研修の種別."""

    class Meta:
        model = TrainingKind

    name = factory.Sequence(lambda number: f"種別{number}")
    position = factory.Sequence(int)


def eight_items() -> list[AuditItem]:
    """ア to ク, each with its register."""
    return [AuditItemFactory(mark=mark, register=one) for mark, one in zip("アイウエオカキク", Register, strict=False)]


def planned(department: Department | None = None, **values: Any) -> Audit:
    """予定: an audit of 令和6年度 by somebody of another department."""
    day = HELD_ON - timedelta(days=Audit.objects.filter(department=department).count())  # no two on one day
    given = {"fiscal_year": 2024, "kind": "office", "with_security": False, "planned_on": day} | values
    audit = plan_audit(department=department or DepartmentFactory(), actor=SYSTEM, **given)
    office = DepartmentFactory(name="情報公開課")
    name_auditor(audit, user=None, department=office, name="情報公開課 主査", actor=SYSTEM, on=TODAY)
    return audit


def answered(audit: Audit, *, actor: Actor = SYSTEM, held_on: date = HELD_ON, **replies: str) -> Audit:
    """Every item of the day 「行っている」, but for `replies` by mark (ア="unmet")."""
    items = AuditItem.objects.as_of(held_on)
    answers = {item: Said(replies.get(item.mark, "met"), "登録票を確認") for item in items}
    audit.refresh_from_db()
    given = {"held_on": held_on, "answers": answers, "remarks": "", "lock": audit.lock}
    return answer_audit(audit, actor=actor, on=TODAY, **given)


def settled(audit: Audit | None = None) -> Audit:
    """結果確定."""
    return settle_audit(answered(audit or planned()), actor=SYSTEM, on=TODAY)


def found(department: Department | None = None, due_on: date | None = DUE_ON, text: str = "") -> AuditFinding:
    """指摘事項 of a settled result."""
    audit = planned(department)
    text = text or "保管庫の施錠の記録がない"
    finding = add_finding(audit, item=None, text=text, due_on=due_on, actor=SYSTEM, on=TODAY)
    settled(audit)
    return AuditFinding.objects.get(pk=finding.pk)


def reported(finding: AuditFinding, actor: Actor = SYSTEM, **given: Any) -> AuditFinding:
    """改善の報告あり."""
    said = {"improvement": "記録簿を作った", "improved_on": TODAY, "proof": picture(), "lock": finding.lock}
    return report_improvement(finding, actor=actor, on=TODAY, **said | given)


def picture(name: str = "記録簿.png") -> Upload:
    """What shows an improvement."""
    out = BytesIO()
    Image.new("L", (40, 40), "white").save(out, "PNG")
    return Upload(name, out.getvalue())


def trained(department: Department | None, held_on: date = HELD_ON, **values: Any) -> Training:
    """研修."""
    given = {"title": "課内研修", "kind": TrainingKind.objects.first() or TrainingKindFactory(), "partner": None}
    given |= {"attended": None, "invited": None, "content": "", "measure": None}
    given |= {"department": department, "held_on": held_on} | values
    return record_training(values=given, material=None, actor=SYSTEM, on=max(held_on, TODAY))
