"""権限表の部品: scopes, grants and lines, of which the table is made."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum
from typing import Any

from nerima_core.organization.permissions.irreversible_actions import Cause, Final
from nerima_core.organization.roles import Role


class Scope(Enum):
    """範囲: on whose rows a grant holds."""

    WARD = "区全体"
    OWN = "自課"
    OWN_OR_SHARED = "自課および他課に公開された記録"
    MINE = "本人"
    PROVIDER = "提供する側の課"
    ONCE_SUBMITTED = "区全体の提出済みの記録"
    ADDRESSED = "自課に照会されたもの"
    TECHNICAL = "技術確認の照会"
    SUPPLEMENT = "受理後に追加した資料"
    REQUESTED = "自課が提出を依頼されている資料"
    DEFERRED = "継続審議となった案件"
    REDECIDED = "裁決により改めて決定する請求"
    OWN_REDECIDED = "裁決の後に自課に照会されたもの"
    UNSTAFFED = "アカウントのない課"
    COUNCIL_PAPERS = "審議会の書類"
    AUDIT_PAPERS = "監査の資料"


ANY: frozenset[str] | None = None


@dataclass(frozen=True)
class Grant:
    """What a role may: on the rows of a scope, while they are in one of the states (ANY: in every state).

    `besides`: further rows, with a scope and states of their own.
    """

    scope: Scope = Scope.WARD
    states: frozenset[str] | None = ANY
    besides: Grant | None = None


class Only(Enum):
    """What an action does that takes a POST and yet moves nothing to another state."""

    EDITS = "編集"  # words, days, the lines of a list or a person's own settings: the next edit corrects them
    READS = "閲覧"  # also where the look is logged or its result is kept


EDITS, READS = Only.EDITS, Only.READS


@dataclass(frozen=True)
class Rule:
    """One line of the table. An action that takes a POST, or has no page, has exactly one of:

    reverse  the action that leads back to the state before it; of an undo, the step itself
    final    why none does, from `irreversible_actions.Cause.because`: its page and its button say so
    only     it changes no state

    `caution` is what its page says of a reverse that does not bring everything back.
    `ways_out` maps a state that forbids the action to the advice that the refusal gives.
    """

    label: str
    grants: Mapping[Any, Grant] = field(default_factory=dict)  # by Role or Post
    needs_reason: bool = False
    reverse: str = ""
    final: str = ""
    only: Only | None = None
    caution: str = ""
    ways_out: Mapping[str, str] = field(default_factory=dict)

    @property
    def cause(self) -> Cause | None:
        """What makes it final."""
        return self.final.cause if isinstance(self.final, Final) else None


STAFF = [Role.CLERK, Role.HEAD, Role.OFFICE, Role.IT, Role.SECRETARIAT, Role.AUDITOR, Role.ADMIN]
DEPARTMENT = [Role.CLERK, Role.HEAD]


def page(label: str, *roles: Role, reverse: str = "", final: str = "", only: Only | None = None) -> Rule:
    """A page for `roles` (else all staff) without a row of its own."""
    return Rule(label, {role: Grant() for role in roles or STAFF}, reverse=reverse, final=final, only=only)


def own(*states: str) -> Grant:
    """On the rows of the own departments, in `states` (else in all)."""
    return Grant(Scope.OWN, frozenset(states) if states else ANY)


def ward(*states: str) -> Grant:
    """On all rows of the ward, in `states` (else in all)."""
    return Grant(Scope.WARD, frozenset(states) if states else ANY)


def office(*states: str) -> dict[Role, Grant]:
    return {Role.OFFICE: ward(*states), Role.SYSTEM: ward(*states)}
