"""Detects that a posted press release which may have substituted for notifying the persons was taken down.

Only the office can say whether the release was that substitute.
"""

from incidents.models import Incident, ReleasePosting
from incidents.statements.joint_releases import statements_about

LABEL = "本人への通知に代わる措置"
TAKEN_DOWN = "公表ページにプレスリリースの掲載なし"


def has_lost_posting(incident: Incident) -> bool:
    """Return whether an incident's press releases, which may stand in for notifying those affected, were all taken
    down.

    It is False if the incident records no substitute for that notification, or if no release was ever posted.
    """
    if not incident.substitute_measure:
        return False
    postings = ReleasePosting.objects.filter(statement__in=statements_about(incident))
    return set(postings.values_list("is_removed", flat=True)) == {True}


def substitute_may_have_lapsed(incident: Incident) -> bool:
    """Return whether a press release that may have stood in for notifying the affected persons was taken down.

    It is False if another release about the incident is still posted, or if the office has given a reason for not
    posting the release again.
    """
    waived = [row[0] for waiver in (incident.waived_updates or {}).values() for row in waiver["values"]]
    return LABEL not in waived and has_lost_posting(incident)
