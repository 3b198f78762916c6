"""事故の検索: what of a case can be found, by those who may see it; written anew with the case and its parts."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from django.urls import reverse

from incidents.models import (
    AccountVersion,
    CauseCode,
    Incident,
    IncidentDepartment,
    IncidentKind,
    Measure,
    Telling,
    TimelineEvent,
)
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.search.documents import Document, DocumentKind, Line, Presented, Shown, register
from nerima_core.search.places import Audience
from registry.records.models import Partner

KIND = "incident"
_PLACE = 10  # stands in primary keys of documents: never changed, never used twice
# The columns of a case that hold words of its own.
_TEXTS = ("summary", "cause", "actor_note", "data_items", "secondary_damage_note", "cancel_reason")
_PARTS: Sequence[tuple[type[Any], str]] = ((TimelineEvent, "経緯"), (Measure, "再発防止策"))


def register_documents() -> None:
    """Called once, while the application starts."""
    register(
        DocumentKind(
            code=KIND,
            label="事故",
            place=_PLACE,
            view="view_incident",
            identities=Incident.objects.all,
            build=build,
            touched={
                Incident: lambda rows: [row.pk for row in rows],
                **{
                    part: lambda rows: {row.incident_id for row in rows}
                    for part in (IncidentDepartment, TimelineEvent, Measure, Telling, AccountVersion)
                },
                IncidentKind: lambda rows: cases_of("kind", rows),
                CauseCode: lambda rows: cases_of("cause_code", rows),
                Partner: lambda rows: cases_of("partner", rows),
            },
            present=present,
        )
    )


def build(identities: Collection[int]) -> Iterable[Document]:
    """A case's own texts, its departments as printed, its timeline, its measures, and what persons were told."""
    rows = Incident.objects.filter(pk__in=identities).select_related("kind", "cause_code", "partner")
    cases = list(rows.select_for_update(of=("self",)).order_by("pk"))
    parts = _parts(identities)
    for row in cases:
        lines = [Line("種別", row.kind.name), *(Line(_label(name), getattr(row, name)) for name in _TEXTS)]
        lines += [Line("原因の分類", row.cause_code.name)] if row.cause_code else []
        lines += [Line("相手方", row.partner.name)] if row.partner else []
        lines += parts[row.pk]
        yield Document(
            audience=Audience.DRAFT,
            identity=row.pk,
            version=row.pk,
            title=row.title,
            lines=[Line("件名", row.title), *(line for line in lines if line.text.strip())],
        )


def present(user: User, identities: Collection[int], versions: Collection[int], day: date) -> Presented:
    """How hits are shown: the case with its 種別 and 所管; two statements."""
    rows = rules.permitted(Incident.objects.filter(pk__in=versions), user, "view_incident").select_related("kind")
    names: dict[int, list[str]] = defaultdict(list)
    shares = IncidentDepartment.objects.filter(incident__in=versions, is_removed=False).order_by("position", "pk")
    for incident, name in shares.values_list("incident", "name"):
        names[incident].append(name)
    return {}, {
        row.pk: Shown(
            title=row.title,
            url=reverse("view_incident", args=[row.pk]),
            number="",
            department="　".join(filter(None, [row.kind.name, row.occurred_words, "、".join(names[row.pk])])),
            state=row.shown_state.code,
            state_words=row.shown_state.label,
        )
        for row in rows
    }


def _parts(identities: Collection[int]) -> Mapping[int, list[Line]]:
    """By case the lines of its parts."""
    found: dict[int, list[Line]] = defaultdict(list)
    standing = {"incident__in": identities, "is_removed": False}
    for row in IncidentDepartment.objects.filter(**standing).order_by("position", "pk"):
        found[row.incident_id].append(Line("所管", row.name))
    for model, label in _PARTS:
        for row in model.objects.filter(**standing).order_by("position", "pk"):
            found[row.incident_id].append(Line(label, row.text))
    for row in Telling.objects.filter(**standing).order_by("told_on", "pk"):
        found[row.incident_id].append(Line("報告・通知先", "\n".join(filter(None, [row.name, row.asked, row.note]))))
    summaries = AccountVersion.objects.filter(incident__in=identities).values_list("incident", "summary")
    for key, summary in dict(summaries).items():  # the last version's
        found[key].append(Line("対外説明", summary))
    return found


def _label(name: str) -> str:
    return str(Incident._meta.get_field(name).verbose_name)


def cases_of(column: str, rows: Sequence[Any]) -> list[int]:
    """The cases in whose documents the names of `rows` stand."""
    named = Incident.objects.filter(**{f"{column}__in": [row.pk for row in rows]})
    return list(named.order_by().values_list("pk", flat=True))
