"""Detects that a posted press release which may have substituted for notifying the persons was taken down.

Only the office can say whether the release was that substitute.
"""

from incidents.models import Incident, ReleasePosting
from incidents.statements.joint_releases import statements_about

LABEL = "本人への通知に代わる措置"
TAKEN_DOWN = "公表ページにプレスリリースの掲載なし"


def has_lost_posting(incident: Incident) -> bool:
    """Return whether the incident has a substitute for notifying the persons, and all its posted releases were taken
    down.

    It is False if no release was ever posted.
    """
    if not incident.substitute_measure:
        return False
    postings = ReleasePosting.objects.filter(statement__in=statements_about(incident))
    return set(postings.values_list("is_removed", flat=True)) == {True}


def substitute_may_have_lapsed(incident: Incident) -> bool:
    """Return whether the substitute for notifying the persons may have lapsed, because its press release was taken
    down.

    It is False if the office has given a reason for not posting the release again.
    """
    waived = [row[0] for waiver in (incident.waived_updates or {}).values() for row in waiver["values"]]
    return LABEL not in waived and has_lost_posting(incident)
