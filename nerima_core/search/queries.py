"""検索: the questions to the search documents; what a person may not see is never found, and never counted.

Ranks, the same on both databases: the number itself, then every word in the name, then in the purpose, then anywhere;
in each rank in the order of the business numbers. Nothing is weighed, so the first page costs as much as its rows.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field

from django.core.exceptions import EmptyResultSet
from django.db import connection
from django.db.models import Q, QuerySet
from django.db.models.expressions import RawSQL

from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.search import documents, engines, places
from nerima_core.search.documents import DocumentKind
from nerima_core.search.engines import Sql
from nerima_core.search.models import SearchDocument
from nerima_core.search.places import Audience, Place
from nerima_core.search.words import Query, understand
from nerima_core.search.writing import renew_waiting

MOST = 1000
EXACT, COLUMNS = 0, ["name", "purpose", "all"]


@dataclass(frozen=True)
class Hit:
    """見つかったもの: `rank` 0 the number, 1 in the name, 2 in the purpose, 3 anywhere; `version` of a draft."""

    id: int
    rank: int
    kind: str
    identity: int
    version: int | None = None


@dataclass(frozen=True)
class Found:
    """検索の結果: one page of `hits`, the number of all (at most MOST, then `is_capped`), what was understood.

    `documents`: those of the hits by their ids, with title and passages. `by_kind`: how many there are of each kind;
    empty where the number of all is capped.
    """

    hits: list[Hit]
    total: int
    is_capped: bool
    query: Query
    documents: dict[int, SearchDocument] = field(default_factory=dict)
    by_kind: Mapping[str, int] = field(default_factory=dict)

    @property
    def count_words(self) -> str:
        """「12件」, 「1,000件以上」."""
        return f"{self.total:,}件{'以上' if self.is_capped else ''}"


def find(
    text: str,
    *,
    actor: Actor | None,
    kinds: Collection[str] | None = None,
    start: int = 0,
    size: int = 20,
    with_texts: bool = True,
) -> Found:
    """The hits from `start` on for `actor` (None: for everybody, in what is public), of all `kinds` or some.

    At most three statements, whatever is found. Without `with_texts` the documents' texts are not read.
    """
    query = understand(text)
    scopes = _scopes(actor, kinds) if query else []
    if not scopes:
        return Found([], 0, is_capped=False, query=query)
    renew_waiting()
    ranks = _ranks(query, scopes, limit=MOST + 1)
    every = set().union(*ranks.values())
    total = len(every)
    if total > MOST and not engines.order_is_free():
        ranks = ranks | _first_of_common(query, scopes, ranks, start + size)
    order = _merged(ranks)[:MOST][start : start + size]
    columns = ["identity", "title", "passages"] if with_texts else ["identity"]
    rows = SearchDocument.objects.only(*columns).in_bulk([number for _, number in order])
    # A document that was replaced since its number was read is not there any more.
    hits = [_hit(rank, number, rows[number]) for rank, number in order if number in rows]
    # The primary keys say it: no statement for it, and none for each kind.
    by_kind = Counter(number >> places.KEY_BITS & places.KIND_MASK for number in every if total <= MOST)
    return Found(
        hits,
        min(total, MOST),
        is_capped=total > MOST,
        query=query,
        documents=rows,
        by_kind={documents.kind_at(place).code: number for place, number in by_kind.items()},
    )


def matches(kind: str, text: str, *, identity: str, registered: Q) -> Q:
    """The condition of a list of versions: which of them `text` finds, of `kind`.

    `identity`: the field that leads to the identity; `registered`: the versions that the documents for all staff speak
    of. Drafts are found by their own text; that the list holds none out of sight is the list's own care.
    """
    query = understand(text)
    if not query:
        return Q(pk__in=[])
    renew_waiting()
    place = documents.kind_of(kind).place
    staff, drafts = (_keys(query, audience, place) for audience in (Audience.STAFF, Audience.DRAFT))
    return (registered & Q(**{f"{identity}__in": staff})) | (~registered & Q(pk__in=drafts))


def matches_drafts(kind: str, text: str, actor: Actor) -> Q:
    """Match the rows in whose DRAFT document `actor` finds `text`, for a list that also holds rows out of sight."""
    renew_waiting()
    of_kind = documents.kind_of(kind)
    return Q(pk__in=_keys(understand(text), Audience.DRAFT, of_kind.place)) & Q(pk__in=of_kind.drafts_of(actor))


def documents_of(
    kind: str, identities: Collection[int], audience: Audience = Audience.STAFF
) -> dict[int, SearchDocument]:
    """The documents for `audience`, by identity; one statement, titles and passages only."""
    renew_waiting()
    rows = SearchDocument.objects.filter(kind=kind, identity__in=identities, audience=audience)
    return {row.identity: row for row in rows.only("identity", "title", "passages")}


def _keys(query: Query, audience: Audience, place: int) -> RawSQL:
    asked, column = engines.matching("all", query.phrases), engines.id_column()
    low, high = places.of_audience(audience)
    return RawSQL(  # noqa: S611 (numbers and names of our own; what was typed is a parameter)
        f"SELECT {column} & {places.KEY_MASK} {asked.text} AND {column} BETWEEN {low} AND {high}"
        f" AND {_kind_of(column)} = {place}",
        asked.parameters,
    )


@dataclass(frozen=True)
class _Scope:
    """A part of the documents that the actor may see: an audience and a condition over the primary key."""

    audience: Audience
    condition: Sql


def _scopes(actor: Actor | None, wanted: Collection[str] | None) -> list[_Scope]:
    chosen = [kind for kind in documents.kinds() if wanted is None or kind.code in wanted]
    if actor is None:
        return [_Scope(Audience.PUBLIC, _of_kinds(chosen))] if chosen else []
    seen = [kind for kind in chosen if rules.may(actor, kind.view)]
    if not seen:
        return []
    scopes = [_Scope(Audience.STAFF, _of_kinds(seen))]
    if drafts := _drafts(seen, actor):
        scopes.append(_Scope(Audience.DRAFT, drafts))
    return scopes


def _kind_of(column: str) -> str:
    return f"({column} >> {places.KEY_BITS} & {places.KIND_MASK})"


def _of_kinds(kinds: Collection[DocumentKind]) -> Sql:
    chosen = ", ".join(str(kind.place) for kind in kinds)
    # No condition where none is needed: a database guesses badly at what bits of a number say.
    if len(kinds) == len(documents.kinds()):
        return Sql("TRUE")
    return Sql(f"{_kind_of('{id}')} IN ({chosen})")


def _drafts(kinds: Iterable[DocumentKind], actor: Actor) -> Sql | None:
    """The undecided versions in sight; None when there can be none."""
    parts, parameters = [], []
    for kind in kinds:
        try:
            inner, values = _sql_of(kind.drafts_of(actor))
        except EmptyResultSet:  # the table grants this person none, and Django knows without asking
            continue
        in_sight = engines.is_among(f"{{id}} & {places.KEY_MASK}", inner)
        parts.append(f"({_kind_of('{id}')} = {kind.place} AND {in_sight})")
        parameters += values
    return Sql(f"({' OR '.join(parts)})", tuple(parameters)) if parts else None


def _sql_of(rows: QuerySet) -> tuple[str, tuple]:
    text, parameters = rows.order_by().query.get_compiler(connection=connection).as_sql()
    return text.replace("{", "{{").replace("}", "}}"), tuple(parameters)


def _ranks(query: Query, scopes: list[_Scope], *, limit: int) -> dict[tuple[int, Audience], list[int]]:
    """By rank and audience the primary keys, at most `limit` each; in their order where that costs nothing."""
    parts = [
        ((rank, scope.audience), _part(query, column, scope, limit, in_order=False))
        for rank, column in enumerate(COLUMNS, 1)
        for scope in scopes
    ]
    if query.number:
        parts += [((EXACT, scope.audience), _exact(query, scope)) for scope in scopes]
    return _run(parts)


def _first_of_common(
    query: Query, scopes: list[_Scope], ranks: dict[tuple[int, Audience], list[int]], limit: int
) -> dict[tuple[int, Audience], list[int]]:
    """Of what was cut off without an order, the first `limit` in order; not of the ranks behind those."""
    parts, before = [], {number for scope in scopes for number in ranks.get((EXACT, scope.audience), [])}
    for rank, column in enumerate(COLUMNS, 1):
        if len(before) >= limit:
            break
        for scope in scopes:
            before.update(found := ranks[rank, scope.audience])
            if len(found) > MOST:
                parts.append(((rank, scope.audience), _part(query, column, scope, limit, in_order=True)))
    return _run(parts)


def _part(query: Query, column: str, scope: _Scope, limit: int, *, in_order: bool) -> Sql:
    asked, key = engines.matching(column, query.phrases, in_order=in_order), engines.id_column()
    low, high = places.of_audience(scope.audience)
    condition = scope.condition.text.format(id=key)
    condition = engines.unguessed(condition) if in_order else condition
    order = f"ORDER BY {key}" if in_order or engines.order_is_free() else ""
    # Told that few are wanted, PostgreSQL would hope to find them at once by reading the table, and pass the index by.
    most = limit if order else f"(SELECT {limit})"
    text = f"SELECT {key} AS id {asked.text} AND {key} BETWEEN {low} AND {high} AND {condition} {order} LIMIT {most}"
    return Sql(text, (*asked.parameters, *scope.condition.parameters))


def _exact(query: Query, scope: _Scope) -> Sql:
    low, high = places.at_position(scope.audience, places.position(query.number))
    condition = scope.condition.text.format(id="id")
    text = f"SELECT id FROM {engines.TABLE} WHERE id BETWEEN {low} AND {high} AND number = %s AND {condition}"  # noqa: S608
    return Sql(text, (query.number, *scope.condition.parameters))


def _run(parts: list[tuple[tuple[int, Audience], Sql]]) -> dict[tuple[int, Audience], list[int]]:
    """All parts in one statement."""
    if not parts:
        return {}
    text = " UNION ALL ".join(f"SELECT {at}, id FROM ({part.text}) AS part_{at}" for at, (_, part) in enumerate(parts))  # noqa: S608
    found: dict[tuple[int, Audience], list[int]] = {name: [] for name, _ in parts}
    names = [name for name, _ in parts]
    with connection.cursor() as cursor:
        cursor.execute(text, [value for _, part in parts for value in part.parameters])
        for at, number in cursor.fetchall():
            found[names[at]].append(number)
    return found


def _merged(ranks: dict[tuple[int, Audience], list[int]]) -> list[tuple[int, int]]:
    """(rank, primary key), each document once, in its best rank; in a rank by number, whatever the audience."""
    best: dict[int, int] = {}
    for (rank, _), numbers in ranks.items():
        for number in numbers:
            best[number] = min(rank, best.get(number, rank))
    return sorted(
        ((rank, number) for number, rank in best.items()), key=lambda hit: (hit[0], hit[1] & places.ORDER_MASK)
    )


def _hit(rank: int, number: int, row: SearchDocument) -> Hit:
    place = Place.of(number)
    version = place.key if place.audience == Audience.DRAFT else None
    return Hit(number, rank, documents.kind_at(place.kind).code, row.identity, version)
