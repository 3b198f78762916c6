"""Adds an export column that shows changes in readable form, as a record's history page does.

The existing column (変更の内容) must keep its released codes and JSON.
"""

from collections.abc import Sequence
from itertools import batched

from nerima_core.common.list_exports import Column
from nerima_core.history.chain import tables
from nerima_core.history.links import Link
from oversight.audits.models import IndexedChange
from oversight.audits.trail import display, indexing
from oversight.audits.trail.internal_fields import without_internal
from oversight.audits.trail.searching import change_lines


def readable_column(rows: Sequence[IndexedChange]) -> Column:
    """Return an export column with each row's changes, with codes and JSON as readable text and no internal field.

    The history is read again only for rows that changed a coded field.
    """
    labels = {history.instance_type._meta.label_lower: display.coded_labels(history) for history in tables().values()}
    coded = {row.sequence: row for row in rows if labels.get(row.register, set()) & set(row.fields.splitlines())}
    texts: dict[int, str] = {}
    for sequences in batched(coded, indexing.AT_ONCE):
        links = list(Link.objects.filter(sequence__in=sequences))
        for named in indexing.told(links, display.between):
            indexed = coded[named.sequence]
            texts[named.sequence] = _merged_lines(indexed, named, labels[indexed.register])
    return Column("変更の内容（表示用）", lambda row: texts.get(row.sequence) or _lines(row.register, row.changes))


def _merged_lines(indexed: IndexedChange, named: IndexedChange, coded_labels: set[str]) -> str:
    """Return a row's changes as text, taking the coded fields from `named` and all others from `indexed`.

    The index is used for the others because it omits encrypted and erased texts.
    """
    changes: list[list[str]] = []
    for change in indexed.changes:
        label = change[0]
        parts = [part for part in named.changes if part[0].partition("：")[0] == label]
        if parts and label in coded_labels:
            changes += parts
        else:
            changes.append(change)
    return _lines(indexed.register, changes)


def _lines(register: str, changes: Sequence[Sequence[str]]) -> str:
    return change_lines(IndexedChange(changes=without_internal(register, changes)))
