"""Services for a Commission visit and its findings. Its improvement report (改善状況報告) is the matter's answer."""

from collections.abc import Iterable
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.organization import locks, rules
from nerima_core.organization.models import Department
from nerima_privacy.reports.models import CommissionMatter, MatterKind, VisitedDepartment, VisitFinding
from registry.records.surveys.services.campaigns import tell_department


@transaction.atomic
def edit_visit(
    matter: CommissionMatter,
    *,
    visited_on: date | None,
    is_survey: bool,
    is_inspection: bool,
    departments: Iterable[Department],
    lock: int,
    actor: Actor,
) -> CommissionMatter:
    """Save a Commission visit's date, legal grounds and departments (調査の内容の編集).

    Raises DomainError, StaleEdit or ValidationError.
    """
    row = _locked(matter, actor, "edit_visit")
    row.check_lock(lock)
    if not (is_survey or is_inspection):
        raise ValidationError({"is_survey": "根拠を1つ以上選択してください。"})
    wanted = {one.pk for one in departments}
    if left := row.findings.filter(is_removed=False, department__isnull=False).exclude(department__in=wanted).first():
        words = f"「{left.department}」には指摘事項があります。先に指摘事項の課を変更するか、取り消してください。"
        raise ValidationError({"departments": words})
    stored = {one.department_id: one for one in row.visited.all()}
    for pk in sorted(wanted | stored.keys()):
        share = stored.get(pk) or VisitedDepartment(matter=row, department_id=pk)
        if share.pk is None or share.is_removed == (pk in wanted):
            share.is_removed = pk not in wanted
            share.save_as(actor, action="edit_visit")
    row.visited_on, row.is_survey, row.is_inspection = visited_on, is_survey, is_inspection
    return row.store_as(actor, action="edit_visit")


@transaction.atomic
def add_visit_finding(
    matter: CommissionMatter, *, department: Department | None, text: str, due_on: date | None, on: date, actor: Actor
) -> VisitFinding:
    """Add a finding to a Commission visit (指摘事項の登録), and notify its department if it has one.

    If an identical finding exists, return that instead. Raises ValidationError.
    """
    matter = _locked(matter, actor, "add_visit_finding")
    given = {"matter": matter, "department": department, "text": text, "due_on": due_on}
    there: VisitFinding | None = VisitFinding.objects.filter(**given, is_removed=False).first()
    if there is not None:
        return there
    row = VisitFinding(**given).store_as(actor, action="add_visit_finding")
    _notify(row, on, actor)
    return row


@transaction.atomic
def edit_visit_finding(
    finding: VisitFinding,
    *,
    department: Department | None,
    text: str,
    due_on: date | None,
    is_removed: bool,
    reason: str,
    lock: int,
    on: date,
    actor: Actor,
) -> VisitFinding:
    """Correct, remove or restore a finding of a Commission visit (指摘事項の訂正).

    Raises StaleEdit, ReasonRequired or ValidationError.
    """
    row = _locked_finding(finding, actor, "edit_visit_finding", lock)
    told = (row.department, row.due_on, row.is_removed)
    row.department, row.text, row.due_on, row.is_removed = department, text, due_on, is_removed
    row.store_as(actor, action="edit_visit_finding", reason=reason)
    if not is_removed and told != (department, due_on, is_removed):
        _notify(row, on, actor)
    return row


@transaction.atomic
def improve_visit_finding(
    finding: VisitFinding, *, improvement: str, improved_on: date | None, lock: int, on: date, actor: Actor
) -> VisitFinding:
    """Record the improvement for a Commission finding (改善状況の入力). Without `improved_on` it is only planned.

    Raises DomainError, StaleEdit or ValidationError.
    """
    row = _locked_finding(finding, actor, "improve_visit_finding", lock)
    if row.is_removed:
        raise DomainError("この指摘事項は、取り消されています。")
    if improved_on and improved_on > on:
        words = f"本日（{format_date(on)}）までの日にしてください。予定は、日付を空欄にして内容に入力します。"
        raise ValidationError({"improved_on": words})
    return row.store_as(actor, action="improve_visit_finding", improvement=improvement, improved_on=improved_on)


def _notify(row: VisitFinding, on: date, actor: Actor) -> None:
    if row.department and not row.improved_on:
        words = "個人情報保護委員会の指摘事項について、改善状況を入力してください。"
        tell_department(row, mailable(words), on, actor, task="visit_findings")


def _locked(matter: CommissionMatter, actor: Actor, action: str) -> CommissionMatter:
    row = locks.lock_and_authorize(matter, actor, action)
    if row.kind != MatterKind.VISIT:
        raise DomainError(f"先に、種類を「{MatterKind.VISIT.label}」に変更してください。")
    return row


def _locked_finding(finding: VisitFinding, actor: Actor, action: str, lock: int) -> VisitFinding:
    CommissionMatter.objects.select_for_update().get(pk=finding.matter_id)
    row: VisitFinding = VisitFinding.objects.get(pk=finding.pk)
    rules.require(actor, action, row)
    row.check_lock(lock)
    return row
