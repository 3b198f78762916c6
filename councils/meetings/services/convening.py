"""招集: the notice goes out, and what was sent stays as it was."""

from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.safestring import SafeString

from councils.keeping import CONVOCATION
from councils.meetings.convocation_changes import agenda_difference
from councils.meetings.locks import locked_meeting
from councils.meetings.sheets import CODE, notice_values
from councils.models import Body, Convocation, Meeting, MeetingStatus
from councils.models.meetings import NOTICE_KIND
from nerima_core.common import fiscal_year
from nerima_core.dispatches.models import IN_FORCE, Dispatch
from nerima_core.dispatches.services import issuance
from nerima_core.dispatches.services.issuance import NO_ISSUE_DETAILS, IssueDetails
from nerima_core.files import services as files
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.municipality import signature
from nerima_core.printing import output, sheets
from nerima_core.printing.errors import NoLayout
from nerima_core.printing.prose.placeholders import is_unfilled

PAPER_KIND = NOTICE_KIND


class TooLateToReply(DomainError):
    """回答期限の誤り."""

    default_message = "回答期限は、本日から開催日までの日にしてください。"


@transaction.atomic
def convene_meeting(
    meeting: Meeting,
    *,
    actor: Actor,
    text: str = "",
    reply_by: date | None = None,
    allow_missing: bool = False,
    document_number: str = "",
    issuer: str = "",
    has_seal: bool = False,
    particulars: IssueDetails = NO_ISSUE_DETAILS,
) -> Meeting:
    """会議の招集: the 開催通知 of today is kept as the PDF that goes out; a second one replaces the first.

    Without a `document_number` it gets the body's next one, without an `issuer` the municipality's head sends it.
    Raises TooLateToReply, NotApproved, MissingGlyphs, ValidationError for a blank left to fill.
    """
    meeting = locked_meeting(meeting, actor, "convene_meeting")
    Body.objects.select_for_update().get(pk=meeting.body_id)  # two notices at once get two numbers
    today = timezone.localdate()
    fields = {"text": text, "document_number": document_number, "issuer": issuer, "has_seal": has_seal}
    day = particulars.sent_on or today
    notice = _notice(meeting, day, reply_by=reply_by, **fields)
    given = {"particulars": particulars, "options": fields | {"reply_by": reply_by and str(reply_by)}}
    with issuance.issue(PAPER_KIND, meeting, on=today, actor=actor, **given):
        meeting.store_as(actor, action="convene_meeting", status=MeetingStatus.CONVENED, convened_on=day)
        meeting.replacement = replacement(meeting)  # It reads the earlier notice, which the next line overwrites.
        notice.save_as(actor, action="convene_meeting")
        pdf = output.print_rows(sheets.get(CODE), [meeting], today=day, allow_missing=allow_missing)
        notice.file = files.store(f"{meeting}開催通知.pdf", pdf, actor=actor, purpose=CONVOCATION)
        notice.save_as(actor, action="convene_meeting")
        meeting.issued_on = day  # for the register (councils.paper_kinds)
    return meeting


def preview_convocation(meeting: Meeting, **fields: Any) -> SafeString:
    """The notice as `convene_meeting` would send it today; refuses as that does, and writes nothing."""
    today = timezone.localdate()
    return render_notice(notice_values(_notice(meeting, today, **fields), meeting, today, replacement(meeting)), today)


def render_notice(values: Any, today: date) -> SafeString:
    """In today's layout. Raises NoLayout."""
    sheet, layout = sheets.get(CODE), sheets.layout_on(CODE, today)
    if layout is None:
        raise NoLayout(sheet.title, today)
    return sheets.render_fragment(sheet, values, layout)


def replacement(meeting: Meeting) -> str:
    """Return the words with which a new notice says what changed and names the one in force; "" for the first."""
    earlier = Dispatch.objects.of(PAPER_KIND, meeting.pk).filter(status__in=IN_FORCE).first()
    return f"{_describe_move(meeting)}この通知は、{earlier.citation}の通知に代わるものです。" if earlier else ""


def _describe_move(meeting: Meeting) -> str:
    told = Convocation.objects.filter(meeting=meeting, told_day__isnull=False).first()
    if told is None:
        return ""
    changes = {
        "日時": told.told_day != meeting.held_on or told.told_time not in (None, meeting.starts_at),
        "場所": told.told_place not in ("", meeting.place),
        "回答期限": told.told_replies_due_on != meeting.replies_due_on,
    }
    if meeting.is_written != (told.told_replies_due_on is not None):
        changes = {"開催方法": True}
    changes["議題"] = bool(agenda_difference(meeting))
    names = "、".join(name for name, has_changed in changes.items() if has_changed)
    return f"{'および'.join(names.rsplit('、', 1))}を変更しました。" if names else ""


def _notice(meeting: Meeting, today: date, **fields: Any) -> Convocation:
    notice = Convocation.objects.filter(meeting=meeting).first() or Convocation(meeting=meeting)
    for name, value in fields.items():
        setattr(notice, name, value)
    notice.told_replies_due_on = meeting.replies_due_on
    if meeting.is_written:
        notice.reply_by = None
    if notice.reply_by is not None and not min(today, meeting.held_on) <= notice.reply_by <= meeting.held_on:
        raise TooLateToReply
    if blanks := [name for name in ("document_number", "issuer", "text") if is_unfilled(getattr(notice, name))]:
        raise ValidationError(dict.fromkeys(blanks, "未入力の箇所があります。入力してから発出してください。"))
    notice.document_number = notice.document_number or _next_number(meeting.body, today)
    notice.issuer, notice.file = notice.issuer or signature(None, today), None
    notice.told_day, notice.told_time, notice.told_place = meeting.held_on, meeting.starts_at, meeting.place
    notice.full_clean()
    return notice


def _next_number(body: Body, day: date) -> str:
    """「令和8年度審議会通知第3号」. The trail has the numbers of replaced notices too, so none is given twice."""
    series = f"{fiscal_year.label(fiscal_year.of(day))}{body.short_name}通知第"
    used = Convocation.history.filter(document_number__startswith=series).values_list("document_number", flat=True)
    figures = (number.removeprefix(series).removesuffix("号") for number in used)
    return f"{series}{max((int(one) for one in figures if one.isdecimal()), default=0) + 1}号"
