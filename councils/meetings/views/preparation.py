"""A meeting's preparation tab (準備): the agenda with its papers and letters, pending matters,
convocation and packet.
"""

from collections.abc import Iterable, Sequence
from contextlib import suppress

from django.http import HttpResponse

from councils.agenda import consultation_points, ordering
from councils.agenda.agenda import Part
from councils.agenda.changes import agenda_changes
from councils.agenda.forms import PointForm
from councils.agenda.numbering import rule_of
from councils.agenda.ordering import Order
from councils.agenda.services.agenda import StaleAgenda
from councils.announcements.contents import describe_unannounced
from councils.meetings.agenda_rows import agenda_rows
from councils.meetings.errors import NoBodyRule
from councils.meetings.letter_status import LetterCell, letter_cells
from councils.meetings.pending_items import WaitingMatter, cached_waiting_matters
from councils.meetings.quorum import needed_of
from councils.meetings.roster import AmbiguousTermError, roster_of
from councils.meetings.sections import PREPARATION
from councils.meetings.services.paper_numbers import are_numbers_cited, new_numbers
from councils.meetings.views.page_context import MeetingPage, Roster
from councils.meetings.views.steps import find_meeting
from councils.models import Answer, BodyKind, LetterKind, Meeting, MeetingStatus
from councils.papers.readiness import UNDER_WAY, remarks
from councils.papers.uploads import flagged_by_paper
from nerima_core.common.request_cache import with_request_cache
from nerima_core.common.views import render_form
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.steps import blocking_step, current_step

_ACTIONS = [
    "arrange_agenda", "refresh_agenda", "add_agenda_block", "edit_agenda_block", "add_agenda_item", "put_on_agenda",
    "edit_agenda_item", "remove_agenda_item", "number_consultation", "correct_consultation_number",
    "consult_on_point", "withdraw_point", "choose_ground", "draft_consultation_letter", "edit_meeting_paper",
    "remove_meeting_paper", "attach_to_paper", "remove_paper_attachment",
]  # fmt: skip
_MOST_WAITING = 50


@with_request_cache
def view_agenda(request: SignedInRequest, pk: int) -> HttpResponse:
    return preparation_page(request, find_meeting(request, PREPARATION, pk))


def preparation_page(
    request: SignedInRequest,
    meeting: Meeting,
    *,
    stale: StaleAgenda | None = None,
    chosen: Order | None = None,
    roster: Roster | None = None,
) -> HttpResponse:
    """Render the meeting's preparation tab (準備).

    `stale` is the error that rejected the submitted agenda order `chosen`, which is then shown beside the current
    order.
    """
    page = MeetingPage(meeting, request.user, PREPARATION, _ACTIONS)
    rows = meeting.papers.filter(is_removed=False).select_related("item", "paper__proposal", "file")
    rows = rows.prefetch_related("attachments__file", "attachments__same_as__paper", "attachments__same_as__file")
    papers = list(rows)
    letters = letter_cells(
        meeting,
        page.lines,
        LetterKind.CONSULTATION,
        may_write="draft_consultation_letter" in page.may,
        today=page.today,
    )
    notice = page.notice_card()
    packet = page.packet_card()
    opening = page.steps.opening()
    changes = agenda_changes(meeting, page.parts, hidden=page.hidden)
    waiting_lines = cached_waiting_matters(meeting, request.user, page.today) if "put_on_agenda" in page.may else []
    waiting = _waiting(meeting, waiting_lines, request.GET.get("chosen", ""))
    steps = [notice.step, *(cell.step for cell in letters.values() if cell.step)]
    # A document awaiting approval (決裁) has no button, but it still blocks the steps after it.
    if blocking_step([notice.step]) is None and not any(cell.is_unissued for cell in letters.values()):
        steps.append(packet.step)
        if packet.shows != "making":  # That card reloads itself, with the next primary button.
            steps.append(opening)
    # Each of these has a primary button of its own.
    is_interrupted = bool(roster or stale or changes or waiting["chosen"] or not page.lines)
    is_out_of_order = "number_file_papers" in page.may and bool(new_numbers(meeting, page.parts))
    leaves_some_out = waiting_lines and page.lines and meeting.status == MeetingStatus.PREPARING
    offers_point = "consult_on_point" in page.may and any(map(consultation_points.may_consult, page.lines))
    context = {
        **page.context(),
        **waiting,
        **_attendance(meeting),
        **_announcement(page),
        **_orders(page.parts, chosen),
        "parts": agenda_rows(page.parts, papers, letters, flagged_by_paper(papers, request.user)),
        "offers_first": not (page.lines or roster or waiting["chosen"]),
        "stale": stale,
        "changes": changes,
        "notice": notice,
        "packet": packet,
        "may_renumber": is_out_of_order and not are_numbers_cited(meeting) and packet.shows != "making",
        "opening": opening,
        "primary": None if is_interrupted else current_step(steps),
        "has_notice_record": page.steps.notice_dispatch is not None and rules.may(request.user, "view_dispatch"),
        "notice_remark": f"付議待ちの{len(waiting_lines)}件は含みません。" if leaves_some_out else "",
        "packet_remark": _packet_remark(page, letters.values()),
        "point_field": PointForm.base_fields["point"],
        "ground_field": PointForm.base_fields["ground"],
        "has_closed_item": any(line.item.is_closed for line in page.lines),
        "next_number": consultation_points.next_number(meeting) if offers_point else None,
        "remarks": remarks(meeting, page.parts) if meeting.status in UNDER_WAY and not page.hidden else [],
        "distributions": [] if page.hidden else meeting.distributions.select_related("file", "paper"),
        "follow_ups": page.follow_ups(),
        **(roster or {}),
    }
    return render_form(request, "councils/meeting/preparation.html", context, invalid=stale is not None)


def _waiting(meeting: Meeting, lines: Sequence[WaitingMatter], chosen_key: str) -> dict[str, object]:
    """Return the template context for the matters waiting for the agenda, listing `chosen_key` first.

    At most `_MOST_WAITING` are listed. Links from to-dos set `chosen_key`.
    """
    shown = sorted(lines, key=lambda line: line.key != chosen_key)[:_MOST_WAITING]
    chosen = next((line for line in shown if line.key == chosen_key), None)
    return {
        "waiting": shown,
        "waiting_count": len(lines),
        "plain_keys": [line.key for line in shown if line.is_plain],
        "chosen": chosen,
        # An appeals board (審査会) or a review body (第三者点検) hears proposals and reports only if it is also the
        # council.
        "is_waiting_folded": chosen is None and meeting.body.kind in (BodyKind.APPEALS, BodyKind.REVIEW),
    }


def _packet_remark(page: MeetingPage, letters: Iterable[LetterCell]) -> str:
    if page.hidden or page.steps.has_opened:
        return ""
    unissued = sum(cell.letter is None or cell.letter.is_draft for cell in letters)
    if page.steps.packet is not None:
        return f"諮問書{unissued}件は、未発出のため入っていません。発出後に、再作成してください。" if unissued else ""
    remark = f"諮問書{unissued}件は、発出後に加わります。" if unissued else ""
    reports = [line for line in page.lines if not (line.item.needs_paper or line.item.goes_without_paper)]
    if oral := sum(not line.papers for line in reports):
        remark += f"資料のない報告が{oral}件あります。"
    return remark


def _announcement(page: MeetingPage) -> dict[str, object]:
    may_announce = "announce_meeting" in page.may and page.today <= page.meeting.held_on
    unannounced = describe_unannounced(page.meeting, [line.item for line in page.lines]) if may_announce else ""
    return {"may_announce": may_announce, "unannounced": unannounced}


def _attendance(meeting: Meeting) -> dict[str, object]:
    roll = list(meeting.attendances.seated().select_related("appointment__member"))
    members = len(roll)
    needed = None
    if not roll:
        with suppress(AmbiguousTermError):  # The attendance page (出欠を入力) reports this error.
            members = len(roster_of(meeting.body, meeting.held_on, meeting.term))
    with suppress(NoBodyRule):  # The page's remarks report this error.
        needed = needed_of(rule_of(meeting.body, meeting.held_on).quorum, members)
    return {
        "roll": roll,
        "members": members,
        "needed": needed,
        "answered": sum(row.answer != Answer.NONE for row in roll),
        "coming": sum(row.answer in (Answer.COMING, Answer.LATE) for row in roll),
    }


def _orders(parts: Sequence[Part], chosen: Order | None) -> dict[str, object]:
    order = ordering.order_of(parts)
    if chosen is None:
        return {"order": ordering.written(order)}
    wanted = ordering.brought_up_to_date(chosen, order)
    headings = {part.block.pk: part.block.heading for part in parts}
    titles = {line.item.pk: line.item.title for part in parts for line in part.lines}
    return {
        "order": ordering.written(order),
        "wanted": ordering.written(wanted),
        "wanted_parts": [(headings[block], [titles[item] for item in items]) for block, items in wanted],
    }
