"""一覧: the rows in which the list shows files on a day."""

from dataclasses import dataclass
from datetime import date

from django.db.models import BigIntegerField, Case, Exists, Func, OuterRef, Subquery, When
from django.db.models.functions import Coalesce

from nerima_core.organization.department_names import successor_of
from nerima_core.search.marking import Passage
from registry.activities.models import ActivityTransfer, ActivityVersion
from registry.file_register import duties
from registry.file_register.kinds import PublicRegister
from registry.file_register.models import PersonalFileVersion
from registry.file_register.publication import Decision

# The public registers as filters of the list, and the files that wait for something to be done with them.
REGISTERS = {
    **{choice.value: f"公表：{choice.label}" for choice in PublicRegister},
    "none": "公表していない",
}


@dataclass(frozen=True)
class Row:
    """One line of the list."""

    version: PersonalFileVersion
    state: tuple[str, str]
    decision: Decision
    duty: duties.Duty | None
    register: str
    old: Passage | None = None

    @property
    def pk(self) -> int:
        """By which the row is chosen for printing."""
        return self.version.pk


def holder_on(day: date, today: date) -> Func:
    """Return the key of the department that has a file on `day`.

    A file's versions learn of a transfer only on its day, and of a reorganization when they are renamed.
    """
    if day <= today:
        return successor_of("department", day)
    used = {"activity__file_links__version": OuterRef("pk"), "activity__file_links__is_linked": True}
    staying = ActivityVersion.objects.as_of(day).filter(department=OuterRef("department"), **used)
    coming = ActivityTransfer.objects.due(day).filter(source=OuterRef("department"), **used)
    target = Case(When(~Exists(staying), then=Subquery(coming.order_by("-on").values("target")[:1])))
    return successor_of(Coalesce(target, "department", output_field=BigIntegerField()), day)


def row(version: PersonalFileVersion, day: date, old: Passage | None = None) -> Row:
    """A row of `listed` with what the rule says of it, and the old text by which it was found; no statement."""
    decision, duty = duties.judged(version, day=day)
    register = PublicRegister(version.entry_register).label if version.entry_register else ""
    return Row(version, version.state_on(day), decision, duty, register, old)
