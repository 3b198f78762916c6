"""The lines of a report to the Commission on what happened to the data, and the check that a final report (確報) has
them.
"""

from incidents.models import Incident, IncidentStatus, Recipient, Statement, StatementKind
from incidents.models.choices import Harm
from nerima_core.dispatches.models import Dispatch
from nerima_core.web.blockers import Blocker

UNANSWERED = Blocker.in_field("fact_leakage", "漏えい・滅失・毀損", "どれが起きたか、または「なし」の選択が必要です")


def has_harm(incident: Incident) -> bool:
    """Return whether leakage, loss or damage of the incident's data has happened or is feared."""
    return not {incident.leakage, incident.loss, incident.damage}.isdisjoint({Harm.YES, Harm.FEARED})


def harm_line(incident: Incident) -> str:
    if has_harm(incident):
        return f"事故の態様：個人情報の{incident.harm_words}{incident.leak_mark}"
    return f"事故の態様：{incident.harm_words}" if incident.harm_words else ""


def receiver_line(incident: Incident) -> str:
    """Return the report line on who received the leaked data, or "" if nobody did or none was entered.

    A recipient that was entered while a leak was feared is not printed once the leak is ruled out.
    """
    if incident.leakage == Harm.NO or incident.recipient in ("", Recipient.NOBODY):
        return ""
    return f"漏えい先：{incident.get_recipient_display()}"


def lacks_harm(report: Statement) -> bool:
    """Return whether a final report (確報) still lacks the answer on whether data was leaked, lost or damaged.

    It is False if the incident was cancelled, and for a draft already submitted for approval, which an earlier release
    allowed without the answer.
    """
    if report.kind != StatementKind.FINAL or report.incident.status == IncidentStatus.CANCELLED:
        return False
    if harm_line(report.incident):
        return False
    return not (report.pk and Dispatch.objects.of(report.PAPER_KIND, report.pk).submitted().exists())
