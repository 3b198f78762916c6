"""What a notice or a report covers, and which of the present facts lie beyond it."""

import re
import unicodedata
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from common.leaks import BY_CODE, Law
from incidents.models import Counted, IncidentStatus

_SEPARATORS = re.compile(r"[、,・/;。()\s]+|(?:およ|及)び|(?:なら|並)びに")
_MY_NUMBER = re.compile("個人番号|マイナンバー")


@dataclass(frozen=True)
class Coverage:
    """The facts of a case at one moment, or those of them that a paper named; stored as `Statement.coverage`.

    `counts`: what was affected, by unit. `heads`: codes. `recipients`: of a notice that went to some persons only;
    `reach`: their group. `is_cancelled`: the incident was, so a report is its withdrawal.
    """

    counts: Mapping[str, int] = field(default_factory=dict)
    items: Sequence[str] = ()
    has_my_number: bool | None = None
    has_special_care: bool | None = None
    heads: Sequence[str] = ()
    recipients: int | None = None
    reach: str = ""
    is_cancelled: bool = False

    @property
    def laws(self) -> set[Law]:
        """Those of its heads."""
        return {BY_CODE[code].law for code in self.heads}


def coverage_of(incident: Any, quantities: Iterable[Any], heads: Iterable[str]) -> Coverage:
    """Of an incident and its quantities, or of their history rows."""
    affected = [row for row in quantities if row.counted == Counted.AFFECTED and not row.is_removed]
    facts = (counts_of(affected), items_in(incident.data_items), incident.has_my_number, incident.has_special_care)
    return Coverage(*facts, list(heads), is_cancelled=incident.status == IncidentStatus.CANCELLED)


def items_in(text: str) -> list[str]:
    """「氏名、住所および税額等」 one by one."""
    parts = _SEPARATORS.split(unicodedata.normalize("NFKC", text))
    return list(dict.fromkeys(filter(None, (re.sub("(?:等|など)$", "", part) for part in parts))))


def names_my_number(text: str) -> bool:
    """Whether a list of items has 個人番号, by either name."""
    return bool(_MY_NUMBER.search(text))


def counts_of(figures: Iterable[Any]) -> dict[str, int]:
    """The known figures, summed by unit."""
    counts: dict[str, int] = {}
    for figure in figures:
        if figure.value:
            unit = f"{figure.unit}（延べ）" if figure.is_gross else figure.unit
            counts[unit] = counts.get(unit, 0) + figure.value
    return counts


def growth(before: Mapping[str, int], now: Mapping[str, int]) -> dict[str, int]:
    """By unit, how many more there are. A unit that is added beside a known one only counts the same people anew."""
    shared = [unit for unit in now if unit in before]
    if not shared:
        return {unit: value for unit, value in now.items() if value > max(before.values(), default=0)}
    return {unit: now[unit] - before[unit] for unit in shared if now[unit] > before[unit]}


def has_grown(before: Coverage, now: Coverage) -> bool:
    """Whether there are more persons or items."""
    return bool(growth(before.counts, now.counts) or _items_in_words(before, now))


def report_gap(last: Coverage, now: Coverage, law: Law) -> str:
    """What the last report under `law` did not tell the Commission; "" where it told all."""
    heads = [BY_CODE[code].article for code in now.heads if code not in last.heads and BY_CODE[code].law == law]
    more = in_words(growth(last.counts, now.counts))
    return "、".join(filter(None, [more and f"増加した{more}", _items_in_words(last, now), *heads]))


def report_changes(last: Coverage, now: Coverage, law: Law) -> str:
    """`report_gap`, and what the last report told and is no longer so."""
    if last.is_cancelled or now.is_cancelled:
        return "" if last.is_cancelled == now.is_cancelled else "事故の取消し" if now.is_cancelled else "事故の復元"
    gone = [BY_CODE[code] for code in last.heads if code not in now.heads]
    counts = "→".join(in_words(one.counts) or "不明" for one in (last, now))
    changes = [
        f"件数・人数の変更（{counts}）" if last.counts != now.counts and not growth(last.counts, now.counts) else ""
    ]
    changes += [_items_in_words(now, last, "除かれた"), *(f"{one.article}の非該当" for one in gone if one.law == law)]
    return "、".join(filter(None, [report_gap(last, now, law), *changes]))


def unnamed(notice: Coverage, now: Coverage, laws: Collection[Law]) -> str:
    """A notice that went out before any head was judged cites no law, and stands for all that bind its data."""
    uncited = [f"{law.label}の対象であること" for law in laws if notice.laws and law not in notice.laws]
    return "、".join(filter(None, [_items_in_words(notice, now), *uncited]))


def added_items(before: Sequence[str], now: Sequence[str]) -> list[str]:
    """An item such as 住所 that became 現住所 is reworded, not added."""
    replaced = [item for item in before if item not in now]
    return [item for item in now if item not in before and not any(old in item or item in old for old in replaced)]


def _items_in_words(before: Coverage, now: Coverage, verb: str = "追加された") -> str:
    # A case that listed no items left them to the paper's own text.
    added = added_items(before.items, now.items) if before.items else []
    if now.has_my_number and not before.has_my_number and not any(map(_MY_NUMBER.search, [*before.items, *added])):
        added.append("個人番号")
    if now.has_special_care and before.has_special_care is False:
        added.append("要配慮個人情報")
    return f"{verb}項目（{'、'.join(added)}）" if added else ""


def in_words(counts: Mapping[str, int]) -> str:
    return "、".join(f"{value:,}{unit}" for unit, value in counts.items())
