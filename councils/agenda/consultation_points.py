"""Queries for consulting the council (諮問) on a single point of a proposal (法129条).

They say which agenda items allow it, and which point is still open.
"""

from councils.agenda.agenda import Line
from councils.agenda.lawful import consults_on_files
from councils.agenda.numbering import next_consultation_number, rule_of, series_of
from councils.models import AgendaItem, Meeting, Outcome, Result
from nerima_core.history.errors import DomainError
from registry.records.models import Proposal


def may_consult(line: Line) -> bool:
    """Return whether the agenda line offers asking the council's opinion on one issue of its proposal
    (論点を諮問する).
    """
    return line.outcome is None and not line.item.point and not obstacle_to_point(line.item)


def obstacle_to_point(item: AgendaItem) -> str:
    """Return why the council's opinion cannot be asked on a single issue (論点) of this agenda item, or
    "" if it can.
    """
    if item.proposal is None:
        return "論点を諮問できるのは、案件の議題のみです。その他の事項は、諮問の区分に議題を追加してください。"
    if consults_on_files(item.meeting.body, item.meeting.held_on) or not item.reports_filing:
        return "この会議には、案件そのものを諮問できます。諮問として受理した案件を、次第に追加してください。"
    if not item.point and not item.proposal.is_waiting:
        return f"案件は、報告を待っていません（{item.proposal.get_status_display()}）。案件のページで確認してください。"
    return ""


def next_number(meeting: Meeting) -> int | None:
    """Return the number that the next consultation (諮問) gets, or None if the body has no numbering rule or term."""
    try:
        restart = rule_of(meeting.body, meeting.held_on).consultation_restart
        return next_consultation_number(meeting.body, series_of(restart, meeting.held_on, meeting.term))
    except DomainError:
        return None


def open_point(meeting: Meeting, proposal: Proposal) -> AgendaItem | None:
    """Return the proposal's last agenda item at this meeting's council body if its issue (論点) is open, else None.

    The issue is the question on which the council's opinion was asked. It is open if the item was deferred or has no
    outcome, for example because it was removed.
    """
    last = proposal.agenda_items.filter(meeting__body=meeting.body_id).order_by("pk").last()
    if last is None or not last.point:
        return None
    settled = Outcome.objects.filter(item=last, is_undone=False).exclude(result=Result.CONTINUED)
    return None if settled.exists() else last
