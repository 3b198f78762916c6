"""Works out the effects of a bulk staff move. The preview shows this plan, and the service saves the same plan."""

import hashlib
from collections import defaultdict
from collections.abc import Sequence
from copy import copy
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property

from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor
from nerima_core.organization import access_changes, administrators, reassignment
from nerima_core.organization.errors import LastAdministrator
from nerima_core.organization.models import Assignment, Department, DepartmentKind, HandOver, Role, User
from nerima_core.organization.models.walking import reached
from nerima_core.organization.staff_moves.hooks import Move, followers
from nerima_core.organization.staff_moves.staff import Staff


@dataclass(frozen=True)
class StaffMoveLine:
    """One row of a staff move table. A person has one row for each role that they have from the move date on.

    department  None for someone who leaves service
    role        empty to keep the previous role
    is_title    `role` was derived from a job title, which only distinguishes department heads from other staff
    keeps       a concurrent post (兼務); if all the person's rows have it, they keep their current roles too
    """

    user: User | None
    department: Department | None = None
    role: str = ""
    successor: User | None = None
    keeps: bool = False
    is_title: bool = False
    number: str = ""
    name: str = ""
    place: int = 0


@dataclass
class Person:
    """The effects of a staff move on one person: the role assignments that end, begin and stay, and the successor.

    The person has a row in the table, is named as a successor, or stands in for someone who leaves.
    """

    name: str
    user: User | None
    lines: list[StaffMoveLine] = field(default_factory=list)
    ending: list[Assignment] = field(default_factory=list)
    beginning: list[Assignment] = field(default_factory=list)
    staying: list[Assignment] = field(default_factory=list)
    successor: User | None = None
    work: list[str] = field(default_factory=list)  # filled in by `Plan.count_work`

    @property
    def is_changed(self) -> bool:
        """Whether the move ends or begins a role assignment of this person, or names a successor."""
        return bool(self.ending or self.beginning or self.successor)

    @property
    def move(self) -> Move:
        """This person's lines in the bulk staff move as one `Move`, for apps that keep staff lists of their own."""
        first, keeps = self.lines[0], all(line.keeps for line in self.lines)
        departments = tuple(dict.fromkeys(line.department for line in self.lines if line.department))
        return Move(first.number or (self.user.username if self.user else ""), self.name, self.user, departments, keeps)


class Plan:
    """The computed effects of a bulk staff move. `faults` prevent saving it; `warnings` do not.

    A person's rows list all their roles from the move date on. An assignment already entered to start on that date is
    therefore cancelled too, unless `keeps_entered` is set.
    """

    def __init__(self, lines: Sequence[StaffMoveLine], on: date, *, actor: Actor, keeps_entered: bool = False) -> None:
        self.on, self.staff, self._keeps_entered = on, Staff(on), keeps_entered
        self.faults: list[str] = []
        self.warnings: list[str] = []
        self._people: dict[User | str, Person] = {}
        self._ending: set[Assignment] = set()
        self._handed = list(HandOver.objects.filter(on__lte=on).values_list("after_id", "before_id", "on"))
        for line in lines:
            self._person(line.user, line).lines.append(line)
        self.moves = [person.move for person in self.people]
        movers = [(person, person.user) for person in self.people if person.user]
        for person, user in movers:
            self._move(person, user)
        for person, user in movers:
            self._hand_over(person, user)
        for person, user in [(person, person.user) for person in self.people if person.user]:
            person.staying = [row for row in self.staff.of(user.pk) if row not in self._ending]
        self._check_departments()
        self._check_administrators()
        self._check_access(actor)

    @property
    def people(self) -> list[Person]:
        """The people affected by the move: those in the table in its order, then stand-ins and successors."""
        return list(self._people.values())

    @cached_property
    def followed(self) -> list[tuple[str, Sequence[str]]]:
        """The (title, preview lines) of each staff list kept by another app that this bulk staff move would change.

        An example is the roster of staff designated to handle My Number data.
        """
        said = [(follower.title, follower.preview(self.moves, self.on)) for follower in followers()]
        return [(title, lines) for title, lines in said if lines]

    @property
    def details(self) -> list[str]:
        """The summary lines stored with the change: one per changed person, then those of other apps' staff lists."""
        lines = []
        for person in (one for one in self.people if one.is_changed):
            parts = [f"終了 {self.words(row)}" for row in person.ending]
            parts += [f"開始 {self.words(row)}" for row in person.beginning]
            parts += [f"後任 {person.successor.name}"] if person.successor else []
            lines.append(f"{person.name}：{'、'.join(parts)}")
        return lines + [f"{title}：{line}" for title, said in self.followed for line in said]

    @property
    def digest(self) -> str:
        """A hash of the plan's date, details and warnings, used to detect that it has changed since the preview."""
        return hashlib.sha256("\n".join([str(self.on), *self.details, *self.warnings]).encode()).hexdigest()

    def words(self, row: Assignment) -> str:
        """Return a label for a role assignment, such as 「区民部 収納課　所管課 担当」.

        The start date is added if it is after the move date, or if a stored assignment starts on the move date.
        """
        is_dated = row.valid_from and (row.valid_from > self.on or (row.pk and row.valid_from == self.on))
        since = f"（{format_date(row.valid_from)}からの予定）" if row.valid_from and is_dated else ""
        return f"{row.department.full_name}　{row.title}{since}"

    def count_work(self) -> None:
        """Fill in `Person.work` with counts of the unfinished work that each person leaves behind.

        This runs queries for each person, so use it only for the preview.
        """
        ties = [(after, before) for after, before, on in self._handed if on < self.on]
        for person in self.people:
            if person.user and person.lines and (left := self._left(person, person.user)):
                writers, departments = reached([person.user.pk], ties), self.staff.with_predecessors(left)
                counts = [(kind.label, kind.rows(writers, departments).count()) for kind in reassignment.open_work()]
                person.work = [f"{label} {count:,}件" for label, count in counts if count]

    def _left(self, person: Person, user: User) -> set[int]:
        """Return the ids of the departments in which a person's roles from before a bulk staff move end.

        If the person has a successor, return the departments of all their roles from before the move.
        """
        rows = [row for row in self.staff.rows if row.user == user] if person.successor else person.ending
        return {row.department_id for row in rows if self.staff.is_from_before(row)}

    def _person(self, user: User | None, line: StaffMoveLine | None = None) -> Person:
        number, name = (line.number, line.name) if line else ("", "")
        return self._people.setdefault(user or number, Person(user.name if user else name, user))

    def _refuse(self, line: StaffMoveLine, message: str) -> None:
        self.faults.append(f"{line.place}行目：{message}")

    def _move(self, person: Person, user: User) -> None:
        own = self.staff.of(user.pk)
        held = [row for row in own if self.staff.has_begun(row) and row.stands_in_for_id is None]
        wanted = [
            (line.department, role)
            for line in person.lines
            if line.department
            for role in self._roles(line, line.department, held)
        ]
        for department, role in dict.fromkeys(wanted):
            if not any((row.department, row.role) == (department, role) for row in held):
                self._begin(person, user, department, role)
        main = list({line.department: line for line in person.lines if line.department and not line.keeps}.values())
        if len(main) > 1:
            self._refuse(main[-1], f"{user.name}さんの異動先が複数あります。兼務の行は、区分を「兼務」にしてください。")
        if person.move.keeps:
            return
        for row in held:
            is_entered = self._keeps_entered and not self.staff.is_from_before(row)
            if (row.department, row.role) not in wanted and not is_entered:
                self._end(row)
        if person.ending or not wanted:
            places = self.staff.with_successors(department.pk for department, _ in wanted)
            for row in (row for row in own if row.stands_in_for_id and row.department_id not in places):
                self._end(row)

    def _roles(self, line: StaffMoveLine, department: Department, held: list[Assignment]) -> list[str]:
        here = [row.role for row in held if row.department == department]
        if line.is_title and line.role == Role.HEAD:
            return [*(role for role in here if role != Role.CLERK), Role.HEAD]
        if line.is_title:
            return [role for role in here if role != Role.HEAD] or [Role.CLERK]
        if line.role or here:
            return [line.role] if line.role else here
        # Office roles can read the whole municipality's data, so they are never carried over automatically.
        if (roles := {row.role for row in held}) in ({Role.CLERK}, {Role.HEAD}):
            return list(roles)
        self._refuse(line, "異動先での役割を入力してください。")
        return []

    def _end(self, first: Assignment) -> None:
        """Plan the end of a role assignment, of its continuations after reorganisations, and of its stand-ins."""
        for row in self.staff.course(first):
            if row in self._ending or row.valid_to == self.on:
                continue
            self._ending.add(row)
            self._person(row.user).ending.append(row)
            for deputy in self.staff.rows:
                if _post(deputy) == (row.department_id, row.role, row.user_id):
                    self._end(deputy)

    def _begin(self, person: Person, user: User, department: Department, role: str) -> None:
        """Plan a new role assignment from the move date, continued through later reorganisations.

        If the department is later split or abolished, add a warning instead of a continuation.
        """
        row = Assignment(user=user, department=self.staff.departments[department.pk], role=role, valid_from=self.on)
        person.beginning.append(row)
        while (end := row.department.valid_to) and row.valid_from and end > row.valid_from:
            if (successor := self.staff.successor(row.department)) is None:
                self.warnings.append(
                    f"{row.department.full_name}は、{format_date(end)}に分割または廃止されます。"
                    f"{user.name}さんのその日からの担当は、別に登録してください。"
                )
                break
            row.valid_to = end
            row = Assignment(user=user, department=successor, role=role, valid_from=end)
            person.beginning.append(row)

    def _hand_over(self, person: Person, user: User) -> None:
        """Validate and record the person's successor.

        A successor who has no row in the table also gets the person's ending roles, in addition to their own. Stand-in
        roles and roles that the person did not hold before the move date are not passed on.
        """
        named = [(line, line.successor) for line in person.lines if line.successor]
        if not named:
            return
        line, successor = named[-1]
        heir = self._person(successor)
        if (successor.pk, user.pk, self.on) not in self._handed:
            person.successor = successor
        left = [row for row in person.ending if row.stands_in_for_id is None and self.staff.is_from_before(row)]
        if successor == user:
            self._refuse(line, "後任には、本人以外の職員を入力してください。")
        elif any(other != successor for _, other in named):
            self._refuse(line, f"{user.name}さんの後任が、他の行と異なります。1人にしてください。")
        elif not self._keeps_entered and self._has_other_successor(user, successor):
            self._refuse(
                line,
                f"{user.name}さんには、この日の後任が登録済みです。後任を改めるには、「予定されている異動・改正」で"
                "先の異動を取り消してください。",
            )
        elif not heir.lines:
            self._inherit(heir, successor, left)
        elif not heir.move.departments:
            self._refuse(line, f"後任の{successor.name}さんは、この日に退職します。別の職員を入力してください。")
        elif left and heir.move.leaves({row.department_id for row in left}):
            self.warnings.append(
                f"{user.name}さんの後任の{successor.name}さんは、異動先が別の課のため、記録を引き継げません。"
            )

    def _inherit(self, heir: Person, successor: User, left: list[Assignment]) -> None:
        lasting = [row for row in self.staff.of(successor.pk) if self.staff.course(row)[-1].valid_to is None]
        for row in left:
            held = [one for one in (*lasting, *heir.beginning) if self.staff.has_begun(one)]
            if not any(_post(one) == _post(row) for one in held):
                self._begin(heir, successor, row.department, row.role)

    def _has_other_successor(self, user: User, successor: User) -> bool:
        """Return whether a different successor is already registered for `user` on a move date still in the future.

        That successor would keep the roles already given to them. Once the date has come, the earlier move can no
        longer be cancelled, so the result is False.
        """
        named = {after for after, before, on in self._handed if (before, on) == (user.pk, self.on)}
        return self.on > timezone.localdate() and bool(named - {successor.pk})

    def _resulting_assignments(self) -> list[Assignment]:
        """Return the role assignments that will be in force on the move date, without stand-ins or users out of
        service.
        """
        rows = [row for row in self.staff.rows if row not in self._ending and row.valid_to != self.on]
        rows += [row for person in self.people for row in person.beginning]
        return [
            row for row in rows if self.staff.has_begun(row) and row.user.is_in_service and not row.stands_in_for_id
        ]

    def _check_departments(self) -> None:
        """Add warnings for a section (課) with no head, a department with several, or a role left vacant.

        Only departments that someone leaves or joins, or that begin on the move date, are checked.
        """
        holders: dict[tuple[int, str], dict[int, str]] = defaultdict(dict)
        for row in self._resulting_assignments():
            holders[row.department_id, row.role][row.user_id] = row.user.name
        rows = [row for person in self.people for row in (*person.ending, *person.beginning)]
        ended = {(row.department_id, row.role) for row in rows if row.pk and not row.stands_in_for_id}
        touched = {row.department_id for row in rows}
        for pk, department in self.staff.departments.items():
            if not department.exists_on(self.on) or not (pk in touched or department.valid_from == self.on):
                continue
            name, heads = department.full_name, list(holders[pk, Role.HEAD].values())
            if not heads and department.kind == DepartmentKind.SECTION:
                self.warnings.append(f"{name}は、課長が不在になります。案件を承認できません。")
            elif len(heads) > 1:
                self.warnings.append(f"{name}は、課長が{len(heads)}人になります（{'、'.join(heads)}）。")
            self.warnings += [
                f"{name}は、役割「{localize(role.label)}」の職員がいなくなります。"
                for role in Role
                if role != Role.HEAD and (pk, role) in ended and not holders[pk, role]
            ]

    def _check_administrators(self) -> None:
        changed = [row for person in self.people for row in person.beginning]
        for row in self._ending:
            ended = copy(row)
            ended.valid_to = self.on
            changed.append(ended)
        try:
            administrators.check_rows(changed)
        except LastAdministrator as refusal:
            self.faults.append(str(refusal))

    def _check_access(self, actor: Actor) -> None:
        begun = [row for person in self.people for row in person.beginning]
        is_own = any(access_changes.is_self_grant(row, None, actor) for row in begun)
        if is_own and (others := access_changes.approvers(actor)):
            self.faults.append(str(access_changes.ApprovalRequired(others)))


def _post(row: Assignment) -> tuple[int, str, int | None]:
    return row.department_id, row.role, row.stands_in_for_id
