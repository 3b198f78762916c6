"""権限表: the one table of who may do what (decision 0003); pages, lists, buttons, admin and commands ask it.

A row that a person may not see does not exist for them (404); a row they see but may not act on is refused (403).
The tables themselves stand in `organization.permissions`; here is how they are read.
"""

from collections.abc import Hashable, Iterable
from dataclasses import replace
from datetime import date
from functools import lru_cache

from django.db.models import Exists, Model, OuterRef, Q, QuerySet
from django.shortcuts import get_object_or_404
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, Actor, SystemActor
from nerima_core.organization import features
from nerima_core.organization.charge_holders import SECTION_STAFF, staffed, unstaffed
from nerima_core.organization.models.departments import Department
from nerima_core.organization.models.users import Assignment, Role, User
from nerima_core.organization.permissions import ANY, RULES, Grant, Rule, Scope
from nerima_core.organization.row_conditions import evaluate_in_memory

__all__ = [
    "ANY",
    "RULES",
    "Grant",
    "NotPermitted",
    "Rule",
    "Scope",
    "allowed",
    "charges",
    "find",
    "is_granted",
    "is_refused_by_state",
    "may",
    "may_in_state",
    "may_on",
    "may_on_all",
    "permitted",
    "reach",
    "require",
    "require_action",
    "unattended",
]


_DESKS = {Scope.COUNCIL_PAPERS: "council", Scope.AUDIT_PAPERS: "audit"}  # dispatches.models

# The scopes that no department narrows, each with the model's method that gives its rows.
_CONDITIONS = {
    Scope.ONCE_SUBMITTED: "once_submitted",
    Scope.TECHNICAL: "put_to_it",
    Scope.SUPPLEMENT: "supplements",
    Scope.DEFERRED: "deferred",
    Scope.REDECIDED: "being_redecided",
}


class NotPermitted(DomainError):
    """権限なし: the role, the department or the present state refuses the action."""

    def __init__(self, action: str, row: Model | None = None) -> None:
        self.action = action
        self.row = row
        super().__init__(
            f"「{localize(RULES[action].label)}」はできません。担当の役割、所管課または現在の状態では実行できない操作です。"
        )


def charges(actor: Actor, action: str) -> list[Assignment]:
    """Today's charges whose role has `action`, on whatever row; none for the system."""
    if isinstance(actor, User):
        return actor.assignments_for(action)
    RULES[action]  # a misspelt action is a KeyError, whoever asks
    return []


def may(actor: Actor, action: str) -> bool:
    """Whether `actor` has `action` at all, on some row or page, and its module is on. A misspelt one is a KeyError."""
    return is_granted(actor, action) and (isinstance(actor, SystemActor) or features.is_on(action))


def is_granted(actor: Actor, action: str) -> bool:
    """As `may`, by the table alone: a step in one module may write rows of another that is off."""
    if isinstance(actor, SystemActor):
        return Role.SYSTEM in RULES[action].grants
    return bool(charges(actor, action))


def permitted[Rows: QuerySet](rows: Rows, actor: Actor, action: str) -> Rows:
    """The rows of `rows` on which `actor` may do `action` today: the union over their charges, each by itself."""
    return rows.filter(_permission(actor, action, rows.model))


def _permission(actor: Actor, action: str, model: type[Model]) -> Q:
    if isinstance(actor, SystemActor):
        grant = RULES[action].grants.get(Role.SYSTEM)
        return _condition(grant, actor, set(), model) if grant else Q(pk__in=[])
    return _union(actor, action, charges(actor, action), model)


def unattended(model: type[Model], actions: Iterable[str]) -> Q:
    """The rows on which a 課's staff could do one of `actions` today, but which no active account reaches."""
    return _unattended(model, tuple(actions), timezone.localdate())


@lru_cache(maxsize=128)  # each of the office's homes asks, and putting it together takes longer than the answer
def _unattended(model: type[Model], actions: tuple[str, ...], day: date) -> Q:
    by_grant: dict[Grant, set[str]] = {}
    for action in actions:
        for role, grant in RULES[action].grants.items():
            if role in SECTION_STAFF and grant.scope is not Scope.TECHNICAL:
                by_grant.setdefault(grant, set()).add(role)
    given = reached = Q(pk__in=[])
    for grant, roles in by_grant.items():
        given |= _condition(grant, SYSTEM, Department.objects.values("pk"), model)
        reached |= _condition(grant, SYSTEM, staffed(roles, day), model)
    return given & ~Q(pk__in=model._base_manager.filter(reached).values("pk"))


def reach(user: User) -> Hashable:
    """All that `permitted` asks of a user but who they are: for the key of a result that several users share."""
    return frozenset(
        (charge.role, charge.department_id, charge.is_proxy, frozenset(user.departments_of([charge])))
        for charge in user.assignments_today
    )


def may_on_all(user: User, action: str) -> bool:
    """Whether `permitted` would leave every row."""
    grants = [RULES[action].grants[charge.role] for charge in charges(user, action)]
    return any(grant.scope is Scope.WARD and grant.states is ANY for grant in grants)


def may_in_state(user: User, action: str, state: str) -> bool:
    """Whether `permitted` would leave every row that is in `state`; no query."""
    grants = [RULES[action].grants[charge.role] for charge in charges(user, action)]
    return any(grant.scope is Scope.WARD and (grant.states is ANY or state in grant.states) for grant in grants)


def may_on(actor: Actor, action: str, row: Model) -> bool:
    """Whether `actor` may do `action` on `row` in its present state."""
    return may(actor, action) and _is_granted_on(actor, action, row)


def _is_granted_on(actor: Actor, action: str, row: Model) -> bool:
    if not is_granted(actor, action):
        return False
    if isinstance(actor, User) and not row._state.adding and may_on_all(actor, action):
        return True
    return permitted(type(row)._default_manager.filter(pk=row.pk), actor, action).exists()


def is_refused_by_state(actor: Actor, action: str, row: Model) -> bool:
    """Whether `actor` may do `action` on `row` in another state than its present one; asked after a refusal."""
    held = charges(actor, action)
    if any(RULES[action].grants[charge.role].scope is Scope.WARD for charge in held):
        return True
    condition = _union(actor, action, held, type(row), in_any_state=True)
    return type(row)._default_manager.filter(condition, pk=row.pk).exists()


def allowed(actor: Actor, actions: Iterable[str], row: Model) -> set[str]:
    """For buttons: those of `actions` that `actor` may do on `row` as it was loaded. `require` still decides.

    The database is asked only where a grant depends on other rows.
    """
    if row._state.adding:
        return set()
    alike: dict[Hashable, list[str]] = {}  # most of a page's actions are granted alike
    for action in actions:
        if may(actor, action):
            alike.setdefault(_grants(actor, action), []).append(action)
    return {action for same in alike.values() if _allows(actor, same[0], row) for action in same}


def _allows(actor: Actor, action: str, row: Model) -> bool:
    roles = [Role.SYSTEM] if isinstance(actor, SystemActor) else [charge.role for charge in charges(actor, action)]
    if not any(_may_fit_state(RULES[action].grants[role], row) for role in roles):
        return False  # a scope can be costly to build
    condition = _permission(actor, action, type(row))
    is_allowed = evaluate_in_memory(condition, row)
    if is_allowed is None:
        return type(row)._default_manager.filter(condition, pk=row.pk).exists()
    return is_allowed


def _may_fit_state(grant: Grant, row: Model) -> bool:
    return grant.besides is not None or evaluate_in_memory(_states(grant, type(row)), row) is not False


def _grants(actor: Actor, action: str) -> Hashable:
    """All that `permitted` asks of an action: two for which this is equal leave the same rows."""
    if isinstance(actor, SystemActor):
        return RULES[action].grants.get(Role.SYSTEM)
    return frozenset((charge.role, RULES[action].grants[charge.role]) for charge in charges(actor, action))


def require_action(actor: Actor, action: str) -> None:
    """Raise NotPermitted unless `actor` has `action` at all; for rows that do not exist yet."""
    if not is_granted(actor, action):
        raise NotPermitted(action)


def require(actor: Actor, action: str, row: Model) -> None:
    """Raise NotPermitted unless `actor` may do `action` on `row` as it stands in the database.

    Of a person with several charges it notes which of them allow it: the trail names these. One statement
    at most.
    """
    able = charges(actor, action)
    if len(able) > 1:
        actor.charges_used[action] = able = _fitting(actor, action, able, row)
        allowed = bool(able)
    else:
        allowed = _is_granted_on(actor, action, row)
    if not allowed:
        raise NotPermitted(action, row)


def find[Row: Model](rows: QuerySet[Row], actor: Actor, action: str, **lookup: object) -> Row:
    """The one row of `lookup`: Http404 when out of sight, NotPermitted when seen but not theirs to act on."""
    view = f"view_{rows.model._meta.model_name}"
    row = get_object_or_404(permitted(rows, actor, view), **lookup)
    if action != view:
        require(actor, action, row)
    return row


def _fitting(actor: User, action: str, able: list[Assignment], row: Model) -> list[Assignment]:
    """Those of the charges `able` that allow `action` on `row`."""
    manager = type(row)._default_manager
    same_row = manager.filter(pk=OuterRef("pk"))
    asked = {
        f"charge_{place}": Exists(same_row.filter(_union(actor, action, [charge], type(row))))
        for place, charge in enumerate(able)
    }
    answers = manager.filter(pk=row.pk).values(**asked).first() or {}
    return [charge for place, charge in enumerate(able) if answers.get(f"charge_{place}")]


def _union(actor: Actor, action: str, able: list[Assignment], model: type[Model], *, in_any_state: bool = False) -> Q:
    """What the charges `able` allow together: each on the departments that it reaches, none on those of another.

    Charges with the same grant are asked at once: a scope over two departments is the union over each of them.
    """
    by_grant: dict[Grant, list[Assignment]] = {}
    for charge in able:
        grant = RULES[action].grants[charge.role]
        by_grant.setdefault(replace(grant, states=ANY) if in_any_state else grant, []).append(charge)
    condition = Q(pk__in=[])
    for grant, held in by_grant.items():
        condition |= _condition(grant, actor, actor.departments_of(held), model)
    return condition


def _states(grant: Grant, model: type[Model]) -> Q:
    path = getattr(model, "STATUS_PATH", "status")  # of what belongs to a file, the file's state
    return Q() if grant.states is ANY else Q(**{f"{path}__in": grant.states})


def _condition(grant: Grant, actor: Actor, departments: Iterable[int], model: type[Model]) -> Q:
    states = _states(grant, model)
    if grant.scope in _DESKS:
        return model.approval_group_filter(_DESKS[grant.scope]) & states
    if grant.scope is Scope.UNSTAFFED:
        departments = unstaffed(SECTION_STAFF, timezone.localdate())
    rows = model.belonging_to(actor) if grant.scope is Scope.MINE else _scope(grant.scope, departments, model)
    if grant.scope is Scope.OWN_REDECIDED:
        rows &= model.being_redecided()
    if grant.besides:
        return (rows & states) | _condition(grant.besides, actor, departments, model)
    return rows & states


def _scope(scope: Scope, departments: Iterable[int], model: type[Model]) -> Q:
    if scope is Scope.WARD:
        return ~Q(pk__in=[])  # an empty Q would vanish from the union
    if scope in _CONDITIONS:
        return getattr(model, _CONDITIONS[scope])()
    if scope is Scope.PROVIDER:
        return model.provided_by(departments)
    if scope is Scope.ADDRESSED:
        return model.addressed_to(departments)
    if scope is Scope.REQUESTED:
        return model.requested_from(departments)
    if scope is Scope.OWN_OR_SHARED:
        return model.owned_by(departments) | model.shared_with(departments)
    return model.owned_by(departments)
