"""Snapshots of an incident's facts at one moment, and their comparison for follow-up reports to the Commission."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from incidents import occurrence
from incidents.duties import found_heads
from incidents.duties.coverage import Coverage, coverage_of, has_changed_items, names_my_number
from incidents.models import (
    ActorKind,
    CauseCertainty,
    Certainty,
    Counted,
    FactRecord,
    Incident,
    Quantity,
    Recipient,
    Recovery,
    SecondaryDamage,
)
from incidents.models.quantities import PERSONS, count_words
from nerima_core.printing.prose.placeholders import alphanumerics

_LABELS = {
    "summary": "概要",
    "figures": "件数・人数",
    "kind": "種別",
    "occurred": "発生日",
    "items": "個人情報の項目",
    "cause": "原因",
    "has_special_care": "要配慮個人情報",
    "risks_property": "財産的被害のおそれ",
    "is_wrongful": "不正の目的のおそれ",
    "damage": "二次被害",
    "known": "発覚日",
    "harm": "事故の態様",
    "actor": "発生元",
    "recipient": "漏えい先",
    "receivers": "受け取った相手の数",
    "recovery": "回収の状況",
    "partner": "委託先",
    "actor_note": "発生元の補足",
    "finder": "発見者",
    "media": "媒体",
}
_RISKS = ("has_special_care", "risks_property", "is_wrongful")
# No report prints these facts, but a follow-up report still lists changes to them.
_UNPRINTED = ("kind", *_RISKS)
# When one of these goes from blank to known, the page of an issued document shows it as a change.
_PENDING = ("figures", "occurred", "items", "cause")
_PROSE = ("summary", "cause", "damage")
_CHOICES = {"actor": ActorKind, "recipient": Recipient, "recovery": Recovery}
_PROGRESS = {
    (Recovery.NONE.value, Recovery.PART.value),
    (Recovery.NONE.value, Recovery.ALL.value),
    (Recovery.PART.value, Recovery.ALL.value),
    (Recovery.NONE.value, Recovery.DELETED.value),
    (Recovery.PART.value, Recovery.DELETED.value),
    (Recovery.NONE.value, Recovery.PART_DELETED.value),
    (Recovery.PART_DELETED.value, Recovery.DELETED.value),
}


@dataclass(frozen=True)
class Snapshot:
    facts: Mapping[str, Any]
    coverage: Coverage = field(default_factory=Coverage)

    @classmethod
    def of_record(cls, record: FactRecord) -> Snapshot:
        return cls(record.facts, Coverage(**record.coverage))

    def words(self, name: str) -> str:
        value = self.facts[name]
        if name in _RISKS:
            return {True: "あり", False: "なし", None: ""}[value]
        if name == "damage":
            label = SecondaryDamage(value).label if value else ""
            return f"{label}　{self.facts['damage_note']}".strip()
        if name == "cause" and value and self.facts["is_presumed"]:
            return f"{value}（推定）"
        return str(_CHOICES[name](value).label) if name in _CHOICES and value else str(value)


@dataclass(frozen=True)
class Change:
    """One fact that differs between two snapshots of an incident.

    `is_prose`: it is free text, whose old value a document never quotes, because it may have named a person.
    `is_owed`: the change makes a printed statement untrue, so it must be reported. Reporting other changes is optional.
    """

    label: str
    before: str
    after: str
    is_prose: bool = False
    is_owed: bool = True
    name: str = ""


def snapshot_of(incident: Incident, counts: Sequence[Quantity], heads: Sequence[str] = ()) -> Snapshot:
    """Return a snapshot of the incident's current facts. `counts` say how many people or items were affected."""
    columns = ("summary", "cause", "actor", "actor_note", "recipient", "recovery", "finder", "media")
    is_unknown = {
        "occurred": occurrence.is_unknown(incident.occurred_on),
        "cause": incident.cause_certainty == CauseCertainty.UNKNOWN,
    }
    facts = {
        **{name: getattr(incident, name) for name in (*columns, *_RISKS)},
        "figures": "、".join(count_words(counts)),
        "kind": incident.kind.name,
        "occurred": incident.occurred_words,
        "known": incident.first_known_on.told(),
        "items": _item_words(incident),
        "is_presumed": incident.cause_certainty == CauseCertainty.PRESUMED,
        "damage": incident.secondary_damage,
        "damage_note": incident.secondary_damage_note,
        "harm": incident.harm_words,
        "receivers": f"{incident.receivers:,}名" if incident.receivers else "",
        "partner": str(incident.partner or ""),
        "unknown": [name for name, is_so in is_unknown.items() if is_so],
    }
    return Snapshot(facts, coverage_of(incident, counts, heads))


def current_snapshot(incident: Incident) -> Snapshot:
    counts = list(incident.quantities.filter(counted=Counted.AFFECTED, is_removed=False))
    return snapshot_of(incident, counts, [head.code for head in found_heads(incident)])


def _item_words(incident: Incident) -> str:
    items = [line.strip("・、 　") for line in incident.data_items.splitlines() if line.strip()]
    if incident.has_my_number and not names_my_number(incident.data_items):
        items.append("個人番号")
    return "、".join(items)


def compare(then: Snapshot, now: Snapshot, *, with_new: bool = False) -> list[Change]:
    """Return the facts that differ between two snapshots, ignoring punctuation and a mere rewording of the data items.

    A fact that was blank and is now set counts only if it is a main one, such as the cause, or reveals a risk or
    damage. `with_new` includes every such newly set fact.
    """
    changes = []
    for name, label in _LABELS.items():
        if _differs(name, then, now) or (with_new and not then.words(name) and now.facts[name]):
            is_owed = was_printed(name, then) and _is_untrue(name, then, now)
            changes.append(Change(label, then.words(name), now.words(name), name in _PROSE, is_owed, name))
    return changes


def owed_changes(then: Snapshot, now: Snapshot) -> list[Change]:
    return [change for change in compare(then, now) if change.is_owed]


def _differs(name: str, then: Snapshot, now: Snapshot) -> bool:
    before = then.words(name)
    after = now.words(name)
    if alphanumerics(before) == alphanumerics(after):
        return False
    if name in _RISKS:
        return bool(then.facts[name]) != bool(now.facts[name])
    if name == "receivers" and not after:  # an earlier release filled it in with the number of persons
        return False
    if name == "items":
        return not before or has_changed_items(then.coverage, now.coverage)
    if name == "damage" and not then.facts[name]:
        return now.facts[name] in (SecondaryDamage.HAPPENED, SecondaryDamage.FEARED)
    return bool(before) or name in _PENDING


def was_printed(name: str, then: Snapshot) -> bool:
    return name not in _UNPRINTED and bool(then.facts[name]) and name not in then.facts["unknown"]


def _is_untrue(name: str, then: Snapshot, now: Snapshot) -> bool:
    """Return whether the change to the fact `name` makes the earlier report untrue.

    Mere progress, such as further recovery of the data, does not.
    """
    before = then.facts[name]
    after = now.facts[name]
    if name == "figures":
        return _figures_contradict(then.coverage, now.coverage)
    if name == "damage" and before == after:
        return bool(then.facts["damage_note"])
    if name == "damage":
        return (before, after) != (SecondaryDamage.FEARED, SecondaryDamage.NONE)
    if name == "recovery":
        return (before, after) not in _PROGRESS
    return bool(alphanumerics(before) != alphanumerics(after))  # confirming a presumed cause keeps its text


def _figures_contradict(then: Coverage, now: Coverage) -> bool:
    """Return whether the current counts contradict the earlier ones.

    Adding a breakdown or another unit does not. Neither does confirming the same number as exact, unless it was given
    as an upper bound.
    """
    if any(now.counts.get(unit) != number for unit, number in then.counts.items()):
        return True
    is_confirmed = now.certainty == Certainty.EXACT and not then.is_upper_bound
    return PERSONS in then.counts and then.certainty != now.certainty and not is_confirmed
