"""職員の氏名: what never leaves in a sheet, a table or a public page; 「保育士Ａ」 stands in its place.

Looked for are the persons known to the system: the whole name in any spelling, and the family name before a post
(山田保育士). Who is no user (a speaker named in a published comment) is not looked for.
"""

import re
import unicodedata
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass

from nerima_core.common.request_cache import request_cached
from nerima_core.common.text import search_key
from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Department, Role, User

_SHORTEST = 2
# Posts and forms of address that follow a family name. 区長 is none: it follows the name of the ward.
_POSTS = (
    "部長", "次長", "課長", "係長", "主査", "主任", "主事", "所長", "館長", "園長", "副園長", "校長", "副校長", "教頭",
    "教諭", "教員", "先生", "保育士", "保健師", "看護師", "栄養士", "調理員", "指導員", "相談員", "用務員", "職員",
    "さん", "さま", "様", "殿", "氏",
)  # fmt: skip
_NO_POST = "名"  # 氏名
_KANJI = "一-龠々"
_WORD = re.compile(f"[{_KANJI}ァ-ヶー]+")


@dataclass(frozen=True)
class NameFound:
    """氏名: where it stands, and as it is written.

    `word`: the longer word of which it is a part (南田中学童クラブ), so that the office may confirm it as no name.
    """

    place: str
    name: str
    word: str = ""


class NamesStaff(DomainError):
    """職員の氏名: it never leaves."""

    def __init__(self, found: Iterable[NameFound]) -> None:
        places = "、".join(f"{one.place}の「{one.name}」" for one in found)
        super().__init__(
            f"職員の氏名があります：{places}。氏名は公表できません。「保育士Ａ」のように入力してください。"
        )


def require_no_staff_names(places: Iterable[tuple[str, str]], cleared: Collection[str] = ()) -> None:
    """Raise NamesStaff where a name stands in `places` [(where, text)], unless within one of the `cleared` words."""
    if found := [name for name in staff_names(places) if not (name.word and name.word in cleared)]:
        raise NamesStaff(found)


def longer_words(places: Iterable[tuple[str, str]], cleared: Collection[str] = ()) -> list[str]:
    """Return the words that hold a name, and that the office has yet to confirm as none."""
    words = [name.word for name in staff_names(places) if name.word and name.word not in cleared]
    return list(dict.fromkeys(words))


def staff_names(places: Iterable[tuple[str, str]]) -> list[NameFound]:
    """Names of persons known to the system in `places` [(where, text)]."""
    texts = [(place, text, words) for place, text in places if (words := _words(text))]
    names = persons() if texts else []
    whole = [(_squeezed(name), name) for name in names]
    families = {name.split()[0] for name in names if len(name.split()) > 1}
    addressed = [(_addressed(_squeezed(family)), family) for family in sorted(families)]
    posts = {_squeezed(post): post for post in _POSTS}
    found = []
    for place, text, words in texts:
        squeezed = words.replace(" ", "")
        named = [name for key, name in whole if key in squeezed]
        called = [
            family + posts[match[1]]
            for pattern, family in addressed
            if (match := pattern.search(words)) and not any(name.startswith(family) for name in named)
        ]
        found += [NameFound(place, name, word) for name in named for word in dict.fromkeys(_words_around(name, text))]
        found += [NameFound(place, name) for name in called]
    return found


def _words_around(name: str, text: str) -> Iterator[str]:
    """Yield each longer word in which the name stands, and "" for the name by itself or before a post."""
    key = _squeezed(name)
    count = 0
    for word in _WORD.findall(text):
        if key in _squeezed(word):
            count += _squeezed(word).count(key)
            before, _, after = _squeezed(word).partition(key)
            is_addressed = any(before.endswith(post) or after.startswith(post) for post in map(_squeezed, _POSTS))
            yield word if (before or after) and not is_addressed else ""
    if count < _squeezed(text).count(key):  # it is written with a blank or a mark in it
        yield ""


def _addressed(family: str) -> re.Pattern[str]:
    """A family name before a post. One of a single character is none in the middle of another one: 小林 is not 林."""
    before = f"(?<![{_KANJI}])" if len(family) < _SHORTEST else ""
    posts = "|".join(_squeezed(post) for post in _POSTS)
    return re.compile(f"{before}{re.escape(family)} *({posts})(?!{_NO_POST})")


@request_cached
def persons() -> list[str]:
    """The users' names that are names of persons, not of an office (税務課長, 収納課 担当)."""
    words = [word for row in Department.objects.all() for word in (row.name, row.head_title) if word]
    offices = {_squeezed(word) for word in words}
    roles = {_squeezed(role.label) for role in Role}
    names = sorted(set(User.objects.values_list("name", flat=True)))
    keys = [(_squeezed(name), name) for name in names]
    return [
        name
        for key, name in keys
        if len(key) >= _SHORTEST and key not in roles and not any(office in key for office in offices)
    ]


def _squeezed(text: str) -> str:
    """The letters and figures alone, in one spelling: no 髙, blank, dot or unseen character hides a name."""
    return _words(text).replace(" ", "")


def _words(text: str) -> str:
    """The same with one blank for each run of anything else."""
    key = search_key("".join(letter for letter in text if unicodedata.category(letter) != "Cf"))
    return " ".join("".join(one if unicodedata.category(one)[0] in "LN" else " " for one in key).split())
