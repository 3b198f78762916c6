"""検索文書を書く: with the rows that they come from, in the same transaction, many in few statements."""

from collections import defaultdict
from collections.abc import Callable, Collection, Sequence
from contextlib import nullcontext
from datetime import date
from functools import cache
from itertools import batched
from operator import itemgetter
from typing import Any

from django.db import connection, models, transaction

from nerima_core.search import documents, engines, places
from nerima_core.search.documents import Document, DocumentKind
from nerima_core.search.models import SearchDocument
from nerima_core.search.places import Audience, Place
from nerima_core.search.words import LONGEST_KEY, key

BATCH = 500
_COMPARED = [
    "audience", "kind", "identity", "version", "number", "title", "passages", "name_key", "purpose_key", "all_key",
]  # fmt: skip
_WORDS = ["name_words", "purpose_words", "all_words"]


def renew_after(sender: type[models.Model], rows: Sequence[Any], **kwargs: Any) -> None:
    """`history.signals.rows_written`: the documents of everything that `rows` touch, anew before the commit."""
    connection.last_acts.setdefault(_renew_touched, []).append((sender, rows))  # type: ignore[attr-defined]


def renew_waiting() -> None:
    """What this transaction has written so far, now: who searches in it finds it."""
    if written := connection.last_acts.pop(_renew_touched, None):  # type: ignore[attr-defined]
        _renew_touched(written)


def _renew_touched(written: Sequence[tuple[type[models.Model], Sequence[Any]]]) -> None:
    """Once, however often the transaction wrote a row."""
    rows_of: dict[type[models.Model], list[Any]] = defaultdict(list)
    for model, rows in written:
        rows_of[model] += rows
    # Files before their sheets: whoever writes a sheet has locked its file first, too.
    for kind in reversed(documents.kinds()):
        _renew_all(kind, {pk for model, rows in rows_of.items() for pk in kind.touched_by(model, rows)})


def _renew_all(kind: DocumentKind, identities: Collection[int]) -> None:
    with engines.merging_later() if len(identities) > BATCH else nullcontext():
        for batch in batched(sorted(identities), BATCH):
            renew(kind, batch)


@transaction.atomic(savepoint=False)  # one for each kind would be for nothing: a fault here undoes the whole write
def renew(kind: DocumentKind, identities: Collection[int], *, everything: bool = False) -> int:
    """Write what differs in the documents of `identities` (`everything`: all of them); how many were written."""
    standing = SearchDocument.objects.filter(kind=kind.code, identity__in=identities)
    # Before the rows, which may wait for another writer: what that one adds meanwhile is then not taken for gone.
    found = {row["id"]: row for row in standing.values("id", *_COMPARED)}
    key_of = cache(key)  # the staff's and the public's documents share most texts
    wanted = {row["id"]: row for row in (_row(kind, one, key_of) for one in kind.all_documents(identities))}
    if gone := found.keys() - wanted.keys():
        SearchDocument.objects.filter(pk__in=gone).delete()
    changed = [row for pk, row in wanted.items() if everything or pk not in found or _differs(row, found[pk])]
    _upsert(sorted(changed, key=itemgetter("id")))  # SQLite's index writes itself out whenever the key goes down
    return len(changed)


def renew_stored(code: str, identities: models.QuerySet) -> None:
    """Renew those of `identities` that have a document. An empty index is built when the server starts."""
    stored = SearchDocument.objects.filter(kind=code, identity__in=identities)
    _renew_all(documents.kind_of(code), set(stored.values_list("identity", flat=True)))


def rebuild(progress: Callable[[str], None] = lambda line: None) -> dict[str, int]:
    """Every document anew, batch by batch; documents of what is no longer there go. How many there are, by kind."""
    renew_waiting()
    counts = {}
    kinds = list(documents.kinds())
    for number, kind in enumerate(kinds, 1):
        progress(f"{number}/{len(kinds)} {kind.label}")
        identities = kind.identities().order_by("pk")
        pks = identities.values_list("pk", flat=True).iterator(chunk_size=BATCH)
        counts[kind.code] = sum(renew(kind, batch, everything=True) for batch in batched(pks, BATCH))
        left = SearchDocument.objects.filter(kind=kind.code)
        left.exclude(identity__in=kind.identities().order_by().values("pk")).delete()
    SearchDocument.objects.exclude(kind__in=counts).delete()
    engines.tidy()
    return counts


def is_missing() -> bool:
    """Whether there is something to find and no document at all: a database filled before there was a search."""
    renew_waiting()
    return not SearchDocument.objects.exists() and any(kind.identities().exists() for kind in documents.kinds())


def _row(kind: DocumentKind, document: Document, key_of: Callable[[str], str]) -> dict[str, Any]:
    is_draft = document.audience == Audience.DRAFT
    own_key = document.version if is_draft else document.identity
    place = Place(Audience(document.audience), places.position(document.number), kind.place, own_key)
    name, purpose = key_of(document.title), key_of(document.purpose)
    told = dict.fromkeys(line.text for line in document.lines)
    others = (text for text in told if text not in (document.title, document.purpose))
    rest = " ".join(filter(None, map(key_of, (document.number, *others))))
    return {
        "id": place.id,
        "audience": str(document.audience),
        "kind": kind.code,
        "identity": document.identity,
        "version": document.version if is_draft else None,
        "number": document.number,
        "title": document.title,
        "passages": [[line.label, line.text, _iso(line.since), _iso(line.until)] for line in document.lines],
        "name_key": name,
        "purpose_key": purpose,
        "all_key": " ".join(part for part in (name, purpose, rest) if part)[:LONGEST_KEY],
    }


def _upsert(rows: Sequence[dict[str, Any]]) -> None:
    """In plain SQL, because making a model and compiling each of its values takes longer than the database does.

    Many rows a statement: SQLite's index writes itself out after each.
    """
    fields: list[Any] = [SearchDocument._meta.get_field(name) for name in _WORDS]
    words = engines.prepared_words({row[one.of] for row in rows for one in fields})
    columns = ", ".join(f'"{name}"' for name in ("id", *_COMPARED, *_WORDS))
    updates = ", ".join(f'"{name}" = excluded."{name}"' for name in (*_COMPARED, *_WORDS))
    for batch in batched(rows, BATCH):
        stored = [row | {one.name: words[row[one.of]] for one in fields} for row in batch]
        source = engines.source_of(
            stored, [SearchDocument._meta.get_field(name) for name in ("id", *_COMPARED)], fields
        )
        statement = f'INSERT INTO "{SearchDocument._meta.db_table}" ({columns}) {source.text}'
        with connection.cursor() as cursor:
            cursor.execute(f"{statement} ON CONFLICT (id) DO UPDATE SET {updates}", source.parameters)


def _iso(day: date | None) -> str:
    return day.isoformat() if day else ""


def _differs(row: dict[str, Any], stored: dict[str, Any]) -> bool:
    return any(row[name] != stored[name] for name in _COMPARED)
