"""指摘事項: written by whoever audits, put right by the department, followed up until it is done."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common.wareki import format_date
from nerima_core.files import services as files
from nerima_core.files.forms import Upload
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role, User
from oversight.audits.independence import OwnReport, awaits_colleague, is_own_audit, require_other_actor
from oversight.audits.keeping import PROOF
from oversight.audits.models import Audit, AuditAnswer, AuditFinding, AuditItem, AuditStatus, FindingStatus, Reply
from oversight.audits.services.results import Said
from oversight.audits.services.rows import locked_finding, locked_for_auditor, require_past
from registry.records.surveys.services.campaigns import tell_department


@transaction.atomic
def add_finding(
    audit: Audit, *, item: AuditItem | None, text: str, due_on: date | None, actor: Actor, on: date
) -> AuditFinding:
    """指摘事項の記入; the same again (two clicks) gives the first back. Raises OwnDepartment, ValidationError."""
    audit = locked_for_auditor(audit, actor, "add_finding", on)
    if there := audit.findings.standing().filter(item=item, text=text, due_on=due_on).first():
        return there
    row = AuditFinding(audit=audit, item=item, text=text, due_on=due_on)
    return row.store_as(actor, action="add_finding")


@transaction.atomic
def edit_finding(
    finding: AuditFinding,
    *,
    item: AuditItem | None,
    text: str,
    due_on: date | None,
    lock: int,
    actor: Actor,
    on: date,
) -> AuditFinding:
    """指摘事項の編集, until the result is settled. Raises DomainError, OwnDepartment, StaleEdit, ValidationError."""
    row = _for_auditor(finding, actor, "edit_finding", on)
    if row.audit.status != AuditStatus.PLANNED:
        raise DomainError("監査の結果の確定後は、指摘事項を編集できません。先に確定を取り消してください。")
    row.check_lock(lock)
    return row.store_as(actor, action="edit_finding", item=item, text=text, due_on=due_on)


@transaction.atomic
def withdraw_finding(
    finding: AuditFinding, *, reason: str, actor: Actor, on: date, said: Said | None = None
) -> AuditFinding:
    """指摘事項の取消し: it stays with its reason. `said` replaces the answer that rested on it alone.

    Raises DomainError (such an answer without `said`), OwnDepartment, ReasonRequired, ValidationError.
    """
    row = _for_auditor(finding, actor, "withdraw_finding", on)
    if said is not None:
        _answer_again(row, said, reason, actor)
    elif answer_resting_on(row) is not None:
        raise DomainError("この監査項目には、他に指摘事項がありません。ページを開き直し、結果を選択してください。")
    row.status, row.withdraw_reason = FindingStatus.WITHDRAWN, reason
    return row.store_as(actor, action="withdraw_finding", reason=reason)


def answer_resting_on(finding: AuditFinding) -> AuditAnswer | None:
    """Return its item's 「行っていない」, unless another finding supports that too."""
    audit = finding.audit
    if finding.item_id is None or audit.findings.standing().filter(item=finding.item_id).exclude(pk=finding.pk):
        return None
    return audit.answers.filter(item=finding.item_id, reply=Reply.UNMET).first()


def replies_without_finding(audit: Audit) -> list[Reply]:
    """Until the result is settled, 「行っていない」 may wait for another finding."""
    return [reply for reply in Reply if reply != Reply.UNMET or audit.status != AuditStatus.SETTLED]


def _answer_again(finding: AuditFinding, said: Said, reason: str, actor: Actor) -> None:
    audit = finding.audit
    answer = answer_resting_on(finding)
    if answer is None:
        raise DomainError("この監査項目の結果または指摘事項が、変更されています。ページを開き直してください。")
    if said.reply not in replies_without_finding(audit):
        raise ValidationError({"reply": "指摘事項のない監査項目は、「行っている」か「該当なし」にしてください。"})
    if said.reply != Reply.NOT_APPLICABLE and not said.evidence.strip():
        raise ValidationError({"evidence": "「行っている」「行っていない」には、確認資料が必要です。"})
    answer.store_as(actor, action="withdraw_finding", reason=reason, **said._asdict())
    if audit.status == AuditStatus.PLANNED:
        audit.check_lock(audit.lock)  # an open form of the result would put the old answer back
        audit.store_as(actor, action="withdraw_finding", reason=reason)


@transaction.atomic
def move_finding_due(finding: AuditFinding, *, due_on: date, reason: str, actor: Actor, on: date) -> AuditFinding:
    """改善の期限の変更, told to the department. Raises OwnDepartment, ReasonRequired, ValidationError."""
    row = _for_auditor(finding, actor, "move_finding_due", on)
    if due_on < on:
        raise ValidationError({"due_on": "改善の期限は、本日以後の日にしてください。"})
    row.store_as(actor, action="move_finding_due", reason=reason, due_on=due_on)
    if row.department is not None:
        words = f"監査の指摘事項の改善の期限は、{format_date(due_on)}になりました。"
        tell_department(row, mailable(words), on, actor, task="audit_findings")
    return row


@transaction.atomic
def report_improvement(
    finding: AuditFinding,
    *,
    improvement: str,
    improved_on: date,
    proof: Upload | None,
    lock: int,
    actor: Actor,
    on: date,
) -> AuditFinding:
    """改善の報告: what was done, when, and what shows it; without a new `proof` the one that was sent before stays.

    Raises DomainError, StaleEdit, FileRefused, ValidationError (a day to come, or before the audit).
    """
    row = locked_finding(finding, actor, "report_improvement")
    if row.audit.status != AuditStatus.SETTLED:
        raise DomainError("監査の結果が確定してから、改善を報告してください。")
    row.check_lock(lock)
    require_past("improved_on", "改善した日", improved_on, on)
    if proof is not None:
        row.proof = files.store(proof.name, proof.content, actor=actor, purpose=PROOF)
    if row.proof is None:
        raise ValidationError({"proof": "改善を示す資料（規程、写真、記録の写しなど）を添付してください。"})
    row.status, row.return_reason = FindingStatus.REPORTED, ""
    for user in (one for one in holders([Role.AUDITOR], on) if actor.pk and one != actor):
        tell(
            user,
            mailable(f"{row.outside_name}の改善の報告があります。"),
            row.get_absolute_url(),
            [("audit_findings", row)],
        )
    return row.store_as(actor, action="report_improvement", improvement=improvement, improved_on=improved_on)


@transaction.atomic
def confirm_improvement(finding: AuditFinding, *, actor: Actor, on: date) -> AuditFinding:
    """改善の確認: the finding is done. Raises OwnDepartment, OwnReport."""
    row = _for_auditor(finding, actor, "confirm_improvement", on)
    if is_own_report(row, actor, on):
        raise OwnReport
    return row.store_as(actor, action="confirm_improvement", status=FindingStatus.DONE)


def is_own_report(finding: AuditFinding, actor: Actor, on: date) -> bool:
    """Whether the actor has to leave its confirmation to a colleague."""

    def confirmers() -> list[User]:
        users = holders([Role.OFFICE, Role.AUDITOR], on)
        return [user for user in users if not is_own_audit(user, finding.audit.department, on)]

    return awaits_colleague(finding, actor, "report_improvement", confirmers)


@transaction.atomic
def undo_improvement_confirmation(finding: AuditFinding, *, reason: str, actor: Actor, on: date) -> AuditFinding:
    """The report waits to be confirmed or returned again. Raises OwnDepartment, ReasonRequired."""
    row = _for_auditor(finding, actor, "undo_improvement_confirmation", on)
    return row.store_as(actor, action="undo_improvement_confirmation", reason=reason, status=FindingStatus.REPORTED)


@transaction.atomic
def return_improvement(finding: AuditFinding, *, reason: str, actor: Actor, on: date) -> AuditFinding:
    """改善の報告の差戻し: the department is told that more is needed. Raises OwnDepartment, ReasonRequired."""
    row = _for_auditor(finding, actor, "return_improvement", on)
    row.status, row.return_reason, row.improved_on = FindingStatus.OPEN, reason, None
    return row.store_as(actor, action="return_improvement", reason=reason)


def _for_auditor(finding: AuditFinding, actor: Actor, action: str, on: date) -> AuditFinding:
    row = locked_finding(finding, actor, action)
    require_other_actor(actor, row.audit.department, on)
    if row.has_lapsed:
        raise DomainError("この監査は取りやめになったため、指摘事項は変更できません。")
    return row
