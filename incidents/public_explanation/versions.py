"""One version of a public explanation as plain values. Code that writes for outsiders gets this, never the incident."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from incidents.models import AccountVersion, ActorKind, SecondaryDamage, StatementKind
from incidents.models.incidents import NO_LEAK
from nerima_core.common.municipality import localize

PARTS = (
    "title", "summary", "data_items", "state", "cause", "measures", "course", "damage_note", "actor_note", "advice",
    "contact",
)  # fmt: skip
LABELS = {name: str(getattr(AccountVersion, name).field.verbose_name) for name in PARTS}
INVESTIGATED = "open"  # secondary damage (二次被害) that is under investigation (調査中)
UNDER_INVESTIGATION = "調査中"  # the word by which a text says so
HARMED = (SecondaryDamage.HAPPENED, SecondaryDamage.FEARED)
_ALWAYS_REQUIRED = ("summary", "cause")
_REQUIRED_FOR: dict[str, tuple[str, ...]] = {
    StatementKind.NOTICE: ("data_items", "state", "contact"),
    StatementKind.PRESS_RELEASE: ("title", "state", "contact"),
    StatementKind.COUNCIL_REPORT: ("title",),
}
OUTWARD_KINDS = tuple(_REQUIRED_FOR)
DAMAGE_SENTENCES: dict[str, str] = {
    SecondaryDamage.HAPPENED: "二次被害が発生しています。",
    SecondaryDamage.FEARED: "二次被害が発生するおそれがあります。",
    SecondaryDamage.NONE: "現時点で、二次被害は確認されていません。",
    INVESTIGATED: "二次被害の有無は、調査中です。",
}


def damage_sentence(damage: str, *, is_harmless: bool) -> str:
    if is_harmless and damage == SecondaryDamage.NONE:
        return "漏えいはなく、二次被害もありません。"
    return DAMAGE_SENTENCES.get(damage, "")


@dataclass(frozen=True)
class PublicExplanation:
    """One version of an incident's public explanation: the office's texts and the public facts as of its confirmation.

    `state` is the text on what became of the data, such as a leak or its recovery. With no arguments, it is the empty
    explanation.
    """

    number: int = 0
    confirmed_on: date | None = None
    no_names: Sequence[str] = ()

    title: str = ""
    summary: str = ""
    data_items: str = ""
    state: str = ""
    cause: str = ""
    measures: str = ""
    course: str = ""  # each line is "date｜text", or text without a date
    damage_note: str = ""
    actor_note: str = ""
    advice: str = ""
    contact: str = ""

    kind: str = ""
    occurred: str = ""
    is_period: bool = False
    noticed: str = ""
    knew: str = ""  # set only if the discovery date (発覚日) is not when the municipality knew
    month: str = ""
    table_month: str = ""
    month_qualifier: str = ""  # such as ごろ ("around")
    departments: Sequence[str] = ()
    actor_kind: str = ""
    damage: str = ""
    figures: Sequence[str] = ()
    figure_rows: Sequence[str] = ()  # without their total, as early yearly tables print them
    quantities: Sequence[Mapping[str, Any]] = ()  # in the format of the annual report's data
    is_one_person: bool = False
    is_harmless: bool = False
    state_month: str = ""  # the month in which the office first confirmed this `state`

    @classmethod
    def of(cls, version: AccountVersion) -> PublicExplanation:
        parts = {name: getattr(version, name) for name in PARTS}
        return cls(version.number or 0, version.confirmed_on, version.no_names, **parts, **version.shown)

    @property
    def is_ward(self) -> bool:
        return self.actor_kind == ActorKind.WARD

    @property
    def actor(self) -> str:
        """The label of the responsible party, with any note in brackets, such as 「委託事業者（区内病院）」."""
        label = str(ActorKind(self.actor_kind).label) if self.actor_kind else ""
        return f"{label}（{self.actor_note}）" if self.actor_note else label

    @property
    def damage_words(self) -> str:
        sentence = damage_sentence(self.damage, is_harmless=self.is_harmless)
        return "\n".join(filter(None, [sentence, self.damage_note]))

    @property
    def content(self) -> str:
        """The description (内容) for the public page and the yearly table: the summary followed by the
        current status.
        """
        return "\n".join(filter(None, [self.summary, self.state]))

    @property
    def page_figures(self) -> str:
        """The counts for the public page, with a "no leak" note if the incident proved harmless.

        The page labels them "scope of impact" (影響範囲), which would otherwise be untrue.
        """
        return "、".join(self.figures) + (NO_LEAK if self.is_harmless and self.figures else "")

    def empty_parts(self, *kinds: str) -> list[str]:
        """Return the field names of the public explanation's empty texts that documents of these kinds require."""
        return [name for name in required_parts(kinds, self.damage) if not getattr(self, name).strip()]

    def lacking(self, kind: str = "") -> list[str]:
        """Return the labels of what an incident's public explanation still lacks for a document of this kind."""
        labels = [LABELS[name] for name in self.empty_parts(kind)]
        if kind == StatementKind.NOTICE and not self.damage:
            labels.append("二次被害")
        return labels


def required_parts(kinds: Sequence[str], damage: str) -> list[str]:
    required = {*_ALWAYS_REQUIRED, *(name for kind in kinds for name in _REQUIRED_FOR.get(kind, ()))}
    if StatementKind.NOTICE in kinds and damage in HARMED:
        required.add("damage_note")
    return [name for name in PARTS if name in required]


def public_actor(actor_words: str) -> str:
    """Return the responsible party's label (発生元) for the public, with the jargon 区直営 replaced by "the ward" (区).

    Internal records keep the office's label, which residents do not know.
    """
    return actor_words.replace(str(ActorKind.WARD.label), localize("区"), 1)
