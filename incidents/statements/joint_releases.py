"""複数の事故のプレスリリース: which incidents one release may announce, and who may read it."""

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

MOST = 20  # incidents of one release
_RECENT = timedelta(days=366)


def candidates(incident: Incident, today: date) -> QuerySet[Incident]:
    """Those under way, and those reported within a year that are closed but not published; none that is withheld."""
    closed = Q(status=IncidentStatus.CLOSED, published_on__start="", filed_on__gte=today - _RECENT)
    rows = Incident.objects.filter(Q(status=IncidentStatus.OPEN) | closed).exclude(publication=Publication.WITHHELD)
    return rows.exclude(pk=incident.pk).order_by("occurred_on__start", "pk")


def incidents_of(statement: Statement) -> list[Incident]:
    """All that a statement is about, its own first."""
    is_release = statement.pk and statement.kind == StatementKind.PRESS_RELEASE
    return [statement.incident, *(_joined(statement) if is_release else ())]


@request_cached
def _joined(release: Statement) -> list[Incident]:
    return [row.incident for row in release.joint.select_related("incident")]


def statements_about(incident: Incident) -> StatementQuerySet:
    """Its own statements, and the releases of other incidents that announce it too."""
    joint = JointIncident.objects.filter(incident=incident).values("statement")
    return Statement.objects.filter(Q(incident=incident) | Q(pk__in=joint))


def hidden_from(actor: Actor) -> QuerySet[JointIncident]:
    """The rows of joint releases with an incident that `actor` may not see."""
    if isinstance(actor, User) and rules.may_on_all(actor, "view_statement"):
        return JointIncident.objects.none()
    visible = rules.permitted(Incident.objects.all(), actor, "view_statement").values("pk")
    return JointIncident.objects.exclude(incident__in=visible, statement__incident__in=visible)


def readable(incident: Incident, actor: Actor) -> StatementQuerySet:
    """`statements_about`, but a joint release that has not gone out only for those who see all its incidents."""
    return statements_about(incident).exclude(pk__in=_unreadable(actor)).with_disposal()


def readable_about(incidents: QuerySet[Incident], actor: Actor) -> StatementQuerySet:
    """`readable` for several incidents."""
    joint = JointIncident.objects.filter(incident__in=incidents).values("statement")
    rows = Statement.objects.filter(Q(incident__in=incidents) | Q(pk__in=joint))
    return rows.exclude(pk__in=_unreadable(actor)).with_disposal()


def _unreadable(actor: Actor) -> QuerySet[Any, Any]:
    return hidden_from(actor).exclude(statement__status=PaperStatus.ISSUED).values("statement")
