"""Works out which group of affected persons a notice (本人通知) goes to, and how many they are."""

from django.core.exceptions import ValidationError
from django.utils import timezone

from incidents.duties.facts import persons_of
from incidents.duties.notice_groups import NoticeGroups
from incidents.duties.standing import duties_of
from incidents.follow_up_notices.follow_up_texts import sequel_readers
from incidents.follow_up_notices.sent_notices import logs_of
from incidents.models import Certainty, Incident, Reach, Statement
from incidents.models.quantities import total_persons
from incidents.statements.facts import quantities_of
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services.locks import dispatch_for_draft


def notice_recipients(statement: Statement) -> tuple[NoticeGroups, str, int | None]:
    """Return the groups of affected persons, the group to suggest for this notice, and that group's size.

    The size is None unless the count of persons is exact and it is known how many are notified. A corrected notice gets
    no suggested group, and the size of the notice that it replaces.
    """
    groups = duties_of(statement.incident, timezone.localdate()).notice.groups
    counted = total_persons(quantities_of(statement.incident))
    sizes = {Reach.OWED: groups.owed, Reach.RETURNED: groups.returned, Reach.TOLD: groups.told}
    reach, number = next(((reach, number) for reach, number in sizes.items() if number), (Reach.OWED, groups.excused))
    # While the count is only a lower bound, the duty is met only by a notice to everyone who still requires one.
    if groups.owed and groups.owed == groups.owed_again and counted and counted.certainty != Certainty.AT_LEAST:
        reach = Reach.ADDED
    if reach == Reach.TOLD:
        number = follow_up_recipient_count(statement.incident, groups)
    if replaced := _replaced(statement):  # a correction goes to the original's recipients
        return groups, "", replaced.options.get("persons")
    is_known = counted and counted.certainty == Certainty.EXACT and not groups.is_unsure
    return groups, reach, number if is_known else None


def follow_up_recipient_count(incident: Incident, groups: NoticeGroups) -> int:
    """Count the notified persons who should get a follow-up notice; all of them if an earlier notice has no count."""
    log = logs_of((incident.pk,))[incident.pk]
    sizes = [size for _, size in sequel_readers(log, incident)]
    # While notice of added items is outstanding, it is unknown which notice the persons dropped from the count
    # received.
    most = groups.told if groups.owed_again else groups.told + groups.dropped
    return min(sum(sizes), most) if sizes and all(sizes) else most


def notice_coverage(notice: Statement, recipients: int | None, reach: str) -> dict[str, object]:
    """Return {"reach": group, "recipients": number} for a notice to the persons affected by an incident.

    The number is None if none was given, or if the notice has no group and goes to all of them.
    """
    counted = persons_of(notice.incident.quantities.filter(is_removed=False))
    reach = _checked_reach(notice, reach, recipients)
    least = counted.least or counted.most if counted else None  # an upper bound has no minimum
    # Only the correction of an earlier release's notice has no group.
    is_for_all = not reach and least and recipients and recipients >= least
    return {"reach": reach, "recipients": None if is_for_all else recipients or None}


def _checked_reach(statement: Statement, reach: str, persons: int | None) -> str:
    """Validate and return `reach`, the group of an incident's affected persons that a notice is sent to.

    A corrected notice derives its group from the notice it replaces. Raises ValidationError if no group was chosen, or
    if `persons` exceeds the group's size.
    """
    if replaced := _replaced(statement):
        reach = (Statement.objects.get(pk=replaced.row).coverage or {}).get("reach", "")
        return Reach.TOLD if reach and replaced.sent_on else reach
    if not reach:
        raise ValidationError({"reach": "通知の相手を選択してください。"})
    groups = duties_of(statement.incident, timezone.localdate()).notice.groups
    if why := groups.why_not(reach, persons, is_letter=True):
        raise ValidationError({"persons": why})
    return reach


def _replaced(statement: Statement) -> Dispatch | None:
    return dispatch_for_draft(kinds.get(Statement.PAPER_KIND), statement).replaces
