"""Lists and names a record's versions, and collects the rows that its history consists of."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import Protocol

from django.db.models import Model

from nerima_core.common.wareki import format_date
from nerima_core.history import cancellations, changes
from nerima_core.history.versions import VersionModel


class VersionRow(cancellations.State, Protocol):
    """A history row of a version."""

    id: int
    status: str

    def get_status_display(self) -> str: ...


@dataclass(frozen=True)
class VersionSummary:
    """One version in a record's history, with its display name and state.

    `fate` says why an accepted version never came into force.
    """

    short_name: str
    version: VersionModel
    state: str = ""
    fate: str = ""

    @property
    def name(self) -> str:
        return f"{self.short_name}（{self.fate}）" if self.fate else self.short_name

    @property
    def period(self) -> str:
        """The version's validity period as Japanese text, or "" if it is never in force."""
        first, last = self.version.valid_from, self.version.last_day
        if first is None or first == self.version.valid_to:
            return ""
        return f"{format_date(first)}から" + (f"{format_date(last)}まで" if last else "")


class RecordHistory:
    """A record's history: the `versions` that the reader may see, and `parts`, the record's other rows."""

    def __init__(self, versions: Iterable[VersionModel], parts: Iterable[Model] = ()) -> None:
        self.versions = sorted(versions, key=lambda one: (one.valid_from or date.max, one.pk))
        self.rows = [*parts, *self.versions]

    @property
    def current(self) -> VersionModel:
        """The version with the latest start date, or the newest version if none has one."""
        return ([one for one in self.versions if one.valid_from] or self.versions)[-1]

    @property
    def numbered(self) -> list[VersionSummary]:
        """Return the versions that are in force on some day, newest first, numbered 第1版, 第2版… from the oldest."""
        dated = [version for version in self.versions if version.valid_from not in (None, version.valid_to)]
        return [VersionSummary(f"第{number}版", version) for number, version in enumerate(dated, start=1)][::-1]

    @cached_property
    def chapters(self) -> list[VersionSummary]:
        """The versions that have history rows, with their names and states, newest first. Takes one query."""
        return self.summaries_from([row for trail in changes.trails_of(self.versions).values() for row in trail])

    def summaries_from(self, history: Sequence[VersionRow]) -> list[VersionSummary]:
        """Return the versions that have rows in `history`, with their names and states, newest first.

        `history` is the loaded history rows, oldest first.
        """
        names = {chapter.version: chapter.name for chapter in self.numbered}
        found = []
        for version in reversed(self.versions):
            if not (trail := [row for row in history if row.id == version.pk]):
                continue  # inserted bypassing the application; the verification reports that
            last = trail[-1]
            state = _state(last.action, last.status) or str(last.get_status_display())
            fate = self._why_never_in_force(version, cancellations.find_cancellation(trail))
            found.append(VersionSummary(names.get(version) or _unnumbered_name(version), version, state, fate))
        return found

    def _why_never_in_force(self, version: VersionModel, call_off: cancellations.CallOff | None) -> str:
        if call_off:
            return "重複のため取消し" if call_off.is_duplicate else "取りやめ"
        has_heir = any(getattr(other, "supersedes_id", None) == version.pk for other in self.versions)
        if getattr(version, "is_superseded", False) or (has_heir and not version.valid_from):
            return "効力発生前に変更"
        return ""


def _unnumbered_name(version: VersionModel) -> str:
    if getattr(version, "ends_on", None):
        return "終了・廃止"
    return "変更案" if version.serializable_value("replaces") else "新規"


def _state(action: str, status: str) -> str:
    """Return a state label for a version whose stored status would mislead, or "" to use the status.

    A granted request for abolition (廃止), a superseded version and a cancelled one are all stored as withdrawn.
    """
    if action in cancellations.ACTIONS and status == "withdrawn":
        return "効力なし"
    return "登録済" if action.startswith(("register_", "carry_change")) else ""
