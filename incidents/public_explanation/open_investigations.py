"""Finds the texts of the public page that still say 調査中 (under investigation) when the incident is closed.

The office must rewrite each of them, or confirm on or after the day of closing that it stays.
"""

from datetime import date

from incidents.models import Incident, IncidentStatus, Publication
from incidents.public_explanation.status import ExplanationStatus
from incidents.public_explanation.versions import LABELS, UNDER_INVESTIGATION, PublicExplanation

_ON_THE_PAGE = ("summary", "state", "cause")


def undecided_parts(
    incident: Incident, standing: ExplanationStatus, closed_on: date, account: PublicExplanation | None = None
) -> list[str]:
    """Return the names of the parts that would need a decision if the incident were closed on `closed_on`.

    `account` is an explanation that is being edited, and defaults to the confirmed one.
    """
    account = account or standing.account
    if account is None or incident.publication == Publication.WITHHELD:
        return []
    since_closing = [row for row in standing.rows if row.confirmed_on and row.confirmed_on >= closed_on]
    kept = {name for row in since_closing for name in row.ticked_parts}
    return [name for name in _ON_THE_PAGE if UNDER_INVESTIGATION in getattr(account, name) and name not in kept]


def left_open(incident: Incident, standing: ExplanationStatus, account: PublicExplanation | None = None) -> list[str]:
    """Return the names of the parts of a closed incident's explanation that still need that decision."""
    if incident.status == IncidentStatus.CLOSED and incident.owes_updates and incident.ended_on:
        return undecided_parts(incident, standing, incident.ended_on, account)
    return []


def describe_parts(names: list[str]) -> str:
    return f"対外説明の「{UNDER_INVESTIGATION}」（{'、'.join(LABELS[name] for name in names)}）"
