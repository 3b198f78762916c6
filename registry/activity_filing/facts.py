"""The facts that an activity and its files both state, and how a change to one is carried over to the others."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from django.db.models import F, Q, QuerySet
from django.utils import timezone

from registry.activities.custom_fields import values as custom_values
from registry.activities.models import ActivityVersion
from registry.file_register.kinds import FileKind
from registry.file_register.models import PersonalFileVersion
from registry.filing.states import FilingStatus

type Version = ActivityVersion | PersonalFileVersion

# For each answer to "how the data is kept" (保有の方法): the file's kind (種別), and whether a paper counterpart
# exists.
KEEPING = {"computer": (FileKind.COMPUTER, False), "both": (FileKind.COMPUTER, True), "manual": (FileKind.MANUAL, None)}
# Maps a file's field to the activity's field that states the same fact.
SHARED_FIELDS = {"scope": "subjects"} | {name: name for name in ("purpose", "items", "has_sensitive", "persons")}


def keeping_of(file: PersonalFileVersion) -> str:
    return "both" if file.kind == FileKind.COMPUTER and file.has_manual_twin else file.kind


def shared_facts_of(version: Version) -> dict[str, Any]:
    """Return the facts that an activity shares with its files, keyed by the file's field names.

    For a file, `persons` is the count filed with the version, or else the file's count as of today or, if later, the
    version's start.
    """
    if isinstance(version, ActivityVersion):
        sources = "、".join(version.collected_from_labels)
        note = f"（{version.collection_note}）" if version.collection_note else ""
        facts = {name: getattr(version, own) for name, own in SHARED_FIELDS.items()}
        return facts | {"collection_method": f"{sources}収集{note}" if sources else version.collection_note}
    today = timezone.localdate()
    count = version.file.counts.as_of(max(today, version.valid_from or version.starts_on or today)).first()
    facts = {name: getattr(version, name) for name in [*SHARED_FIELDS, "collection_method"] if name != "persons"}
    return facts | {"persons": version.coming_count or (count.text if count else "")}


def answers_of(version: Version, names: Sequence[str]) -> dict[str, Any]:
    """Return the version's values for the form fields `names`, including fields that are not model columns."""
    if isinstance(version, ActivityVersion):
        files = files_of([version.activity_id]) if version.pk and "keeping" in names else []
        unsaid = "none" if version.is_searchable is False else ""
        own = {"keeping": keeping_of(files[0]) if files else unsaid}
    elif version.pk:
        own = {
            "keeping": keeping_of(version),
            "persons": shared_facts_of(version)["persons"] if "persons" in names else "",
        }
    else:
        own = {"keeping": "", "persons": ""}
    return {name: getattr(version, name) for name in names if hasattr(version, name)} | {
        name: value for name, value in (own | custom_values.by_name(version)).items() if name in names
    }


def is_same(one: object, other: object) -> bool:
    """Return whether two form values are equal, ignoring the order of lists and the kind or amount of whitespace.

    Browsers change the kind of line break.
    """
    if isinstance(one, list) and isinstance(other, list):
        return {*one} == {*other}
    return str(one).split() == str(other).split()


def values_to_carry_over(version: Version, before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values to copy to `version` after a related activity or file changed from `before` to `after`.

    Only shared fields in which `version` still has the old value are included. The keys are the version's own field
    names.
    """
    held = shared_facts_of(version)
    changed = [name for name in held if is_same(held[name], before[name]) and not is_same(before[name], after[name])]
    if isinstance(version, ActivityVersion):
        return {SHARED_FIELDS[name]: after[name] for name in changed if name in SHARED_FIELDS}
    return {name: after[name] for name in changed}


def current_versions(rows: QuerySet[Any], identity: str) -> list[Any]:
    """Return one version of each activity or file in `rows` that has not ended.

    That is its undecided version if it has one, else the one in force, else the first to begin. `identity` names the
    attribute that identifies the activity or file.
    """
    today = timezone.localdate()
    rows = rows.exclude(status=FilingStatus.WITHDRAWN).filter(Q(valid_to=None) | Q(valid_to__gt=today))
    return list({getattr(one, identity): one for one in rows.order_by(F("valid_from").desc(nulls_last=True))}.values())


def files_of(activities: Iterable[int]) -> list[PersonalFileVersion]:
    """Return the current versions of the files that the given activities use, oldest file first."""
    rows = PersonalFileVersion.objects.filter(is_published_copy=False)
    linked = rows.filter(activity_links__activity__in=list(activities), activity_links__is_linked=True)
    serving = set(linked.values_list("pk", flat=True))
    if not serving:
        return []
    found = current_versions(rows.filter(file__in=linked.values("file")), "file_id")
    return sorted((one for one in found if one.pk in serving), key=lambda one: one.file_id)


def related_to(version: Version) -> list[Version]:
    """Return the current versions of an activity's files, or of a file's activities followed by their other files."""
    if isinstance(version, ActivityVersion):
        return [*files_of([version.activity_id])]
    activities = current_versions(ActivityVersion.objects.filter(activity__in=version.activities), "activity_id")
    files = files_of(one.activity_id for one in activities)
    return [*activities, *(one for one in files if one.file_id != version.file_id)]
