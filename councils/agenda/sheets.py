"""次第: the agenda as a sheet (print_sheet code `agenda`), for the screen, the packet and the 要録's section ５ alike.

Of the 次第 itself no copy is among the papers at hand: the parts, their numerals and the line of 課 and 資料 follow
section ５ of the 会議要録 of 2013-01-17; title and headings are rows (`SheetLayout`).
"""

from collections.abc import Iterable, Mapping
from datetime import time
from typing import Any

from councils.agenda import agenda
from councils.agenda.agenda import Line
from councils.meetings.historical_data import as_held
from councils.models import AgendaItem, Meeting, MeetingStatus
from councils.papers.sheets import number_of
from nerima_core.common.wareki import format_date
from nerima_core.common.wareki.eras import WIDE_DIGITS
from nerima_core.printing.sheets import Sheet

CODE = "agenda"
TEMPLATE = "councils/_sheet_agenda.html"
INTERNAL_MARK = "（内部用）"
CANCELLED_MARK = "（中止）"
CANCELLED = "この会議は、中止しました。"


def values(meeting: Meeting) -> Mapping[str, Any]:
    """meeting (第７期第７回…), when, where, and parts [{numeral, heading, items [{number, mark, title, presenter,
    papers, is_closed}]}]: texts as printed."""
    return {
        "meeting": f"{meeting.numbering.translate(WIDE_DIGITS)}{meeting.body.name}",
        "day": format_date(meeting.held_on, "weekday"),
        "starts": clock(meeting.starts_at),
        "place": meeting.place,
        "parts": [
            {
                "numeral": part.numeral,
                "heading": part.block.heading,
                "items": [_item(line) for line in part.lines],
            }
            for part in agenda.read(meeting)
        ],
    }


def printed_values(meeting: Meeting, hidden: Iterable[AgendaItem] = ()) -> Mapping[str, Any]:
    """Return `values` as of the meeting's own day, whether the meeting is closed, and whether a closed title shows."""
    hidden = list(hidden)
    with as_held(meeting) as held:
        found = values(held)
    keys = {item.pk for item in hidden}
    named = [item for part in found["parts"] for item in part["items"] if item["key"] not in keys]
    return {
        **found,
        "parts": parts_without(found["parts"], hidden),
        "is_closed": not held.is_public,
        "is_cancelled": held.status == MeetingStatus.CANCELLED,
        "is_internal": any(item["is_closed"] or not held.is_public for item in named),
    }


def parts_without(parts: Iterable[Mapping[str, Any]], hidden: Iterable[AgendaItem]) -> list[dict[str, Any]]:
    """Return the `parts` of `values` with only the numbers and the public wording of the `hidden` items."""
    # The neutral title needs no 「（非公開）」 after it.
    masks = {
        item.pk: {"title": item.public_wording, "presenter": "", "papers": [], "is_closed": bool(item.public_title)}
        for item in hidden
    }
    return [{**part, "items": [item | masks.get(item["key"], {}) for item in part["items"]]} for part in parts]


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """The template's context (keys of `values`: see above); nothing is marked, an agenda has no earlier version."""
    wording = layout["wording"]
    labels, phrases = wording["labels"], wording["phrases"]
    day, starts = values.get("day", ""), values.get("starts", "")
    when = phrases["from"].format(day=day, starts=starts) if starts else day
    is_internal = values.get("is_internal", False)
    is_cancelled = values.get("is_cancelled", False)
    title = layout["title"] + (CANCELLED_MARK if is_cancelled else "") + (INTERNAL_MARK if is_internal else "")
    return {
        "sheet": {"code": layout["code"], "title": title, "meeting": values.get("meeting", "")},
        "is_internal": is_internal,
        "cancelled": CANCELLED if is_cancelled else "",
        "head": [(labels["when"], when), (labels["where"], values.get("place", ""))],
        "agenda_label": labels["agenda"],
        "parts": printed_parts(values.get("parts", ()), phrases, values.get("first_pages")),
        "closed": phrases["closed"],
        "closed_meeting": phrases.get("closed_meeting", "") if values.get("is_closed") else "",
    }


def printed_parts(
    parts: Iterable[Mapping[str, Any]], phrases: Mapping[str, str], first_pages: Mapping[str, int] | None = None
) -> list[dict[str, Any]]:
    """The parts with the line of 課 and 資料 of each item, in the layout's words.

    In a packet, `first_pages` has the page on which each paper begins, by its number.
    """
    pages = {number: f"（{page}ページ）" for number, page in (first_pages or {}).items()}
    return [
        {**part, "items": [{**item, "line": _line(item, phrases, pages)} for item in part["items"]]} for part in parts
    ]


def clock(at: time | None) -> str:
    """「午前10時」, 「午後1時30分」; empty for none."""
    if at is None:
        return ""
    half, hour = ("午前", at.hour) if at.hour < 12 else ("午後", at.hour - 12)
    return f"{half}{hour}時{f'{at.minute:02}分' if at.minute else ''}"


def _item(line: Line) -> dict[str, Any]:
    return {
        "key": line.item.pk,
        "number": line.number,
        "mark": line.consultation_mark,
        "title": line.item.asked_title,
        "presenter": line.item.presenter,
        "papers": [number_of(paper) for paper in line.papers],
        "is_closed": not line.item.is_public,
    }


def _line(item: Mapping[str, Any], phrases: Mapping[str, str], pages: Mapping[str, str]) -> str:
    """「（保育課）―――― 資料６」, as far as there is something to say."""
    presenter = phrases["presenter"].format(presenter=item["presenter"]) if item["presenter"] else ""
    papers = phrases["between"].join(
        phrases["paper"].format(number=number) + pages.get(number, "") for number in item["papers"]
    )
    return presenter + (phrases["leader"] + papers if papers else "")


AGENDA_SHEET = Sheet(
    code=CODE,
    title="次第",
    template=TEMPLATE,
    queryset=Meeting.objects.select_related("body", "term").order_by("pk").all,
    values=printed_values,
    context=context,
    form_date=lambda meeting: meeting.held_on,
    label=str,
)
