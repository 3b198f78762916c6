"""The days on which what was public of an incident was corrected. A later correction hides no earlier one."""

from datetime import date

from django.db.models import QuerySet

from incidents.models import Incident, Statement, StatementSection


def of(incidents: QuerySet[Incident]) -> list[tuple[date, int]]:
    """Return each day with its incident's key, the newest first. A release counts also after it was taken down."""
    # An incident holds only its last day. The trail is asked for nothing but the earlier ones.
    versions = Incident.history.filter(id__in=incidents.exclude(corrected_on=None).values("pk"))
    days = set(versions.exclude(corrected_on=None).order_by().values_list("corrected_on", "id").distinct())
    corrections = StatementSection.objects.filter(key="replaces", is_removed=False).values("statement")
    posted: QuerySet = Statement.objects.filter(posting__isnull=False, pk__in=corrections).with_dispatch()
    keys = incidents.values("pk")
    own = posted.filter(incident__in=keys).order_by().values_list("sending_day", "incident")
    joint = posted.filter(joint__incident__in=keys).order_by().values_list("sending_day", "joint__incident")
    days.update(own.union(joint))
    return sorted((row for row in days if row[0]), reverse=True)
