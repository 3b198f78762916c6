"""Works out the date on which a file's duty to publish, amend, rename or remove its public entry arose."""

from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import TruncDate

from nerima_core.common import regime
from registry.file_register.duties import DutyKind
from registry.file_register.models import FileCount, FilePolicy, PersonalFile, PersonalFileVersion, PublicEntry


def with_duty_days(versions: QuerySet, day: date) -> QuerySet:
    """Annotate personal data file versions with the dates from which a duty to publish or update their entry may run.

    `versions` must come from `duties.with_facts`, and `duty_arose_on` reads the dates. A further change of the file
    does not postpone a duty.
    """
    begun = PersonalFileVersion.objects.filter(file=OuterRef("file"), valid_from__lte=day)
    days = begun.order_by("valid_from").values("valid_from")
    alike = days.filter(exclusions=OuterRef("exclusions"), is_withheld=OuterRef("is_withheld"))
    # The published version is out of the timeline once it is a corrected version's copy, or its registration is undone.
    history = PersonalFileVersion.history.filter(id=OuterRef("entry_version"))
    registered = PersonalFileVersion.history.filter(id=OuterRef("id"), valid_from__isnull=False)
    dropped = history.filter(~Exists(registered.filter(history_id__gte=OuterRef("history_id"))))
    publishing = FilePolicy.objects.filter(publishes_small=True)
    openings = publishing.filter(~Exists(publishing.filter(valid_to=OuterRef("valid_from"))), valid_from__lte=day)
    closings = publishing.filter(~Exists(publishing.filter(valid_from=OuterRef("valid_to"))), valid_to__lte=day)
    # A file that was never unpublished owed its entry before the abolition too, so an undo does not postpone that.
    undos = PersonalFile.history.filter(
        id=OuterRef("file"), action="undo_file_abolition", history_date__date__lte=day
    ).filter(Exists(PublicEntry.objects.filter(file=OuterRef("id"), removed_on__isnull=False)))
    least = (regime.files_on(day) or regime.FILE_TABLE[0]).minimum_persons
    annotated: QuerySet = versions.annotate(
        outdated_on=Subquery(days.filter(replaces=OuterRef("entry_version"))[:1]),
        classed_on=Subquery(alike[:1]),
        rewritten_on=Subquery(dropped.order_by("history_id").values(day=TruncDate("history_date"))[:1]),
        restored_on=Subquery(undos.order_by("-history_id").values(day=TruncDate("history_date"))[:1]),
        small_from=_counted_since(Q(highest__lt=least), day),
        large_from=_counted_since(Q(lowest__gte=least), day),
        register_opened_on=Subquery(openings.order_by("-valid_from").values("valid_from")[:1]),
        register_closed_on=Subquery(closings.order_by("-valid_to").values("valid_to")[:1]),
    )
    return annotated


def _counted_since(size: Q, day: date) -> Subquery:
    """Return a subquery for the date since which all of the file's counts of persons have matched the
    condition `size`.
    """
    counts: QuerySet = FileCount.objects.as_of(day).filter(file=OuterRef("file"))
    later_others = counts.filter(day__gt=OuterRef("day")).exclude(size)
    return Subquery(counts.filter(size, ~Exists(later_others)).order_by("day").values("day")[:1])


def duty_arose_on(version: PersonalFileVersion, kind: DutyKind, day: date) -> date | None:
    facts = vars(version)
    if kind == DutyKind.RENAME:
        days = [facts["section_ends"]]
    elif kind == DutyKind.CORRECT:
        days = [facts["outdated_on"], facts["rewritten_on"]]
    elif not version.in_force(day):
        days = [version.valid_to]
    else:
        days = [facts["classed_on"], facts["small_from"], facts["large_from"], regime.FILE_TABLE[0].first]
        if kind == DutyKind.PUBLISH:
            days.append(facts["restored_on"])
        if facts["small_from"]:  # the policy decides whether a small file is published
            days += [facts["register_opened_on"], facts["register_closed_on"]]
    return max(filter(None, days), default=version.valid_from)
