"""An incident's 問合せ先 is typed text, so the name of a 課 in it can outlast the 課."""

import re
from datetime import date

from django.db.models import F, OuterRef, Subquery, Value
from django.db.models.functions import Length

from common.repeated_reads import read_once
from organization.models.departments import Department, successors_on


@read_once
def contact_on(contact: str, day: date) -> str:
    """With the present name of each renamed 課, and the successors of each that is gone by `day`.

    A name that follows 旧 is meant as it is.
    """
    if not contact:
        return contact
    trail = Department.history.alias(text=Value(contact)).filter(id=OuterRef("pk"), text__contains=F("name"))
    longest = trail.order_by(Length("name").desc(), "-history_id").values("name")[:1]
    named = Department.objects.sections().annotate(typed_name=Subquery(longest)).filter(typed_name__isnull=False)
    present: dict[str, str] = {}
    # Of two that have borne one name, the later one counts.
    for unit in named.select_related("parent").order_by(F("valid_to").asc(nulls_last=True), "pk"):
        heirs = [] if unit.exists_on(day) else successors_on(unit, day)
        present[unit.name] = "、".join(one.name for one in heirs)
        present["".join(unit.full_name.split())] = "、".join(one.full_name for one in heirs)
        # A former name yields to a 課 that bears it now.
        present.setdefault(unit.typed_name, present[unit.name] or unit.name)
    if not any(present.values()):
        return contact
    names = "|".join(r"\s*".join(map(re.escape, name)) for name in sorted(present, key=len, reverse=True))
    return re.sub(rf"(旧\W?)?({names})", lambda found: present.get("".join(found[0].split())) or found[0], contact)
