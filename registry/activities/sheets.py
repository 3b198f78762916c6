"""業務登録票: its boxes and where their texts come from (domain §1.4).

The ward's own form is not among the papers at hand: its number is not certain, and its boxes follow the field set of
domain §1.4. Number, title, words and options are rows (`SheetLayout`), to be set right without touching code.
"""

import re
from collections.abc import Mapping, Sequence
from copy import deepcopy
from datetime import date
from typing import Any

from django.db.models import Exists, QuerySet

from nerima_core.common.business_number import BusinessNumberError, parse
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.exchange.batches import Batch
from nerima_core.printing import status_mark
from nerima_core.printing.cells import Filler, Values
from nerima_core.printing.sheets import Sheet
from registry.activities import links
from registry.activities.custom_fields import sheets as custom_sheets
from registry.activities.models import ActivityVersion, CustomField, with_forms
from registry.filing.states import UNDECIDED

CODE = "activity"
TEMPLATE = "registry/_sheet_activity.html"
_NOTE_PLACE = re.compile(r"（\{collection_note\}）|\{collection_note\}")
_DATES = ["started_on", "registered_on", "changed_on", "abolished_on"]


def context(values: Values, layout: Mapping[str, Any], baseline: Values | None = None) -> dict[str, Any]:
    """The template's context from texts as printed; a key that is missing prints as the layout's blank.

    `values`: number ("1309-14" or ""), name, purpose, department, responsible, subjects, persons, item_kinds, items,
    collected_from, collection_note, forms, media, sensitive, deceased, started_on, registered_on, changed_on,
    abolished_on, and the names of links.BOXES. item_kinds, collected_from, sensitive, deceased and the links are lists
    of codes of the layout's option lists. A layout without a link's label has no row for it.
    With `baseline` (the same keys) what differs from it is marked.
    """
    form = Filler(values, _with_note_at_tick(layout, values), baseline)
    rows = [
        form.number_row("number"),
        *map(form.text_row, ["name", "purpose", "department", "responsible", "subjects", "persons"]),
        form.option_row("item_kinds"),
        form.text_row("items"),
        form.option_row("collected_from", ["collection_note"], inline=True),
        form.text_row("forms"),
        form.text_row("media"),
        form.option_row("sensitive", inline=True),
        form.option_row("deceased", inline=True),
        *custom_sheets.rows([custom_sheets.with_internal_mark(box) for box in values.get(custom_sheets.KEY, [])]),
        *map(form.text_row, _DATES),
        *(form.option_row(key, inline=True) for key in links.BOXES if key in layout["wording"]["labels"]),
    ]
    return {"sheet": form.heading(), "rows": rows}


def _with_note_at_tick(layout: Mapping[str, Any], values: Values) -> Mapping[str, Any]:
    """The layout has the brackets for 収集の方法の補足 at 本人以外から. They move where only 本人から is ticked."""
    if not values.get("collection_note") or values.get("collected_from") != ["person"]:
        return layout
    moved = deepcopy(dict(layout))
    for option in moved["wording"]["options"]["collected_from"]:
        option["text"] = _NOTE_PLACE.sub("", option["text"])
        if option["code"] == "person":
            option["text"] += "（{collection_note}）"
    return moved


def values(version: ActivityVersion) -> Mapping[str, Any]:
    """The values of a version from `printable()`: 登録年月日 of the first version, 変更年月日 of this one."""
    own = version.registered_on
    annotated = {key: getattr(version, f"box_{key}", None) for key in links.BOXES}
    linked = getattr(version, "link_boxes", annotated)
    return {
        **{key: _yes_no(_known(key, linked.get(key))) for key in links.BOXES},
        "number": version.activity.number or _number(version.number_as_printed),
        "name": version.name,
        "purpose": version.purpose,
        "department": version.department.full_name,
        "responsible": version.responsible,
        "subjects": version.subjects,
        "persons": version.persons,
        "item_kinds": version.item_kinds,
        "items": version.items,
        "collected_from": version.collected_from,
        "collection_note": version.collection_note,
        "forms": "\n".join(form.line for form in version.forms_in_use),
        "media": version.media,
        "sensitive": _yes_no(version.has_sensitive),
        "deceased": _yes_no(version.has_deceased),
        "started_on": _typed(version.started_on),
        "registered_on": _day(version.first_registered_on if version.replaces_id else own),
        "changed_on": _day(_last_change(version)),
        "abolished_on": _day(version.ends_on if version.status in UNDECIDED else version.abolished_on),
    }


def _last_change(version: ActivityVersion) -> date | None:
    """Return 変更年月日. A request for abolition changes nothing, so it prints that of the version that it ends."""
    if version.ends_on is None or (ended := version.replaces) is None:
        return version.changed_on
    ended.first_registered_on = version.first_registered_on
    return ended.changed_on


def printable() -> QuerySet:
    """The versions with what their sheets need, in statements that do not grow with their number."""
    rows = ActivityVersion.objects.with_first_registered_on()
    rows = rows.annotate(has_custom_fields=Exists(CustomField.objects.all()))
    return rows.select_related("activity", "department__parent").prefetch_related(with_forms()).order_by("pk")


def complete(versions: Sequence[ActivityVersion], today: date) -> None:
    """つながりの有無 on each sheet's day; one statement for each of these days, which is today for all in force.

    A business that was never registered has none to tell, but for the files that are filed with it.
    """
    custom_sheets.complete(versions, today)
    by_day: dict[date, list[ActivityVersion]] = {}
    for version in versions:
        if version.valid_from is not None or version.replaces_id is not None:
            by_day.setdefault(sheet_day(version, today), []).append(version)
    new = [version for version in versions if version.valid_from is None and version.replaces_id is None]
    filed = boxes_as_filed(new)
    for version in new:
        version.link_boxes = filed.get(version.pk, {})
    for day, group in by_day.items():
        found = links.boxes([version.activity_id for version in group], day)
        for version in group:
            version.link_boxes = found[version.activity_id]


def boxes_as_filed(versions: Sequence[ActivityVersion]) -> dict[int, dict[str, bool]]:
    """Return the boxes of those first versions that go with a file, as their review showed them."""
    keys = [version.pk for version in versions]
    with_files = ActivityVersion.objects.filter(pk__in=keys, companions__status__in=UNDECIDED)
    return {pk: {"files": True} for pk in with_files.values_list("pk", flat=True)}


def sheet_day(version: ActivityVersion, today: date) -> date:
    """The day that the sheet speaks of: today, the first day of a coming version, or the last of an ended one."""
    last = version.last_day
    if last is not None and last < today:
        return last
    return max(today, version.valid_from or version.starts_on or today)


BATCH = Batch(
    code="activities",
    sheet=CODE,
    title="業務登録票",
    headings=("業務登録番号", "業務の名称"),
    action="print_activity",
    number=lambda version: version.activity.number or version.number_as_printed,
    name=lambda version: version.name,
    place=lambda version: version.department.full_name,
    related=["activity", "department__parent"],
)


def _number(typed: str) -> str:
    """What fits the boxes of the form: the number without the brackets that it was typed in; else the text itself."""
    try:
        return parse(typed).number
    except BusinessNumberError:
        return typed


def _known(box: str, is_linked: bool | None) -> bool | None:
    """A municipality that keeps such records elsewhere has not said 無."""
    return None if is_linked is False and links.is_switched_off(box) else is_linked


def _yes_no(value: bool | None) -> list[str]:
    return [] if value is None else ["yes" if value else "no"]


def _day(day: date | None) -> str:
    return format_date(day) if day else ""


def _typed(day: PartialDate) -> str:
    """As it was written out, with its 「ごろ」, without the weekday that a screen adds."""
    if day.is_blank:
        return day.text
    return format_date(day.start) + day.qualifier if day.precision == "day" else day.told()


SHEET = Sheet(
    code=CODE,
    title="業務登録票",
    template=TEMPLATE,
    queryset=printable,
    values=lambda version: {**values(version), **custom_sheets.sheet_values(version)},
    context=context,
    # The edition whose questions were answered: a move or an abolition asks none of them again.
    form_date=lambda version: version.registered_on,
    label=lambda version: f"{version.activity.number or ''} {version.name}".strip(),
    complete=complete,
    standing=lambda version, day: status_mark.mark(version, day, version.printed_state),
)
