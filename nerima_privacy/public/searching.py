"""公表の検索: entries of the open registers, and published 要録, whose public texts of today hold every word typed."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import islice

from django.db.models import F, QuerySet
from django.urls import reverse

from councils.letters.queries import published as published_opinions
from councils.minutes.editions import as_published
from councils.minutes.search_minutes import KIND as MINUTES
from councils.minutes.search_minutes import public_texts
from nerima_core.search import marking
from nerima_core.search.marking import Passage, Piece, Told
from nerima_core.search.queries import MOST
from nerima_core.search.queries import find as find_documents
from nerima_core.search.words import Query, key, understand
from nerima_privacy.public import assessments, incidents, opinions, synonyms, topics
from nerima_privacy.public.annual import issued_reports
from nerima_privacy.public.councils import published_minutes
from nerima_privacy.public.entries import Entry
from nerima_privacy.public.models import SynonymList
from nerima_privacy.public.registers import Register, open_today
from nerima_privacy.public.setting import Setting

LONGEST = 100  # characters; what is typed beyond that is not asked for
# A search with one of these in it is about making a request. The office's synonyms may lead to them too.
GUIDE_WORDS = (
    "開示", "請求", "訂正", "利用停止", "自己情報", "保有個人情報", "自分の", "私の", "わたしの", "本人確認", "委任状",
    "代理人", "手数料", "閲覧", "写し", "コピー", "見たい", "削除", "消去", "情報公開", "かいじ", "せいきゅう",
)  # fmt: skip
# A set of minutes is as long as a hundred entries, so a page quotes from only so many of them.
QUOTED_MINUTES = 5
COUNCIL = "council"  # asks for the opinions and the minutes together
_MINUTES_LABEL = "審議会の会議要録"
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
class Match:
    """Something that was found, before its texts are marked. There may be hundreds, so `shown` marks only a page.

    `entry` is None for an incident, an opinion or a set of minutes, whose texts only `shown` reads.
    """

    kind: str
    kind_label: str
    identity: int
    query: Query
    synonyms: tuple[str, ...]
    entry: Entry | None = None


@dataclass(frozen=True)
class Results:
    """The hits by kind, the best of each first; `is_capped` where there were more than are read."""

    hits: list[Hit | Match]
    is_capped: bool

    def of_kind(self, kind: str) -> list[Hit | Match]:
        """An empty `kind` gives all. The council's few opinions come before its many minutes."""
        if kind == COUNCIL:
            return self.of_kind(opinions.KIND) + self.of_kind(MINUTES)
        return [hit for hit in self.hits if kind in ("", hit.kind)]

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
    text = text[:LONGEST]
    vocabulary = SynonymList.current().synonyms if text else {}
    readings = [(understand(words), official) for words, official in synonyms.query_variants(text, vocabulary)]
    indexed = _indexed(text, vocabulary, within and [within.found_as])
    hits: list[Hit | Match] = []
    if within is None:
        hits += _guide(readings)
    for register in [within] if within else open_today(setting):
        found = indexed[register.found_as]
        if register.kind == incidents.KIND:
            rows = register.rows(setting, setting.today)
            found = _still_public(rows, found, register.found_as, topics.INCIDENTS.other_words(text), vocabulary)
            hits += [Match(register.code, register.label, pk, *reading) for pk, reading in found.items()]
        else:
            entries = {hit.identity: hit for hit in _entries(register, list(found), readings, setting)}
            hits += [entries[identity] for identity in found if identity in entries]
    if within is None:
        other_words = topics.MINUTES.other_words(text)
        found = _still_public(published_minutes(), indexed[MINUTES], MINUTES, other_words, vocabulary)
        hits += [Match(MINUTES, _MINUTES_LABEL, pk, *reading) for pk, reading in found.items()]
        worded = [(query, official) for query, official in readings if query.phrases]
        hits += _opinion_matches(worded)
        hits += _assessments(worded, setting)
        hits += _reports(worded, setting)
    return Results(hits, is_capped=sum(map(len, indexed.values())) >= MOST)


def shown(page: Sequence[Hit | Match], setting: Setting) -> list[Hit]:
    """Return one page of results with their texts of today."""
    matches = [hit for hit in page if isinstance(hit, Match)]
    hits = [hit for hit in page if isinstance(hit, Hit)]
    hits += [_of_entry(match, match.entry) for match in matches if match.entry]
    hits += _incidents({match.identity: match for match in matches if match.kind == incidents.KIND}, setting)
    hits += _minutes({match.identity: match for match in matches if match.kind == MINUTES})
    hits += _opinions({match.identity: match for match in matches if match.kind == opinions.KIND})
    order = [(hit.kind, hit.identity) for hit in page]
    return sorted(hits, key=lambda hit: order.index((hit.kind, hit.identity)))


def _indexed(text: str, vocabulary: synonyms.Synonyms, kinds: list[str] | None) -> dict[str, dict[int, Reading]]:
    """Return by kind what the index finds, the best first, each with the first reading that finds it."""
    indexed: dict[str, dict[int, Reading]] = defaultdict(dict)
    for words, official in synonyms.query_variants(text, vocabulary):
        room = MOST - sum(map(len, indexed.values()))
        if not room:
            break
        found = find_documents(words, actor=None, kinds=kinds, size=room, with_texts=False)
        for hit in found.hits:
            indexed[hit.kind].setdefault(hit.identity, (found.query, official))
    return indexed


def _still_public(
    rows: QuerySet, found: dict[int, Reading], kind: str, other_words: str | None, vocabulary: synonyms.Synonyms
) -> dict[int, Reading]:
    """Return those of `found` that are among `rows`, in the order of these, which is the newest first.

    A search that names the kind itself also finds all rows that have its `other_words`.
    """
    keys = rows.prefetch_related(None).values_list("pk", flat=True)
    if other_words is not None:
        if not understand(other_words):
            return {pk: found.get(pk, (Query(()), ())) for pk in keys}
        found = _indexed(other_words, vocabulary, [kind])[kind] | found
    return {pk: found[pk] for pk in keys.filter(pk__in=found)}


def _guide(readings: list[Reading]) -> list[Hit]:
    name, about = "開示等の請求の手続", "自分の個人情報の開示請求、訂正請求、利用停止請求の方法と請求書"
    for query, official in readings:
        if any(key(word) in phrase for word in GUIDE_WORDS for phrase in query.phrases):
            title = marking.marked(name, query)
            return [Hit(name, reverse("public_request_guide"), title, about, [], "guide", "手続の案内", 0, official)]
    return []


def _assessments(readings: list[Reading], setting: Setting) -> Iterator[Hit]:
    if not readings or not setting.has_assessments:
        return
    for position, entry in enumerate(assessments.entries(setting), start=1):
        name = entry["name"]
        facts = "　".join(f"{label}：{words}" for label, words in entry["facts"])
        labels = [label for _, label in entry["files"]]
        if reading := _reading_in(key(name, facts, assessments.SEARCH_WORDS, *labels), readings):
            query, official = reading
            url = f"{reverse('public_assessments')}#entry-{position}"
            title = marking.marked(name, query)
            yield Hit(name, url, title, facts, [], assessments.KIND, assessments.TITLE, position, official)


def _reports(readings: list[Reading], setting: Setting) -> Iterator[Hit]:
    """Only a search that names the 運用状況 reads them."""
    label = "運用状況"
    if not any(label in phrase for query, _ in readings for phrase in query.phrases):
        return
    for report in issued_reports(setting).defer("printed"):
        name = str(report)
        about = "個人情報保護制度の運用状況"
        if reading := _reading_in(key(name, about), readings):
            query, official = reading
            url = reverse("public_report", args=[report.fiscal_year])
            yield Hit(name, url, marking.marked(name, query), about, [], "reports", label, report.pk, official)


def _entries(register: Register, wanted: list[int], readings: list[Reading], setting: Setting) -> Iterator[Match]:
    if not wanted:
        return
    listed = register.rows(setting, setting.today).annotate(found_key=F(register.identity))
    rows = list(listed.filter(found_key__in=wanted))
    for row, entry in zip(rows, register.entries(rows, setting), strict=True):
        if reading := _reading_in(key(*entry.values.values()), readings):
            yield Match(register.code, register.label, row.found_key, *reading, entry)


def _of_entry(match: Match, entry: Entry) -> Hit:
    name = entry.ref.name
    query = match.query
    lines = [Told(field.page_label or field.label, text) for field, text in entry.lines if text and field.key != "name"]
    lines += [Told(heading, text) for heading, text in entry.release_lines]
    return Hit(
        name=name,
        url=entry.ref.url,
        title=marking.marked(name, query),
        where=f"{entry.organ}　{entry.section}",
        passages=marking.passages_of(lines, query, name),
        kind=match.kind,
        kind_label=match.kind_label,
        identity=match.identity,
        synonyms=match.synonyms,
    )


def _incidents(matches: dict[int, Match], setting: Setting) -> Iterator[Hit]:
    rows = list(incidents.rows(setting, setting.today).filter(pk__in=matches))
    for row, entry in zip(rows, incidents.entries(rows), strict=True):
        hit = _of_entry(matches[row.pk], entry)
        # Its name is only its kind and month.
        summary = Passage("内容", [Piece(entry.values["content"], is_hit=False)])
        yield replace(hit, passages=hit.passages or [summary])


def _minutes(matches: dict[int, Match]) -> Iterator[Hit]:
    rows = as_published(published_minutes().filter(pk__in=matches))
    texts = public_texts([minutes for minutes in rows if matches[minutes.pk].query][:QUOTED_MINUTES])
    for minutes in rows:
        match = matches[minutes.pk]
        query = match.query
        lines = texts.get(minutes.pk, [])
        # Marking follows each character, so it gets only the lines that will be shown.
        matching = (Told(label, text) for label, text in lines if any(phrase in key(text) for phrase in query.phrases))
        yield Hit(
            name=minutes.title,
            url=reverse("public_minutes", args=[minutes.meeting.token]),
            title=marking.marked(minutes.title, query),
            where=minutes.when,
            passages=marking.passages_of(islice(matching, marking.MOST_LINES), query, minutes.title),
            kind=MINUTES,
            kind_label=_MINUTES_LABEL,
            identity=minutes.pk,
            synonyms=match.synonyms,
        )


def _opinion_matches(readings: list[Reading]) -> Iterator[Match]:
    if not readings:
        return
    for pk, words in opinions.search_keys().items():
        if reading := _reading_in(words, readings):
            yield Match(opinions.KIND, opinions.LABEL, pk, *reading)


def _opinions(matches: dict[int, Match]) -> Iterator[Hit]:
    for opinion in published_opinions().filter(pk__in=matches):
        match = matches[opinion.pk]
        title = opinions.title_of(opinion)
        lines = [Told(label, text) for label, text in opinions.texts_of(opinion).items()]
        yield Hit(
            name=title,
            url=opinions.url_of(opinion),
            title=marking.marked(title, match.query),
            where=opinions.format_opinion_date(opinion.answered_on, opinion.paper_day),
            passages=marking.passages_of(lines, match.query, title),
            kind=opinions.KIND,
            kind_label=opinions.LABEL,
            identity=opinion.pk,
            synonyms=match.synonyms,
        )


def _reading_in(words: str, readings: list[Reading]) -> Reading | None:
    return next((one for one in readings if all(phrase in words for phrase in one[0].phrases)), None)
