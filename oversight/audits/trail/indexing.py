"""変更の索引づくり: from the links of the chain to rows that can be searched.

The index follows the chain: no save waits for it. The worker brings it up to date within a minute (`backlog`),
and `index_changes` does so by hand.
"""

import json
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping
from copy import copy
from typing import Any

from django.db.models import BooleanField, DateField, IntegerField, Max, OuterRef, QuerySet, Subquery
from django.utils.dateparse import parse_datetime

from disclosures.models import Erasure
from nerima_core.common import progress
from nerima_core.common.text import search_key
from nerima_core.history import deleted_rows
from nerima_core.history.chain import tables
from nerima_core.history.changes import Change, between
from nerima_core.history.deputies import deputy_note
from nerima_core.history.encrypted_texts import Decrypted
from nerima_core.history.links import Link
from nerima_core.history.optional_encryption import SealableRow
from nerima_core.history.sealed import STAND_IN
from oversight.audits.models import IndexedChange
from oversight.audits.trail import erasures, grouping
from registry.records.models import RecordVersion
from registry.records.register.record_history import identifying_values

# How many links are read, and then written in one transaction.
AT_ONCE = 500
_LONGEST_SUBJECT = 200

Row = tuple[str, int]  # table of the history, key in it
Compare = Callable[[Iterable[tuple[Any, Any]]], list[list[Change]]]


def left() -> int:
    """Return how many links are not indexed yet."""
    return Link.objects.filter(sequence__gt=_last()).count()


def catch_up() -> int:
    """Index the links that came since, AT_ONCE at the most; gives back how many are left for the next time."""
    indexed = _last()
    links = list(Link.objects.filter(sequence__gt=indexed).order_by("sequence")[:AT_ONCE])
    _write(links)
    return Link.objects.latest("sequence").sequence - links[-1].sequence if len(links) == AT_ONCE else 0


def complete() -> None:
    """Index all that is left."""
    total = left()
    while grouping.catch_up():
        continue
    while remaining := catch_up():
        progress.report(max(total - remaining, 0), total)


def rebuild() -> None:
    """The whole index anew from the chain."""
    IndexedChange.objects.all().delete()
    complete()


def _last() -> int:
    return IndexedChange.objects.aggregate(last=Max("sequence"))["last"] or 0


def _write(links: list[Link]) -> None:
    grouping.group(rows := told(links, _without_decrypted))
    # Two who open the desk at the same time write the same.
    IndexedChange.objects.bulk_create(rows, ignore_conflicts=True)
    erased = [row.record for row in rows if row.register == Erasure._meta.label_lower]
    erasures.blank_erased_texts(Erasure.objects.filter(pk__in=erased).select_related("case"))


def _without_decrypted(pairs: Iterable[tuple[Any, Any]]) -> list[list[Change]]:
    """The index would outlast their key."""

    def kept(text: str) -> str:
        return STAND_IN if isinstance(text, Decrypted) else text

    return [[Change(one.label, kept(one.before), kept(one.after)) for one in found] for found in between(pairs)]


def told(links: Iterable[Link], compare: Compare = between) -> list[IndexedChange]:
    """What these links say, in words; not saved."""
    changes, subjects = _words(links, compare)
    known = tables()
    return [_row(link, known.get(link.table), changes.get((link.table, link.row), []), subjects) for link in links]


def earlier(links: Iterable[Link]) -> list[Link]:
    """The links of what stood before each of these changes: they say what was there."""
    found = []
    for table, keys in _by_table(links).items():
        if table in tables():
            before = {row.earlier_key for row in _with_earlier(tables()[table], keys)}
            found += Link.objects.filter(table=table, row__in=before - {None})
    return found


def _row(link: Link, model: Any, changes: list[Change], subjects: Mapping[Row, list[str]]) -> IndexedChange:
    """Who, when and why from the link itself, as it was signed."""
    said = json.loads(link.content)["values"]
    register = model.instance_type._meta.label_lower if model else link.table
    subject, *names = subjects.get((link.table, link.row), [register if model else said["action_label"]])
    words = [subject, *names, *(text for change in changes for text in (change.before, change.after))]
    row = IndexedChange(
        sequence=link.sequence,
        written_at=parse_datetime(said["history_date"]),
        register=register,
        record=said["id"],
        subject=subject,
        actor=said["history_user_id"],
        actor_name=said["actor_name"],
        actor_department=said["actor_department"],
        deputy_note=deputy_note(said.get("actor_role", "")) or None,
        action=said["action"],
        action_label=said["action_label"],
        reason=said["history_change_reason"] or "",
        fields="".join(f"{change.label}\n" for change in changes),
        changes=[[change.label, change.before, change.after] for change in changes],
        key=search_key("\n".join(words)),
    )
    grouping.note_request(row, said)
    return row


def _words(links: Iterable[Link], compare: Compare) -> tuple[dict[Row, list[Change]], dict[Row, list[str]]]:
    """What each history row changed, and what its record is called; some statements for each table."""
    changes: dict[Row, list[Change]] = {}
    subjects: dict[Row, list[str]] = {}
    known = tables()
    for table, keys in _by_table(links).items():
        if table not in known:
            continue  # the register is no more
        history = known[table]
        model = history.instance_type
        rows = list(_with_earlier(history, keys))
        before = history.objects.in_bulk({row.earlier_key for row in rows if row.earlier_key})
        told_of = compare((before.get(row.earlier_key), row) for row in rows)
        changes |= {(table, row.pk): one for row, one in zip(rows, told_of, strict=True)}
        records = deleted_rows.in_bulk(model, {row.id for row in rows})
        names = {key: _names(record) for key, record in records.items()}
        for row in (row for row in rows if row.id in records):
            subject, *others = names[row.id]
            then = _as_written(records[row.id], row)
            subjects[table, row.pk] = [subject if then is None else _subject(then), *others]
    return changes, subjects


def _names(record: Any) -> list[str]:
    """Its subject first. A sheet is named after its business, so it is also found by what tells it from the others."""
    return [_subject(record), *(identifying_values(record).values() if isinstance(record, RecordVersion) else ())]


def _subject(record: Any) -> str:
    is_sealed = isinstance(record, SealableRow) and record.sealed  # the index would outlast its key
    return (record.trail_subject if is_sealed else str(record))[:_LONGEST_SUBJECT]


def _as_written(record: Any, row: Any) -> Any:
    """Return a copy of `record` with the choices, numbers and dates of its history `row`, or None if none differs.

    A label such as 「ス：行っている」 must not state a later result. Typed names stay as they are now, so that a name
    which was corrected or encrypted since does not come back.
    """
    values = {
        field.attname: getattr(row, field.attname)
        for field in row.tracked_fields
        if (field.choices or isinstance(field, (BooleanField, DateField, IntegerField)))
        and getattr(row, field.attname) != getattr(record, field.attname)
    }
    if not values:
        return None
    then = copy(record)  # shares the related rows that were loaded for its name
    vars(then).update(values)
    return then


def _by_table(links: Iterable[Link]) -> dict[str, list[int]]:
    keys = defaultdict(list)
    for link in links:
        keys[link.table].append(link.row)
    return keys


def _with_earlier(history: Any, keys: Collection[int]) -> QuerySet:
    """These history rows, each with the key of the one before it of the same record as `earlier_key`."""
    same = history.objects.filter(id=OuterRef("id"), history_id__lt=OuterRef("history_id"))
    newest = same.order_by("-history_id").values("history_id")[:1]
    return history.objects.filter(pk__in=keys).annotate(earlier_key=Subquery(newest))
