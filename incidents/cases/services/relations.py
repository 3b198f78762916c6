"""Services that link an incident with other cases, and that review the date from which its deadlines count."""

from datetime import date, timedelta
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q, QuerySet

from incidents.cases.organs import organ_of, organs_of
from incidents.cases.services.reporting import report_incident
from incidents.cases.source_cases import earlier_day
from incidents.models import Incident, IncidentStatus
from nerima_core.common.wareki import PartialDate
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize

_RECENT = timedelta(days=2 * 366)


def linkable_incidents(actor: Actor, on: date) -> QuerySet[Incident]:
    """Return the incidents that `actor` may link a case to: unfinished ones, and for the office also recent closed
    ones.

    Only the office links to a closed incident, because nobody would look at that incident again.
    """
    offered = Q(status__in=[IncidentStatus.REPORTED, IncidentStatus.OPEN])
    if rules.is_granted(actor, "reopen_incident"):
        since = on - _RECENT
        offered |= Q(filed_on__gte=since) | Q(occurred_on__start__gte=since.isoformat())
    return rules.permitted(Incident.objects.standing().filter(offered), actor, "view_incident")


def require_linkable(incident: Incident | None, actor: Actor, on: date) -> None:
    if incident and not linkable_incidents(actor, on).filter(pk=incident.pk).exists():
        raise ValidationError({"incident": "この事故には関連付けできません。一覧から選択し直してください。"})


@transaction.atomic
def report_related_incident(first: Incident, *, on: date, actor: Actor, **report: Any) -> Incident:
    """Report the same event as a new, linked incident of another organ (実施機関).

    `report` holds the arguments for `report_incident`.
    """
    first = lock_and_authorize(first, actor, "report_related_incident")
    if [organ_of(report["department"])] == organs_of(first)[:1]:
        message = "元の事故と同じ実施機関の課です。同じ実施機関の課は、元の事故の編集で「所管」に追加してください。"
        raise ValidationError({"department": message})
    report["values"] = {"finder": first.finder, "media": first.media, **report["values"]}
    incident = report_incident(on=on, actor=actor, **report)
    return incident.store_as(actor, action="report_related_incident", related_to=first)


@transaction.atomic
def link_related_incident(row: Incident, *, incident: Incident | None, lock: int, on: date, actor: Actor) -> Incident:
    """Link `row` to an `incident` that another organ (実施機関) has already reported. None removes the link."""
    row = lock_and_authorize(row, actor, "link_related_incident")
    row.check_lock(lock)
    require_linkable(incident, actor, on)
    if incident and organs_of(incident)[:1] == organs_of(row)[:1]:
        raise ValidationError(
            {"incident": "同じ実施機関の事故です。二重に報告された事故は、一方を取り消してください。"}
        )
    if incident and incident.related_to_id == row.pk:
        raise ValidationError({"incident": "既に関連付けられています。解除は、その事故のページで行います。"})
    return row.store_as(actor, action="link_related_incident", related_to=incident)


@transaction.atomic
def review_knowing_day(
    incident: Incident, *, day: date | None, adopts: bool, reason: str, lock: int, actor: Actor
) -> Incident:
    """Settle whether the incident was already known on `day`, the earlier date of a related case.

    If `adopts`, that day is stored as a date known, from which reporting deadlines normally count. Otherwise `reason`
    records why it was not known then.
    """
    incident = lock_and_authorize(incident, actor, "review_knowing_day")
    incident.check_lock(lock)
    earlier = earlier_day(incident)
    if earlier is None or earlier.day != day:
        raise DomainError("この日付は、確認の対象ではなくなりました。事故のページを開き直してください。")
    if not adopts:
        if not reason.strip():
            raise ValidationError({"reason": "その日には事態を知らなかったと判断した理由を入力してください。"})
        return incident.store_as(actor, action="review_knowing_day", reason=reason, dismissed_knowing_on=day)
    if earlier.day < (incident.occurred_on.start or date.min):
        raise DomainError("事故の発生日より前の日です。先に「事故を編集」で、発生日を改めてください。")
    setattr(incident, earlier.origin.knowing_field, PartialDate.of(earlier.day))
    if earlier.day < (incident.noticed_on.start or date.max):
        incident.noticed_on = PartialDate.of(earlier.day)
    return incident.store_as(actor, action="review_knowing_day", reason=reason)
