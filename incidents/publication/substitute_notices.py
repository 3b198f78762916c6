"""A posted release may be what stands for the notice to the persons. Only the office can say whether it was."""

from incidents.models import Incident, ReleasePosting
from incidents.statements.joint_releases import statements_about

LABEL = "本人への通知に代わる措置"
TAKEN_DOWN = "公表ページにプレスリリースの掲載なし"


def has_lost_posting(incident: Incident) -> bool:
    """Return whether it has such a measure, and all its releases that were posted have been taken down."""
    if not incident.substitute_measure:
        return False
    postings = ReleasePosting.objects.filter(statement__in=statements_about(incident))
    return set(postings.values_list("is_removed", flat=True)) == {True}


def is_in_doubt(incident: Incident) -> bool:
    """As `has_lost_posting`, unless the office has given a reason for not posting again."""
    waived = [row[0] for waiver in (incident.waived_updates or {}).values() for row in waiver["values"]]
    return LABEL not in waived and has_lost_posting(incident)
