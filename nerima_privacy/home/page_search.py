"""Searches the product's own pages, forms, settings and manual (`home.search_targets`) in memory."""

import re
import unicodedata
from dataclasses import dataclass
from datetime import date
from functools import cache, lru_cache
from itertools import chain, zip_longest

from django.conf import settings

from nerima_core.common.text import search_key
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.search import marking
from nerima_core.search.marking import Piece, Told
from nerima_core.search.words import LONGEST_QUERY, Query, understand
from nerima_core.web.menu import PAGES
from nerima_privacy.home.search_targets import Destination, Link, TargetKind, destinations
from nerima_privacy.public import synonyms

MOST = 30
_MOST_WORDS, _PER_WORD = 4, 3
_ORDER = list(TargetKind)
_DIGITS = str.maketrans("一二三四五六七八九", "123456789")
# 第5号様式, 様式第5号, 5号様式 and 第五号 all name the same form.
_NUMBER = re.compile(r"様式 ?第?(\d+|[一二三四五六七八九](?=号))号?|第?(\d+|(?<=第)[一二三四五六七八九])号(?:様式)?")
# の, を, する and したい, as normalized to katakana. Without them, 事故報告 matches 事故の報告 and 事故を報告する.
_PARTICLES = re.compile(r"[ノヲ]|(?:スル|シタイ)\b")
# Japanese has no blanks, but a word mostly ends where the script changes; hiragana are particles and endings.
_WORD = re.compile(r"漏えい|[一-鿿]{2,}[りみ]?|[ァ-ー]{2,}|[A-Za-z]{3,}")


@dataclass(frozen=True)
class Match:
    """A search result as shown to one user: a link, its highlighted title and note, and the permitted buttons."""

    kind: str
    link: Link
    title: list[Piece]
    note: list[Piece]
    buttons: list[Link]


def find(text: str, user: User, day: date) -> list[Match]:
    """Search the product's pages, forms, settings and manual, and return the best `MOST` that `user` may open.

    Exact names rank first, then parts of names, then matches in other text.
    """
    readings = [words for words, _ in synonyms.query_variants(text[:LONGEST_QUERY], _synonyms())]
    asked = [(words, phrases) for words in readings if (phrases := understand(_key(words)).phrases)]
    ranked = []
    for one in destinations(day) if asked else ():
        names, whole = _keys(one.link.label, one.names, one.lines)
        ranks = [
            (_name_match_rank(phrases, names), _ORDER.index(one.kind), place, one.link.actions[0] not in PAGES)
            for place, (_, phrases) in enumerate(asked)
            if all(phrase in whole for phrase in phrases)
        ]
        if ranks and _may_open(user, one.link):
            ranked.append((min(ranks), one))
    ranked.sort(key=lambda pair: (pair[0], len(pair[1].link.label)))
    return [_match(one, asked[rank[2]][0], user) for rank, one in ranked[:MOST]]


def find_by_words(text: str, user: User, day: date) -> list[Match]:
    """Search the product's pages for the first four words of `text`, as the fallback if `find` has no result.

    Matches of all those words come first, then the best matches of each word in turn.
    """
    words = _WORD.findall(unicodedata.normalize("NFKC", text[:LONGEST_QUERY]))[:_MOST_WORDS]
    each = zip_longest(*(find(word, user, day)[:_PER_WORD] for word in words))
    found = [*find(" ".join(words), user, day), *filter(None, chain.from_iterable(each))]
    return list({one.link: one for one in found}.values())[:MOST]


def _name_match_rank(phrases: tuple[str, ...], names: tuple[str, ...]) -> int:
    if " ".join(phrases) in names:
        return 0
    return 1 if all(any(phrase in name for name in names) for phrase in phrases) else 2


def _match(one: Destination, words: str, user: User) -> Match:
    phrases = understand(_key(words)).phrases
    query = Query((*understand(words).phrases, *phrases))
    note = marking.marked(one.note, query)
    if not note and (line := next((line for line in one.lines if phrases[0] in _key(line)), "")):
        passages = marking.passages_of([Told("", line)], query, "")
        note = passages[0].pieces if passages else []
    buttons = [button for button in one.buttons if _may_open(user, button)]
    return Match(one.kind.value, one.link, marking.marked(one.link.label, query), note, buttons)


def _may_open(user: User, link: Link) -> bool:
    return all(rules.may(user, action) for action in link.actions)


def _key(text: str) -> str:
    numbered = _NUMBER.sub(lambda found: f" 第{(found[1] or found[2]).translate(_DIGITS)}号様式 ", search_key(text))
    return _PARTICLES.sub("", numbered).strip()


@lru_cache(maxsize=4096)
def _keys(label: str, names: tuple[str, ...], lines: tuple[str, ...]) -> tuple[tuple[str, ...], str]:
    """Return the normalized search keys of a searchable page's names, and one normalized string of all its text."""
    keys = tuple(" ".join(understand(_key(name)).phrases) for name in (label, *names))
    return keys, "\n".join([*keys, *map(_key, lines)])


@cache
def _synonyms() -> synonyms.Synonyms:
    return synonyms.parse((settings.BASE_DIR / "fixtures" / "product-synonyms.txt").read_text(encoding="utf-8"))
