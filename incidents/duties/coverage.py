"""Compares the facts that a notice or report covered with an incident's current facts."""

import re
import unicodedata
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from incidents.duties.recounts import parts_of
from incidents.models import Counted, Incident, IncidentStatus, Quantity
from incidents.models.quantities import PERSONS, UPPER_BOUNDS, split_breakdown, total_persons
from nerima_core.common.breach_rules import BY_CODE, Law

_SEPARATORS = re.compile(r"[、,・/;。()\s]+|(?:およ|及)び|(?:なら|並)びに")
_MY_NUMBER = re.compile("個人番号|マイナンバー")


@dataclass(frozen=True)
class Coverage:
    """A snapshot of the incident facts that matter for its legal duties, stored as `FactRecord.coverage`.

    `counts`: the affected quantities by unit. `certainty`: how certain the number of persons is.
    `parts`: the name and size of each group of persons. Snapshots from earlier releases have none.
    `heads`: the codes of the reporting criteria (号) that apply.
    `recipients`: the number of persons, for a notice that went to only some. `reach`: the group that they belong to.
    `is_cancelled`: the incident was cancelled, so a report withdraws it.
    """

    counts: Mapping[str, int] = field(default_factory=dict)
    items: str = ""
    has_my_number: bool | None = None
    has_special_care: bool | None = None
    heads: Sequence[str] = ()
    recipients: int | None = None
    reach: str = ""
    is_cancelled: bool = False
    item_additions: int = 0
    item_removals: int = 0
    certainty: str = ""
    parts: Sequence[Sequence[str | int]] = ()

    @property
    def part_sizes(self) -> dict[str, int]:
        """A dict from each group of persons to its size; empty if their number is unknown or an upper bound."""
        if PERSONS not in self.counts or self.is_upper_bound:
            return {}
        return {str(name): int(size) for name, size in self.parts} or {"": self.counts[PERSONS]}

    @property
    def is_upper_bound(self) -> bool:
        return self.certainty in UPPER_BOUNDS

    @property
    def laws(self) -> set[Law]:
        """The laws that the snapshot's reporting criteria (号) belong to."""
        return {BY_CODE[code].law for code in self.heads}


def coverage_of(incident: Incident, quantities: Iterable[Quantity], heads: Iterable[str]) -> Coverage:
    affected = [row for row in quantities if row.counted == Counted.AFFECTED and not row.is_removed]
    persons = total_persons(affected)
    counts = counts_of(split_breakdown(affected)[0])
    if persons and persons.value:
        counts[PERSONS] = persons.value
    return Coverage(
        counts=counts,
        items=incident.data_items,
        has_my_number=incident.has_my_number,
        has_special_care=incident.has_special_care,
        heads=list(heads),
        is_cancelled=incident.status == IncidentStatus.CANCELLED,
        item_additions=incident.item_additions,
        item_removals=incident.item_removals,
        certainty=persons.certainty if persons else "",
        parts=parts_of(affected),
    )


def names_my_number(text: str) -> bool:
    """Return whether a list of data items mentions the My Number, as 個人番号 or マイナンバー."""
    return bool(_MY_NUMBER.search(text))


def items_in(text: str) -> list[str]:
    parts = _SEPARATORS.split(unicodedata.normalize("NFKC", text))
    return [item for part in parts if (item := re.sub("(?:等|など)$", "", part))]


def counts_of(figures: Iterable[Quantity]) -> dict[str, int]:
    """Return a dict from unit to the sum of the known figures. Gross figures (延べ) count as a separate unit."""
    counts: dict[str, int] = {}
    for figure in figures:
        if figure.value:
            unit = f"{figure.unit}（延べ）" if figure.is_gross else figure.unit
            counts[unit] = counts.get(unit, 0) + figure.value
    return counts


def growth(before: Mapping[str, int], now: Mapping[str, int]) -> dict[str, int]:
    """Return a dict from unit, such as persons or cases, to the increase in an incident's count, for those that grew.

    A new unit beside an existing one only recounts the same people, so it is ignored. If no unit is shared, return the
    new counts that exceed every old one.
    """
    shared = [unit for unit in now if unit in before]
    if not shared:
        return {unit: value for unit, value in now.items() if value > max(before.values(), default=0)}
    return {unit: now[unit] - before[unit] for unit in shared if now[unit] > before[unit]}


def has_grown(before: Coverage, now: Coverage) -> bool:
    """Return whether a count has increased or data items were added between the two snapshots."""
    return bool(growth(before.counts, now.counts) or has_new_items(before, now))


def report_gap(last: Coverage, now: Coverage, law: Law) -> str:
    """Describe what the incident's last report under `law` did not cover, or return "" if nothing.

    That is increased counts, added types of personal data, and reporting criteria (号) that have come to apply.
    """
    heads = [BY_CODE[code].article for code in now.heads if code not in last.heads and BY_CODE[code].law == law]
    more = in_words(growth(last.counts, now.counts))
    return "、".join(filter(None, [more and f"増加した{more}", _added_words(last, now), *heads]))


def report_changes(last: Coverage, now: Coverage, law: Law) -> str:
    """Describe the changes since the last report under `law`, both additions and what is no longer true, or return "".

    If the incident was cancelled or restored since, only that is described. A count that fell is not mentioned if
    another grew.
    """
    if last.is_cancelled or now.is_cancelled:
        return "" if last.is_cancelled == now.is_cancelled else "事故の取消し" if now.is_cancelled else "事故の復元"
    gone = [BY_CODE[code].article for code in last.heads if code not in now.heads and BY_CODE[code].law == law]
    counts = "→".join(in_words(one.counts) or "不明" for one in (last, now))
    changes = [
        f"件数・人数の変更（{counts}）" if last.counts != now.counts and not growth(last.counts, now.counts) else ""
    ]
    changes += [_removed_words(last, now), f"該当しなくなった号（{'、'.join(gone)}）" if gone else ""]
    return "、".join(filter(None, [report_gap(last, now, law), *changes]))


def notice_gap(notice: Coverage, now: Coverage, laws: Collection[Law]) -> str:
    """Describe what the notice to an incident's affected persons did not mention, or return "" if nothing.

    That is added types of personal data, and any of `laws` that it did not cite. A notice sent before any reporting
    criterion (号) was judged cites no law, and counts for every law that applies.
    """
    uncited = [f"{law.label}の対象であること" for law in laws if notice.laws and law not in notice.laws]
    return "、".join(filter(None, [_added_words(notice, now), *uncited]))


def has_new_items(before: Coverage, now: Coverage) -> bool:
    return bool(_added_words(before, now))


def has_changed_items(before: Coverage, now: Coverage) -> bool:
    """Return whether a type of personal data affected by the incident was added or removed. A rewording is neither."""
    return has_new_items(before, now) or bool(_removed_words(before, now))


def _added_words(before: Coverage, now: Coverage) -> str:
    """Describe the data items added between the two snapshots, or return "" if none.

    An addition counts if the editing user stated it, or if the flag for My Number or sensitive information was turned
    on. An edit that was reverted adds none.
    """
    is_added = now.item_additions > before.item_additions and now.items != before.items
    return _item_words("追加された", is_added, _marked_items(before, now))


def _removed_words(before: Coverage, now: Coverage) -> str:
    is_removed = now.item_removals > before.item_removals and now.items != before.items
    return _item_words("除かれた", is_removed, _marked_items(now, before))


def _marked_items(before: Coverage, now: Coverage) -> list[str]:
    """Return the labels of the flagged data items (My Number, sensitive information) that `now` has and `before` lacks.

    Sensitive information counts only if `before` ruled it out, not if it was unknown (None).
    """
    marked = ["個人番号"] if now.has_my_number and not before.has_my_number else []
    if now.has_special_care and before.has_special_care is False:
        marked.append("要配慮個人情報")
    return marked


def _item_words(verb: str, is_in_list: bool, marked: Sequence[str]) -> str:
    if marked:
        return f"{verb}項目（{'、'.join(marked)}{'など' if is_in_list else ''}）"
    return f"{verb}項目" if is_in_list else ""


def in_words(counts: Mapping[str, int]) -> str:
    return "、".join(f"{value:,}{unit}" for unit, value in counts.items())
