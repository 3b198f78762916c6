"""Declares which of an incident's facts each free text describes.

Facts are named by the labels of `public_explanation.facts.facts_in`.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from incidents.models.incidents import HARMS
from incidents.public_explanation.facts import (
    CAUSE,
    COURSE,
    DAMAGE,
    FIGURES,
    ITEMS,
    KIND,
    MEASURES,
    MY_NUMBER,
    RECOVERY,
)
from nerima_core.history.fact_snapshots import ChangedFact

Facts = Mapping[str, str]

_LONGEST_QUOTE = 30
_DAYS = ("発生日", "発覚日", "知った日")
# Any of these may refer to a day or a period. It errs towards a match, since that only costs a tick.
_MENTIONS_A_DAY = re.compile(r"[年月日週曜旬朝昼夕夜晩休期頃翌昨]|ごろ|\d\s*[時/／.．-]\s*\d|\d\s*時")


@dataclass(frozen=True)
class Topics:
    """The labels of the incident facts that a text describes, so that a change to one of them outdates the text.

    The facts in `once_known` are usually learned after the text is written, so their first value does not outdate it.
    `is_dated` marks a text that is printed beside its days, such as a line of the timeline (経緯).
    """

    facts: Sequence[str] = ()
    once_known: Sequence[str] = ()
    is_dated: bool = False

    def for_text(self, text: str) -> Topics:
        """Return these topics, without the incident's days if `text` says nothing about a day."""
        if self.is_dated or _MENTIONS_A_DAY.search(text):
            return self
        return replace(self, facts=tuple(label for label in self.facts if label not in _DAYS))

    def changes(self, since: Sequence[Facts], now: Facts) -> list[ChangedFact]:
        """Return the changes to these topics' facts that make a text outdated.

        `since` lists the facts at each save from when the text was written or last confirmed, in order.
        """
        then = {label: since[0][label] for label in self.facts if label in since[0]}
        for label in self.once_known:
            if answer := next((facts[label] for facts in since if facts.get(label)), ""):
                then[label] = answer
        changes = [ChangedFact(label, then[label], now[label]) for label in now if label in then]
        return [change for change in changes if _outdates(change)]


def _outdates(change: ChangedFact) -> bool:
    if change.label == MEASURES:  # closing often adds a measure, which makes no earlier text untrue
        return not set(change.before.splitlines()) <= set(change.after.splitlines())
    return change.before.split() != change.after.split()


def describe(changes: Sequence[ChangedFact]) -> str:
    """Describe the changed facts in one line, such as 「件数・人数（150名分→180名分）、内容」.

    Only short values are quoted.
    """
    words = []
    for change in changes:
        values = f"{change.before or '未入力'}→{change.after or '未入力'}"
        is_quoted = len(values) <= _LONGEST_QUOTE and "\n" not in values and change.label != MY_NUMBER
        words.append(f"{change.label}（{values}）" if is_quoted else change.label)
    return "、".join(words)


_MANNER = (KIND, "発生元", "発生経路")
_DATA = (ITEMS, MY_NUMBER)
_HARM = (*HARMS.values(), "漏えい先", "受け取った相手の数")
_OUTCOME = (*_HARM, RECOVERY, FIGURES)

_WHAT_HAPPENED = Topics((*_MANNER, *_DAYS, *_DATA, *_OUTCOME), once_known=(DAMAGE,))
_ANYTHING = Topics((*_WHAT_HAPPENED.facts, "内容", "回収・削除の経過", CAUSE, DAMAGE, "二次被害の内容"))

# The facts of each part of a public explanation, including the department's text that is suggested beside it.
ACCOUNT_PARTS: Mapping[str, Topics] = {
    "title": Topics((*_MANNER, "所管", *HARMS.values())),
    "summary": Topics((*_WHAT_HAPPENED.facts, "内容", "所管", "発生元の補足"), _WHAT_HAPPENED.once_known),
    "data_items": Topics(_DATA),
    "state": Topics((*_OUTCOME, "回収・削除の経過"), once_known=(DAMAGE,)),
    "cause": Topics((*_MANNER, *_DAYS, CAUSE)),
    "measures": Topics((MEASURES, CAUSE, RECOVERY, *HARMS.values())),
    "course": Topics((*_DAYS, COURSE), is_dated=True),
    "damage_note": Topics((DAMAGE, "二次被害の内容", RECOVERY, *HARMS.values())),
    "actor_note": Topics(("発生元", "発生元の補足")),
    "advice": Topics((*_MANNER, *_DATA, *_HARM, "財産的被害のおそれ"), once_known=(DAMAGE,)),
    "contact": Topics(("所管",)),
}

# Maps each of the incident's text fields to the key of the report section that prints it, and to its facts.
INCIDENT_TEXTS: Mapping[str, tuple[str, Topics]] = {
    "summary": ("overview", _WHAT_HAPPENED),
    "recovery_note": ("overview", Topics(_OUTCOME)),
    "data_items": ("data_items", Topics((MY_NUMBER,))),
    "cause": ("cause", Topics((*_MANNER, *_DAYS))),
    "secondary_damage_note": ("secondary_damage", Topics((DAMAGE, RECOVERY, *HARMS.values()))),
    "actor_note": ("contractor", Topics(("発生元",))),
    "finder": ("finder", Topics(("発生元",))),
    "media": ("media", Topics((KIND, "発生経路"))),
    "substitute_measure": ("person_response", Topics((FIGURES, *_DATA))),
    "remarks": ("other", _ANYTHING),
}
EVENT_TEXT = ("events", Topics(_DAYS, is_dated=True))
MEASURE_TEXT = ("measures", Topics(once_known=(CAUSE, KIND)))

# By section key, the facts described by lines that the office enters into a document's section.
_TYPED_LINES: Mapping[str, Topics] = {
    **dict.fromkeys(("to", "when", "where", "sender", "replaces", "reporter", "contact", "report_type"), Topics()),
    **dict.fromkeys(("occurred", "discovered", "days", "events", "course"), EVENT_TEXT[1]),
    **dict.fromkeys(("contractor", "source", "finder"), ACCOUNT_PARTS["actor_note"]),
    **dict.fromkeys(("measures", "after"), ACCOUNT_PARTS["measures"]),
    **dict.fromkeys(("persons", "lost", "person_response"), Topics((FIGURES, *_DATA))),
    **{name: ACCOUNT_PARTS[name] for name in ("data_items", "state", "cause", "advice")},
    "overview": Topics((*ACCOUNT_PARTS["summary"].facts, "回収・削除の経過"), _WHAT_HAPPENED.once_known),
    "secondary_damage": ACCOUNT_PARTS["damage_note"],
    "media": INCIDENT_TEXTS["media"][1],
    "publication": Topics(),
}


def typed_line_topics(key: str) -> Topics:
    """Return the incident facts whose change outdates a line that a user typed into the document section `key`.

    A section that `_TYPED_LINES` does not list gets `_ANYTHING`, which has most of the facts but not all.
    """
    return _TYPED_LINES.get(key, _ANYTHING)
