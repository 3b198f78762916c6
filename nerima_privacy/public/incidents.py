"""公表した事故: the cases that the ward has published, in the words it chose; never a person, never a school.

Open while the ward has criteria of publication (PublicationPolicy). A case is here when it was decided to publish it,
from the day that was written down; its address is its token. A cancelled one leaves the register, its page says so.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date
from uuid import UUID

from django.db.models import Exists, OuterRef, Prefetch, Q, QuerySet

from incidents.models import (
    AccountVersion,
    Incident,
    IncidentStatus,
    PublicationPolicy,
    ReleasePosting,
)
from incidents.occurrence import UNKNOWN
from incidents.public_explanation.versions import PublicExplanation
from incidents.publication import publishing
from nerima_core.search.documents import Document, DocumentKind, Line, Presented, register
from nerima_core.search.places import Audience
from nerima_privacy.public import press_releases, revision_dates
from nerima_privacy.public.entries import Entry, Event, Page, Ref
from nerima_privacy.public.fields import INCIDENT_FIELDS, labels
from nerima_privacy.public.setting import Setting

KIND = "incidents"
LABEL = "公表した事故"
FOUND_AS = "published_incident"
_PLACE = 12  # stands in primary keys of documents: never changed, never used twice
_SHOWN = AccountVersion.objects.filter(is_on_page=True)


def rows(setting: Setting, day: date) -> QuerySet:
    """The cases published by `day`, newest first, as last published; none while the register is closed."""
    found = publishing.published(_with_parts(), day)
    return found if setting.publishes_incidents else found.none()


def removed_since(setting: Setting, day: date) -> int:
    """How many cases published by `day` were cancelled since; one statement."""
    if not setting.publishes_incidents:
        return 0
    return _once_published(day).filter(status=IncidentStatus.CANCELLED).count()


def _shown(incident: Incident) -> dict[str, str]:
    """The public items of the version that the page shows."""
    account = PublicExplanation.of(incident.shown_versions[0])
    month = "発生月不明" if account.month.startswith(UNKNOWN) else account.month
    return {
        "name": f"{account.kind}（{month}）",
        "kind": account.kind,
        "month": account.month,
        "department": "、".join(account.departments),
        "actor": account.actor,
        "content": account.content,
        "figures": account.page_figures,
        "cause": account.cause,
    }


def entries(found: Sequence[Incident]) -> list[Entry]:
    """Return rows of `rows` as entries, with the press releases that are posted."""
    posted = press_releases.of_incidents([incident.pk for incident in found if incident.has_release])
    return [_entry(incident, posted.get(incident.pk, [])) for incident in found]


def _entry(incident: Incident, posted: Sequence[press_releases.Release]) -> Entry:
    values = _shown(incident)
    ref = Ref(KIND, incident.token, values["name"])
    return Entry(ref, INCIDENT_FIELDS, values, "", values["department"], incident.published_on.end, releases=posted)


def sections(found: QuerySet) -> list[str]:
    """The names of the departments of `found`, each once."""
    return sorted({name for _, names in _departments(found) for name in names})


def of_section(found: QuerySet, name: str) -> QuerySet:
    """Those of `found` that the department of this name shares."""
    return found.filter(pk__in=[key for key, names in _departments(found) if name in names])


def _departments(found: QuerySet) -> QuerySet:
    return _SHOWN.filter(incident__in=found.order_by().values("pk")).values_list("incident", "shown__departments")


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
    days = revision_dates.of(Incident.objects.filter(pk=incident.pk))
    later = [Event(day, what, found.ref, LABEL) for day, _, what in days]
    return Page(found.ref, KIND, LABEL, found, "", None, [*later, _event(incident)])


def newest(setting: Setting, limit: int) -> list[Event]:
    """The newest publications, corrections and releases; no statement while the register is closed."""
    if not setting.publishes_incidents:
        return []
    found = publishing.published(_with_version(), setting.today)
    days = revision_dates.of(found)[:limit]
    by_key = found.in_bulk({key for _, key, _ in days})
    events = [replace(_event(by_key[key]), day=day, what=what) for day, key, what in days if key in by_key]
    events += [_event(incident) for incident in found[:limit]]
    return sorted(events, key=lambda event: event.day, reverse=True)[:limit]


def _event(incident: Incident) -> Event:
    name = _shown(incident)["name"]
    return Event(incident.published_on.end, "公表", Ref(KIND, incident.token, name), LABEL)


def _once_published(day: date) -> QuerySet:
    """Published by `day`, cancelled since or not."""
    found = Incident.objects.filter(publication__in=publishing.PUBLISHING, published_on__end__lte=day.isoformat())
    return found.exclude(published_on__start="")


def _with_version() -> QuerySet:
    """The incident gives its address, its day and its state. Every word comes from the version on the page."""
    found = Incident.objects.filter(pk__in=_SHOWN.values("incident")).only("token", "status", "published_on")
    return found.prefetch_related(Prefetch("accounts", _SHOWN.defer("facts"), to_attr="shown_versions"))


def _with_parts() -> QuerySet:
    about = Q(statement__incident=OuterRef("pk")) | Q(statement__joint__incident=OuterRef("pk"))
    return _with_version().annotate(has_release=Exists(ReleasePosting.objects.filter(about, is_removed=False)))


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
                AccountVersion: lambda rows: [row.incident_id for row in rows],
                ReleasePosting: press_releases.incident_keys,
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
