"""めずらしい言葉: which documents of a kind share words that few of them hold; what many hold says nothing."""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Collection, Iterable

from django.db import connection

from nerima_core.search import documents, engines, places
from nerima_core.search.places import Audience
from nerima_core.search.words import key
from nerima_core.search.writing import renew_waiting

# 電子証明書, ボランティア, BCC: what names a thing. Two kanji (通知, 送付) and hiragana stand in every text.
_WORD = re.compile(r"[々〇一-\u9fff]{3,}|[ァ-ヺー]{3,}|[A-Za-z]{3,}")
MOST_WORDS = 8


def words_of(texts: Iterable[str], without: Collection[str] = ()) -> list[str]:
    """The words of `texts` as they are written that may be rare, the longest first; at most MOST_WORDS.

    Left out is what stands in one of `without`, and a word inside another.
    """
    found: dict[str, str] = {}
    for word in _WORD.findall(unicodedata.normalize("NFKC", "\n".join(texts))):
        found.setdefault(key(word), word)
    known = key(*without)
    chosen: dict[str, str] = {}
    for folded, word in sorted(found.items(), key=lambda one: (-len(one[0]), one[0])):
        if not any(folded in other for other in (known, *chosen)):
            chosen[folded] = word
    return list(chosen.values())[:MOST_WORDS]


def holders(code: str, audience: Audience, words: Collection[str], most: int) -> dict[int, list[str]]:
    """By the key of a document of the kind `code` those of `words` that it holds; words of more than `most` documents

    are left out, however they are spelt. One statement, which reads at most that many documents of each word.
    """
    if not words:
        return {}
    renew_waiting()
    column, place = engines.id_column(), documents.kind_of(code).place
    low, high = places.of_audience(audience)
    kind = f"({column} >> {places.KEY_BITS} & {places.KIND_MASK}) = {place}"
    parts, parameters = [], []
    for at, word in enumerate(words):
        asked = engines.matching("all", [key(word)])
        inner = f"SELECT {column} & {places.KEY_MASK} AS holder {asked.text} AND {column} BETWEEN {low} AND {high}"
        parts.append(f"SELECT {at} AS word, holder FROM ({inner} AND {kind} LIMIT {most + 1}) AS part_{at}")  # noqa: S608
        parameters += asked.parameters
    holding: dict[int, list[int]] = defaultdict(list)
    with connection.cursor() as cursor:
        cursor.execute(" UNION ALL ".join(parts), parameters)
        for at, holder in cursor.fetchall():
            holding[at].append(holder)
    found: dict[int, list[str]] = defaultdict(list)
    for at, word in enumerate(words):
        for holder in holding[at] if len(holding[at]) <= most else ():
            found[holder].append(word)
    return found
