"""Names: of members as lists print them (中村（三）), and of bodies as files spell them."""

import re
from collections import Counter
from collections.abc import Iterable
from functools import lru_cache

from councils.models import Appointment, Body, Member
from nerima_core.common.text import name_key
from nerima_core.organization.models import Ward

_key = lru_cache(maxsize=4096)(name_key)  # each name of a file is compared with each of the roster


def names_of(members: Iterable[Member], among: Iterable[Member]) -> list[str]:
    """The names as lists print them; `among`: the roster in which they must be told apart."""
    shared = Counter(member.surname for member in among)
    return [member.surname + (member.bracketed if shared[member.surname] > 1 else "") for member in members]


def joined_name(text: str) -> str:
    """A name spaced out to fill its cell (山 田　太 郎) parts at its widest gap, and nowhere if there is none."""
    words = text.split()
    if len(words) > 2 and sum(len(word) == 1 for word in words) > 1:
        gaps = [len(gap.replace("\u3000", "  ")) for gap in re.findall(r"\s+", text.strip())]
        cut = gaps.index(max(gaps)) + 1 if gaps.count(max(gaps)) == 1 else len(words)
        words = ["".join(words[:cut]), "".join(words[cut:])]
    return "\u3000".join(filter(None, words))


def seats_named(roster: Iterable[Appointment], surname: str, given_name: str, distinction: str) -> list[Appointment]:
    """The seats that a printed name can mean: by the whole name, else by the surname where either lacks the rest."""
    full, family, mark = _key(surname + given_name), _key(surname), _key(distinction)
    whole, partial = [], []
    for seat in roster:
        member = seat.member
        own_mark = _key(member.distinction or member.given_name[:1])
        if mark and own_mark and mark not in (own_mark, _key(member.given_name)):
            continue
        if member.given_name and _key(member.surname + member.given_name) == full:
            whole.append(seat)
        elif not given_name and _key(member.surname) == family:
            partial.append(seat)
        elif given_name and not member.given_name and _key(member.surname) == full:
            whole.append(seat)
        elif given_name and not member.given_name and _key(member.surname) == family:
            partial += [seat] if mark or _key(given_name).startswith(own_mark) else []
    marked = [seat for seat in partial if mark and seat.member.bracketed]
    return whole or marked or partial


def body_named(text: str, bodies: Iterable[Body]) -> Body | None:
    """The one body that `text` names: in full, by its short name, or with or without the municipality before it."""
    key = _body_key(text)
    named = [(body, _body_key(body.name), _body_key(body.short_name)) for body in bodies]
    for found in (
        [body for body, name, _ in named if name == key],
        [body for body, _, short in named if short == key],
    ):
        if len(found) == 1:
            return found[0]
    place = _body_key(Ward.objects.values_list("name", flat=True).first() or "")
    found = [body for body, name, _ in named if name.removeprefix(place) == key.removeprefix(place)]
    return found[0] if len(found) == 1 else None


def _body_key(name: str) -> str:
    return name_key(name.replace("及び", "および").replace("並びに", "ならびに")).replace("・", "")
