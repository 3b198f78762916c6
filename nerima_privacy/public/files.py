"""個人情報ファイル簿・条例個人情報ファイル簿: what was published, with the words of the published version."""

from collections.abc import Iterable, Mapping
from datetime import date
from itertools import groupby, pairwise
from uuid import UUID

from django.db.models import Exists, Min, OuterRef, Q, QuerySet

from nerima_core.common.wareki import format_date
from nerima_privacy.public import custom_fields
from nerima_privacy.public.entries import Entry, Event, Page, Ref, changed_items, told
from nerima_privacy.public.fields import FILE_FIELDS, PublicField
from nerima_privacy.public.setting import Setting
from registry.activities.models import CustomField
from registry.file_register import sheets
from registry.file_register.kinds import FileKind, PublicRegister
from registry.file_register.models import FilePolicy, PersonalFileVersion, PublicEntry, PublishedState

KIND = "files"
# The registers' codes in addresses.
CODES = {PublicRegister.ACT: "files", PublicRegister.ORDINANCE: "ordinance-files"}
_TWIN = {"yes": "有", "no": "無"}


def open_registers(setting: Setting) -> list[str]:
    """The registers that everybody may read today; the one of small files only by the ward's choice."""
    return [PublicRegister.ACT, PublicRegister.ORDINANCE] if setting.publishes_small else [PublicRegister.ACT]


def states(setting: Setting, register: str, day: date) -> QuerySet:
    """What the entries of `register` said on `day`.

    Of a past day, entries that were removed since are left out unless the ward keeps their names: otherwise the list
    of yesterday would tell what was struck out today.
    """
    found = _stood(setting, register, day)
    if day < setting.today:
        found = _without_mistakes(found, setting, day)
    found = found.exclude(_left_out(setting))
    in_order = found.order_by("version__organ_name", "version__section_name", "version__name", "pk")
    return in_order.select_related("version", "entry__file")


def removed_since(setting: Setting, register: str, day: date) -> int:
    """How many entries stood in `register` on `day` and are left out of its list; one statement."""
    listed = states(setting, register, day).order_by().values("entry")
    return _stood(setting, register, day).exclude(entry__in=listed).count()


def _without_mistakes(stood: QuerySet, setting: Setting, day: date) -> QuerySet:
    """Words that were corrected as a mistake give way to their published correction, or else are left out."""
    later = PublishedState.objects.filter(since__gt=day, since__lte=setting.today)
    mistaken = stood.filter(version__is_published_copy=True, entry__in=later.values("entry"))
    corrects = Exists(mistaken.filter(entry=OuterRef("entry"), version__replaces=OuterRef("version")))
    corrections = later.filter(corrects).order_by().values("entry").annotate(first=Min("pk")).values("first")
    others = stood.exclude(pk__in=mistaken.values("pk"))
    return PublishedState.objects.filter(Q(pk__in=others.values("pk")) | Q(pk__in=corrections))


def _left_out(setting: Setting) -> Q:
    """Words that were corrected as a mistake go with their entry, even where the ward keeps removed entries."""
    removed = Q(entry__removed_on__lte=setting.today)
    return removed & Q(version__is_published_copy=True) if setting.keeps_names else removed


def _keeps_name(state: PublishedState, setting: Setting) -> bool:
    return setting.keeps_names and not state.version.is_published_copy


def _stood(setting: Setting, register: str, day: date) -> QuerySet:
    found = PublishedState.objects.as_of(day).filter(entry__register=register)
    return found if register in open_registers(setting) else found.none()


def fields(setting: Setting) -> tuple[PublicField, ...]:
    """Return the items of the 単票, and then the public custom fields."""
    return FILE_FIELDS + custom_fields.public_fields(setting.custom_fields_of(PersonalFileVersion.REGISTER))


def texts(version: PersonalFileVersion, custom: Iterable[CustomField] = ()) -> dict[str, str]:
    """The items of the 単票 as published: what 法第75条第3項 leaves out is left out here too."""
    values = dict(sheets.values(version))
    kinds, twins = values.pop("kind"), values.pop("twin")
    values["kind"] = "".join(str(FileKind(code).label) for code in kinds)
    values["manual_twin"] = "".join(_TWIN[code] for code in twins)
    return {field.key: values[field.key] for field in FILE_FIELDS} | custom_fields.texts(version, custom)


def withheld(version: PersonalFileVersion) -> tuple[str, ...]:
    """The keys of the items that 法第75条第3項 leaves out, wholly or in part, in the order of the 単票."""
    return tuple(field.key for field in FILE_FIELDS if field.key in version.withheld_parts)


def entry(state: PublishedState, setting: Setting) -> Entry:
    """One row of `states`."""
    values = texts(state.version, setting.custom_fields_of(state.version.REGISTER))
    return Entry(
        ref=Ref(KIND, state.entry.file.token, values["name"]),
        fields=fields(setting),
        values=values,
        organ=values["organ_name"],
        section=values["section_name"],
        published_on=state.entry.published_on,
        withheld=withheld(state.version),
        valid_from=state.version.valid_from,
    )


def page(key: UUID, setting: Setting) -> Page | None:
    """The file at this address as it stands today, None if it was never published; one statement, two if closed."""
    rows = list(
        PublishedState.objects.filter(
            entry__file__token=key, entry__published_on__lte=setting.today, since__lte=setting.today
        )
        .select_related("version", "entry__file")
        .order_by("entry__published_on", "entry", "since", "pk")
    )
    shown = [row for row in rows if row.entry.register in open_registers(setting)]
    if shown:
        return _page(shown, setting)
    return _closed(rows, setting)


def _page(rows: list[PublishedState], setting: Setting) -> Page:
    last = rows[-1]
    removed_on = last.entry.removed_on
    is_over = removed_on is not None and removed_on <= setting.today
    name = last.version.name if _keeps_name(last, setting) or not is_over else ""
    ref = Ref(KIND, last.entry.file.token, name)
    return Page(
        ref=ref,
        register=CODES[last.entry.register],
        label=last.entry.get_register_display(),
        entry=None if is_over else entry(last, setting),
        over=f"{format_date(removed_on)}に消除しました。" if is_over else "",
        over_on=removed_on if is_over else None,
        events=sorted(events(rows, setting), key=lambda event: event.day)[::-1],  # of one day too, the last first
    )


def _closed(rows: list[PublishedState], setting: Setting) -> Page | None:
    """A small file whose register the ward has closed since; None while it was never open."""
    opened = list(FilePolicy.objects.filter(publishes_small=True))
    for row in reversed(rows):
        if any(_overlap(policy, row.entry, setting.today) for policy in opened):
            name = row.version.name if _keeps_name(row, setting) else ""
            ref = Ref(KIND, row.entry.file.token, name)
            label = row.entry.get_register_display()
            return Page(ref, CODES[row.entry.register], label, None, "この帳簿は、現在公表していません。", None, [])
    return None


def _overlap(policy: FilePolicy, published: PublicEntry, today: date) -> bool:
    ends = min(published.removed_on or today, today)
    begins_in_time = policy.valid_from is None or policy.valid_from <= ends
    return begins_in_time and (policy.valid_to is None or policy.valid_to > published.published_on)


def events(rows: Iterable[PublishedState], setting: Setting) -> list[Event]:
    """公表・修正・消除 of the entries that said `rows`, newest first; a correction of nothing public is no event."""
    by_entry = groupby(sorted(rows, key=lambda row: (row.entry_id, row.since, row.pk)), key=lambda row: row.entry)
    found = [event for published, said in by_entry for event in _events_of(published, list(said), setting)]
    return sorted(found, key=lambda event: event.day, reverse=True)


def _events_of(published: PublicEntry, said: list[PublishedState], setting: Setting) -> list[Event]:
    is_over = published.removed_on is not None and published.removed_on <= setting.today
    ref = Ref(
        KIND, published.file.token, said[-1].version.name if _keeps_name(said[-1], setting) or not is_over else ""
    )
    label = published.get_register_display()
    found = [Event(published.published_on, "公表", ref, label)]
    # Two corrections of one day are one: between them nobody was told anything.
    custom = setting.custom_fields_of(PersonalFileVersion.REGISTER)
    spoken = {row.since: told(texts(row.version, custom), withheld(row.version)) for row in said}.items()
    for (_, before), (since, after) in pairwise(spoken):
        if items := changed_items(fields(setting), before, after):
            found.append(Event(since, "修正", ref, label, items))
    if is_over:
        found.append(Event(published.removed_on, "消除", ref, label))
    return found


def states_so_far(setting: Setting) -> QuerySet:
    """Return all that the entries of the open registers have said until today."""
    return PublishedState.objects.filter(
        since__lte=setting.today,
        entry__published_on__lte=setting.today,
        entry__register__in=open_registers(setting),
    )


def newest(setting: Setting, limit: int) -> list[Event]:
    """The newest events of all open registers; one statement."""
    known = states_so_far(setting)
    said = known.order_by("-since", "-pk").values("entry")[:limit]
    removed = known.filter(entry__removed_on__lte=setting.today).order_by("-entry__removed_on", "-pk")
    wanted = Q(entry__in=said) | Q(entry__in=removed.values("entry")[:limit])
    return events(known.filter(wanted).select_related("version", "entry__file"), setting)[:limit]


def updated(rows: Iterable[PublishedState], setting: Setting) -> Mapping[UUID, date]:
    """修正日 of the entries that say `rows`, {file's key: last day on which something public changed}; one query."""
    said = PublishedState.objects.filter(entry__in=[row.entry_id for row in rows], since__lte=setting.today)
    history = events(said.select_related("version", "entry__file"), setting)
    return {event.ref.key: event.day for event in reversed(history) if event.what == "修正"}
