"""公表した記載: what everybody may see of one entry, as plain texts; no model reaches a public template."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from django.urls import reverse

from nerima_core.common import regime
from nerima_privacy.public.fields import PublicField
from nerima_privacy.public.press_releases import Release


@dataclass(frozen=True)
class Ref:
    """記載の所在: kind ("activities" or "files"), key, and the name, empty where it may no longer be read."""

    kind: str
    key: UUID
    name: str
    page_url: str = ""  # of what is no entry of a register

    @property
    def title(self) -> str:
        """The name, or words in its place."""
        return self.name or "（消除または廃止した記載）"

    @property
    def url(self) -> str:
        """The address that never changes."""
        return self.page_url or reverse("public_entry", args=[self.kind, self.key])


# An empty box would say that there is nothing.
WITHHELD = "（法第75条第3項の規定により掲載しない）"
PARTLY_WITHHELD = "（このほかは、法第75条第3項の規定により掲載しない）"


def told(values: Mapping[str, str], withheld: Collection[str]) -> dict[str, str]:
    """The texts of `values` as everybody reads them: of an item in `withheld` also that it is left out."""
    return {
        key: text if key not in withheld else f"{text}\n{PARTLY_WITHHELD}" if text else WITHHELD
        for key, text in values.items()
    }


@dataclass(frozen=True)
class Entry:
    """記載: the public fields of one entry on a day, {key: text}, and where it stands.

    `withheld`: the keys of the items that are left out, wholly (their text is empty) or in part (法第75条第3項).
    """

    ref: Ref
    fields: tuple[PublicField, ...]
    values: Mapping[str, str]
    organ: str
    section: str
    published_on: date | None = None
    withheld: tuple[str, ...] = ()
    releases: Sequence[Release] = ()
    valid_from: date | None = None  # of its version; never shown

    @property
    def release_lines(self) -> list[tuple[str, str]]:
        """Return the headings and texts of an incident's press releases."""
        lines = []
        for release in self.releases:
            lines.append(("プレスリリース", release.title))
            lines += [(section.heading or "プレスリリース", section.text) for section in release.sections]
        return lines

    @property
    def texts(self) -> list[str]:
        """Return all that a search finds it by."""
        return [*self.values.values(), *(text for _, text in self.release_lines)]

    @property
    def told(self) -> dict[str, str]:
        """{key: text} as everybody reads it."""
        return told(self.values, self.withheld)

    @property
    def lines(self) -> list[tuple[PublicField, str]]:
        """Every public field with what everybody reads, in the order of the sheet."""
        texts = self.told
        return [(field, field.page_words(texts[field.key])) for field in self.fields]


@dataclass(frozen=True)
class Event:
    """公表・修正・消除: what happened to an entry on a day, and the labels of the public items that it changed."""

    day: date
    what: str
    ref: Ref
    register: str
    items: tuple[str, ...] = ()
    retracts: date | None = None  # the day of the event that this one takes back
    is_move: bool = False

    @property
    def label(self) -> str:
        """A move is no 変更 on the sheet or in the year's figures; files keep the released `what`."""
        return "移管・組織改正" if self.is_move else self.what

    @property
    def shown_items(self) -> list[str]:
        """In the terms of its day; files keep the released labels."""
        return [regime.on(self.day).sensitive_data if one == "要注意情報" else one for one in self.items]  # released


@dataclass(frozen=True)
class Page:
    """記載のページ: `entry` as it stands today, or None and, in `over`, since when and why it is not there."""

    ref: Ref
    register: str
    label: str
    entry: Entry | None
    over: str
    over_on: date | None
    events: list[Event]

    @property
    def last_change(self) -> Event | None:
        changes = (event for event in self.events if event.what in CHANGES)
        return max(changes, key=lambda event: event.day, default=None)

    @property
    def updated_on(self) -> date | None:
        """修正日: the last day on which something public changed."""
        return self.last_change.day if self.last_change else None


CHANGES = ("修正", "変更", "訂正", "更新")


def changed_items(fields: tuple[PublicField, ...], before: Mapping[str, str], after: Mapping[str, str]) -> tuple:
    """The labels of the public fields that differ: nothing else is ever said of a change."""
    return tuple(
        f"{field.number} {field.label}".strip() for field in fields if before.get(field.key) != after.get(field.key)
    )
