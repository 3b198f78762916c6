"""The day on which a file's duty arose."""

from datetime import date

from django.db.models import OuterRef, QuerySet, Subquery

from common import regime
from file_register.duties import DutyKind
from file_register.models import FilePolicy, PersonalFileVersion


def with_duty_days(versions: QuerySet, day: date) -> QuerySet:
    """Add what `arose_on` reads to rows of `duties.with_facts`. A further change does not put a duty off."""
    begun = PersonalFileVersion.objects.filter(file=OuterRef("file"), valid_from__lte=day)
    days = begun.order_by("valid_from").values("valid_from")
    alike = days.filter(exclusions=OuterRef("exclusions"), is_withheld=OuterRef("is_withheld"))
    annotated: QuerySet = versions.annotate(
        outdated_on=Subquery(days.filter(replaces=OuterRef("entry_version"))[:1]),
        classed_on=Subquery(alike[:1]),
        policy_from=Subquery(FilePolicy.objects.as_of(day).values("valid_from")[:1]),
    )
    return annotated


def arose_on(version: PersonalFileVersion, kind: DutyKind, day: date) -> date | None:
    facts = vars(version)
    if kind == DutyKind.RENAME:
        days = [facts["section_ends"]]
    elif kind == DutyKind.CORRECT:
        days = [facts["outdated_on"]]
    elif not version.in_force(day):
        days = [version.valid_to]
    else:
        days = [facts["classed_on"], facts["counted_on"], regime.FILE_TABLE[0].first]
        law = regime.files_on(day)
        if law and facts["highest"] is not None and facts["highest"] < law.minimum_persons:
            days.append(facts["policy_from"])  # the policy decides whether a small file is published
    return max(filter(None, days), default=version.valid_from)
