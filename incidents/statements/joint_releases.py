"""Joint press releases: which incidents one release may announce together, and who may read it."""

from datetime import date, timedelta
from typing import Any

from django.db.models import Q, QuerySet

from incidents.models import Incident, IncidentStatus, JointIncident, Publication, Statement, StatementKind
from incidents.models.statements import StatementQuerySet
from nerima_core.common.request_cache import request_cached
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import User

MOST = 20  # incidents in one press release
_RECENT = timedelta(days=366)


def candidates(incident: Incident, today: date) -> QuerySet[Incident]:
    """Return the other incidents that may share a press release with `incident`.

    These are the open ones, and the closed but unpublished ones reported within a year, unless publication was
    declined.
    """
    closed = Q(status=IncidentStatus.CLOSED, published_on__start="", filed_on__gte=today - _RECENT)
    rows = Incident.objects.filter(Q(status=IncidentStatus.OPEN) | closed).exclude(publication=Publication.WITHHELD)
    return rows.exclude(pk=incident.pk).order_by("occurred_on__start", "pk")


def incidents_of(statement: Statement) -> list[Incident]:
    """Return all the incidents that a statement covers, its own first."""
    is_release = statement.pk and statement.kind == StatementKind.PRESS_RELEASE
    return [statement.incident, *(_joined(statement) if is_release else ())]


@request_cached
def _joined(release: Statement) -> list[Incident]:
    return [row.incident for row in release.joint.select_related("incident")]


def statements_about(incident: Incident) -> StatementQuerySet:
    """Return the incident's own statements, and other incidents' joint press releases that also announce it."""
    joint = JointIncident.objects.filter(incident=incident).values("statement")
    return Statement.objects.filter(Q(incident=incident) | Q(pk__in=joint))


def hidden_from(actor: Actor) -> QuerySet[JointIncident]:
    """Return the `JointIncident` rows that link a joint press release to an incident that `actor` may not see."""
    if isinstance(actor, User) and rules.may_on_all(actor, "view_statement"):
        return JointIncident.objects.none()
    visible = rules.permitted(Incident.objects.all(), actor, "view_statement").values("pk")
    return JointIncident.objects.exclude(incident__in=visible, statement__incident__in=visible)


def readable_statements(incident: Incident, actor: Actor) -> StatementQuerySet:
    """Return the statements about the incident, except unissued joint releases with an incident hidden from `actor`.

    It does not otherwise check that `actor` may read them.
    """
    return statements_about(incident).exclude(pk__in=_unreadable(actor)).with_disposal()


def readable_about(incidents: QuerySet[Incident], actor: Actor) -> StatementQuerySet:
    """Return the statements about any of the incidents, except unissued joint releases with an incident hidden from
    `actor`.
    """
    joint = JointIncident.objects.filter(incident__in=incidents).values("statement")
    rows = Statement.objects.filter(Q(incident__in=incidents) | Q(pk__in=joint))
    return rows.exclude(pk__in=_unreadable(actor)).with_disposal()


def _unreadable(actor: Actor) -> QuerySet[Any, Any]:
    return hidden_from(actor).exclude(statement__status=PaperStatus.ISSUED).values("statement")
