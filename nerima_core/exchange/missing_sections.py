"""Lets a user add unregistered sections (課) from an import's review page, before an organization chart is imported.

The chart later moves them to their place (`department_placement`).
"""

import re

from nerima_core.organization import rules
from nerima_core.organization.models import Department, DepartmentKind, User

ANSWER, LABEL = "section", "課として追加"
_PLAIN_NAME = re.compile(r"(?!.+[部局].+課$)\S{2,80}")  # in 総務部総務課 it is unclear where the section's name begins


def may_add(user: User) -> bool:
    """Return whether the user may add missing sections (課) during an import.

    This is allowed only while no bureau (局) or division (部) is registered. After that, an unknown name is a mistake.
    """
    upper = Department.objects.filter(kind__in=[DepartmentKind.BUREAU, DepartmentKind.DIVISION])
    return rules.may(user, "edit_organization") and not upper.exists()


def name_in(text: str) -> str:
    """Return the last word of an imported cell as the name for a new section (課).

    Returns "" if the word is not a plain section name, or if a department already has that name.
    """
    name = "".join(text.split()[-1:])
    if _PLAIN_NAME.fullmatch(name) and not Department.objects.filter(name=name).exists():
        return name
    return ""
