"""The four kinds of constraint between entries: Within, Among, Implies and Open (docs/tasks.md#relations)."""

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
# An item's number in a list, as in 「1氏名2住所」. The digits in 「下4桁」 or 「第3号」 are part of the item.
_NUMBER = re.compile(r"(?<![第上下\d])\d+")
_BRACKET = re.compile(r"\([^()]*\)")
_ETC = re.compile("(?:等|など)$")


class Breach(NamedTuple):
    """A row's violation of a constraint between entries.

    `is_early` means that the row starts too soon, which no later change can fix.
    """

    row: Version
    words: str
    fact: Sequence[object]
    since: date
    cause: Cause | None = None
    is_early: bool = False
    lacking: Version | None = None  # the other entry, if changing that one resolves the violation


class Shape:
    """The base class for a kind of constraint that register rows must satisfy.

    `columns` lists all that `breaches` reads from a row, apart from its period and its links.
    """

    label: str
    columns: Sequence[str] = ()
    sources: Sequence[RelatedVersions] = ()
    is_deadline = False
    # if False, only an entry's newest version is checked, so a future-dated change resolves it
    of_every_version = False

    def may_apply(self, row: Version) -> bool:
        """Return False if the register row cannot violate this constraint, judging by its `columns` and
        foreign keys.
        """
        return any(row.serializable_value(source.here) for source in self.sources)

    def suspects(self, day: date) -> Q:
        """Return a Q for the rows that may violate the constraint.

        It must match every violating row, and few others.
        """
        raise NotImplementedError

    def breaches(self, rows: Sequence[Version], reading: RegisterSnapshot) -> Iterator[Breach]:
        """Yield the violations among `rows`. The number of queries must not grow with the rows."""
        raise NotImplementedError


class Within(Shape):
    """The constraint that a register row does not take effect before the entry that it depends on.

    For example, an outsourcing must not begin before its activity (業務). With `to_the_end`, it must not outlast that
    entry either.
    """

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
            # Once the related entry has begun, the early days are in the past and cannot be fixed.
            if first.valid_from > max(row.valid_from, reading.day):
                words = f"{name}の効力発生日（{format_date(first.valid_from)}）より前に、効力が生じることになります。"
                yield Breach(row, words, [first.valid_from], row.valid_from, cause, is_early=True)
            elif self.to_the_end and reading.is_over(last) and last.valid_to < (row.valid_to or date.max):
                words = f"{name}の末日（{format_date(last.last_day)}）より後も、効力が続くことになります。"
                yield Breach(row, words, [last.valid_to], max(last.valid_to, row.valid_from), cause)


class Among(Shape):
    """The constraint that a register row lists no item, such as "address", that a related entry has since dropped.

    For example, a personal data file must not keep a data item that was removed from its activity (業務). The row's
    `fields` are compared with the related entry's field `of`. Items that the related entry never had are allowed.
    """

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
        had = self._items_ever_listed([version for entries in found for versions in entries for version in versions])
        for row, entries in zip(rows, found, strict=True):
            own = [item for name in self.columns for item in _items(_text(row, name, getattr(row, name)))]
            present = " ".join(_text(its[-1], self.of, getattr(its[-1], self.of)) for its in entries)
            # An item contained in a current one was only reworded: 住所 in 現住所.
            gone = [item for item in dict.fromkeys(own) if item not in present]
            for versions in entries:
                holding = [nth for nth, version in enumerate(versions) if had[version.pk].intersection(gone)]
                if holding:
                    dropped = [item for item in gone if any(item in had[one.pk] for one in versions)]
                    since = versions[min(holding[-1] + 1, len(versions) - 1)].valid_from
                    if since < (row.valid_to or date.max):
                        yield self._breach(row, dropped, versions[-1], max(since, row.valid_from))
                        break

    def _items_ever_listed(self, versions: Sequence[Version]) -> dict[int, set[str]]:
        """Return a dict from version pk to every item that its field `of` has listed since it was registered.

        Items that a correction (誤記の訂正) removed are read from the audit trail.
        """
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
    """The register versions to search for newly added data items, and how long (`recent`) an item counts as new.

    `identity` names the field that all versions of one entry share.
    """

    versions: QuerySet
    identity: str
    recent: timedelta


class AmongAlsoAdded(Among):
    """The constraint that a row lists no item removed from its related entry, which in turn has the row's new items.

    An item is new if a recent change added it and the row still lists it.
    """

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
        """Return a dict from register row to {data item: first day} for the items that recent changes added to it.

        For a pending change, only the items that it adds itself count.
        """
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
    """A test that `field` has `value`, on a register row itself or, with `source`, on an entry related to it.

    `words` follows the field's label in the message that reports a violation.
    """

    field: str
    value: object
    words: str = ""
    source: RelatedVersions | None = None
    outlasts: bool = False  # it still counts after the related entry has ended

    @property
    def condition(self) -> Q:
        """A Q that preselects the register rows whose field may pass this test.

        It may match more than `said_by` does.
        """
        return Q((self.field, self.value))

    def said_by(self, version: Version) -> str:
        """Return a phrase for a message saying that the version's `field` has `value`, or "" if it does not."""
        return f"{_label(version, self.field)}{self.words}" if getattr(version, self.field) == self.value else ""


class PrefixAnswer(Answer):
    """A test that the text in a register entry's `field` starts with `value`."""

    @property
    def condition(self) -> Q:
        return Q((f"{self.field}__contains", self.value))

    def said_by(self, version: Version) -> str:
        is_said = getattr(version, self.field).strip().startswith(self.value)
        return f"{_label(version, self.field)}{self.words}" if is_said else ""


@dataclass(frozen=True)
class SensitiveItems(Answer):
    """A test that a register entry's list of data items has a word suggesting sensitive information
    (要配慮個人情報).
    """

    field: str = "items"
    value: str = SENSITIVE_WORDS.pattern

    @property
    def condition(self) -> Q:
        return Q((f"{self.field}__regex", self.value))

    def said_by(self, version: Version) -> str:
        found = re.findall(self.value, NOT_SENSITIVE.sub(" ", getattr(version, self.field)))
        return f"{_label(version, self.field)}に{quoted(found)}があります" if found else ""


class Implies(Shape):
    """The constraint that a register row's boolean `field` is true whenever any field test in `signs` passes.

    For example, listing sensitive data items requires `has_sensitive`. It does not apply if both the row and the tested
    version began before `since`, and never in reverse. `yes` is the label of the required value.
    """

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
            elif sign.outlasts:  # few entries give this answer, so only `breaches` checks which of them still count
                signs.append(replace(sign.source, condition=None).exists(sign.condition))
            else:
                signs.append(sign.source.exists(sign.condition, lasts))
        return ~Q((self.field, True)) & reduce(or_, signs)

    def breaches(self, rows: Sequence[Version], reading: RegisterSnapshot) -> Iterator[Breach]:
        denying = [row for row in rows if not getattr(row, self.field)]
        found: dict[Version, list[tuple[date, str, str]]] = defaultdict(list)
        for sign in self.signs:
            for row, versions, key, name in self._entries_to_test(sign, denying, reading):
                latest = max(row.valid_from, versions[-1].valid_from)
                if (said := sign.said_by(versions[-1])) and self.since <= latest < (row.valid_to or date.max):
                    # A version that changed only other fields does not reset the start date.
                    saying = list(takewhile(sign.said_by, reversed(versions)))
                    since = max(row.valid_from, saying[-1].valid_from, self.since)
                    found[row].append((since, f"{key} {said}", f"{name}{said}。"))
        for row, signs in found.items():
            days, facts, sentences = zip(*signs, strict=True)
            denial = f"しかし、{row._meta.verbose_name}では、{_label(row, self.field)}を「{self.yes}」としていません。"
            yield Breach(row, "".join([*dict.fromkeys(sentences)][:3]) + denial, sorted(facts), min(days))

    def _entries_to_test(
        self, sign: Answer, rows: Sequence[Version], reading: RegisterSnapshot
    ) -> Iterator[tuple[Version, list[Version], str, str]]:
        """Yield (row, versions, key, name) for each register entry on which to test the field condition `sign`.

        If `sign` has a `source`, these are each row's related entries, without the ended ones unless `sign.outlasts`.
        Otherwise it is the row itself, with "" as key and name.
        """
        if (source := sign.source) is None:
            yield from ((row, [row], "", "") for row in rows)
            return
        for row, entries in zip(rows, reading.entries(source, rows, [sign.field]), strict=True):
            for versions in entries:
                if sign.outlasts or not reading.is_over(versions[-1]):
                    yield row, versions, source.key(versions[-1]), f"{source.named(versions[-1])}の"


class Open(Shape):
    """The constraint that no placeholder, such as "undecided", is left in a register row when it takes effect.

    Each of `answers` tests one field for a placeholder.
    """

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
    """Return the distinct words, each in Japanese quotation marks (「」), as one string."""
    return "".join(f"「{one}」" for one in dict.fromkeys(words))


def _label(version: Version, field: str) -> str:
    return str(version._meta.get_field(field).verbose_name)


def _text(version: Version, field: str, value: str | list[str]) -> str:
    """Return a field's value as NFKC-normalized text, with a list of codes replaced by their labels."""
    if isinstance(value, list):
        value = "、".join(version.CODE_LISTS[field].get(code, code) for code in value)
    return unicodedata.normalize("NFKC", value)


def _items(text: str) -> list[str]:
    """Split a text into its listed items, dropping numbering, single characters, "other" (その他) and "none" (なし)."""
    items = (_ETC.sub("", part) for part in _BETWEEN.split(_NUMBER.sub(" ", text)))
    return [item for item in items if len(item) > 1 and item not in ("その他", "なし")]
