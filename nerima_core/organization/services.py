"""組織の手続: every write of departments, users and charges."""

from collections.abc import Collection, Mapping
from datetime import date

from django.db import transaction
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import features, municipality, municipality_changes, rules
from nerima_core.organization.models import Assignment, Department, DepartmentKind, Role, Succession, User, Ward
from nerima_core.organization.models.departments import HEAD_ORGAN


@transaction.atomic
def name_ward(name: str, *, actor: Actor, words: Mapping[str, object] | None = None) -> Ward:
    """区: set the one ward of this database. `words`: other fields, with which a new one begins."""
    ward = Ward.objects.first() or Ward(**(words or {}))
    ward.name = name
    return save_ward(ward, actor=actor)


@transaction.atomic
def save_ward(ward: Ward, *, actor: Actor, reason: str = "") -> Ward:
    """自治体の設定. What is named after the municipality follows (`municipality_changes`). Raises ValidationError."""
    rules.require_action(actor, "edit_organization")
    ward.full_clean()
    before = municipality.read()
    ward.save_as(actor, action="edit_organization", reason=reason)
    municipality_changes.rename_dependent_rows(before, ward.facts, actor=actor, reason=reason)
    return ward


@transaction.atomic
def choose_modules(*, used: Collection[str], actor: Actor) -> list[features.Module]:
    """使用する機能: all others are switched off, and returned if they were on. Refuses while one has an open case."""
    rules.require_action(actor, "choose_modules")
    ward, every = Ward.objects.select_for_update().first(), features.all_modules()
    if ward is None:
        raise DomainError("自治体が登録されていません。先に「初期設定」で自治体の名称を登録してください。")
    off = every.keys() - set(used)
    if lacking := sorted(features.with_dependants(off) - off, key=list(every).index):
        label, needed = (
            every[lacking[0]].label,
            "」または「".join(every[code].label for code in every[lacking[0]].needs),
        )
        raise DomainError(f"「{label}」には、「{needed}」が必要です。両方を選択するか、両方を外してください。")
    leaving = [module for code, module in every.items() if code in off and code not in ward.modules_off.split()]
    for module in leaving:
        if count := sum(rows.count() for rows in module.open_cases()):
            raise DomainError(
                f"「{module.label}」には、処理中の事項が{count:,}件あります。完了してから外してください。"
            )
    ward.modules_off = " ".join(code for code in every if code in off)
    ward.save_as(actor, action="choose_modules")
    return leaving


@transaction.atomic
def add_department(*, actor: Actor, **values: object) -> Department:
    """組織の追加; `values` are the fields of Department. Raises ValidationError."""
    rules.require_action(actor, "edit_organization")
    return Department(**values).store_as(actor, action="edit_organization")


def head_organ(*, actor: Actor) -> Department:
    """The 実施機関 of the municipality's head; added where the chart has none."""
    ours = municipality.read()
    organs = Department.objects.as_of(timezone.localdate()).filter(kind=DepartmentKind.ORGAN)
    found = organs.filter(name__in=[ours.head, f"{ours.head}部局", ours.qualified(ours.head)]).first()
    found = found or next((organ for organ in organs if HEAD_ORGAN.fullmatch(organ.name)), None)
    return found or add_department(kind=DepartmentKind.ORGAN, name=ours.head, actor=actor)


def section_named(name: str, *, actor: Actor) -> Department:
    """The 課 of this name, the head's first; added below the head where there is none. DomainError for several."""
    sections = Department.objects.sections().as_of(timezone.localdate()).select_related("parent")
    found = [row for row in sections if name.split() in (row.name.split(), row.full_name.split())]
    found = [row for row in found if HEAD_ORGAN.fullmatch(row.lineage[-1].name)] or found
    if len(found) > 1:
        raise DomainError(f"「{name}」という課が複数あります。「{found[0].full_name}」のように入力してください。")
    values = {"kind": DepartmentKind.SECTION, "name": name, "head_title": f"{name}長"}
    return found[0] if found else add_department(parent=head_organ(actor=actor), actor=actor, **values)


@transaction.atomic
def succeed(before: list[Department], after: list[Department], *, on: date, actor: Actor, reason: str) -> None:
    """組織の改正: from `on`, `after` does the work of `before` (rename, merge, split); `before` ends that day.

    Records keep the names that were printed; who may act on them follows the succession.
    """
    rules.require_action(actor, "reorganize")
    for department in before:
        department.store_as(actor, action="reorganize", reason=reason, valid_to=on)
        for successor in after:
            Succession(before=department, after=successor, on=on).store_as(actor, action="reorganize", reason=reason)


@transaction.atomic
def add_user(*, username: str, name: str, password: str | None, actor: Actor) -> User:
    """利用者の追加; without a password the person cannot sign in until one is set. Raises ValidationError."""
    rules.require_action(actor, "edit_organization")
    user = User(username=username, name=name)
    user.set_password(password)
    return user.store_as(actor, action="edit_organization")


@transaction.atomic
def assign(
    user: User, department: Department, role: Role, *, actor: Actor, valid_from: date | None = None,
    stands_in_for: User | None = None, reason: str = "",
) -> Assignment:  # fmt: skip
    """担当の付与. Raises ValidationError, and as `access_changes.watch_assignments`."""
    rules.require_action(actor, "edit_organization")
    assignment = Assignment(
        user=user, department=department, role=role, valid_from=valid_from, stands_in_for=stands_in_for
    )
    return assignment.store_as(actor, action="edit_organization", reason=reason)


def one_at_a_time(department: Department) -> None:
    """起案の順番: let nobody else begin anything of `department` until the transaction ends.

    The second of two then finds what the first made; rows that point to the department can still be written.
    """
    Department.objects.select_for_update(of=("self",), no_key=True).get(pk=department.pk)
