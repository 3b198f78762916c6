"""Compares an issued convocation (開催通知) with the current agenda and members."""

from operator import itemgetter
from typing import Any

from django.db.models import Case, Exists, OuterRef, QuerySet, Subquery, When

from councils.models import AgendaBlock, AgendaItem, Appointment, Attendance, Convocation, Meeting
from councils.models.meetings import NOTICE_KIND
from nerima_core.dispatches.models import IN_FORCE, Dispatch, Status
from nerima_core.web.tasks.start_dates import first_of, first_written

_OF_ITEM = ("is_removed", "block", "position", "title", "point", "is_public")
_OF_BLOCK = ("position", "heading")
Item = dict[str, Any]
NEW_MEMBER = "開催通知の送付後に委嘱した委員がいます。再発出して、送付してください。"


def has_new_member() -> Exists:
    """Return an expression for whether a meeting has a member who was appointed after its last convocation was sent."""
    notices = Dispatch.objects.of(NOTICE_KIND, OuterRef("meeting")).filter(status__in=IN_FORCE)
    notices = notices.annotate(sent_at=Case(When(status=Status.SENT, then=first_written(Dispatch, "status"))))
    seats = Appointment.history.filter(id=OuterRef("appointment"))
    called: QuerySet = Attendance.objects.seated().filter(meeting=OuterRef("pk"))
    called = called.alias(appointed_at=first_of(seats))
    return Exists(called.filter(appointed_at__gt=Subquery(notices.values("sent_at")[:1])))


def agenda_difference(meeting: Meeting) -> str:
    """Return a message describing how the agenda has changed since the last convocation, or "" if it has not."""
    told, now = _issued_and_current_items(meeting)
    if {item["pk"] for item in told} != {item["pk"] for item in now}:
        return "発出後に議題が追加または削除されました。"
    if list(map(_place, told)) != list(map(_place, now)):
        return "発出後に議題の順序が変更されました。通知の順序や番号と異なります。"
    if list(map(_printed_values, told)) != list(map(_printed_values, now)):
        return "発出後に議題の件名、区分の見出しまたは公開の別が変更されました。"
    return ""


def _issued_and_current_items(meeting: Meeting) -> tuple[list[Item], list[Item]]:
    """Return the agenda items as of the last convocation's issue, and the current agenda items.

    Both lists are empty if no convocation was issued. Uses one query, reading the earlier state from the audit trail.
    """
    issues = Convocation.history.filter(meeting=meeting.pk, action="convene_meeting").order_by("-history_id")
    issued_at = Subquery(issues.values("history_date")[:1])
    items = AgendaItem.history.filter(id=OuterRef("pk"), history_date__lte=issued_at).order_by("-history_id")
    # Using the item's current block is enough: an item moved to another block counts as reordered anyway.
    blocks = AgendaBlock.history.filter(id=OuterRef("block"), history_date__lte=issued_at).order_by("-history_id")
    past = {name: items.values(name) for name in _OF_ITEM}
    past |= {f"block__{name}": blocks.values(name) for name in _OF_BLOCK}
    told = {f"told_{name}": Subquery(entries[:1]) for name, entries in past.items()}
    rows = list(meeting.items.filter(Exists(issues)).values("pk", *past, **told))
    then = [{"pk": row["pk"]} | {name: row[f"told_{name}"] for name in past} for row in rows]
    return _listed(then), _listed(rows)


def _listed(items: list[Item]) -> list[Item]:
    """Return the agenda items in order, excluding removed ones and those that did not exist yet (null values)."""
    standing = [item for item in items if item["is_removed"] is False]
    standing.sort(key=itemgetter("block", "position", "pk"))
    return sorted(standing, key=lambda item: item["block__position"] or 0)


def _place(item: Item) -> tuple[int, int]:
    return item["block"], item["pk"]


def _printed_values(item: Item) -> tuple[object, ...]:
    """Return the values that determine how an agenda item is printed in the notice of a council meeting (開催通知).

    For the item's issue to discuss (論点), only its presence affects the printed title, not its text.
    """
    return item["block__heading"], item["title"], bool(item["point"]), item["is_public"]
