"""事故 as documents with a 保存年限: its 本人への通知 and the files that went out are destroyed, the facts stay."""

from collections.abc import Iterable
from datetime import date

from django.db.models import OuterRef, Q, Subquery
from django.utils import timezone

from incidents.models import Incident, IncidentStatus, Statement, Telling
from incidents.models.statements import DISPOSAL_KIND
from incidents.statements import notice_keys
from registry.disposal import kinds
from registry.disposal.kinds import Finished, Holding


def register_incidents() -> None:
    """Called once, while the application starts."""
    kinds.register(
        kinds.Kind(
            code=DISPOSAL_KIND,
            label="事故",
            model=Incident,
            finished=_finished,
            holdings=(Holding(Telling, "letter", "incident"), Holding(Statement, "file", "incident")),
            erase=notice_keys.erase,
            erased_files=notice_keys.encrypted_files,
            remains=notice_keys.remains,
        )
    )


def _finished(day: date, among: Q) -> Iterable[Finished]:
    """The cases closed or cancelled here before `day`; those taken over from a table never had papers here."""
    ended = Incident.history.filter(id=OuterRef("pk"), action__in=["close_incident", "cancel_incident"])
    rows = Incident.objects.filter(among, status__in=[IncidentStatus.CLOSED, IncidentStatus.CANCELLED])
    rows = rows.annotate(over_at=Subquery(ended.order_by("-history_date").values("history_date")[:1]))
    for case in rows.filter(over_at__isnull=False).order_by("pk"):
        if (over := timezone.localdate(case.over_at)) < day:
            yield Finished(case.pk, "", case.title, case.department_id, over)
