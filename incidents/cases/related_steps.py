"""An incident's steps and links that involve other cases.

These are its source cases, other organs' (実施機関) incidents, its contract and its inquiries to departments (横展開).
"""

from collections.abc import Collection, Iterator

from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse

from incidents.cases.contractors import contract_of, owes_consent_check
from incidents.cases.council_reports import report_due_on
from incidents.cases.organs import organs_of, related_incidents
from incidents.cases.source_cases import ORIGINS, earlier_day, first_day, with_origin_days
from incidents.duties.standing import Duties
from incidents.models import Incident, IncidentStatus, Spread, SpreadStatus
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.steps import Button, PendingEvent, Step, StepLink


def with_related(incidents: QuerySet[Incident]) -> QuerySet[Incident]:
    """Annotate the incidents with the dates and existence of related cases.

    Most incidents have no related case, so this saves the queries for them.
    """
    return with_origin_days(incidents).annotate(
        council_report_due_on=report_due_on(),
        has_related=Exists(Incident.objects.filter(related_to=OuterRef("pk"))),
        has_open_spread=Exists(Spread.objects.filter(incident=OuterRef("pk"), status=SpreadStatus.OPEN)),
    )


def related_links(incident: Incident, user: User) -> Iterator[StepLink]:
    if incident.related_to_id or getattr(incident, "has_related", True):
        for other in rules.permitted(related_incidents(incident), user, "view_incident").select_related("department"):
            department = f"（{other.department.name}）" if other.department else ""
            yield StepLink(f"他の実施機関の事故：{other}{department}", other.get_absolute_url())
    for origin in ORIGINS:
        if first_day(incident, origin) and rules.may(user, origin.view_action):
            for row in rules.permitted(origin.of(incident), user, origin.view_action):
                yield StepLink(str(row), row.get_absolute_url())


def earlier_day_steps(incident: Incident, may: Collection[str]) -> Iterator[Step]:
    if "review_knowing_day" in may and earlier_day(incident):
        yield Step("起算日の確認", button=Button("起算日を確認", reverse("review_knowing_day", args=[incident.pk])))


def other_organ_steps(incident: Incident, duties: Duties, may: Collection[str]) -> Iterator[Step]:
    """Yield an optional step to register a separate incident if a reportable one involves several organs (実施機関).

    There is none once the incident is closed or has a related incident.
    """
    if "report_related_incident" not in may or not duties.found or incident.status == IncidentStatus.CLOSED:
        return
    others = "、".join(organs_of(incident)[1:])
    if others and not related_incidents(incident).exists():
        note = f"{others}の保有個人情報も対象の場合は、その実施機関の報告と本人への通知が別に必要です。"
        button = Button("別の事故として登録", reverse("report_related_incident", args=[incident.pk]))
        yield Step("他の実施機関の報告と通知", optional=True, note=note, button=button)


def subcontractor_steps(incident: Incident, may: Collection[str]) -> Iterator[Step]:
    """Yield the step that checks the ward's consent if the incident's subcontractor is not in the contract's records.

    It does not hold up closing, and remains until it is answered.
    """
    if "check_subcontract" not in may:
        return
    title = "再委託の承諾の確認"
    url = reverse("check_subcontract", args=[incident.pk])
    if owes_consent_check(incident):
        note = f"{incident.actor_words}への再委託が、外部委託記録票に見つかりません。所管課に確認してください。"
        links = [StepLink("外部委託記録票", sheet.get_absolute_url())] if (sheet := contract_of(incident)) else []
        yield Step(title, optional=True, note=note, links=links, button=Button("確認の結果を登録", url))
    elif incident.subcontract_consent:
        note = incident.get_subcontract_consent_display()
        yield Step(title, done=True, note=note, links=[StepLink("確認の結果を改める", url)])


def spread_steps(incident: Incident, may: Collection[str]) -> Iterator[Step]:
    is_office = "open_spread" in may or "reopen_incident" in may
    if not is_office or not getattr(incident, "has_open_spread", True):
        return
    for spread in incident.spreads.filter(status=SpreadStatus.OPEN):
        unanswered = spread.answers.filter(reply="").count()
        wait = PendingEvent("横展開の回答を待っています", spread.due_on, [("未回答", f"{unanswered:,}件")])
        button = Button("回答を確認", spread.get_absolute_url())
        yield Step("横展開の締切り", optional=True, button=button, wait=wait if unanswered else None)
