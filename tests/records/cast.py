"""Who may try an action."""

from nerima_core.organization.models import Department, Role, User
from registry.records.states import Status
from tests.organization.factories import UserFactory, person
from tests.records.factories import section

REASON = "記入もれのため"
OWN = {"担当": Role.CLERK, "課長": Role.HEAD}
OTHERS = {
    "他課の担当": Role.CLERK,
    "他課の課長": Role.HEAD,
    "情報公開課": Role.OFFICE,
    "情報政策課": Role.IT,
    "審議会事務局": Role.SECRETARIAT,
    "監査": Role.AUDITOR,
    "管理者": Role.ADMIN,
}
NOBODY = "役割のない人"


def all_but(*allowed: str) -> list[str]:
    """Everybody of the ward except `allowed`."""
    return [who for who in (*OWN, *OTHERS, NOBODY) if who not in allowed]


def states_but(*allowed: str) -> list[Status]:
    """Every state except `allowed`."""
    return [state for state in Status if state not in allowed]


def somebody(who: str, department: Department) -> User:
    """The person named `who`; 担当 and 課長 are those of `department`."""
    if who == NOBODY:
        return UserFactory()
    if who in OWN:
        return person(OWN[who], department)
    return person(OTHERS[who], section("別の課"))


def everybody(department: Department) -> dict[str, User]:
    """All of them by their names; who is not of `department` is of one and the same other."""
    other = section("別の課")
    people = {who: person(role, department) for who, role in OWN.items()}
    return people | {who: person(role, other) for who, role in OTHERS.items()} | {NOBODY: UserFactory()}
