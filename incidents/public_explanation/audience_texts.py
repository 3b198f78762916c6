"""Defines which parts of a public explanation each audience sees, and compares two versions for an audience."""

from collections.abc import Mapping, Sequence

from incidents.models import Audience
from incidents.public_explanation.versions import HARMED, PublicExplanation
from nerima_core.history.fact_snapshots import ChangedFact

PUBLIC = "public"
POSTING = "posting"  # a press release that is posted on the public page
STATE = "現在の状況"
ITEMS = "対象の情報"
DAMAGE = "二次被害"
_OF_A_LETTER = {
    "概要": "summary",
    "発生日": "occurred",
    "発覚日": "noticed",
    "知った日": "knew",
    "発生元の補足": "actor_note",
    ITEMS: "data_items",
    STATE: "state",
    DAMAGE: "damage_words",
    "原因": "cause",
    "今後の対応": "measures",
    "注意のお願い": "advice",
    "問合せ先": "contact",
}
_OF_A_RELEASE = {"件名": "title", **_OF_A_LETTER, "件数・人数": "figures", "経過": "course"}
# For each audience, maps the label of each part that it sees to the `PublicExplanation` attribute.
READINGS: dict[str, Mapping[str, str]] = {
    Audience.PERSONS: _OF_A_LETTER,
    Audience.PRESS: _OF_A_RELEASE,
    POSTING: _OF_A_RELEASE,
    PUBLIC: {
        "種別": "kind",
        "発生日": "month",
        "所管": "departments",
        "発生元": "actor",
        "内容": "content",
        "件数・人数": "page_figures",
        "原因": "cause",
    },
}


def texts_for_audience(account: PublicExplanation, audience: str) -> dict[str, str]:
    values = {label: getattr(account, name) for label, name in READINGS[audience].items()}
    return {label: value if isinstance(value, str) else "、".join(value) for label, value in values.items()}


def differences(then: PublicExplanation, now: PublicExplanation, audience: str) -> list[ChangedFact]:
    before = texts_for_audience(then, audience)
    after = texts_for_audience(now, audience)
    changed = [label for label in after if before[label].split() != after[label].split()]
    return [ChangedFact(label, before[label], after[label]) for label in changed]


def only_adds(change: ChangedFact) -> bool:
    """Return whether the change keeps every line of the old text, so that it at most adds lines."""
    return set(change.before.splitlines()) <= set(change.after.splitlines())


def is_progress(changes: Sequence[ChangedFact], now: PublicExplanation, *, has_recovered: bool) -> bool:
    """Return whether the changes to an incident's public explanation only add news, so the old text was true then.

    `has_recovered` means that more data was recovered and the harm is unchanged, which explains a rewritten current
    status (現在の状況). A change to the secondary damage passes only if no harm is stated now and none was said to have
    occurred.
    """

    def is_harmless(change: ChangedFact) -> bool:
        if change.label == DAMAGE:
            return now.damage not in HARMED and not change.before.startswith("二次被害が発生しています")
        return only_adds(change) or (change.label == STATE and has_recovered)

    return all(map(is_harmless, changes))
