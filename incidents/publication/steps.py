"""Steps and pending events for a delayed publication: one that is on hold, or that waits for the next batch."""

from datetime import date, timedelta

from django.urls import reverse

from incidents.duties.standing import Duties
from incidents.models import Incident, IncidentStatus, PublicationPolicy
from incidents.publication.publishing import HELD, periods
from nerima_core.web.steps import Button, PendingEvent, Step, StepLink


def hold_url(incident: Incident) -> str:
    return reverse("decide_publication", args=[incident.pk], query={"publication": HELD})


def hold_step(incident: Incident, until: date, duties: Duties, *, may_decide: bool) -> Step:
    """Return the step for an incident's publication that is on hold until `until`. It does not block the reports.

    While the hold lasts, it does not block closing either.
    """
    url = reverse("decide_publication", args=[incident.pk])
    owes_more = bool(duties.open_points)
    if until <= duties.day:
        button = Button("公表方法を決定", url) if may_decide else None
        note = f"保留の理由：{incident.hold_reason}"
        return Step("保留した公表の見直し", optional=owes_more, note=note, button=button, due=until)
    events = [StepLink("保留の期間を変更", hold_url(incident))] if may_decide else []
    return Step(
        "公表",
        optional=owes_more or incident.status != IncidentStatus.CLOSED,
        button=Button("保留の理由がなくなった", url) if may_decide else None,
        wait=PendingEvent("公表を保留しています", until, [("保留の理由", incident.hold_reason)], events),
    )


def batch_wait(incident: Incident, policy: PublicationPolicy | None, today: date) -> PendingEvent | None:
    """Return the incident's wait for the next periodic publication of incidents (一括公表), or None.

    It is None without a policy, or if the incident's date is missing or before the current publication period.
    """
    if policy is None:
        return None
    ended_on = periods(today, policy.batch_months)[0].last
    if (incident.occurred_on.start or ended_on) <= ended_on:
        return None
    after_next_end = ended_on + timedelta(days=31 * policy.batch_months + 1)
    return PendingEvent("一括公表の時期を待っています", periods(after_next_end, policy.batch_months)[0].last)
