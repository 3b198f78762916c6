"""What a press release prints beside the named facts, so that a later correction of it is noticed.

The words are kept by keys such as "event-42". A row that is added later makes no release untrue.
"""

from collections import ChainMap
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from functools import cached_property
from typing import cast

from django.db.models import Q

from incidents.models import Audience, Incident, Measure, Strand, Telling, TimelineEvent
from incidents.statements.particulars import ward_knew_on
from nerima_core.printing.prose.filling import letters

FACT = "lines"  # their name among the facts of an account
_LABELS = {"title": "件名", "knew": "知った日", "event": "経緯・対応", "telling": "連絡", "measure": "再発防止策"}


def printed_on(incident: Incident, day: date) -> dict[str, str]:
    """Return what a release of that day is drafted from."""
    own = Q(incident=incident)
    events = own & Q(day__start__lte=day.isoformat()) & (Q(is_worded=True) | Q(incident__has_private_note=False))
    tellings = own & Q(told_on__start__lte=day.isoformat()) & ~Q(audience=Audience.PRESS)
    return _of_incident(incident) | dict(_rows(events, tellings, own))


def _of_incident(incident: Incident) -> dict[str, str]:
    words = {"title": incident.public_title, "knew": ward_knew_on(incident)}
    return {key: text for key, text in words.items() if text}


class PresentLines(Mapping[str, str]):
    """Today's words of the rows with these keys. They are read when first asked for, in one query for each kind."""

    def __init__(self, keys: Iterable[str]) -> None:
        self._parts = [key.partition("-") for key in keys]

    @cached_property
    def _words(self) -> dict[str, str]:
        wanted = [[pk for name, _, pk in self._parts if name == kind] for kind in ("event", "telling", "measure")]
        return dict(_rows(*(Q(pk__in=pks) for pks in wanted)))

    def __getitem__(self, key: str) -> str:
        return self._words[key]

    def __iter__(self) -> Iterator[str]:
        return iter(self._words)

    def __len__(self) -> int:
        return len(self._words)


def beside(incident: Incident, rows: Mapping[str, str]) -> Mapping[str, str]:
    """Return the incident's own words and those of `rows`, without reading these yet."""
    return ChainMap(_of_incident(incident), cast(dict[str, str], rows))


def corrected(then: Mapping[str, str], now: Mapping[str, str]) -> Iterator[tuple[str, str, str, str]]:
    """Yield the kind, the label, and the former and the present words of what was changed or taken out."""
    changed = sorted(key for key in then if letters(then[key]) != letters(now.get(key, "")))
    for kind, label in _LABELS.items():
        if keys := [key for key in changed if key.partition("-")[0] == kind]:
            yield kind, label, "\n".join(then[key] for key in keys), "\n".join(now[key] for key in keys if key in now)


def _rows(events: Q, tellings: Q, measures: Q) -> Iterator[tuple[str, str]]:
    for event in TimelineEvent.objects.in_use().filter(events).exclude(strand=Strand.USAGE).select_related("incident"):
        if text := event.public_text if event.incident.has_private_note else event.text:
            yield f"event-{event.pk}", "　".join(filter(None, [event.day.told(), event.time, text]))
    for telling in Telling.objects.in_use().filter(tellings).exclude(public_text=""):
        yield f"telling-{telling.pk}", f"{telling.told_on.told()}　{telling.public_text}"
    for measure in Measure.objects.in_use().filter(measures):
        yield f"measure-{measure.pk}", measure.text
