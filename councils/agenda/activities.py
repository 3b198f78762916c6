"""The agenda matter that reports to a council body the activities (業務) registered, changed or abolished."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Self

from django.db.models import Q, QuerySet
from django.utils import timezone

from councils.agenda.agenda import fullwidth
from councils.agenda.matters import Matter, open_items
from councils.models import AgendaItem, Body, Meeting, MeetingStatus
from councils.models.votes import NO_DECISION
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.printing.prose.paste_cleanup import BAR
from registry.activities.models import ActivityVersion
from registry.filing.states import FilingStatus
from registry.records.register_changes.events import Change, Event
from registry.records.register_changes.registers import ACTIVITIES

_HEADINGS = {"new": "登録", "changed": "変更", "abolished": "廃止"}


@dataclass(frozen=True)
class ActivityEvent:
    kind: str
    day: date
    version: ActivityVersion

    @property
    def key(self) -> str:
        """A key that identifies the event by kind, activity and date.

        It omits the version, which a later change may replace with a copy.
        """
        return f"{self.kind}:{self.version.activity_id}:{self.day.isoformat()}"


def events_between(first: date, last: date) -> list[ActivityEvent]:
    """Return the activity registrations, changes and abolitions from `first` to `last` inclusive, by date.

    A version created by a reorganization (組織改正) or a migration (移行) does not count as a registration or a change.
    """
    days = (first, last)
    began = Q(valid_from__range=days, moved=False, is_migrated=False)
    versions = ActivityVersion.objects.filter(began | Q(abolished_on__range=days), status=FilingStatus.REGISTERED)
    events = []
    for version in versions.select_related("activity", "department").order_by("pk"):
        is_filed = not version.moved and not version.is_migrated
        if is_filed and version.valid_from and first <= version.valid_from <= last:
            events.append(ActivityEvent("changed" if version.replaces_id else "new", version.valid_from, version))
        if version.abolished_on and first <= version.abolished_on <= last:
            events.append(ActivityEvent("abolished", version.abolished_on, version))
    return sorted(events, key=lambda event: event.day)


def keys_among(changes: Sequence[Change]) -> list[str]:
    """Return the keys of the activity events that a list of register changes (異動一覧) contains."""
    listed = {
        (change.version.entry, change.day, change.event == Event.ENDED)
        for change in changes
        if change.register is ACTIVITIES and change.event in (Event.NEW, Event.CHANGED, Event.ENDED)
    }
    if not listed:
        return []
    days = [day for _, day, _ in listed]
    events = events_between(min(days), max(days))
    return [
        event.key for event in events if (event.version.activity_id, event.day, event.kind == "abolished") in listed
    ]


def _reported_keys(body: Body) -> set[str]:
    """Return the keys of the events that `body` has heard, in an ActivityReport or in a list of register changes."""
    items = AgendaItem.objects.filter(meeting__body=body, outcome__is_undone=False).exclude(matter_keys=[])
    items = items.exclude(outcome__result__in=NO_DECISION).exclude(meeting__status=MeetingStatus.CANCELLED)
    return {key for keys in items.values_list("matter_keys", flat=True) for key in keys}


class ActivityReport(Matter):
    """An agenda topic that tells a council of the activities (業務) registered, changed or abolished but not yet
    reported.

    The agenda item stores the events that it lists, so an event entered late goes into the next report.
    """

    code = "activities"
    page = "activity_list"
    is_paper = False

    def __init__(self, row: Body, events: Sequence[ActivityEvent] = (), day: date = date.min) -> None:
        super().__init__(row)
        self.events = events
        self.day = day

    def __str__(self) -> str:
        return f"業務の登録・変更・廃止（{self.row.short_name}に未報告の{len(self.events)}件）"

    @classmethod
    def rows(cls, day: date) -> QuerySet[Body]:
        return Body.objects.filter(hears_activities_from__lte=day)

    @classmethod
    def offered(cls, day: date, *, also_listed: bool) -> list[Matter]:
        found: list[Matter] = []
        for body in cls.rows(day):
            if not also_listed and open_items(cls.code, body.pk).exists():
                continue
            report = cls.of(body, day)
            if report.events:
                found.append(report)
        return found

    @classmethod
    def of(cls, body: Body, day: date) -> Self:
        """Build a report of the activities (業務) registered, changed or abolished but not yet reported to `body`.

        It covers the days from the body's `hears_activities_from` to `day`.
        """
        reported = _reported_keys(body)
        events = events_between(body.hears_activities_from or day, day)
        return cls(body, [event for event in events if event.key not in reported], day)

    @property
    def keys(self) -> list[str]:
        return [event.key for event in self.events]

    @property
    def since(self) -> date:
        return self.events[0].day

    def is_for(self, meeting: Meeting) -> bool:
        return bool(meeting.body_id == self.row.pk)

    def require_fitting(self, meeting: Meeting) -> None:
        if not self.is_for(meeting):
            raise DomainError(f"この報告は、{self.row.short_name}の会議に追加してください。")

    def item(self) -> dict[str, object]:
        return super().item() | {"title": "業務の登録・変更・廃止について"}

    def pdf(self, day: date) -> None:
        return None

    @property
    def text(self) -> str:  # type: ignore[override]
        lines = [f"{format_date(self.day)}までに登録、変更または廃止した業務で未報告のものは、つぎのとおりです。"]
        lines.append("他の課への移管と組織改正は、変更に含みません。所管課は、登録、変更または廃止の日のものです。")
        for number, (kind, heading) in enumerate(_HEADINGS.items(), 1):
            events = [event for event in self.events if event.kind == kind]
            lines.append(f"{fullwidth(number)}　{heading}（{len(events)}件）")
            if events:
                lines.append(BAR.join(["業務登録番号", "業務の名称", "所管課", f"{heading}の日"]))
                lines += [_table_row(event) for event in events]
            else:
                lines.append("なし")
        return "\n".join(lines)


def newer_report(item: AgendaItem, meeting: Meeting) -> ActivityReport | None:
    """Return a fresh report of registered, changed and abolished activities (業務) if the agenda item's is outdated.

    Return None if it is up to date or not such a report, or if the body no longer hears these reports. Once the
    meeting's packet of papers has been finalized, a report is outdated only if the body has since heard a part of it.
    """
    if item.matter_kind != ActivityReport.code or meeting.body.hears_activities_from is None:
        return None
    if meeting.distributions.filter(paper=None).exists() and _reported_keys(meeting.body).isdisjoint(item.matter_keys):
        return None
    report = ActivityReport.of(meeting.body, timezone.localdate())
    return None if set(report.keys) == set(item.matter_keys) else report


def _table_row(event: ActivityEvent) -> str:
    version = event.version
    # A row with an empty first cell would be read as a continuation of the row above.
    cells = [version.activity.number or "番号なし", version.name, version.department.name, format_date(event.day)]
    return BAR.join(" ".join(cell.replace(BAR, "／").split()) for cell in cells)
