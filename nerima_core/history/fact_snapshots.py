"""The facts that something prepared was made from, compared with the present ones.

A draft, a renewed sheet or an agenda declares its facts, the addressee first, and stores their snapshot whenever it is
drafted or takes the new facts. It compares when it is shown, approved or issued. A change of a fact that it
does not declare goes unnoticed:

    facts = [Fact("partner", "委託先", partner.name), Fact("ends", "契約の終期", format_date(last_day))]
    row.made_from = snapshot(facts)           # a JSONField
    found = changes(row.made_from, facts)     # for web/_changed_facts.html
    require_unchanged(found)                  # raises FactsChanged

Personal facts are either passed with their case's `key`, and then stored as keyed digests, or their snapshot is stored
encrypted. Without a snapshot nothing differs: for a row of an earlier release, pass one of what the row itself proves.

The comparison sees that a text differs, but not what the change means: where that matters, the form that edits the
fact asks. It also rewrites nothing: where a copy must change at once, a service writes it. A sheet, an agenda and
minutes store no snapshot, since the trail shows which of their words were copied and which were typed.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from nerima_core.history.casekeys import CaseKey
from nerima_core.history.errors import DomainError

Snapshot = dict[str, list[str]]  # by name: the label, and the value or its digest
REFRESH = "最新の内容を反映"  # the label of the button that takes the new facts
_MOST_NAMED, _WAY_OUT = 8, f"「{REFRESH}」を押してください。"


@dataclass(frozen=True)
class Fact:
    """`name` is stored and stays the same in later releases; neither it nor `label` names a person."""

    name: str
    label: str
    value: str


@dataclass(frozen=True)
class ChangedFact:
    """`before` and `after` are both empty where the values are not to be shown."""

    label: str
    before: str = ""
    after: str = ""


class FactsChanged(DomainError):
    """The message has the labels only, because it may be stored in a cookie or a log."""

    found: Sequence[ChangedFact] = ()

    def __init__(self, found: Iterable[ChangedFact], way_out: str = _WAY_OUT, refresh_url: str = "") -> None:
        self.found, self.refresh_url = list(found), refresh_url
        super().__init__(f"{summary(self.found)}{way_out}")


def snapshot(facts: Iterable[Fact], key: CaseKey | None = None) -> Snapshot:
    """What to store, as JSON. Raises CaseKeyErased."""
    return {fact.name: [fact.label, key.digest(fact.value.encode()) if key else fact.value] for fact in facts}


def changes(
    stored: Mapping[str, Sequence[str]] | None, facts: Iterable[Fact], key: CaseKey | None = None
) -> list[ChangedFact]:
    """The facts that differ, in their order; none once `key` is erased.

    Only names on both sides are compared, so a later release can add a fact. Declare a list as one fact.
    """
    if not stored or (key is not None and key.erased_at is not None):
        return []
    return [
        ChangedFact(label) if key else ChangedFact(label, stored[name][1], value)
        for name, (label, value) in snapshot(facts, key).items()
        if name in stored and stored[name][1] != value
    ]


def summary(found: Iterable[ChangedFact]) -> str:
    """One sentence without values, for a task, a notification or a refusal."""
    labels = list(dict.fromkeys(one.label for one in found))
    return f"作成した後に、{'、'.join(labels[:_MOST_NAMED])}{'など' if labels[_MOST_NAMED:] else ''}が変わりました。"


def require_unchanged(found: Sequence[ChangedFact]) -> None:
    """Raises FactsChanged."""
    if found:
        raise FactsChanged(found)
