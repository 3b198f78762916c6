"""An incident's 問合せ先 is typed text, so the name of a 課 in it can outlast the 課."""

import re
from datetime import date

from django.db.models import F, Value

from common.repeated_reads import read_once
from organization.models.departments import Department, successors_on


@read_once
def contact_on(contact: str, day: date) -> str:
    """With the successors in place of each 課 that is gone by `day`. A name that follows 旧 is meant as it is."""
    if not contact:
        return contact
    named = Department.objects.sections().alias(text=Value(contact)).filter(text__contains=F("name"))
    present: dict[str, str] = {}
    # Of two that have borne one name, the later one counts.
    for unit in named.select_related("parent").order_by(F("valid_to").asc(nulls_last=True), "pk"):
        heirs = [] if unit.exists_on(day) else successors_on(unit, day)
        present[unit.name] = "、".join(one.name for one in heirs)
        present["".join(unit.full_name.split())] = "、".join(one.full_name for one in heirs)
    if not any(present.values()):
        return contact
    names = "|".join(r"\s*".join(map(re.escape, name)) for name in sorted(present, key=len, reverse=True))
    return re.sub(rf"(旧\W?)?({names})", lambda found: present.get("".join(found[0].split())) or found[0], contact)
