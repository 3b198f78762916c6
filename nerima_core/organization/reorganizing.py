"""組織改正: rename, merge, split and abolish departments on a day, with all that is theirs, in one transaction."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date

from django.db.models import Model, Q

from nerima_core.common import write_lock
from nerima_core.common.text import name_key
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import reassignment, rival_heads, rules
from nerima_core.organization.administrators import keeping_an_administrator
from nerima_core.organization.errors import NamedTwice, NameTaken
from nerima_core.organization.models import ChangeKind, Department, OrganizationChange
from nerima_core.organization.models.changes import SPLIT_PENDING
from nerima_core.organization.municipality_changes import with_name
from nerima_core.organization.reassignment import Share, Way
from nerima_core.organization.services import succeed
from nerima_core.organization.signals import work_moved
from nerima_core.organization.staff_moves import undo_log

ACTION = "reorganize"


@dataclass(frozen=True)
class NewDepartment:
    """新しい組織: a unit that comes into being with the change."""

    name: str
    parent: Department | None = None
    head_title: str = ""
    is_medical: bool = False
    is_assembly: bool = False

    @property
    def full_name(self) -> str:
        """As of a department that exists: 「区民部 収納課」."""
        shown = self.parent is not None and self.parent.kind == "division"
        return f"{self.parent.name} {self.name}" if shown and self.parent else self.name


@dataclass
class _Change:
    """One change under way: who does it when and why, and who follows whom."""

    on: date
    actor: Actor
    reason: str
    followers: dict[int, list[Department]] = field(default_factory=dict)


@write_lock.named_transaction("組織改正")
@keeping_an_administrator()
def reorganize(
    before: Sequence[Department],
    after: Sequence[Department | NewDepartment],
    *,
    on: date,
    actor: Actor,
    reason: str,
    choices: Mapping[str, int] | None = None,
) -> list[Department]:
    """組織改正: from `on`, `after` takes the place of `before`; nothing in `after` abolishes. Answers those after.

    What moves goes to the one successor, or in a split to `after[choices[key]]`, where the key is that of
    `reassignment.key_of_row`. `choices` may also name the one head who stays (see `rival_heads`). 課 of a 部 come into
    being again under its successor. Raises the refusals of `organization.errors`, ReasonRequired, NotPermitted,
    ValidationError; then nothing is written.
    """
    rules.require_action(actor, ACTION)
    before = list(Department.objects.select_for_update(of=("self",)).filter(pk__in=[one.pk for one in before]))
    check(before, after, on=on)
    change, record = _Change(on, actor, reason), _record(before, after, on)
    with undo_log.recorded(record, WriteContext(actor, ACTION, reason)):
        rivals = rival_heads.find(before, after, on, choices or {})
        rival_heads.end_unchosen(rivals, on, WriteContext(actor, ACTION, reason))
        created = [_create(one, before[0].kind, change) if isinstance(one, NewDepartment) else one for one in after]
        _succeed(before, created, change)
        _reassign(change, choices or {})
    work_moved.send(None, write=WriteContext(actor, ACTION, reason), entered_at=undo_log.entered_at(record))
    return created


def check(before: Sequence[Department], after: Sequence[Department | NewDepartment], *, on: date) -> None:
    """Raise what refuses this change, short of the choices of a split; for the preview and for the change itself."""
    if not before:
        raise DomainError("改正前の組織を選択してください。")
    existing = [one for one in after if isinstance(one, Department)]
    gone = [one for one in before if not _can_end(one, on)] + [one for one in existing if not one.exists_on(on)]
    if gone:
        names = "、".join(one.full_name for one in gone)
        raise DomainError(f"{format_date(on)}の改正の対象にできない組織があります：{names}（既に廃止、または設置前）")
    if len({one.kind for one in [*before, *existing]}) > 1:
        raise DomainError("改正の前後には、同じ段階の組織（課と課、部と部など）を選択してください。")
    if len(after) != 1 and (children := [one.full_name for one in children_of(before, on)]):
        raise DomainError(
            f"下位の組織が残っているため、分割と廃止はできません。先に下位の組織を改正してください：{'、'.join(children)}"
        )
    _check_names(before, after, on)
    if not after and (left := _without_keeper(before, on)):
        words = "、".join(f"{label} {count:,}件" for label, count in left.items())
        raise DomainError(f"承継する組織がないと廃止できません。承継が必要な記録：{words}")


def _record(before: Sequence[Department], after: Sequence[Department | NewDepartment], on: date) -> OrganizationChange:
    old, new = ("、".join(one.full_name for one in side) for side in (before, after))
    title, details = f"{old} → {new or '廃止'}", f"改正前：{old}\n改正後：{new or 'なし（廃止）'}"
    log = {SPLIT_PENDING: True} if len(after) > 1 else {}
    return OrganizationChange(kind=ChangeKind.REORGANIZATION, on=on, title=title, details=details, undo_log=log)


def _check_names(before: Sequence[Department], after: Sequence[Department | NewDepartment], on: date) -> None:
    """Raise NameTaken or NamedTwice where a new unit, or one that goes over with its 部, would not be told apart."""
    ending = [one.pk for one in before]
    seen: set[tuple[int | None, str]] = set()
    for one in after:
        if not isinstance(one, NewDepartment):
            continue
        if other := _unit(one, on).namesake(apart_from=ending):
            raise NameTaken(one.name, other.name, str(other.parent))
        place = (one.parent.pk if one.parent else None, name_key(one.name))
        if place in seen:
            raise NamedTwice(one.name, str(one.parent or ""))
        seen.add(place)
    if len(after) == 1:
        _check_names_below(before, after[0], on)


def _check_names_below(before: Sequence[Department], after: Department | NewDepartment, on: date) -> None:
    """The units of the 部 before come into being again under the one after."""
    there = children_of([after], on) if isinstance(after, Department) else []
    seen = {name_key(one.name) for one in there if one.parent_id not in {gone.pk for gone in before}}
    for child in children_of(before, on):
        if name_key(child.name) in seen:
            raise NamedTwice(child.name, after.name)
        seen.add(name_key(child.name))


def children_of(departments: Sequence[Department], on: date) -> list[Department]:
    """The units right below, that exist when the change comes."""
    below = Department.objects.filter(parent__in=[one.pk for one in departments]).select_related("parent")
    return list(below.filter(Q(valid_to__isnull=True) | Q(valid_to__gt=on)).order_by("pk"))


def descendants_of(departments: Sequence[Department], on: date) -> list[Department]:
    """All units below, that exist when the change comes; one statement for each level of the tree."""
    found: list[Department] = []
    level = children_of(departments, on)
    while level:
        found += level
        level = children_of(level, on)
    return found


def _can_end(department: Department, on: date) -> bool:
    return department.exists_on(on) and (department.valid_from is None or department.valid_from < on)


def _without_keeper(before: Sequence[Department], on: date) -> dict[str, int]:
    ids = [one.pk for one in before]
    asked = [share for share in reassignment.shares() if share.needs_successor]
    counts = {share.label: share.affected(ids, on).count() for share in asked}
    return {label: count for label, count in counts.items() if count}


def _unit(new: NewDepartment, on: date, kind: str = "") -> Department:
    """The unit as it will be, not saved."""
    return Department(
        kind=kind,
        name=new.name,
        parent=new.parent,
        head_title=new.head_title,
        valid_from=on,
        is_medical=new.is_medical,
        is_assembly=new.is_assembly,
    )


def _create(new: NewDepartment, kind: str, change: _Change) -> Department:
    department = _unit(new, change.on, kind)
    # Not its `clean`: those before still stand under their names, and `_check_names` has compared the others.
    department.clean_fields()
    department.validate_constraints()
    return department.save_as(change.actor, action=ACTION, reason=change.reason)


def _succeed(before: Sequence[Department], after: list[Department], change: _Change) -> None:
    """End `before`, tie it to `after`, and do the same one level below: a unit under a new 部 is a new unit."""
    below = children_of(before, change.on)
    succeed(list(before), after, on=change.on, actor=change.actor, reason=change.reason)
    change.followers |= {one.pk: after for one in before}
    for child in below:
        # 区民部収納課長 names the 部 too.
        title = with_name(child.head_title, [one.name for one in before], after[0].name)
        again = NewDepartment(child.name, after[0], title, child.is_medical, child.is_assembly)
        _succeed([child], [_create(again, child.kind, change)], change)


def _reassign(change: _Change, choices: Mapping[str, int]) -> None:
    missing: set[str] = set()
    for share in reassignment.shares():
        if share.way is not Way.MOVES or share.move is None:
            continue
        for row in list(share.affected(change.followers, change.on)):
            after = change.followers[getattr(row, f"{share.field}_id")]
            chosen = _chosen(share, row, after, choices)
            if chosen is None and after:
                missing.add(reassignment.key_of_row(share, row))
                continue
            share.move(row, chosen, on=change.on, actor=change.actor, reason=change.reason)
    if missing:
        raise DomainError(f"承継先が未選択の記録が{len(missing):,}件あります。")


def _chosen(share: Share, row: Model, after: list[Department], choices: Mapping[str, int]) -> Department | None:
    if len(after) == 1:
        return after[0]
    index = choices.get(reassignment.key_of_row(share, row), -1)
    return after[index] if 0 <= index < len(after) else None
