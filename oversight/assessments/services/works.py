"""事務: registered with its departments and files, edited, ended, and taken back when it was none."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction

from incidents.cases.tying import tied
from nerima_core.common.wareki import BLANK, format_date
from nerima_core.exchange.departments import DepartmentBook
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import Department
from oversight.assessments.models import AssessedWork, WorkDepartment, WorkFile
from oversight.assessments.points import PUBLISHED_YEARS, years_after
from oversight.assessments.services.rows import locked, require_past, set_values, take_back
from registry.file_register.models import PersonalFile

WORK_FIELDS = ("name", "activity", "exemption", "held_from", "number", "legal_basis", "systems", "network_use")
END_FIELDS = ("ended_on", "end_notified_on", "unpublished_on")


@transaction.atomic
def register_assessed_work(
    *,
    department: Department,
    values: Mapping[str, Any],
    files: Sequence[PersonalFile],
    actor: Actor,
) -> AssessedWork:
    """事務の登録 by or for a department: `values` of WORK_FIELDS.

    Raises NotPermitted, ValidationError.
    """
    rules.require(actor, "register_assessed_work", department)
    work = AssessedWork(token=uuid4(), **values).store_as(actor, action="register_assessed_work")
    share = WorkDepartment(work=work, department=department, name=department.name)
    share.store_as(actor, action="register_assessed_work")
    _require_free_number(work)
    _link_files(work, files, actor, "register_assessed_work")
    return work


@transaction.atomic
def edit_assessed_work(
    work: AssessedWork,
    *,
    values: Mapping[str, Any],
    files: Sequence[PersonalFile],
    departments: Sequence[str] | None = None,
    lock: int,
    on: date,
    actor: Actor,
) -> AssessedWork:
    """事務の編集: `departments`: all of them by name in their order (None: as they are). Raises StaleEdit."""
    work = locked(work, actor, "edit_assessed_work")
    work.check_lock(lock)
    work.store_as(actor, action="edit_assessed_work", **values)
    if departments is not None:
        _name_departments(work, departments, on, actor)
    _require_free_number(work)
    _link_files(work, files, actor, "edit_assessed_work")
    return work


@transaction.atomic
def end_assessed_work(
    work: AssessedWork, *, values: Mapping[str, date | None], lock: int, on: date, actor: Actor
) -> AssessedWork:
    """事務の終わり: `values` of END_FIELDS. Raises DomainError, StaleEdit, ValidationError."""
    work = locked(work, actor, "end_assessed_work")
    work.check_lock(lock)
    if values["ended_on"] is not None and work.assessments.running().exists():
        raise DomainError("実施中の評価があります。先に評価書を公表するか、取りやめてください。")
    set_values(work, values)
    require_past(work, {name: values[name] for name in ("end_notified_on", "unpublished_on")}, on)
    _require_published(work)
    return work.store_as(actor, action="end_assessed_work")


@transaction.atomic
def remove_assessed_work(work: AssessedWork, *, reason: str, actor: Actor) -> AssessedWork:
    """事務の取消し: it was registered by mistake. Raises DomainError, ReasonRequired."""
    work = locked(work, actor, "remove_assessed_work")
    if work.assessments.standing().exists():
        raise DomainError(
            "この事務には評価の記録があるため、取り消せません。事務を終了した場合は、「事務の終了」で登録してください。"
        )
    return take_back(work, actor, "remove_assessed_work", reason)


def _require_published(work: AssessedWork) -> None:
    """Raise ValidationError where the 評価書 was taken down too early."""
    if work.ended_on is None or work.unpublished_on is None:
        return
    kept_until = years_after(work.ended_on, PUBLISHED_YEARS)
    if work.unpublished_on <= kept_until:
        words = f"評価書は、事務の終了後{PUBLISHED_YEARS}年間は公表します（{format_date(kept_until)}まで）。"
        raise ValidationError({"unpublished_on": words})


def _require_free_number(work: AssessedWork) -> None:
    """Raise ValidationError where another 事務 of the same 実施機関 has the 評価書番号."""
    others = AssessedWork.objects.standing().filter(number=work.number).exclude(pk=work.pk)
    for other in others if work.number else ():
        if work.organs(work.departments.standing()) & work.organs(other.departments.standing()):
            raise ValidationError({"number": f"評価書番号{work.number}は、同じ実施機関の他の事務で使用されています。"})


def _name_departments(work: AssessedWork, names: Sequence[str], on: date, actor: Actor) -> None:
    """Exactly these 所管課 in this order, each tied to the department that bears the name."""
    before = {row.name: row for row in work.departments.standing()}
    for name in before.keys() - set(names):
        take_back(before[name], actor, "edit_assessed_work", "")
    new = [name for name in names if name not in before]
    known = tied(DepartmentBook(), new, BLANK, on) if new else {}
    for place, name in enumerate(names):
        row = before.get(name) or WorkDepartment(work=work, name=name, department=known.get(name))
        if row.pk is None or row.position != place:
            row.store_as(actor, action="edit_assessed_work", position=place)


def _link_files(work: AssessedWork, files: Iterable[PersonalFile], actor: Actor, action: str) -> None:
    """Exactly these files."""
    before = {row.file_id: row for row in work.files.standing()}
    wanted = {file.pk: file for file in files}
    for key in before.keys() - wanted.keys():
        take_back(before[key], actor, action, "")
    for key, file in wanted.items():
        if key not in before:
            WorkFile(work=work, file=file).store_as(actor, action=action)
