"""公表した事故: the cases that the ward has published, in the words it chose; never a person, never a school.

Open while the ward has criteria of publication (PublicationPolicy). A case is here when it was decided to publish it,
from the day that was written down; its address is its token. A cancelled one leaves the register, its page says so.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from uuid import UUID

from django.db.models import Exists, OuterRef, Prefetch, Q, QuerySet

from incidents.models import (
    Counted,
    Incident,
    IncidentDepartment,
    IncidentKind,
    IncidentStatus,
    PublicationPolicy,
    Quantity,
    ReleasePosting,
)
from incidents.publication import corrections, publishing
from incidents.search import cases_of
from nerima_core.search.documents import Document, DocumentKind, Line, Presented, register
from nerima_core.search.places import Audience
from nerima_privacy.public import later_days, releases
from nerima_privacy.public.entries import Entry, Event, Page, Ref
from nerima_privacy.public.fields import INCIDENT_FIELDS, labels
from nerima_privacy.public.setting import Setting

KIND = "incidents"
LABEL = "公表した事故"
FOUND_AS = "published_incident"
_PLACE = 12  # stands in primary keys of documents: never changed, never used twice


def rows(setting: Setting, day: date) -> QuerySet:
    """The cases published by `day`, newest first, as last published; none while the register is closed."""
    found = publishing.published(_with_parts(), day)
    return found if setting.publishes_incidents else found.none()


def removed_since(setting: Setting, day: date) -> int:
    """How many cases published by `day` were cancelled since; one statement."""
    if not setting.publishes_incidents:
        return 0
    return _once_published(day).filter(status=IncidentStatus.CANCELLED).count()


def texts(incident: Incident) -> dict[str, str]:
    """The public items of a case from `rows`."""
    facts = incident.published_facts or corrections.facts_from(incident, incident.public_shares, incident.public_counts)
    return {"name": _name(facts), **{key: facts[key] for key in corrections.LABELS}}


def _name(facts: Mapping[str, str]) -> str:
    return f"{facts['kind']}（{facts['month']}）"


def entries(found: Sequence[Incident]) -> list[Entry]:
    """Return rows of `rows` as entries, with the press releases that are posted."""
    posted = releases.of_incidents([incident.pk for incident in found if incident.has_release])
    return [_entry(incident, posted.get(incident.pk, [])) for incident in found]


def _entry(incident: Incident, posted: Sequence[releases.Release]) -> Entry:
    values = texts(incident)
    ref = Ref(KIND, incident.token, values["name"])
    return Entry(ref, INCIDENT_FIELDS, values, "", values["department"], incident.published_on.end, releases=posted)


def sections(found: QuerySet) -> list[str]:
    """The names of the departments of `found`, each once."""
    shares = found.order_by().values_list("published_facts", "departments__name", "departments__is_removed")
    names = {name for kept, name, is_removed in shares if not (kept or is_removed)}
    return sorted(filter(None, names.union(*(kept["department"].split("、") for kept, _, _ in shares if kept))))


def of_section(found: QuerySet, name: str) -> QuerySet:
    """Those of `found` that the department of this name shares."""
    shares = IncidentDepartment.objects.filter(name=name, is_removed=False)
    as_published = Q(published_facts__department__regex=f"(^|、){re.escape(name)}(、|$)")
    return found.filter(Q(published_facts__isnull=True, pk__in=shares.values("incident")) | as_published)


def page(key: UUID, setting: Setting) -> Page | None:
    """The case at this address; None if it was never published."""
    incident = _with_parts().filter(pk__in=_once_published(setting.today).values("pk"), token=key).first()
    if incident is None:
        return None
    if not setting.publishes_incidents:
        if not PublicationPolicy.objects.exists():
            return None
        return Page(Ref(KIND, key, ""), KIND, LABEL, None, "この帳簿は、現在公表していません。", None, [])
    if incident.status == IncidentStatus.CANCELLED:
        return Page(Ref(KIND, key, ""), KIND, LABEL, None, "この事故の公表は、取り消しました。", None, [])
    (found,) = entries([incident])
    days = later_days.of(Incident.objects.filter(pk=incident.pk))
    later = [Event(day, what, found.ref, LABEL) for day, _, what in days]
    return Page(found.ref, KIND, LABEL, found, "", None, [*later, _event(incident)])


def newest(setting: Setting, limit: int) -> list[Event]:
    """The newest publications, corrections and releases; no statement while the register is closed."""
    if not setting.publishes_incidents:
        return []
    found = publishing.published(Incident.objects.select_related("kind"), setting.today)
    days = later_days.of(found)[:limit]
    by_key = found.in_bulk({key for _, key, _ in days})
    events = [replace(_event(by_key[key]), day=day, what=what) for day, key, what in days if key in by_key]
    events += [_event(incident) for incident in found[:limit]]
    return sorted(events, key=lambda event: event.day, reverse=True)[:limit]


def _event(incident: Incident) -> Event:
    name = _name(incident.published_facts or corrections.facts_from(incident, (), ()))
    return Event(incident.published_on.end, "公表", Ref(KIND, incident.token, name), LABEL)


def _once_published(day: date) -> QuerySet:
    """Published by `day`, cancelled since or not."""
    found = Incident.objects.filter(publication__in=publishing.PUBLISHING, published_on__end__lte=day.isoformat())
    return found.exclude(published_on__start="")


def _with_parts() -> QuerySet:
    shares = Prefetch("departments", IncidentDepartment.objects.filter(is_removed=False), to_attr="public_shares")
    affected = Quantity.objects.filter(is_removed=False, counted=Counted.AFFECTED)
    counts = Prefetch("quantities", affected, to_attr="public_counts")
    about = Q(statement__incident=OuterRef("pk")) | Q(statement__joint__incident=OuterRef("pk"))
    found = Incident.objects.annotate(has_release=Exists(ReleasePosting.objects.filter(about, is_removed=False)))
    return found.select_related("kind").prefetch_related(shares, counts)


def register_documents() -> None:
    """Called when the application starts: a kind of its own, of whose documents everybody may find every one."""
    register(
        DocumentKind(
            code=FOUND_AS,
            label=LABEL,
            place=_PLACE,
            view="view_incident",
            identities=Incident.objects.all,
            build=_documents,
            touched={
                Incident: lambda rows: [row.pk for row in rows],
                IncidentDepartment: lambda rows: [row.incident_id for row in rows],
                Quantity: lambda rows: [row.incident_id for row in rows],
                ReleasePosting: releases.incident_keys,
                IncidentKind: lambda rows: cases_of("kind", rows),
            },
            drafts=lambda user: Incident.objects.none().values("pk"),
            present=_never_to_staff,
        )
    )


def _documents(identities: Collection[int]) -> list[Document]:
    """Of the cases that are or will be published; the register says when they are found whether the day has come."""
    found = list(publishing.published(_with_parts(), date.max).filter(pk__in=identities))
    return [_document(incident.pk, entry) for incident, entry in zip(found, entries(found), strict=True)]


def _document(identity: int, entry: Entry) -> Document:
    named = labels(INCIDENT_FIELDS)
    lines = [Line(named[key], text) for key, text in entry.values.items() if text and key != "name"]
    lines += [Line(heading, text) for heading, text in entry.release_lines]
    return Document(Audience.PUBLIC, identity, entry.ref.name, lines=lines)


def _never_to_staff(user: object, identities: Collection[int], versions: Collection[int], day: date) -> Presented:
    return {}, {}
