"""Verifies (履歴の検証) that the audit trail is what the application wrote, and that each row matches its last history
row.

It reports, with the row, what someone with only database access could do: change, delete or insert a history row,
reorder links, cut off the chain's end (found with an anchor), disable a trigger, or write a live row bypassing the
application.
"""

import json
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import batched, compress
from typing import Any

from django.db import connection, models
from django.db.models import Exists, Max, OuterRef

from nerima_core.history import adoptions, signing, triggers
from nerima_core.history.anchors import Anchor
from nerima_core.history.chain import content_of, contents_of, digest_of, tables
from nerima_core.history.consistent_reads import snapshot
from nerima_core.history.links import Link

_BATCH = 2000

# Stored verification results contain these messages and are compared by them, so they must never change.
CHANGED = "履歴の行が書き換えられています"
DELETED = "履歴の行が削除されています"
INSERTED = "アプリケーションが書いていない履歴の行です"  # released
BROKEN = "鎖の環が書き換えられているか、このシステムの鍵で署名されていません"  # released
MISPLACED = "鎖の環の順番が変わったか、前の環がなくなっています"  # released
MISSING = "鎖の環がありません"  # released
CUT = "鎖の末尾が切られているか、錨のあとで作りなおされています"  # released
SPOILT = "保管した錨が書き換えられているか、このシステムの鍵で署名されていません"  # released
OPEN = "変更と削除を断るトリガーがありません"  # released
DIFFERS = "台帳の行が、最後の履歴とちがいます"  # released
UNKNOWN = "履歴のない台帳の行です"
GONE = "台帳の行が、履歴に反してありません"  # released

# The wording that pages and reports show instead.
_SHOWN = {
    INSERTED: "このシステムが記録していない履歴の行です",
    BROKEN: "履歴の署名が書き換えられているか、このシステムの鍵で署名されていません",
    MISPLACED: "履歴の署名の順序が変わっているか、直前の署名が失われています",
    MISSING: "履歴の署名がありません",
    CUT: "履歴の末尾が削除されているか、検証用ハッシュ値の保管後に再作成されています",
    SPOILT: "保管した検証用ハッシュ値が書き換えられているか、このシステムの鍵で署名されていません",
    OPEN: "変更と削除を拒否するトリガーがありません",
    DIFFERS: "台帳の行が、最新の履歴と一致しません",
    GONE: "履歴にある台帳の行が存在しません",
}


@dataclass(frozen=True)
class Fault:
    """A problem that the audit trail's verification found: the table, the row (None for the whole table), and what is
    wrong.
    """

    table: str
    row: int | None
    what: str

    @property
    def message(self) -> str:
        """The description of the fault in the wording that users see."""
        return _SHOWN.get(self.what, self.what)


def verify(
    anchor: Anchor | None = None, *, go_on: bool = False, tell: Callable[[int], None] = lambda count: None
) -> Iterator[Fault]:
    """Verify the audit trail and the tracked tables, and yield each fault as it is found. Memory use stays flat.

    `tell` is called after each batch of links with the sequence number reached. All reads see one snapshot, so write
    nothing until the iterator is exhausted. With `go_on`, the links that `anchor` covers count as already verified and
    are skipped; tables and triggers are still checked in full.
    """
    with snapshot():
        yield from _triggers()
        yield from _chain(anchor, _anchored(anchor) if go_on else None, tell)
        for model in _in_use(list(tables().values())):
            yield from _unlinked(model)
            yield from _live_row_faults(model)


def check(links: Sequence[Link]) -> list[Fault]:
    """Verify these links of the audit trail's hash chain and their history rows, and return the faults.

    Each link's digest and signature are checked. The links need not be consecutive.
    """
    bad = [link.sequence for link in links if not _digest_matches(link) or not _is_signed(link)]
    return [*(Fault(Link._meta.db_table, sequence, BROKEN) for sequence in bad), *_history_row_faults(links)]


def _triggers() -> Iterator[Fault]:
    closed = triggers.protected_tables(connection)
    for table in (*tables(), Link._meta.db_table):
        if table not in closed:
            yield Fault(table, None, OPEN)


def _anchored(anchor: Anchor | None) -> Link | None:
    """Return the link of the audit trail's hash chain at which the checkpoint `anchor` was taken.

    Returns None if there is no anchor or the chain lacks that link.
    """
    return Link.objects.filter(sequence=anchor.count, digest=anchor.head).first() if anchor else None


def _chain(anchor: Anchor | None, last: Link | None, tell: Callable[[int], None]) -> Iterator[Fault]:
    """Yield the faults in the audit chain after the link `last`, or in the whole chain if that is None."""
    is_anchored = anchor is None or anchor.count == 0 or last is not None
    to_read = Link.objects.order_by("sequence")
    if last is not None:
        to_read = to_read.filter(sequence__gt=last.sequence)
    for links in batched(to_read.iterator(_BATCH), _BATCH):
        if not _is_unbroken_chain(last, links):
            yield from _link_faults(last, links)
        if anchor is not None and any(link.sequence == anchor.count and link.digest == anchor.head for link in links):
            is_anchored = True
        yield from _history_row_faults(links)
        last = links[-1]
        tell(last.sequence)
    if not is_anchored:
        yield Fault(Link._meta.db_table, last.sequence if last else None, CUT)


def _is_unbroken_chain(last: Link | None, links: Sequence[Link]) -> bool:
    """Return whether the links form an unbroken chain after `last`, and the final one is validly signed.

    That signature then covers them all.
    """
    sequence, previous = (last.sequence, last.digest) if last else (0, "")
    for link in links:
        if (link.sequence, link.previous) != (sequence + 1, previous) or not _digest_matches(link):
            return False
        sequence, previous = link.sequence, link.digest
    return _is_signed(links[-1])


def _link_faults(last: Link | None, links: Sequence[Link]) -> Iterator[Fault]:
    """Yield a fault for each link of the audit trail's hash chain that is missing, altered or out of order.

    The link after an altered one is not reported as out of order.
    """
    table, sequence = Link._meta.db_table, last.sequence if last else 0
    previous: str | None = last.digest if last else ""
    for link in links:
        yield from (Fault(table, missing, MISSING) for missing in range(sequence + 1, link.sequence))
        is_whole = _digest_matches(link) and _is_signed(link)
        if not is_whole:
            yield Fault(table, link.sequence, BROKEN)
        elif previous is not None and link.previous != previous and link.sequence == sequence + 1:
            yield Fault(table, link.sequence, MISPLACED)
        sequence, previous = link.sequence, link.digest if is_whole else None


def _digest_matches(link: Link) -> bool:
    return link.digest == digest_of(link.previous, link.content)


def _is_signed(link: Link) -> bool:
    if link.key not in signing.known_keys():
        return link.digest in adoptions.digests()
    return signing.is_signed(link.digest, link.signature, link.key)


def _history_row_faults(links: Sequence[Link]) -> Iterator[Fault]:
    """Yield a fault for each link of the audit trail's hash chain whose history row was deleted or altered."""
    by_table: dict[str, dict[int, str]] = {}
    for link in links:
        by_table.setdefault(link.table, {})[link.row] = link.content
    known = tables()
    for table, contents in by_table.items():
        if table not in known:
            continue  # the model was removed; its history remains only in the chain
        found = dict(contents_of(known[table], list(contents)))
        for row, content in contents.items():
            if row not in found:
                yield Fault(table, row, DELETED)
            elif found[row] != content and not _common_fields_match(found[row], content):
                yield Fault(table, row, CHANGED)


def _common_fields_match(now: str, then: str) -> bool:
    """Return whether two canonical JSON forms of a history row agree in every field that both have.

    A migration may have added, renamed or dropped fields in between.
    """
    new, old = json.loads(now)["values"], json.loads(then)["values"]
    return all(new[name] == value for name, value in old.items() if name in new)


def _in_use(histories: list[Any]) -> list[Any]:
    """Return the history models whose own table or live table has any row.

    Checking two empty tables would waste time.
    """

    def has_rows(model: Any) -> str:
        return f"EXISTS (SELECT 1 FROM {connection.ops.quote_name(model._meta.db_table)})"  # noqa: S608

    with connection.cursor() as cursor:
        cursor.execute("SELECT " + ", ".join(f"{has_rows(one)} OR {has_rows(one.instance_type)}" for one in histories))
        return list(compress(histories, cursor.fetchone()))


def _unlinked(model: Any) -> Iterator[Fault]:
    table = model._meta.db_table
    links = Link.objects.filter(table=table, row=OuterRef("pk"))
    for row in models.QuerySet(model).filter(~Exists(links)).values_list("pk", flat=True).iterator(_BATCH):
        yield Fault(table, row, INSERTED)


def _live_row_faults(history: Any) -> Iterator[Fault]:
    """Yield a fault for each live row that is missing, has no history, or differs from its last history row."""
    live = history.instance_type
    table, key = live._meta.db_table, live._meta.pk.attname
    names = [field.attname for field in history.tracked_fields]
    newest = models.QuerySet(history).values(key).annotate(newest=Max("pk")).values("newest")
    trail: models.QuerySet = models.QuerySet(history).filter(pk__in=newest).exclude(history_type="-").order_by(key)
    rows: models.QuerySet = models.QuerySet(live).order_by(key)
    yield from _compared(
        table, rows.values_list(key, *names).iterator(_BATCH), trail.values_list(key, *names).iterator(_BATCH)
    )


def _compared(table: str, rows: Iterator[tuple], trail: Iterator[tuple]) -> Iterator[Fault]:
    """Walk the live rows and their last history rows, both sorted by primary key, and yield a fault for
    each mismatch.
    """
    row, last = next(rows, None), next(trail, None)
    while row or last:
        if row and (not last or row[0] < last[0]):
            yield Fault(table, row[0], UNKNOWN)
            row = next(rows, None)
        elif last and (not row or last[0] < row[0]):
            yield Fault(table, last[0], GONE)
            last = next(trail, None)
        elif row and last:
            if row != last and content_of("", 0, {"": row}) != content_of("", 0, {"": last}):
                yield Fault(table, row[0], DIFFERS)
            row, last = next(rows, None), next(trail, None)
