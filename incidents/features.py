"""Registers incidents (事故) as a feature that a municipality can switch off."""

from incidents.models import Incident, IncidentStatus, Spread, SpreadStatus
from nerima_core.organization.features import Module, register
from nerima_core.organization.permissions import PARTS

_SHEETS = ("press-release", "incident-report", "incident-notice", "leak-report", "incident-table")

register(
    Module(
        "incidents", "事故", 13, {*PARTS["incidents"], "incidents", "leaks", *_SHEETS},
        duty="漏えい等を報告し、本人に通知する義務（法第68条）",
        also_hides={"report_complaint_incident", "report_log_incident", "link_complaint_incident", "link_log_incident"},
        words="事故 漏えい 速報 確報 横展開",
        open_cases=lambda: [
            Incident.objects.filter(status__in=[IncidentStatus.REPORTED, IncidentStatus.OPEN]),
            Spread.objects.filter(status=SpreadStatus.OPEN),
        ],
    )
)  # fmt: skip
