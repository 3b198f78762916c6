"""公表の検索文書: what everybody may find, told to the search; it only narrows down, the live registers decide.

A document is written when a row is, but what is public also changes with the day (a policy begins, a removal comes).
So each hit is looked at again in the register of today (`public.searching`).
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import date

from django.utils import timezone

from nerima_core.search.documents import Document, register_public, through_time
from nerima_core.search.places import Audience
from nerima_core.search.versioned import FEW
from nerima_privacy.public import activities, custom_fields, files
from nerima_privacy.public.fields import ACTIVITY_FIELDS, FILE_FIELDS, labels
from nerima_privacy.public.models import PublicPolicy
from registry.activities import sheets
from registry.activities.models import Activity
from registry.activities.search import KIND as ACTIVITY
from registry.file_register.models import PublicEntry, PublishedState
from registry.file_register.search import KIND as FILE
from registry.filing.states import FilingStatus


def register_documents() -> None:
    """Called when the application starts."""
    register_public(FILE, _files, {PublicEntry: lambda rows: {row.file_id for row in rows}, PublishedState: _of_states})
    register_public(ACTIVITY, _activities, {PublicPolicy: _all_activities})


def _of_states(rows: Sequence[PublishedState]) -> set[int]:
    entries = PublicEntry.objects.filter(pk__in=[row.entry_id for row in rows])
    return set(entries.values_list("file", flat=True))


def _all_activities(rows: Sequence[PublicPolicy]) -> list[int]:
    return list(Activity.objects.values_list("pk", flat=True))


def _files(identities: Collection[int]) -> list[Document]:
    """What the entries say that were not removed by now, whatever they said before."""
    standing = PublicEntry.objects.open_on(timezone.localdate()).filter(file__in=identities)
    states = PublishedState.objects.filter(entry__in=standing)
    said: dict[int, list[tuple[date, dict[str, str]]]] = defaultdict(list)
    states = states.select_related("version", "entry").order_by("-since", "-pk")
    custom = custom_fields.fields_to_index(state.version for state in states)
    for state in states:
        said[state.entry.file_id].append((state.since, files.texts(state.version, custom)))
    named = labels(FILE_FIELDS + custom_fields.public_fields(custom))
    return [_document(pk, states, named) for pk, states in said.items()]


def _activities(identities: Collection[int]) -> list[Document]:
    """The items that a policy names, of the businesses whose abolition has not come; none without a policy."""
    chosen = {key for keys in PublicPolicy.objects.values_list("activity_fields", flat=True) for key in keys}
    if not chosen:
        return []
    named = {field.key: field.label for field in ACTIVITY_FIELDS if field.key in chosen}
    rows = sheets.printable().filter(activity__in=identities, status=FilingStatus.REGISTERED)
    rows = rows.exclude(abolished_on__lte=timezone.localdate())
    if len(identities) > FEW:
        rows = rows.select_related(None).select_related("activity").prefetch_related("department__parent")
    said: dict[int, list[tuple[date, dict[str, str]]]] = defaultdict(list)
    rows = rows.order_by("-valid_from", "-pk")
    custom = custom_fields.fields_to_index(rows)
    named |= labels(custom_fields.public_fields(custom))
    for row in rows:
        said[row.activity_id].append((row.valid_from, activities.texts_of(row, named, custom)))
    return [_document(pk, states, named) for pk, states in said.items()]


def _document(identity: int, states: list[tuple[date, dict[str, str]]], named: dict[str, str]) -> Document:
    newest = states[0][1]
    return Document(
        audience=Audience.PUBLIC,
        identity=identity,
        title=newest["name"],
        purpose=newest.get("purpose", ""),
        number=newest.get("number", ""),
        lines=through_time(named.items(), states),
    )
