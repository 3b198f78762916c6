"""公表する帳簿: the public registers under one interface, by the codes of their addresses."""

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import Count, QuerySet, Value
from django.utils import timezone

from nerima_core.common.municipality import localize_lazy
from nerima_privacy.public import activities, files, incidents
from nerima_privacy.public.entries import Entry, Event, Page
from nerima_privacy.public.fields import INCIDENT_FIELDS, PublicField
from nerima_privacy.public.setting import Setting, read
from registry.file_register.kinds import PublicRegister
from registry.file_register.models import PersonalFileVersion, PublishedState


@dataclass(frozen=True, order=True)
class Place:
    """しぼりこみ: 実施機関 and 所管課 as they stand in the entries; empty where everything is wanted."""

    organ: str = ""
    section: str = ""


@dataclass(frozen=True)
class Register:
    """公表する帳簿: `rows` are in order and hold nothing that is not public on the setting's day."""

    code: str
    label: str
    about: str
    citation: str
    kind: str
    found_as: str  # the kind of the search documents
    identity: str  # the field of `rows` that leads to what is found
    unit: str
    is_open: Callable[[Setting], bool]
    fields: Callable[[Setting], tuple[PublicField, ...]]
    rows: Callable[[Setting, date], QuerySet]
    removed_since: Callable[[Setting, date], int]
    places: Callable[[QuerySet, Setting], list[Place]]
    organs: Callable[[QuerySet, Setting], Mapping[str, int]]  # how many rows each 実施機関 has, where that is public
    narrowed: Callable[[QuerySet, Setting, Place], QuerySet]
    entries: Callable[[list[Any], Setting], list[Entry]]
    updated: Callable[[list[Any], Setting], Mapping[UUID, date]] = lambda rows, setting: {}


def _file_places(rows: QuerySet, setting: Setting) -> list[Place]:
    named = rows.order_by().values_list("version__organ_name", "version__section_name").distinct()
    return [Place(*pair) for pair in sorted(named)]


def _file_organs(rows: QuerySet, setting: Setting) -> Mapping[str, int]:
    return dict(rows.order_by().values_list("version__organ_name").annotate(number=Count("pk")))


def _files_of(rows: QuerySet, setting: Setting, place: Place) -> QuerySet:
    if place.organ:
        rows = rows.filter(version__organ_name=place.organ)
    return rows.filter(version__section_name=place.section) if place.section else rows


def _file_register(register: PublicRegister, about: str, citation: str) -> Register:
    return Register(
        code=files.CODES[register],
        label=str(register.label),
        about=about,
        citation=citation,
        kind=files.KIND,
        found_as="file",
        identity="entry__file",
        unit="件のファイル",
        is_open=lambda setting: register in files.open_registers(setting),
        fields=files.fields,
        rows=lambda setting, day: files.states(setting, register, day),
        removed_since=lambda setting, day: files.removed_since(setting, register, day),
        places=_file_places,
        organs=_file_organs,
        narrowed=_files_of,
        entries=lambda rows, setting: [files.entry(row, setting) for row in rows],
        updated=files.updated,
    )


def _activity_places(rows: QuerySet, setting: Setting) -> list[Place]:
    return sorted({Place(*pair) for pair in activities.places(rows, setting).values()})


def _activity_organs(rows: QuerySet, setting: Setting) -> Mapping[str, int]:
    organ_of = {pk: organ for pk, (organ, _) in activities.places(rows, setting).items()}
    return Counter(organ_of[pk] for pk in rows.order_by().values_list("department", flat=True) if pk in organ_of)


def _activities_of(rows: QuerySet, setting: Setting, place: Place) -> QuerySet:
    if not (place.organ or place.section):
        return rows
    wanted = [
        pk
        for pk, (organ, section) in activities.places(rows, setting).items()
        if place.organ in ("", organ) and place.section in ("", section)
    ]
    return rows.filter(department__in=wanted)


REGISTERS = {
    register.code: register
    for register in (
        _file_register(
            PublicRegister.ACT,
            "本人の数が1,000人以上の個人情報ファイルについて、名称、利用目的、記録項目などを公表する帳簿です。",
            "個人情報の保護に関する法律第75条第1項",
        ),
        _file_register(
            PublicRegister.ORDINANCE,
            localize_lazy("本人の数が1,000人に満たない個人情報ファイルについて、区の定めにより公表する帳簿です。"),
            "",
        ),
        Register(
            code=activities.KIND,
            label=activities.LABEL,
            about=localize_lazy(
                "個人情報を取り扱う業務について、区が登録した内容のうち、公表することとした項目の帳簿です。"
            ),
            citation="",
            kind=activities.KIND,
            found_as="activity",
            identity="activity",
            unit="件の業務",
            is_open=lambda setting: bool(setting.activity_fields),
            fields=activities.fields,
            rows=activities.versions,
            removed_since=activities.removed_since,
            places=_activity_places,
            organs=_activity_organs,
            narrowed=_activities_of,
            entries=lambda rows, setting: [activities.entry(row, setting) for row in rows],
        ),
        Register(
            code=incidents.KIND,
            label=incidents.LABEL,
            about=localize_lazy(
                "個人情報の漏えい、紛失などの事故のうち、区が公表したものです。概要には、個人や学校の名称は掲載していません。"
            ),
            citation="",
            kind=incidents.KIND,
            found_as=incidents.FOUND_AS,
            identity="pk",
            unit="件の事故",
            is_open=lambda setting: setting.publishes_incidents,
            fields=lambda setting: INCIDENT_FIELDS,
            rows=incidents.rows,
            removed_since=incidents.removed_since,
            places=lambda rows, setting: [Place("", name) for name in incidents.sections(rows)],
            organs=lambda rows, setting: {},
            narrowed=lambda rows, setting, place: incidents.of_section(rows, place.section) if place.section else rows,
            entries=lambda rows, setting: incidents.entries(rows),
        ),
    )
}
KINDS: dict[str, Callable[[UUID, Setting], Page | None]] = {
    files.KIND: files.page,
    activities.KIND: activities.page,
    incidents.KIND: incidents.page,
}


def open_today(setting: Setting) -> list[Register]:
    """The registers that everybody may read today, in their order."""
    return [register for register in REGISTERS.values() if register.is_open(setting)]


def published_activities() -> QuerySet:
    """Return the versions of activities that residents can read today."""
    known = read(timezone.localdate())
    return activities.versions(known, known.today)


def published_files() -> QuerySet:
    """Return the versions of files that residents can read today."""
    known = read(timezone.localdate())
    states = PublishedState.objects.as_of(known.today).filter(entry__register__in=files.open_registers(known))
    return PersonalFileVersion.objects.filter(pk__in=states.values("version"))


def sizes(setting: Setting) -> list[tuple[Register, int]]:
    """Return each open register with the number of its entries, in one query."""
    registers = open_today(setting)
    counts = []
    for register in registers:
        rows = register.rows(setting, setting.today)
        bare = rows.model.objects.filter(pk__in=rows.values("pk")).order_by()
        counts.append(bare.values_list(Value(register.code)).annotate(size=Count("pk")))
    by_code = dict(counts[0].union(*counts[1:]).order_by())
    return [(register, by_code[register.code]) for register in registers]


def newest(setting: Setting, limit: int) -> list[Event]:
    """What is new in all open registers, newest first; four statements at most."""
    found = [part for each in (incidents, files, activities) for part in each.newest(setting, limit)]
    return sorted(found, key=lambda event: event.day, reverse=True)[:limit]
