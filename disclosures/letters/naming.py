"""請求者を示す言葉: name and address of whoever asks, where they stand in a letter to somebody who must not learn them.

Looked for are the whole name, the family name where it has two characters or more, and the house number with the end of
the name of its town, in any spelling and whatever stands between the letters.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from nerima_core.common.text import search_key

_SHORTEST = 2
_FIGURES = "一二三四五六七八九"
_DISTRICT = re.compile(f"([{_FIGURES}])丁目")
_HOUSE_WORDS = re.compile(r"(?<=\d)(?:丁目|番地|番|号)?ノ?")
_HOUSE = re.compile(r"\D{2}\d+")


@dataclass(frozen=True)
class Telling:
    """請求者を示す言葉: where it stands, and the word of name or address that it is."""

    place: str
    word: str


def telling(places: Iterable[tuple[str, str]], person: Mapping[str, str]) -> list[Telling]:
    """What in `places` [(where, text)] tells who asks; `person`: PERSON in clear. Of a whole name not its parts too."""
    known = dict(_known(person))
    found = []
    for place, text in places:
        written = key_of(text)
        keys = [key for key in known if key in written]
        whole = [key for key in keys if not any(key != other and key in other for other in keys)]
        found += [Telling(place, known[key]) for key in whole]
    return found


def _known(person: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Each word to look for by its key. Of a name written without a blank the first two characters are the family's."""
    for name in filter(None, (person["name"], person["principal_name"])):
        family = name.split()[0] if len(name.split()) > 1 else name[:_SHORTEST]
        yield from ((key, word) for word in (name, family) if len(key := key_of(word)) >= _SHORTEST)
    if kana := key_of(person["kana"]):
        yield kana, person["kana"]  # its parts are parts of many words
    for address in (person["address"], person["principal_address"]):
        if house := house_of(address):
            yield house, address


def house_of(address: str) -> str:
    """The key of the house number with the end of the name of its town; empty for an address without one."""
    house = _HOUSE.search(key_of(address))
    return house[0] if house else ""


def key_of(text: str) -> str:
    """Letters and figures alone: 「豊玉北九丁目99番99号」 is 「豊玉北9-99-99」."""
    key = "".join(filter(str.isalnum, search_key(text)))
    key = _DISTRICT.sub(lambda found: f"{_FIGURES.index(found[1]) + 1}丁目", key)
    return _HOUSE_WORDS.sub("", key)
