"""公表の検索: entries of the open registers, and published 要録, whose public texts of today hold every word typed."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from django.urls import reverse

from common.wareki import format_date
from councils.letters.queries import published as published_opinions
from councils.minutes.editions import as_published
from councils.minutes.search_minutes import KIND as MINUTES
from councils.minutes.search_minutes import public_texts
from councils.models import Minutes
from public import opinions, synonyms
from public.councils import published_minutes
from public.entries import Entry
from public.models import SynonymList
from public.registers import Register, open_today
from public.setting import Setting
from search import marking
from search.marking import Passage, Piece, Told
from search.queries import MOST
from search.queries import find as find_documents
from search.words import Query, key, understand

LONGEST = 100  # characters; what is typed beyond that is not asked for
# A search with one of these in it is about making a request. The office's synonyms may lead to them too.
GUIDE_WORDS = (
    "開示", "請求", "訂正", "利用停止", "自己情報", "保有個人情報", "自分の", "私の", "わたしの", "本人確認", "委任状",
    "代理人", "手数料", "閲覧", "写し", "コピー", "見たい", "削除", "消去", "情報公開", "かいじ", "せいきゅう",
)  # fmt: skip
# What residents call the minutes. With further words, the minutes are searched for those.
MINUTES_WORDS = ("議事録", "会議録", "議事要旨", "議事概要", "会議要録")
Reading = tuple[Query, tuple[str, ...]]  # what is looked for, and the synonyms in it


@dataclass(frozen=True)
class Hit:
    """見つかったもの: its name, plain and marked, its page, where it stands, and the public texts with the words."""

    name: str
    url: str
    title: list[Piece]
    where: str
    passages: list[Passage]
    kind: str
    kind_label: str
    identity: int
    synonyms: tuple[str, ...]


@dataclass(frozen=True)
class Results:
    """The hits by kind, the best of each first; `is_capped` where there were more than are read."""

    hits: list[Hit]
    is_capped: bool

    @property
    def kinds(self) -> list[tuple[str, str, int]]:
        """Code, label and count of each kind that has a hit."""
        return [(*kind, count) for kind, count in Counter((hit.kind, hit.kind_label) for hit in self.hits).items()]

    @property
    def synonyms(self) -> list[str]:
        """The official words that found something which the typed ones did not."""
        return list(dict.fromkeys(word for hit in self.hits for word in hit.synonyms))


def find(text: str, setting: Setting, within: Register | None = None) -> Results:
    """検索: today's entries and 要録 with every word of `text` or a synonym, in all registers or `within` one.

    The search documents narrow down; what is found must stand in an open register of today, in its public words of
    today, so nothing is found by a word that is no longer or not yet public.
    """
    order: dict[tuple[str, int], int] = {}
    readings, is_capped = [], False
    for words, official in synonyms.readings(text[:LONGEST], SynonymList.current().synonyms if text else {}):
        found = find_documents(words, actor=None, kinds=within and [within.found_as], size=MOST - len(order))
        for hit in found.hits:
            order.setdefault((hit.kind, hit.identity), len(order))
        readings.append((found.query, official))
        if is_capped := len(order) >= MOST:
            break
    hits = [] if within else _guide(readings)
    for register in [within] if within else open_today(setting):
        places = {identity: place for (kind, identity), place in order.items() if kind == register.found_as}
        hits += sorted(_entries(register, list(places), readings, setting), key=lambda hit: places[hit.identity])
    said = _minutes([pk for kind, pk in order if kind == MINUTES], readings)
    hits += sorted(said, key=lambda hit: order[MINUTES, hit.identity])
    if within is None:
        hits += _opinions(readings)
    known = {hit.url for hit in hits}
    return Results(hits + ([] if within else [hit for hit in _by_name(text) if hit.url not in known]), is_capped)


def _by_name(text: str) -> Iterator[Hit]:
    """The minutes for somebody who asks for 議事録: all of them, or those with the other words."""
    rest, count = re.subn(f"の?(?:{'|'.join(MINUTES_WORDS)})", " ", text[:LONGEST])
    if count:
        variants = synonyms.readings(rest, SynonymList.current().synonyms)
        wanted = list(published_minutes().values_list("pk", flat=True)[:MOST])
        yield from _minutes(wanted, [(understand(words), official) for words, official in variants])


def _guide(readings: list[Reading]) -> list[Hit]:
    name, about = "開示等の請求の手続", "自分の個人情報の開示請求、訂正請求、利用停止請求の方法と請求書"
    for query, official in readings:
        if any(key(word) in phrase for word in GUIDE_WORDS for phrase in query.phrases):
            title = marking.marked(name, query)
            return [Hit(name, reverse("public_request_guide"), title, about, [], "guide", "手続の案内", 0, official)]
    return []


def _entries(register: Register, wanted: list[int], readings: list[Reading], setting: Setting) -> Iterator[Hit]:
    if not wanted:
        return
    rows = list(register.rows(setting, setting.today).filter(**{f"{register.identity}__in": wanted}))
    for row, entry in zip(rows, register.entries(rows, setting), strict=True):
        if reading := _reading_in(entry.values.values(), readings):
            yield _of_entry(register, entry, register.identity_of(row), *reading)


def _of_entry(register: Register, entry: Entry, identity: int, query: Query, official: tuple[str, ...]) -> Hit:
    name = entry.ref.name
    lines = [Told(field.page_label or field.label, text) for field, text in entry.lines if text and field.key != "name"]
    return Hit(
        name=name,
        url=entry.ref.url,
        title=marking.marked(name, query),
        where=f"{entry.organ}　{entry.section}",
        passages=marking.passages_of(lines, query, name),
        kind=register.code,
        kind_label=register.label,
        identity=identity,
        synonyms=official,
    )


def _minutes(wanted: list[int], readings: list[Reading]) -> Iterator[Hit]:
    if not wanted:
        return
    said = as_published(published_minutes().filter(pk__in=wanted))
    texts = public_texts(said) if said else {}
    for minutes in said:
        if reading := _reading_in([minutes.title, *(words for _, words in texts[minutes.pk])], readings):
            yield _of_minutes(minutes, texts[minutes.pk], *reading)


def _of_minutes(minutes: Minutes, lines: list[tuple[str, str]], query: Query, official: tuple[str, ...]) -> Hit:
    told = [Told(label, words) for label, words in lines]
    return Hit(
        name=minutes.title,
        url=reverse("public_minutes", args=[minutes.meeting.token]),
        title=marking.marked(minutes.title, query),
        where=minutes.when,
        passages=marking.passages_of(told, query, minutes.title),
        kind="minutes",
        kind_label="審議会の会議要録",
        identity=minutes.pk,
        synonyms=official,
    )


def _opinions(readings: list[Reading]) -> Iterator[Hit]:
    """A council gives few opinions, so they are read without an index."""
    readings = [(query, official) for query, official in readings if query.phrases]
    if not readings:
        return
    for opinion in published_opinions():
        title = opinions.title_of(opinion)
        texts = opinions.texts_of(opinion)
        if reading := _reading_in([title, *texts.values()], readings):
            query, official = reading
            yield Hit(
                name=title,
                url=opinions.url_of(opinion),
                title=marking.marked(title, query),
                where=format_date(opinion.paper_day),
                passages=marking.passages_of([Told(label, text) for label, text in texts.items()], query, title),
                kind="opinions",
                kind_label=opinions.LABEL,
                identity=opinion.pk,
                synonyms=official,
            )


def _reading_in(texts: Iterable[str], readings: list[Reading]) -> Reading | None:
    words = key(*texts)
    return next((one for one in readings if all(phrase in words for phrase in one[0].phrases)), None)
