"""The synonym dictionary (言い換え辞書), which maps everyday words to official terms in the public search."""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import islice, product

from django.conf import settings
from django.core.exceptions import ValidationError

from nerima_core.search.words import understand

MOST_WORDS = 10  # official terms on one line
MAX_QUERY_VARIANTS = 12  # query variants; each costs one more search
_ARROW, _COMMA = re.compile(r"[：:→\t]"), re.compile(r"[、,，､\t]")

Synonyms = Mapping[str, Sequence[str]]  # normalized everyday word -> official terms as entered


def default_text() -> str:
    """Return the default synonym dictionary's text, which applies until the office saves its own."""
    return (settings.BASE_DIR / "fixtures" / "synonyms.txt").read_text(encoding="utf-8")


@lru_cache(maxsize=4)
def parse(text: str) -> Synonyms:
    """Parse a synonym dictionary into a mapping from everyday word to official terms.

    Each line has the form 「住民税：特別区民税、市民税」, or has cells pasted from a table. Raises ValidationError.
    """
    found: dict[str, list[str]] = {}
    faults = []
    for number, line in enumerate(text.splitlines(), 1):
        if not line.strip():
            continue
        word, *rest = _ARROW.split(line.strip(), maxsplit=1)
        official = [one.strip() for one in _COMMA.split("".join(rest)) if one.strip()]
        if fault := _fault(word, official):
            faults.append(f"{number}行目「{line.strip()[:30]}」：{fault}")
        else:
            found.setdefault(understand(word).phrases[0], []).extend(official)
    if faults:
        raise ValidationError(faults[:20])
    return found


def _fault(word: str, official: Sequence[str]) -> str:
    if not official or any(_ARROW.search(one) or not understand(one) for one in official):
        return "「住民税：特別区民税、市民税」の形で入力してください。"
    if len(understand(word).phrases) != 1:
        return "「：」の前には、言葉を1つだけ入力してください。"
    if len(official) > MOST_WORDS:
        return f"「：」の後の言葉は{MOST_WORDS}個以内にしてください。"
    return ""


def query_variants(text: str, synonyms: Synonyms) -> list[tuple[str, tuple[str, ...]]]:
    """Return the queries to search for: `text` itself, then its variants with synonyms substituted.

    There are at most `MAX_QUERY_VARIANTS`. Each query is paired with the official terms that were substituted into it.
    """
    choices = [[(phrase, ""), *_replaced(phrase, synonyms)] for phrase in understand(text).phrases]
    variants = islice(product(*choices), 1, MAX_QUERY_VARIANTS)
    return [(text, ())] + [
        (" ".join(phrase for phrase, _ in parts), tuple(word for _, word in parts if word)) for parts in variants
    ]


def _replaced(phrase: str, synonyms: Synonyms) -> Iterator[tuple[str, str]]:
    # Replace only the longest word: someone who enters 特別区民税 does not mean the 区民税 within it.
    word = max((word for word in synonyms if word in phrase), key=len, default="")
    for official in synonyms.get(word, ()):
        yield phrase.replace(word, official), official
