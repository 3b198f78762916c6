"""Notes about scheduled changes and abolitions, for the top of the page of an activity, a file or a record."""

from collections.abc import Callable, Iterable, Sequence
from datetime import date
from itertools import pairwise
from typing import NamedTuple, Protocol

from nerima_core.common.wareki import format_date
from nerima_core.history.versions import VersionModel


class Labelled(Protocol):
    @property
    def label(self) -> str: ...


class ScheduledNote(NamedTuple):
    """A note about a scheduled change or abolition, with an optional link to the version that it mentions."""

    words: str
    url: str = ""
    link: str = ""


def version_name(version: VersionModel) -> str:
    """Return a name for the version in messages, such as 「収納に関する業務」の令和8年4月1日からの版."""
    when = f"{format_date(version.valid_from)}から" if version.valid_from else "手続中"
    return f"「{version}」の{when}の版"


def as_of_start_url(version: VersionModel) -> str:
    """Return the relative URL that shows the version on its entry's page, with its first day as the as-of date
    (基準日).
    """
    return f"?as_of={format_date(version.valid_from, 'short')}" if version.valid_from else "?"


def scheduled_changes[Version: VersionModel](
    shown: Version,
    versions: Sequence[Version],
    today: date,
    *,
    differences: Callable[[Version, Version], Iterable[Labelled]],
    url_of: Callable[[Version], str] = as_of_start_url,
) -> list[ScheduledNote]:
    """Return the notes on future changes for the page that displays the version `shown`.

    `differences` gives the fields in which two versions differ.
    """
    if shown.valid_from is None or shown.valid_from == shown.valid_to:
        return []
    # `shown` has ended, so future changes concern a later version
    if shown.valid_to is not None and shown.valid_to <= today:
        return []
    found = []
    if shown.valid_from > today:
        words = f"表示している内容は、{format_date(shown.valid_from)}から効力が生じます。"
        present = next((one for one in versions if one.in_force(today)), None)
        found.append(ScheduledNote(words, url_of(present), "現在の内容を表示") if present else ScheduledNote(words))
    starts = {one.valid_from: one for one in versions if one.valid_from and one.valid_from != one.valid_to}
    for earlier, day in pairwise(sorted(starts)):
        if day > max(today, shown.valid_from):
            labels = "、".join(one.label for one in differences(starts[earlier], starts[day])) or "内容"
            words = f"{format_date(day)}から、{labels}が変わります。表示しているのは、変更前の内容です。"
            found.append(ScheduledNote(words, url_of(starts[day]), f"{format_date(day)}からの内容を表示"))
    return found


def scheduled_abolition(on: date | None, today: date) -> list[ScheduledNote]:
    """Return a note about the abolition if it is after `today`, or else `[]`.

    `on` is the first day no longer in force.
    """
    return (
        [ScheduledNote(f"廃止が登録されています。{format_date(on)}から効力を失います。")] if on and on > today else []
    )
