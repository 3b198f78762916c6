"""監査と研修 in every state that a page shows."""

from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.history.verification import CHANGED
from oversight.audits.models import AuditItem, AuditPaper, TrailCheck, TrainingKind
from oversight.audits.services.findings import add_finding, confirm_improvement, report_improvement
from oversight.audits.services.papers import draft_audit_paper
from oversight.audits.services.planning import name_auditor, plan_audit
from oversight.audits.services.results import Said, answer_audit, settle_audit
from oversight.audits.services.trail_checks import ask_for_check
from oversight.audits.services.trainings import record_training
from oversight.audits.trail import indexing
from registry.records.models import LinkageVersion
from registry.records.sheets.kinds import LINKAGE
from tests.audits.factories import picture
from tests.e2e.drafts import person
from tests.e2e.page import Page


def audits():
    """An audit that is written up, one that was settled with a finding put right and one that waits; the paper."""
    today, office = timezone.localdate(), person("kokai-tanto")
    year = fiscal_year.of(today)
    written, settled = (_held(clerk, year, today, office) for clerk in ("koseki-tanto", "shuno-tanto"))
    open_finding, told, done = (
        add_finding(settled, item=None, text=text, due_on=today, actor=office, on=today)
        for text in ("鍵の貸出簿がない。", "廃棄の記録がない。", "点検の記録がない。")
    )
    early = add_finding(written, item=None, text="施錠の記録がない。", due_on=None, actor=office, on=today)
    settle_audit(settled, actor=office, on=today)
    for one in (told, done):
        report_improvement(
            one, improvement="記録簿を作った。", improved_on=today, proof=picture(), lock=one.lock,
            actor=person("shuno-tanto"), on=today,
        )  # fmt: skip
    confirm_improvement(done, actor=office, on=today)
    paper = draft_audit_paper(fiscal_year=year, paper_day=today, actor=office)
    steps = ["view_audit", "edit_audit", "name_auditor", "answer_audit", "attach_audit_evidence", "add_finding"]
    return [
        Page("audit_list", "kokai-tanto"),
        Page("audit_list", "kansa", query="?year=2012"),
        Page("role_list", "kansa"),
        Page("plan_audit", "kokai-tanto"),
        *[Page(name, "kokai-tanto", [written.pk]) for name in (*steps, "drop_audit")],
        Page("view_audit", "shuno-tanto", [settled.pk]),
        Page("reopen_audit", "kokai-tanto", [settled.pk]),
        Page("audit_precheck", "shuno-tanto", [settled.pk]),
        Page("finding_list", "shuno-tanto"),
        Page("edit_finding", "kokai-tanto", [early.pk]),
        Page("view_auditfinding", "shuno-tanto", [open_finding.pk]),
        Page("report_improvement", "shuno-tanto", [open_finding.pk]),
        Page("view_auditfinding", "kokai-tanto", [told.pk]),
        Page("return_improvement", "kokai-tanto", [told.pk]),
        Page("undo_improvement_confirmation", "kokai-tanto", [done.pk]),
        Page("withdraw_finding", "kokai-tanto", [open_finding.pk]),
        Page("move_finding_due", "kokai-tanto", [open_finding.pk]),
        Page("draft_audit_paper", "kokai-tanto"),
        Page("view_auditpaper", "shingikai", [AuditPaper.objects.get(fiscal_year=2012).pk]),
        *[Page(f"{step}_audit_paper", "kokai-tanto", [paper.pk]) for step in ("edit", "issue", "drop")],
        Page("home", "shuno-tanto"),
    ]


def trail_checks():
    """履歴の検証: one that found a row changed, one that waits."""
    auditor, now = person("kansa"), timezone.now()
    found = [{"table": "organization_historicaldepartment", "row": 1, "what": CHANGED}]
    check = TrailCheck(begun_at=now, ended_at=now, is_full=True, links=12, fault_count=1, found=found)
    check.save_as(auditor, action="check_trail")
    ask_for_check(actor=auditor)
    return [Page("trail_check_list", "kansa"), Page("view_trailcheck", "kokai-tanto", [check.pk])]


def trainings():
    """研修 of a department."""
    today, clerk = timezone.localdate(), person("shuno-tanto")
    values = {"title": "課内研修", "kind": TrainingKind.objects.get(name="課内"), "held_on": today, "partner": None}
    values |= {"department": clerk.assignments.get().department, "attended": 18, "invited": 20, "content": ""}
    training = record_training(values=values | {"measure": None}, material=picture(), actor=clerk, on=today)
    return [
        Page("training_list", "kansa"),
        Page("record_training", "shuno-tanto"),
        *[Page(name, "shuno-tanto", [training.pk]) for name in ("view_training", "edit_training", "cancel_training")],
    ]


def changes():
    """変更の記録: searched, of one record on two days, and what is unusual."""
    indexing.catch_up()  # the page itself would only queue so long a trail
    record = LinkageVersion.objects.filter(valid_from__isnull=False).earliest("pk")
    today = timezone.localdate()
    return [
        Page("change_list", "kansa"),
        Page("change_list", "kansa", query=f"?actor={person('shuno-tanto').pk}&since=R3.4.1"),
        Page("recorded_changes", "kansa", ["records.linkageversion", record.pk], query=f"?than={today}"),
        Page("recorded_changes", "kansa", ["registry.activity", record.activity_id], query="?entered_by="),
        Page("record_history", "kansa", [LINKAGE, record.pk]),
        Page("record_history", "kansa", [LINKAGE, record.pk], query="?print=1"),
        Page("record_history", "shuno-tanto", [LINKAGE, record.pk], query="?cell=purpose&as_of=H1.1.8"),
        Page("recorded_changes", "kansa", ["organization.user", person("kansa").pk], query="?as_of=H1.1.8"),
        Page("unusual_changes", "kansa"),
    ]


def _held(clerk, year, today, office):
    """An audit of today of the department of `clerk`, with every item answered."""
    audit = plan_audit(
        fiscal_year=year, department=person(clerk).assignments.get().department, kind="mutual", with_security=True,
        planned_on=today, actor=office,
    )  # fmt: skip
    name_auditor(audit, user=person("zeimu-tanto"), department=None, name="", actor=office, on=today)
    answers = {item: Said("met", "登録票を確認した。") for item in AuditItem.objects.as_of(today)}
    return answer_audit(
        audit, held_on=today, answers=answers, remarks="施錠を徹底している。", lock=audit.lock, actor=office, on=today
    )
