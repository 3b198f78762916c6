"""The fields of an incident that its next step lacks, so that a short form can ask for them alone."""

from incidents.cases.services.reporting import missing_facts
from incidents.duties.facts import fact_for
from incidents.duties.standing import Duties
from incidents.models import DutyReply, Incident

DUTIES, CLOSING = "duties", "closing"
_FIELDS = {"原因": "cause", "件数・人数": "quantities", "所管": "departments", "発覚日": "noticed_on"}


def for_duties(incident: Incident, duties: Duties) -> list[str]:
    """The unknown facts behind the heads that have neither an answer nor a suggestion."""
    heads = [one.head for one in duties.unsettled if one.suggestion.reply == DutyReply.UNKNOWN]
    return [name for name in dict.fromkeys(fact_for(head, incident) for head in heads) if name]


def for_closing(incident: Incident, duties: Duties) -> dict[str, str]:
    """Labels by field; `incident` has its `counts` and `shares`."""
    parts = {"has_figures": bool(incident.counts), "has_departments": bool(incident.shares)}  # type: ignore[attr-defined]
    labels = missing_facts(incident, **parts) + (["発覚日"] if duties.lacks_the_day else [])
    return {_FIELDS[label]: label for label in labels}
