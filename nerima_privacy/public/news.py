"""Builds the news list (新着情報) of the public front page. A register's changes on one day form a single line.

A single cause, such as a moved counter or a renamed department, can change different items in hundreds of entries.
"""

from collections import defaultdict
from collections.abc import Hashable
from dataclasses import dataclass

from django.db.models import Exists, F, OuterRef, Q

from nerima_core.history.result_cache import ResultCache
from nerima_privacy.public import activities, assessments, councils, files, incidents, opinions
from nerima_privacy.public.entries import CHANGES, Event
from nerima_privacy.public.setting import Setting
from nerima_privacy.public.site.catalog import memo_key
from registry.activities import sheets
from registry.activities.models import ActivityVersion
from registry.file_register.models import PublicEntry
from registry.filing.states import FilingStatus


@dataclass(frozen=True)
class NewsLine:
    events: list[Event]

    @property
    def registers(self) -> list[str]:
        return list(dict.fromkeys(event.register for event in self.events))

    @property
    def shown_items(self) -> list[str]:
        """The names of the changed items to show on this line of the public news list.

        Empty unless the same items changed in all the register entries that the line covers.
        """
        first = self.events[0]
        return first.shown_items if all(event.items == first.items for event in self.events) else []


_LINES: ResultCache[list[NewsLine]] = ResultCache(room=4)


def lines(setting: Setting, limit: int) -> list[NewsLine]:
    """Return the newest `limit` lines of the public news list, cached. Within a day, incidents come first."""
    return _LINES.get((memo_key(setting), limit), lambda: _lines(setting, limit))


def _lines(setting: Setting, limit: int) -> list[NewsLine]:
    events = [*incidents.newest(setting, limit)]
    events += councils.newest(limit)
    if setting.has_opinions:
        events += opinions.newest(limit)
    if setting.has_assessments:
        events += assessments.newest(setting, limit)
    events += [*_file_events(setting, limit), *_activity_events(setting, limit)]
    grouped: dict[Hashable, list[Event]] = defaultdict(list)
    for event in sorted(events, key=lambda event: event.day, reverse=True):
        key = (event.day, event.label) if event.what in CHANGES else event
        grouped[key].append(event)
    return [NewsLine(group) for group in grouped.values()][:limit]


def _file_events(setting: Setting, limit: int) -> list[Event]:
    known = files.states_so_far(setting)
    changes = known.filter(since__gt=F("entry__published_on"))
    days = changes.order_by("-since").values("since").distinct()[:limit]
    published = known.order_by("-entry__published_on", "-entry_id").filter(since__lte=F("entry__published_on"))
    removed = PublicEntry.objects.filter(pk__in=known.values("entry"), removed_on__lte=setting.today)
    wanted = Q(entry__in=changes.filter(since__in=days).values("entry"))
    wanted |= Q(entry__in=published.values("entry")[:limit])
    wanted |= Q(entry__in=removed.order_by("-removed_on", "-pk").values("pk")[:limit])
    return files.events(known.filter(wanted).select_related("version", "entry__file"), setting)


def _activity_events(setting: Setting, limit: int) -> list[Event]:
    if not setting.activity_fields:
        return []
    so_far = Q(status=FilingStatus.REGISTERED, valid_from__lte=setting.today)
    known = ActivityVersion.objects.filter(so_far)
    is_change = Exists(known.filter(activity=OuterRef("activity"), valid_from__lt=OuterRef("valid_from")))
    days = known.filter(is_change).order_by("-valid_from").values("valid_from").distinct()[:limit]
    begun = known.filter(~is_change).order_by("-valid_from", "-pk")
    abolished = known.filter(abolished_on__lte=setting.today).order_by("-abolished_on", "-pk")
    wanted = Q(activity__in=known.filter(is_change, valid_from__in=days).values("activity"))
    wanted |= Q(activity__in=begun.values("activity")[:limit])
    wanted |= Q(activity__in=abolished.values("activity")[:limit])
    return activities.events(sheets.printable().filter(so_far, wanted), setting)
