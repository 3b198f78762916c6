"""会議要録 as a sheet (print_sheet code `minutes`): the layout of the 要録 of 2013-01-17 (domain §6.8)."""

import re
from collections.abc import Iterable, Mapping, Sequence
from copy import copy
from typing import Any

from django.utils.html import format_html_join
from django.utils.safestring import SafeString

from councils.agenda import sheets as agenda
from councils.minutes import editions
from councils.minutes.attendees import ward_side_without
from councils.minutes.changes import live_headings
from councils.minutes.drafting import ABSENT
from councils.minutes.ordering import ordered_utterances
from councils.models import AgendaItem, Minutes, Utterance
from councils.models.minutes import HEADINGS, LineKind
from nerima_core.common.wareki import format_date
from nerima_core.files import issued_pdfs
from nerima_core.printing.sheets import Sheet, register

CODE = "minutes"
DRAFT_MARK = "（案）"
_ITEM_NUMBERS = re.compile(r".*?（\d+）(?:【諮問第\d+号】)?")  # how an item's heading begins: 「報告（２）」
_ATTENDEE = re.compile(r"[^、]{1,30}、?|、")  # a longer text is no name, and has to fit the line


def values(minutes: Minutes) -> Mapping[str, Any]:
    """title, when, place, members, ward_side, observers, parts (see the 次第), and said [{speaker, paragraphs}].

    A line of the record also has its `kind`. The title of unsettled minutes ends with （案）.
    """
    rows = ordered_utterances(minutes)
    head = head_values(minutes)
    # An item that was taken off the agenda keeps its speech.
    head["is_internal"] |= any(row.item and not row.item.is_public for row in rows)
    return {**head, "said": [_printed(row) for row in rows]}


def head_values(minutes: Minutes) -> dict[str, Any]:
    """Return all of `values` but what was said."""
    shown = copy(minutes)
    vars(shown).update(live_headings(minutes))
    head = _head(shown)
    has_closed_item = any(item["is_closed"] for part in head["parts"] for item in part["items"])
    head["is_internal"] = has_closed_item or not minutes.meeting.is_public
    if not minutes.settled_on:
        head["title"] = head["title"].removesuffix(DRAFT_MARK) + DRAFT_MARK
    return head


def _printed(row: Utterance) -> dict[str, Any]:
    return {"speaker": row.speaker, "paragraphs": row.text.splitlines()} | ({"kind": row.kind} if row.kind else {})


def _head(minutes: Minutes) -> dict[str, Any]:
    return {
        **{name: getattr(minutes, name) for name in HEADINGS},
        "place": minutes.printed_place,
        "observers": minutes.printed_observers,
        "parts": agenda.values(minutes.meeting)["parts"],
    }


def head_without(
    head: Mapping[str, Any],
    minutes: Minutes,
    items: Sequence[AgendaItem],
    hidden: Sequence[AgendaItem],
    utterances: Sequence[Utterance],
) -> dict[str, Any]:
    """Return `head` without the titles, 課 and attendees of the `hidden` of the meeting's `items`."""
    return {
        **head,
        "parts": agenda.parts_without(head["parts"], hidden),
        "ward_side": ward_side_without(minutes, head["ward_side"], items, hidden, utterances),
    }


def _public_head(head: dict[str, Any], minutes: Minutes, utterances: Sequence[Utterance]) -> dict[str, Any]:
    is_listed = any(item["is_closed"] for part in head["parts"] for item in part["items"])
    if not (is_listed or any(row.item and not row.item.is_public for row in utterances)):
        return head
    items = list(minutes.meeting.items.all())
    return head_without(head, minutes, items, [item for item in items if not item.is_public], utterances)


def public_values(minutes: Minutes) -> Mapping[str, Any]:
    """The published edition, with its corrections [{day, note}]; of a closed item, only that it was closed."""
    (shown,) = editions.as_published([minutes])
    corrections = editions.published_corrections(minutes)
    utterances = editions.published_utterances([minutes])[minutes.pk]
    head = _head(shown)
    return {
        **(head if minutes.names_closed_items else _public_head(head, minutes, utterances)),
        "said": public_said(utterances, names_closed_items=minutes.names_closed_items),
        "corrections": [{"day": format_date(one.corrected_on), "note": one.note} for one in corrections],
    }


def next_public_values(minutes: Minutes) -> dict[str, Any]:
    """Return what a publication would show now, without its corrections."""
    utterances = list(minutes.utterances.filter(is_removed=False).select_related("item"))
    head = _public_head(head_values(minutes), minutes, utterances)
    return {**head, "is_internal": False, "said": public_said(utterances)}


def public_said(utterances: Iterable[Utterance], *, names_closed_items: bool = False) -> list[dict[str, Any]]:
    """Return what residents read of one 要録, whose rows were read with `item`."""
    rows = list(utterances)
    closed = {row.item for row in rows if row.item and not row.item.is_public}
    return said_without(rows, {item.pk: item.title if names_closed_items else item.public_title for item in closed})


def said_without(utterances: Iterable[Utterance], hidden: Mapping[int, str]) -> list[dict[str, Any]]:
    """[{speaker, paragraphs, begins}] in their order; of a `hidden` item, only that it was closed.

    `hidden` has the title that the reader may know, if any.
    `begins` is the key of the item whose first utterance it is.
    """
    found: list[dict[str, Any]] = []
    told: set[int | None] = set()
    for one in utterances:
        begins = None if one.item_id in told else one.item_id
        told.add(one.item_id)
        if one.item_id not in hidden:
            found.append(_printed(one) | {"begins": begins})
        elif begins:
            subject = f"「{hidden[begins]}」は" if hidden[begins] else "議題１件を"
            words = f"{subject}、非公開で審議しました。"
            if one.kind == LineKind.HEADING and (numbers := _ITEM_NUMBERS.match(one.text)):
                heading = numbers[0] + (hidden[begins] or "非公開の議題")
                found.append({"speaker": "", "paragraphs": [heading], "kind": one.kind, "begins": begins})
                begins = None
            found.append({"speaker": "非公開", "paragraphs": [words], "begins": begins})
    return found


def unbroken(attendees: str) -> str:
    """The list as HTML whose lines break between the names only, and before the absent members."""
    spans = (
        format_html_join("", '<span class="attendee">{}</span>', zip(_ATTENDEE.findall(line)))
        for line in re.split(rf"\r?\n(?={ABSENT})", attendees)
    )
    return format_html_join(SafeString("<br>"), "{}", zip(spans))


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """The template's context (keys of `values`: see above)."""
    wording = layout["wording"]
    labels, phrases = wording["labels"], wording["phrases"]
    ward_side = values.get("ward_side", "")
    present = [values.get("members", ""), phrases["ward_side"].format(titles=ward_side) if ward_side else ""]
    is_internal = values.get("is_internal", False)
    title = values.get("title", "") or layout["title"]
    return {
        "sheet": {"code": layout["code"], "title": title + agenda.INTERNAL_MARK if is_internal else title},
        "is_internal": is_internal,
        "head": [
            (labels["when"], [values.get("when", "")]),
            (labels["place"], [values.get("place", "")]),
            (labels["present"], [unbroken(text) for text in present if text]),
            (labels["observers"], [values.get("observers", "")]),
        ],
        "agenda_label": labels["agenda"],
        "said_label": labels["said"],
        "parts": agenda.printed_parts(values.get("parts", ()), phrases),
        "closed": phrases["closed"],
        "said": values.get("said", ()),
        "corrections": values.get("corrections", ()),
    }


def register_minutes() -> None:
    """Called once, while the application starts."""
    register(
        Sheet(
            code=CODE,
            title="会議要録",
            template="councils/_sheet_minutes.html",
            queryset=Minutes.objects.select_related("meeting__body", "meeting__term").order_by("pk").all,
            values=values,
            context=context,
            form_date=lambda minutes: minutes.meeting.held_on,
            label=str,
        )
    )
    issued_pdfs.register(CODE, issued_on=lambda minutes: minutes.settled_on, numbers_unkept=True)
