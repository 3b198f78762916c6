"""Services that add designations to the roster (all rows of a table or none), and edit, end or cancel them."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from functools import cached_property
from itertools import combinations
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common.markup import first_tag
from nerima_core.common.text import name_key
from nerima_core.common.values.dates import Around
from nerima_core.common.wareki import format_date
from nerima_core.exchange.departments import DepartmentBook
from nerima_core.history import bulk
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import Department, User
from oversight.assessments.models import AssessedWork
from oversight.safeguards.imports import RosterLine, day_in, parse_rows
from oversight.safeguards.models import WARD_POSTS, Designation, DesignationKind, SafeguardPlan
from oversight.safeguards.models.roster import normalized_staff_number, number_key
from oversight.safeguards.services.rows import Entered, cancel, locked

FIELDS = ("name", "post", "valid_from", "valid_to")
_ACTION = "designate_staff"
_SINGLE_POSTS = (DesignationKind.MANAGER, *WARD_POSTS)


@transaction.atomic
def designate_staff(*, lines: Sequence[RosterLine], defaults: Mapping[str, Any], actor: Actor) -> Entered:
    """Add the rows to the roster as designations (名簿への登録), skipping people who already have the same designation.

    `defaults` (department, kind, work_name, valid_from) apply where a row has no such cell. Raises ValidationError
    naming the invalid rows.
    """
    rules.require_action(actor, _ACTION)
    User.objects.select_for_update().earliest("pk")  # serializes submissions, which would not see each other's rows
    reader = _Reader(defaults, actor)
    rows = [row for row in parse_rows(lines, reader.read) if row]
    bulk.create_all_as(rows, actor, action=_ACTION)
    notes = [f"{len(lines) - len(rows):,}件は、指定済みのため変更していません。"] if len(rows) < len(lines) else []
    if unknown := list(dict.fromkeys(row.work_name for row in rows if row.work_name and row.work is None)):
        notes.append(f"「{'」「'.join(unknown[:5])}」は、特定個人情報保護評価の対象の事務にない名称です。")
    return Entered(len(rows), [*notes, *overlap_warnings(rows)], reader.token)


def overlap_warnings(rows: Sequence[Designation]) -> list[str]:
    """Return warnings where the saved `rows` give one post to two people at once: up to five, then a count.

    This covers protection managers (保護責任者) and the municipality-wide posts. An overlap is not an error, because a
    municipality may appoint several. More often the predecessor's end date (解除日) was forgotten.
    """
    saved = {row.pk for row in rows if row.kind in _SINGLE_POSTS}
    posts = defaultdict(list)
    stored = Designation.objects.standing().filter(kind__in=_SINGLE_POSTS).select_related("department")
    for row in stored.order_by("valid_from", "pk") if saved else ():
        posts[row.kind, None if row.kind in WARD_POSTS else row.department].append(row)
    found = [
        f"{f'{department.name}の' if department else ''}{one.get_kind_display()}は、"
        f"{format_date(other.valid_from)}から「{one.name}」と「{other.name}」の期間が重複しています。"
        "交代の場合は、前任者の「指定の最終日」を入力してください。"
        for (_, department), holders in posts.items()
        for one, other in combinations(holders, 2)
        if saved & {one.pk, other.pk} and _overlap(one, other)
    ]
    return found[:5] + ([f"ほかに{len(found) - 5:,}件、責任者の期間が重複しています。"] if found[5:] else [])


class _Reader:
    """A parser that builds a Designation from each roster row, checking it against the stored ones and earlier rows."""

    def __init__(self, defaults: Mapping[str, Any], actor: Actor) -> None:
        self.defaults, self.token = defaults, uuid4()
        self.is_office = not isinstance(actor, User) or rules.may_on_all(actor, _ACTION)
        self.permitted = set(rules.permitted(Department.objects.all(), actor, _ACTION).values_list("pk", flat=True))
        self.works = {name_key(work.name): work for work in AssessedWork.objects.standing()}
        plan = SafeguardPlan.objects.first() or SafeguardPlan()
        self.kinds = {name_key(words): one for one in DesignationKind for words in (one.label, plan.title_of(one))}
        self.known: dict[str, list[Designation]] = defaultdict(list)
        for row in Designation.objects.standing():
            self.known[number_key(row.number)].append(row)

    @cached_property
    def departments(self) -> DepartmentBook:
        return DepartmentBook()

    def read(self, cells: Mapping[str, str]) -> Designation | None:
        around = Around(self.defaults["valid_from"])
        first = day_in(cells.get("valid_from", ""), around) or self.defaults["valid_from"]
        row = Designation(
            kind=self._kind(cells.get("kind", "")), department=self._department(cells.get("department", ""), first),
            number=normalized_staff_number(cells.get("number", "")), name=cells.get("name", ""),
            post=cells.get("post", ""),
            valid_from=first, valid_to=day_in(cells.get("valid_to", ""), around), token=self.token,
        )  # fmt: skip
        if row.kind == DesignationKind.HANDLER:
            named = cells.get("work_name") or self.defaults["work_name"]
            row.work = self.works.get(name_key(named))
            row.work_name = row.work.name if row.work else named
        _check_texts(row)
        row.clean()
        if not self.is_office and (row.kind in WARD_POSTS or row.department_id not in self.permitted):
            raise ValueError("他の課の職員、総括責任者および監査責任者は、登録できません。この行を除いてください。")
        same = self.known[number_key(row.number)]
        if same:
            row.number = same[0].number
        if _is_repeated(row, same):
            return None
        same.append(row)
        return row

    def _kind(self, text: str) -> str:
        if text and name_key(text) not in self.kinds:
            raise ValueError(
                f"区分「{text[:20]}」は、{'、'.join(map(str, DesignationKind.labels))}のいずれかにしてください。"
            )
        return self.kinds[name_key(text)] if text else self.defaults["kind"]

    def _department(self, text: str, day: date) -> Department | None:
        found = self.defaults["department"]
        if text:
            found = self.departments.within(text, day) or self.departments.find(text, day)
        if found is not None:
            _require_department(found, day)
        return found


def _check_texts(row: Designation) -> None:
    if not row.name:
        raise ValueError("氏名を入力してください。")
    for name in ("number", "name", "post", "work_name"):
        field: Any = Designation._meta.get_field(name)
        if len(text := getattr(row, name)) > field.max_length or first_tag(text):
            raise ValueError(f"{field.verbose_name}は、{field.max_length}文字以内の文字だけで入力してください。")


def _require_department(department: Department, day: date) -> None:
    if not department.exists_on(day):
        fault = f"「{department.name}」は、{format_date(day)}には存在しません。指定日を確認してください。"
        raise ValidationError({"valid_from": fault})


def _overlap(one: Designation, other: Designation) -> bool:
    return one.valid_from < (other.valid_to or date.max) and other.valid_from < (one.valid_to or date.max)


def _role(row: Designation) -> tuple[Any, ...]:
    return row.department_id, row.kind, row.work_id or name_key(row.work_name), name_key(row.name)


def _is_repeated(row: Designation, same_number: Sequence[Designation]) -> bool:
    """Return whether `same_number` already has the same designation for an overlapping period.

    Raises ValueError if the department lists the staff number under another name in an overlapping period.
    """
    others = [one for one in same_number if one.department_id == row.department_id and _overlap(one, row)]
    if row.number and (other := next((one for one in others if name_key(one.name) != name_key(row.name)), None)):
        raise ValueError(f"職員番号{row.number}は「{other.name}」の番号です。番号か、名簿の氏名を修正してください。")
    return any(_role(one) == _role(row) for one in others)


@transaction.atomic
def edit_designation(row: Designation, *, values: Mapping[str, Any], lock: int, actor: Actor) -> Designation:
    """Update a person's entry on the roster of data security posts and handlers.

    Setting `valid_to` ends the designation (解除), and clearing that date undoes the end.
    """
    row = _locked(row, actor, "edit_designation")
    row.check_lock(lock)
    row.store_as(actor, action="edit_designation", **values)
    if row.department:
        _require_department(row.department, row.valid_from)
    others = Designation.objects.standing().filter(number=row.number).exclude(pk=row.pk)
    if any(_role(one) == _role(row) and _overlap(one, row) for one in others):
        raise ValidationError(
            {"valid_to": "同じ職員の同じ指定と、期間が重複します。指定日か指定の最終日を変更してください。"}
        )
    return row


@transaction.atomic
def cancel_designation(row: Designation, *, reason: str, with_others: bool = False, actor: Actor) -> int:
    """Cancel a mistaken entry on the roster of data security posts and handlers; return how many were cancelled.

    `with_others` also cancels the entries that were made together with it.
    """
    return cancel(_locked(row, actor, "cancel_designation"), with_others, actor, "cancel_designation", reason)


def _locked(row: Designation, actor: Actor, action: str) -> Designation:
    row = locked(row, actor, action)
    if row.kind in WARD_POSTS and isinstance(actor, User) and not rules.may_on_all(actor, action):
        raise rules.NotPermitted(action)
    return row
