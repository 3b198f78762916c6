"""The four shapes of a relation: within, among, implies and open (docs/tasks.md#relations)."""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import reduce
from itertools import takewhile
from operator import or_
from typing import NamedTuple

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from nerima_core.common.wareki import format_date
from nerima_core.history.versions import in_force_on
from registry.activities.consistency.rules import Cause
from registry.activities.consistency.sources import NOTICE, Entries, RegisterSnapshot, RelatedVersions, Version
from registry.activities.kinds import NOT_SENSITIVE, SENSITIVE_WORDS

_BETWEEN = re.compile(r"[\s、。.,;:・/()「」【】]+|および|及び|ならびに|並びに|または|又は")
# A list's own number, as in 「1氏名2住所」. That of 「下4桁」 or 「第3号」 belongs to its item.
_NUMBER = re.compile(r"(?<![第上下\d])\d+")
_BRACKET = re.compile(r"\([^()]*\)")
_ETC = re.compile("(?:等|など)$")


class Breach(NamedTuple):
    """A row that breaks a relation. `is_early`: it begins too soon, which no later change mends."""

    row: Version
    words: str
    fact: Sequence[object]
    since: date
    cause: Cause | None = None
    is_early: bool = False
    lacking: Version | None = None  # the other entry, where a change of that one settles it


class Shape:
    """What must hold of a row. `columns`: all that `breaches` reads of a row beside its period and its links."""

    label: str
    columns: Sequence[str] = ()
    sources: Sequence[RelatedVersions] = ()
    is_deadline = False
    of_every_version = False  # else only of an entry's newest, so that a change for a later day settles it

    def may_apply(self, row: Version) -> bool:
        """Return False where the row's `columns` and links rule a breach out."""
        return any(row.serializable_value(source.here) for source in self.sources)

    def suspects(self, day: date) -> Q:
        """It must hold wherever `breaches` finds something, and should hold for little else."""
        raise NotImplementedError

    def breaches(self, rows: Sequence[Version], reading: RegisterSnapshot) -> Iterator[Breach]:
        """Its queries do not grow with the rows."""
        raise NotImplementedError


class Within(Shape):
    """A row does not begin before its source and, with `to_the_end`, does not outlast it."""

    label, is_deadline, of_every_version = "期間の不一致", True, True

    def __init__(self, source: RelatedVersions, *, to_the_end: bool = False) -> None:
        self.source, self.sources, self.to_the_end = source, [source], to_the_end

    def suspects(self, day: date) -> Q:
        outside = ~self.source.exists(Q(valid_from__lte=day))
        if self.to_the_end:
            outside |= ~self.source.exists(in_force_on(day + NOTICE), Q(valid_to=None))
        return self.source.exists() & outside

    def breaches(self, rows: Sequence[Version], reading: RegisterSnapshot) -> Iterator[Breach]:
        for row, entries in zip(rows, reading.entries(self.source, rows, ()), strict=True):
            if not entries:
                continue
            versions = min(entries, key=lambda one: one[0].valid_from)
            first, last = versions[0], versions[-1]
            name = self.source.named(first)
            cause = Cause(f"period-{self.source.key(first)}", f"{name}の期間と合わない記録")
            # Once the source has begun, the early days are history, and nothing can mend them.
            if first.valid_from > max(row.valid_from, reading.day):
                words = f"{name}の効力発生日（{format_date(first.valid_from)}）より前に、効力が生じることになります。"
                yield Breach(row, words, [first.valid_from], row.valid_from, cause, is_early=True)
            elif self.to_the_end and reading.is_over(last) and last.valid_to < (row.valid_to or date.max):
                words = f"{name}の末日（{format_date(last.last_day)}）より後も、効力が続くことになります。"
                yield Breach(row, words, [last.valid_to], max(last.valid_to, row.valid_from), cause)


class Among(Shape):
    """A row's `fields` name nothing that the source's field `of` had and dropped. Other words are the row's own."""

    label = "項目の不一致"

    def __init__(self, fields: Sequence[str], source: RelatedVersions, of: str) -> None:
        self.columns, self.source, self.sources, self.of = fields, source, [source], of

    def suspects(self, day: date) -> Q:
        same_entry = Q((self.source.identity, OuterRef(self.source.identity)))
        written = self.source.model.history.filter(same_entry, valid_from__isnull=False)
        return self.source.exists(Exists(written.exclude(Q((self.of, OuterRef(self.of))))))

    def breaches(self, rows: Sequence[Version], reading: RegisterSnapshot) -> Iterator[Breach]:
        return self._dropped(rows, reading.entries(self.source, rows, [self.of]))

    def _dropped(self, rows: Sequence[Version], found: Sequence[Entries]) -> Iterator[Breach]:
        had = self._had([version for entries in found for versions in entries for version in versions])
        for row, entries in zip(rows, found, strict=True):
            own = [item for name in self.columns for item in _items(_text(row, name, getattr(row, name)))]
            present = " ".join(_text(its[-1], self.of, getattr(its[-1], self.of)) for its in entries)
            # What is part of a present word was only reworded: 住所 in 現住所.
            gone = [item for item in dict.fromkeys(own) if item not in present]
            for versions in entries:
                holding = [nth for nth, version in enumerate(versions) if had[version.pk].intersection(gone)]
                if holding:
                    dropped = [item for item in gone if any(item in had[one.pk] for one in versions)]
                    since = versions[min(holding[-1] + 1, len(versions) - 1)].valid_from
                    if since < (row.valid_to or date.max):
                        yield self._breach(row, dropped, versions[-1], max(since, row.valid_from))
                        break

    def _had(self, versions: Sequence[Version]) -> dict[int, set[str]]:
        """By version, the items that it has held since it was registered; a 誤記の訂正 leaves them in the trail."""
        by_key = {one.pk: one for one in versions}
        written = self.source.model.history.filter(id__in=by_key, valid_from__isnull=False)
        had: dict[int, set[str]] = defaultdict(set)
        for key, value in written.order_by().values_list("id", self.of):
            had[key].update(_items(_BRACKET.sub(" ", _text(by_key[key], self.of, value))))
        return had

    def _breach(self, row: Version, dropped: list[str], source: Version, since: date) -> Breach:
        where = f"{self.source.named(source)}の{_label(source, self.of)}"
        own = "、".join(_label(row, name) for name in self.columns)
        words = f"{where}から除かれた{quoted(dropped)}が、{own}に残っています。"
        cause = Cause(f"items-{self.source.key(source)}", f"{self.source.named(source)}から除かれた項目が残る記録")
        return Breach(row, words, sorted(dropped), since, cause)


class Changes(NamedTuple):
    """The versions of a register that may add an item, and for how long such an item is asked for."""

    versions: QuerySet
    identity: str
    recent: timedelta


class AmongAlsoAdded(Among):
    """As `Among`, and the source has each item that a recent change added and the entry still holds."""

    def __init__(self, fields: Sequence[str], source: RelatedVersions, of: str, changes: Changes) -> None:
        super().__init__(fields, source, of)
        self.changes = changes.versions.filter(replaces__isnull=False).order_by()
        self.identity = changes.identity
        self.recent = changes.recent

    def suspects(self, day: date) -> Q:
        differs = reduce(or_, (~Q((name, F(f"replaces__{name}"))) for name in self.columns))
        changed = self.changes.filter(differs, valid_from__gt=day - self.recent).values(self.identity)
        return super().suspects(day) | Q((f"{self.identity}__in", changed))

    def breaches(self, rows: Sequence[Version], reading: RegisterSnapshot) -> Iterator[Breach]:
        found = reading.entries(self.source, rows, [self.of])
        dropped = {breach.row: breach for breach in self._dropped(rows, found)}
        yield from dropped.values()
        recent = [row for row in rows if row not in dropped and row.valid_from > reading.day - self.recent]
        recent = [row for row in recent if row not in reading.pending or row.replaces_id]  # a new entry adds nothing
        added = self._added(recent, reading) if recent else {}
        for row, entries in zip(rows, found, strict=True):
            for source in (versions[-1] for versions in entries if row in added):
                present = _text(source, self.of, getattr(source, self.of))
                if present.strip() and (missing := [item for item in added[row] if item not in present]):
                    where = f"{self.source.named(source)}の{_label(source, self.of)}"
                    words = f"変更で追加した{quoted(missing)}が、{where}にありません。"
                    since = min(added[row][item] for item in missing)
                    yield Breach(row, words, sorted(missing), since, lacking=source)

    def _added(self, rows: Sequence[Version], reading: RegisterSnapshot) -> dict[Version, dict[str, date]]:
        """By row, each added item with its first day. An undecided change answers only for what it adds itself."""
        decided = {row.serializable_value(self.identity): row for row in rows if row not in reading.pending}
        by_key = {row.pk: row for row in rows}
        earlier = Q((f"{self.identity}__in", decided), valid_from__gt=reading.day - self.recent)
        former = [f"replaces__{name}" for name in self.columns]
        changes = self.changes.filter(earlier | Q(pk__in=by_key)).order_by("valid_from")
        added: dict[Version, dict[str, date]] = defaultdict(dict)
        for change in changes.values("pk", self.identity, "valid_from", *self.columns, *former):
            row = by_key.get(change["pk"]) or decided[change[self.identity]]
            had, got = (
                unicodedata.normalize("NFKC", " ".join(change[name] for name in names))
                for names in (former, self.columns)
            )
            own = " ".join(_BRACKET.sub(" ", _text(row, name, getattr(row, name))) for name in self.columns)
            for item in _items(own):
                if had.strip() and item in got and item not in had:
                    added[row][item] = change["valid_from"] or row.valid_from
        return added


@dataclass(frozen=True)
class Answer:
    """What a field of a row says, or with `source` a field of another entry. `words` follow the field's label."""

    field: str
    value: object
    words: str = ""
    source: RelatedVersions | None = None
    outlasts: bool = False  # it still holds once the other entry has ended

    @property
    def condition(self) -> Q:
        """For the database; it may hold more often than `said_by`."""
        return Q((self.field, self.value))

    def said_by(self, version: Version) -> str:
        """Empty where it does not say so."""
        return f"{_label(version, self.field)}{self.words}" if getattr(version, self.field) == self.value else ""


class Beginning(Answer):
    """A text that begins with `value`."""

    @property
    def condition(self) -> Q:
        return Q((f"{self.field}__contains", self.value))

    def said_by(self, version: Version) -> str:
        is_said = getattr(version, self.field).strip().startswith(self.value)
        return f"{_label(version, self.field)}{self.words}" if is_said else ""


@dataclass(frozen=True)
class SensitiveItems(Answer):
    """Items with a word that hints at 要配慮個人情報."""

    field: str = "items"
    value: str = SENSITIVE_WORDS.pattern

    @property
    def condition(self) -> Q:
        return Q((f"{self.field}__regex", self.value))

    def said_by(self, version: Version) -> str:
        found = re.findall(self.value, NOT_SENSITIVE.sub(" ", getattr(version, self.field)))
        return f"{_label(version, self.field)}に{quoted(found)}があります" if found else ""


class Implies(Shape):
    """Any of `signs` asks for `yes` in the row's `field`, unless both began before `since`. Never the reverse."""

    label = "回答の不一致"

    def __init__(self, signs: Sequence[Answer], field: str, yes: str, since: date) -> None:
        self.signs, self.field, self.yes, self.since = signs, field, yes, since
        self.sources = [sign.source for sign in signs if sign.source]
        self.columns = [field, *(sign.field for sign in signs if not sign.source)]

    def may_apply(self, row: Version) -> bool:
        return not getattr(row, self.field)

    def suspects(self, day: date) -> Q:
        lasts = Q(valid_to=None) | Q(valid_to__gt=day)
        signs = []
        for sign in self.signs:
            if sign.source is None:
                signs.append(sign.condition)
            elif sign.outlasts:  # few entries give it, so `breaches` alone asks which of them still count
                signs.append(replace(sign.source, condition=None).exists(sign.condition))
            else:
                signs.append(sign.source.exists(sign.condition, lasts))
        return ~Q((self.field, True)) & reduce(or_, signs)

    def breaches(self, rows: Sequence[Version], reading: RegisterSnapshot) -> Iterator[Breach]:
        denying = [row for row in rows if not getattr(row, self.field)]
        found: dict[Version, list[tuple[date, str, str]]] = defaultdict(list)
        for sign in self.signs:
            for row, versions, key, name in self._speakers(sign, denying, reading):
                latest = max(row.valid_from, versions[-1].valid_from)
                if (said := sign.said_by(versions[-1])) and self.since <= latest < (row.valid_to or date.max):
                    # A change of another cell is no new start.
                    saying = list(takewhile(sign.said_by, reversed(versions)))
                    since = max(row.valid_from, saying[-1].valid_from, self.since)
                    found[row].append((since, f"{key} {said}", f"{name}{said}。"))
        for row, signs in found.items():
            days, facts, sentences = zip(*signs, strict=True)
            denial = f"しかし、{row._meta.verbose_name}では、{_label(row, self.field)}を「{self.yes}」としていません。"
            yield Breach(row, "".join([*dict.fromkeys(sentences)][:3]) + denial, sorted(facts), min(days))

    def _speakers(
        self, sign: Answer, rows: Sequence[Version], reading: RegisterSnapshot
    ) -> Iterator[tuple[Version, list[Version], str, str]]:
        """Each row with the versions of an entry that may give `sign`, and the key and name of that."""
        if (source := sign.source) is None:
            yield from ((row, [row], "", "") for row in rows)
            return
        for row, entries in zip(rows, reading.entries(source, rows, [sign.field]), strict=True):
            for versions in entries:
                if sign.outlasts or not reading.is_over(versions[-1]):
                    yield row, versions, source.key(versions[-1]), f"{source.named(versions[-1])}の"


class Open(Shape):
    """None of `answers` is still given on the row's first day."""

    label, is_deadline = "未定・未確認", True

    def __init__(self, *answers: Answer, cause: Cause | None = None) -> None:
        self.answers, self.cause, self.columns = answers, cause, [one.field for one in answers]

    def may_apply(self, row: Version) -> bool:
        return any(answer.said_by(row) for answer in self.answers)

    def suspects(self, day: date) -> Q:
        return reduce(or_, (one.condition for one in self.answers))

    def breaches(self, rows: Sequence[Version], reading: RegisterSnapshot) -> Iterator[Breach]:
        for row in rows:
            if said := [words for one in self.answers if (words := one.said_by(row))]:
                yield Breach(row, "".join(f"{words}。" for words in said), said, row.valid_from, self.cause)


def quoted(words: Sequence[str]) -> str:
    """Each once, in brackets."""
    return "".join(f"「{one}」" for one in dict.fromkeys(words))


def _label(version: Version, field: str) -> str:
    return str(version._meta.get_field(field).verbose_name)


def _text(version: Version, field: str, value: str | list[str]) -> str:
    """Ticked codes by their labels, and widths folded."""
    if isinstance(value, list):
        value = "、".join(version.CODE_LISTS[field].get(code, code) for code in value)
    return unicodedata.normalize("NFKC", value)


def _items(text: str) -> list[str]:
    """Without their numbers. A single character is a mark of the list, and その他 says nothing."""
    items = (_ETC.sub("", part) for part in _BETWEEN.split(_NUMBER.sub(" ", text)))
    return [item for item in items if len(item) > 1 and item not in ("その他", "なし")]
