"""業務登録簿: the registered businesses, with the items that the ward has decided to publish."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date
from itertools import groupby, pairwise
from typing import Any
from uuid import UUID

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from nerima_core.common.wareki import format_date
from nerima_core.history.versions import in_force_on
from nerima_core.organization.models import Department
from nerima_privacy.public import custom_fields, retractions
from nerima_privacy.public.entries import Entry, Event, Page, Ref, changed_items
from nerima_privacy.public.fields import ACTIVITY_FIELDS, PublicField
from nerima_privacy.public.models import PublicPolicy
from nerima_privacy.public.setting import Setting
from registry.activities import links, sheets
from registry.activities.models import ActivityVersion, CustomField
from registry.filing.states import FilingStatus

KIND = "activities"
LABEL = "業務登録簿"
# An empty box would say that nothing was recorded.
NOT_PUBLIC = "（公表していない項目）"
_YES_NO = {"yes": "あり", "no": "なし"}
# The boxes of the 業務登録票 that show a public field; a field of the same name is its own box.
_BOXES = {"collection": ("collected_from", "collection_note")}
# They say when, not what: a change of nothing else is no change of what everybody reads.
_DATES = {"registered_on"}


def fields(setting: Setting) -> tuple[PublicField, ...]:
    """The items that are public today."""
    chosen = setting.activity_fields
    standard = tuple(field for field in ACTIVITY_FIELDS if field.key in chosen and not links.is_switched_off(field.key))
    return standard + custom_fields.public_fields(setting.custom_fields_of(ActivityVersion.REGISTER))


def versions(setting: Setting, day: date) -> QuerySet:
    """The registrations in force on `day`; none while the ward does not publish them.

    Of a past day, businesses abolished since are left out unless the ward keeps their names.
    """
    found = links.with_boxes(_in_force(setting, day), setting.activity_fields, day)
    if not setting.keeps_names:
        found = found.filter(_lasts(setting))
    if "number" in setting.activity_fields:
        return found.order_by(F("activity__number").asc(nulls_last=True), "name", "pk")
    return found.order_by("name", "pk")


def removed_since(setting: Setting, day: date) -> int:
    """How many businesses stood in the register on `day` and do no more; one statement."""
    return _in_force(setting, day).exclude(_lasts(setting)).count()


def _in_force(setting: Setting, day: date) -> QuerySet:
    found = sheets.printable().filter(status=FilingStatus.REGISTERED)
    return found.filter(in_force_on(day)) if setting.activity_fields else found.none()


def _lasts(setting: Setting) -> Exists:
    now = ActivityVersion.objects.as_of(setting.today).filter(status=FilingStatus.REGISTERED)
    return Exists(now.filter(activity=OuterRef("activity")))


def _all_texts(version: ActivityVersion) -> dict[str, str]:
    values: dict[str, Any] = dict(sheets.values(version))
    collected = "、".join(version.collected_from_labels)
    note = version.collection_note
    return values | {
        # As given by the office, never as somebody typed it.
        "number": version.activity.number or "",
        "item_kinds": "、".join(version.item_kind_labels),
        "collection": f"{collected}（{note}）" if collected and note else collected or note,
        **{key: "".join(_YES_NO[code] for code in values[key]) for key in ("sensitive", "deceased", *links.BOXES)},
    }


def texts(version: ActivityVersion, setting: Setting) -> dict[str, str]:
    """The public items of a version from `versions`."""
    return texts_of(version, [field.key for field in fields(setting)], setting.custom_fields_of(version.REGISTER))


def texts_of(version: ActivityVersion, keys: Iterable[str], custom: Iterable[CustomField] = ()) -> dict[str, str]:
    """The items of `keys`, whether they are public or not."""
    values = _all_texts(version) | custom_fields.texts(version, custom)
    return {key: values[key] for key in keys}


def boxes(version: ActivityVersion, setting: Setting) -> dict[str, Any]:
    """What the 業務登録票 prints for everybody: the public boxes, and in all others that they are not public."""
    values = dict(sheets.values(version)) | {"number": version.activity.number or ""}
    public = {box for field in fields(setting) for box in _BOXES.get(field.key, (field.key,))}
    return {box: value if box in public else NOT_PUBLIC for box, value in values.items()}


def entry(version: ActivityVersion, setting: Setting) -> Entry:
    """One row of `versions`; the department only where it is public."""
    values = texts(version, setting)
    ref = Ref(KIND, version.activity.token, values["name"])
    shown = [
        replace(one, page_label=version.sensitive_label) if one.key == "sensitive" else one for one in fields(setting)
    ]
    return Entry(ref, tuple(shown), values, "", values.get("department", ""), valid_from=version.valid_from)


def places(rows: QuerySet, setting: Setting) -> dict[int, tuple[str, str]]:
    """{department: (実施機関, 所管課)} of the businesses of `rows`; no statement if departments are not public."""
    if "department" not in setting.activity_fields:
        return {}
    named = Department.objects.filter(pk__in=rows.order_by().values("department"))
    return {row.pk: (row.lineage[-1].name, row.full_name) for row in named.select_related("parent__parent__parent")}


def page(key: UUID, setting: Setting) -> Page | None:
    """The business at this address as it stands today, None if it was never published."""
    known = list(
        links.with_boxes(sheets.printable(), setting.activity_fields, setting.today)
        .annotate(has_retractions=retractions.has_retractions())
        .filter(activity__token=key, status=FilingStatus.REGISTERED, valid_from__lte=setting.today)
        .order_by("valid_from", "pk")
    )
    if not known:
        return _called_off(key, setting)
    if not setting.activity_fields:
        return _closed(known, setting)
    current = next((row for row in reversed(known) if row.in_force(setting.today)), None)
    last = known[-1]
    name = last.name if current or setting.keeps_names else ""
    what = "廃止" if last.abolished_on else "終了"
    ref = Ref(KIND, key, name)
    history = events(known, setting)
    if last.has_retractions:
        history = sorted([*_retracting_events(ref, setting), *history], key=lambda event: event.day, reverse=True)
    return Page(
        ref=ref,
        register=KIND,
        label=LABEL,
        entry=entry(current, setting) if current else None,
        over="" if current else f"{format_date(last.valid_to)}に{what}しました。",
        over_on=None if current else last.valid_to,
        events=history,
    )


def _called_off(key: UUID, setting: Setting) -> Page | None:
    """Return the page of an activity that was public, and then turned out not to have begun or to be a duplicate."""
    firsts = (found for found in retractions.retractions(key) if found.former is None)
    start = next((found for found in firsts if found.call_off == found.version.call_off), None)
    if start is None:
        return None
    call_off = start.call_off
    is_named = setting.keeps_names and setting.activity_fields
    ref = Ref(KIND, key, start.version.name if is_named else "")
    cause = "登録が重複していた" if call_off.is_duplicate else "業務の開始を取りやめた"
    words = f"{cause}ため、{format_date(call_off.on)}に登録を取り消しました。"
    return Page(ref, KIND, LABEL, None, words, call_off.on, [])


def _retracting_events(ref: Ref, setting: Setting) -> Iterator[Event]:
    """A change of private fields was no event, and neither is its call-off."""
    asked = tuple(field for field in fields(setting) if field.key not in _DATES)
    for call_off, version, former in retractions.retractions(ref.key):
        if former is None:
            yield Event(call_off.on, call_off.label, ref, LABEL, retracts=call_off.planned_on)
        elif items := changed_items(asked, texts(former, setting), texts(version, setting)):
            yield Event(call_off.on, call_off.label, ref, LABEL, items, retracts=call_off.planned_on)


def _closed(known: list[ActivityVersion], setting: Setting) -> Page | None:
    """A business that the ward published once and does no more; None if it never did."""
    first, ends = known[0].valid_from, known[-1].valid_to
    opened = PublicPolicy.objects.publishing_activities().filter(
        Q(valid_from=None) | Q(valid_from__lte=setting.today), Q(valid_to=None) | Q(valid_to__gt=first)
    )
    if ends is not None:
        opened = opened.filter(Q(valid_from=None) | Q(valid_from__lt=ends))
    if not opened.exists():
        return None
    ref = Ref(KIND, known[-1].activity.token, "")
    return Page(ref, KIND, LABEL, None, "この帳簿は、現在公表していません。", None, [])


def events(rows: Iterable[ActivityVersion], setting: Setting) -> list[Event]:
    """登録・変更・廃止 of the businesses whose registered versions are `rows`, newest first."""
    in_order = sorted(rows, key=lambda row: (row.activity_id, row.valid_from, row.pk))
    by_activity = groupby(in_order, key=lambda row: row.activity_id)
    found = [event for _, known in by_activity for event in _events_of(list(known), setting)]
    return sorted(found, key=lambda event: event.day, reverse=True)


def _events_of(known: list[ActivityVersion], setting: Setting) -> list[Event]:
    last = known[-1]
    is_over = not last.in_force(setting.today)
    ref = Ref(KIND, last.activity.token, last.name if setting.keeps_names or not is_over else "")
    asked = tuple(field for field in fields(setting) if field.key not in _DATES)
    found = [Event(known[0].valid_from, "登録", ref, LABEL)]
    spoken = [(row, texts(row, setting)) for row in known]
    for (_, before), (row, after) in pairwise(spoken):
        if items := changed_items(asked, before, after):
            found.append(Event(row.valid_from, "変更", ref, LABEL, items, is_move=row.moved))
    if is_over:
        found.append(Event(last.valid_to, "廃止" if last.abolished_on else "終了", ref, LABEL))
    return found


def newest(setting: Setting, limit: int) -> list[Event]:
    """The newest events of the register; two statements, none while it is closed."""
    if not setting.activity_fields:
        return []
    known = ActivityVersion.objects.filter(status=FilingStatus.REGISTERED, valid_from__lte=setting.today)
    begun = known.order_by("-valid_from", "-pk").values("activity")[:limit]
    over = known.filter(abolished_on__lte=setting.today).order_by("-abolished_on", "-pk").values("activity")[:limit]
    rows = sheets.printable().filter(
        Q(activity__in=begun) | Q(activity__in=over), status=FilingStatus.REGISTERED, valid_from__lte=setting.today
    )
    return events(rows, setting)[:limit]
