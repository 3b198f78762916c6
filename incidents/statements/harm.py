"""What a report to the Commission says became of the data, and whether a 確報 still lacks that."""

from incidents.models import Incident, IncidentStatus, Recipient, Statement, StatementKind
from incidents.models.choices import Harm
from nerima_core.dispatches.models import Dispatch
from nerima_core.web.blockers import Blocker

UNANSWERED = Blocker.in_field("fact_leakage", "漏えい・滅失・毀損", "どれが起きたか、または「なし」の選択が必要です")


def has_harm(incident: Incident) -> bool:
    """Return whether any of the three has happened or is feared."""
    return not {incident.leakage, incident.loss, incident.damage}.isdisjoint({Harm.YES, Harm.FEARED})


def harm_line(incident: Incident) -> str:
    if has_harm(incident):
        return f"事故の態様：個人情報の{incident.harm_words}{incident.leak_mark}"
    return f"事故の態様：{incident.harm_words}" if incident.harm_words else ""


def receiver_line(incident: Incident) -> str:
    """A receiver that was entered while a leak was feared is not printed once there is none."""
    if incident.leakage == Harm.NO or incident.recipient in ("", Recipient.NOBODY):
        return ""
    return f"漏えい先：{incident.get_recipient_display()}"


def lacks_harm(report: Statement) -> bool:
    """A withdrawal needs no answer, and a draft that an earlier release let go for approval keeps that approval."""
    if report.kind != StatementKind.FINAL or report.incident.status == IncidentStatus.CANCELLED:
        return False
    if harm_line(report.incident):
        return False
    return not (report.pk and Dispatch.objects.of(report.PAPER_KIND, report.pk).submitted().exists())
