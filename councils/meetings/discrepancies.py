"""Finds inconsistencies between a meeting's results, attendance and minutes."""

from functools import cache
from typing import Any, cast

from councils.meetings.quorum import counts_since, members_present, quorum_shown
from councils.models import AgendaItem, Meeting, MeetingStatus, Minutes, MinutesStatus, Outcome
from councils.models.votes import NO_DECISION, Vote


def discrepancies(meeting: Meeting) -> list[str]:
    """Return a message for each inconsistency in the meeting's record, saying how to fix it."""
    if meeting.status not in (MeetingStatus.OPEN, MeetingStatus.CLOSED):
        return []
    found = []
    if meeting.status == MeetingStatus.CLOSED and (
        items := list(meeting.items.filter(is_removed=False, outcome__is_undone=True))
    ):
        found.append(f"{_named(items)}の結果が取り消されたままです。「当日」で、正しい結果を記録してください。")
    return found + attendance_discrepancies(meeting) + minutes_discrepancies(meeting)


def attendance_discrepancies(meeting: Meeting) -> list[str]:
    """Return a message for the decisions without a quorum, and one for the votes that do not fit the attendance."""
    found = []
    if items := without_quorum(meeting):
        found.append(quorum_words(items))
    if items := _miscounted(meeting):
        found.append(
            f"{_named(items)}の採決の数が、現在の出欠と合いません。出欠を修正するか、結果を取り消して記録し直してください。"
        )
    return found


def _miscounted(meeting: Meeting) -> list[AgendaItem]:
    """Return the agenda items whose counted vote would be rejected if it were entered with the current attendance."""
    outcomes = Outcome.objects.filter(item__meeting=meeting, is_undone=False, vote__present__isnull=False)
    found = []
    for outcome in outcomes.exclude(vote__in_favour=None, vote__against=None).select_related("item", "vote"):
        vote = cast(Vote, outcome.vote)  # the filter requires one
        counts = {members_present(meeting, vote.taken_at)} if vote.taken_at else counts_since(meeting, None)
        if (vote.in_favour or 0) + (vote.against or 0) > max(counts) or vote.misses_unanimity(min(counts)):
            found.append(outcome.item)
    return found


def minutes_discrepancies(meeting: Meeting) -> list[str]:
    """Return a warning, in a list, if results changed after the minutes (会議要録) were finalized; otherwise `[]`."""
    items = changed_since_minutes(meeting)
    return [f"会議要録の確定後に、{_named(items)}の結果が変更されました。会議要録の訂正が必要です。"] if items else []


def quorum_words(items: list[AgendaItem]) -> str:
    """Return the error message saying that a quorum cannot be confirmed for the results of `items`."""
    return (
        f"現在の出欠では、{_named(items)}の結果の時点の定足数を確認できません。"
        "出欠を修正するか、結果を取り消して記録し直してください。"
    )


def without_quorum(meeting: Meeting) -> list[AgendaItem]:
    """Return the agenda items decided when, by the current attendance record, a quorum was or may have been lacking."""
    needed = quorum_shown(meeting)[0]
    if needed is None or min(counts_since(meeting, None)) >= needed:
        return []
    outcomes = Outcome.objects.filter(item__meeting=meeting, is_undone=False).exclude(result__in=NO_DECISION)
    present = cache(lambda at: members_present(meeting, at) if at else 0)
    return [
        one.item
        for one in outcomes.select_related("item", "vote")
        if present(one.taken_at or (one.vote and one.vote.taken_at) or one.item.begun_at) < needed
    ]


def changed_since_minutes(meeting: Meeting) -> list[AgendaItem]:
    """Return the agenda items whose outcome has changed since the minutes (会議要録) were last finalized."""
    settled_at = online = None
    trail = Minutes.history.filter(meeting=meeting.pk).order_by("history_id")
    for action, status, at in trail.values_list("action", "status", "history_date"):
        if action == "settle_minutes":
            settled_at = at
        elif action == "abandon_minutes_correction":  # The minutes revert to the published text.
            settled_at = online
        if status == MinutesStatus.PUBLISHED:
            online = settled_at
    if settled_at is None:
        return []
    then, now = {}, {}
    for row in Outcome.history.filter(item__meeting=meeting).select_related("vote").order_by("history_id"):
        now[row.item_id] = _outcome_content(row)
        if row.history_date <= settled_at:
            then[row.item_id] = now[row.item_id]
    changed = [key for key in now if now[key] != then.get(key)]
    return list(AgendaItem.objects.filter(pk__in=changed))


def _outcome_content(row: Any) -> tuple[Any, ...] | None:
    """Return the result, conditions, opinions and vote of an outcome's history row, or None if it was undone."""
    vote = row.vote and (row.vote.method, row.vote.extent, row.vote.in_favour, row.vote.against)
    return None if row.is_undone else (row.result, row.conditions, row.opinion, row.dissent, vote)


def _named(items: list[AgendaItem]) -> str:
    return "".join(f"「{item}」" for item in items)
