"""Detects that the facts from which a document was prepared have since changed.

A draft, a renewed sheet or an agenda declares its facts, the addressee first, and stores their snapshot whenever it is
drafted or refreshed. It compares them when it is shown, approved or issued. A change to an undeclared fact goes
unnoticed:

    facts = [Fact("partner", "委託先", partner.name), Fact("ends", "契約の終期", format_date(last_day))]
    row.made_from = snapshot(facts)           # a JSONField
    found = changes(row.made_from, facts)     # for web/_changed_facts.html
    require_unchanged(found)                  # raises FactsChanged

Personal facts are either passed with their case's `key`, and then stored as keyed digests, or their snapshot is stored
encrypted. Without a snapshot no change is reported, so for a row of an earlier release, build one from the row itself.

The comparison sees that a text differs, but not what the change means; where that matters, the form that edits the fact
asks the user. It also rewrites nothing: where a copy must change at once, a service writes it. A sheet, an agenda and
minutes store no snapshot, since the audit trail shows which of their text was copied and which was entered.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from nerima_core.history.casekeys import CaseKey
from nerima_core.history.errors import DomainError

Snapshot = dict[str, list[str]]  # a fact's name → its label, and its value or the value's digest
REFRESH = "最新の内容を反映"  # the label of the button that updates a document with the current facts
_MOST_NAMED, _WAY_OUT = 8, f"「{REFRESH}」を押してください。"


@dataclass(frozen=True)
class Fact:
    """One value that a document was prepared from.

    `name` is stored and must stay the same in later releases. Neither it nor `label` may name a person.
    """

    name: str
    label: str
    value: str


@dataclass(frozen=True)
class ChangedFact:
    """A fact that changed after a document was prepared.

    `before` and `after` are both empty if the values are hidden.
    """

    label: str
    before: str = ""
    after: str = ""


class FactsChanged(DomainError):
    """Raised when facts that a document was prepared from have changed; `found` lists them.

    The message has only their labels, because it may be stored in a cookie or a log.
    """

    found: Sequence[ChangedFact] = ()

    def __init__(self, found: Iterable[ChangedFact], way_out: str = _WAY_OUT, refresh_url: str = "") -> None:
        self.found, self.refresh_url = list(found), refresh_url
        super().__init__(f"{summary(self.found)}{way_out}")


def snapshot(facts: Iterable[Fact], key: CaseKey | None = None) -> Snapshot:
    """Return the facts as a dict to store as JSON, with digests in place of values if `key` is given.

    Raises CaseKeyErased.
    """
    return {fact.name: [fact.label, key.digest(fact.value.encode()) if key else fact.value] for fact in facts}


def changes(
    stored: Mapping[str, Sequence[str]] | None, facts: Iterable[Fact], key: CaseKey | None = None
) -> list[ChangedFact]:
    """Return the facts whose value differs from the `stored` snapshot; `[]` without a snapshot or if `key` is erased.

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
    """Return one sentence that names the changed facts without their values, for a task, a notification or an error."""
    labels = list(dict.fromkeys(one.label for one in found))
    return f"作成した後に、{'、'.join(labels[:_MOST_NAMED])}{'など' if labels[_MOST_NAMED:] else ''}が変わりました。"


def require_unchanged(found: Sequence[ChangedFact]) -> None:
    """Raise FactsChanged if `found` has any changed fact."""
    if found:
        raise FactsChanged(found)
