"""開催通知 as a sheet (print_sheet code `convocation`).

No notice is among the papers at hand, so its wording is a row (`SheetLayout`).
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from django.utils import timezone

from councils.agenda import sheets as agenda
from councils.agenda.agenda import read
from councils.models import AgendaItem, BlockKind, Convocation, Meeting, MeetingStatus
from nerima_core.common.wareki import format_date
from nerima_core.common.wareki.eras import WIDE_DIGITS
from nerima_core.files import issued_pdfs
from nerima_core.files.models import StoredFile
from nerima_core.organization.municipality import signature
from nerima_core.printing.letterhead import NO_SEAL, SEAL, letterhead
from nerima_core.printing.sheets import Sheet, register

CODE = "convocation"
_UNDATED = "（発出日）"


def values(meeting: Meeting) -> Mapping[str, Any]:
    """meeting, body, office, convened (its day), day, starts, place, reply_by, text, and parts as the 次第 has them."""
    notice = Convocation.objects.filter(meeting=meeting).first() or Convocation(meeting=meeting)
    found = notice_values(notice, meeting, meeting.convened_on, getattr(meeting, "replacement", ""))
    return found if meeting.convened_on else undated(found) | {"is_draft": True}


def excerpt_values(meeting: Meeting, hidden: Sequence[AgendaItem]) -> dict[str, Any]:
    """Return `values` without the `hidden` items' words, the questions of the reply slip, and the typed text."""
    found = values(meeting)
    return {**found, "parts": agenda.parts_without(found["parts"], hidden), "text": "", "asked": [], "is_excerpt": True}


def undated(values: Mapping[str, Any]) -> dict[str, Any]:
    return {**values, "convened": _UNDATED, "head": {**values["head"], "day": _UNDATED}}


def notice_values(
    notice: Convocation, meeting: Meeting, sent_on: date | None, replacement: str = ""
) -> Mapping[str, Any]:
    """The same for a notice that need not be saved.

    `replacement` names the notice that it replaces; `convene_meeting` leaves it on the meeting that it prints.
    """
    day = sent_on or timezone.localdate()
    head = letterhead(
        number=notice.document_number,
        day=day,
        to_name="",  # the layout words it
        issuer=notice.issuer or signature(None, day),
        seal=SEAL if notice.has_seal else NO_SEAL,
        office=meeting.body.office,
    )
    return {
        "head": head,
        "meeting": f"{meeting.numbering.translate(WIDE_DIGITS)}{meeting.body.name}",
        "body": meeting.body.name,
        "office": meeting.body.office,
        "convened": format_date(sent_on) if sent_on else "",
        "day": format_date(meeting.held_on, "weekday"),
        "starts": agenda.clock(meeting.starts_at),
        "place": meeting.place,
        "is_closed": not meeting.is_public,
        "is_cancelled": meeting.status == MeetingStatus.CANCELLED,
        "reply_by": format_date(notice.reply_by, "weekday") if notice.reply_by else "",
        "text": "\n".join(filter(None, [replacement, notice.text])),
        "parts": agenda.values(meeting)["parts"],
    } | (_written_values(meeting) if meeting.is_written else {})


def _written_values(meeting: Meeting) -> dict[str, Any]:
    asked = [line for part in read(meeting) if part.block.kind == BlockKind.CONSULTATION for line in part.lines]
    return {
        "replies_due": format_date(meeting.replies_due_on, "weekday"),
        "asked": [f"{line.consultation_mark}{line.item.point or line.item.title}" for line in asked],
    }


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """The template's context (keys of `values`: see above)."""
    labels, phrases = layout["wording"]["labels"], layout["wording"]["phrases"]
    given = {name: values.get(name, "") for name in ("meeting", "body", "office", "day", "starts", "place")}
    has_letterhead = layout["wording"].get("letterhead")
    reply_by = values.get("reply_by", "")
    rows = [
        (labels["when"], phrases["from"].format(**given) if given["starts"] else given["day"]),
        (labels["where"], given["place"] or phrases["undecided"]),
    ]
    reply = (labels["reply"], phrases["reply_by"].format(day=reply_by, office=given["office"])) if reply_by else None
    excerpt_mark = "（抄）" if values.get("is_excerpt") else ""
    found = {
        "sheet": {"code": layout["code"], "form_label": layout["form_label"], "title": layout["title"]},
        "head": {**values.get("head", {}), "to_name": phrases["to"].format(**given)} if has_letterhead else None,
        "notes": phrases["notes"] if has_letterhead else "",
        "day": values.get("convened", ""),
        "to": phrases["to"].format(**given),
        "office": given["office"],
        "subject": phrases["subject"].format(**given),
        "mark": phrases["mark"] + ("（案）" if values.get("is_draft") else "") + excerpt_mark,
        "lead": phrases["lead"],
        "rows": rows,
        "reply": reply,
        "agenda_label": labels["agenda"],
        "parts": [part for part in values.get("parts", ()) if part["items"]],
        "text": values.get("text", ""),
        "closed": phrases.get("closed", ""),
        "closed_meeting": phrases.get("closed_meeting", "") if values.get("is_closed") else "",
        "end": phrases["end"],
        "slip": {
            "title": labels["slip"],
            "to": phrases["slip_to"].format(**given),
            "lead": phrases["slip_lead"].format(**given),
            "answers": phrases["slip_answers"].splitlines(),
            "name": labels["slip_name"],
        },
    }
    if due := values.get("replies_due"):
        found["lead"], found["reply"] = phrases["written_lead"], (labels["replies_due"], due)
        found["rows"] = [(labels["written_day"], given["day"]), (labels["method"], given["place"])]
        found["slip"] |= {
            "title": labels["written_slip"],
            "asked": values["asked"],
            "answers": phrases["written_answers"].splitlines(),
            "opinion": labels["opinion"],
        }
    if values.get("is_cancelled"):
        found |= {"lead": agenda.CANCELLED, "closed_meeting": "", "reply": None, "slip": None}
        found["mark"] += agenda.CANCELLED_MARK
    return found


def register_convocation() -> None:
    """Called once, while the application starts."""
    register(
        Sheet(
            code=CODE,
            title="開催通知",
            template="councils/_sheet_convocation.html",
            queryset=Meeting.objects.select_related("body", "term").order_by("pk").all,
            values=values,
            context=context,
            form_date=lambda meeting: meeting.convened_on or min(meeting.held_on, timezone.localdate()),
            label=str,
            part_labels={"notes": "記書きの見出し"},
        )
    )
    issued_pdfs.register_stored(CODE, file=_sent)


def _sent(meeting: Meeting) -> StoredFile | None:
    notice = Convocation.objects.filter(meeting=meeting).select_related("file").first()
    return notice.file if notice else None
