"""A file that comes before the chart names 課 that are not registered yet. They are added from its review page.

The chart later gives them their place (`department_places`).
"""

import re

from nerima_core.organization import rules
from nerima_core.organization.models import Department, DepartmentKind, User

ANSWER, LABEL = "section", "課として追加"
_PLAIN_NAME = re.compile(r"(?!.+[部局].+課$)\S{2,80}")  # 総務部総務課 does not say where its name begins


def may_add(user: User) -> bool:
    """With a chart of 部, an unknown name is a mistake."""
    upper = Department.objects.filter(kind__in=[DepartmentKind.BUREAU, DepartmentKind.DIVISION])
    return rules.may(user, "edit_organization") and not upper.exists()


def name_in(text: str) -> str:
    """Return the name under which the 課 of a cell can be added, or nothing."""
    name = "".join(text.split()[-1:])
    if _PLAIN_NAME.fullmatch(name) and not Department.objects.filter(name=name).exists():
        return name
    return ""
