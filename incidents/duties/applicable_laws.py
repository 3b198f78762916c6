"""Decides which laws apply to an incident: those of the bodies that hold its data, or those it was closed under."""

from collections.abc import Iterable
from dataclasses import dataclass

from incidents.duties.responsible_organs import Holder, holders_of
from incidents.models import Incident, IncidentStatus
from nerima_core.common.breach_rules import ARTICLE_68_EXEMPTIONS, LAWS_OF, Law
from nerima_core.common.regime import Body


@dataclass(frozen=True)
class Scope:
    """The laws under which an incident's duties to report and to notify are judged.

    `outside_68` explains why Article 68 of the Act (法第68条) is not among `laws`.
    `is_legacy` means that the incident was closed in an earlier software version. That version applied 法第68条 to
    every body, had no report under the guideline, and let non-disclosure information (不開示情報) excuse every notice.
    The incident keeps that result until it is reopened.
    """

    laws: tuple[Law, ...]
    outside_68: str = ""
    is_legacy: bool = False


def scope_of(incident: Incident, holders: Iterable[Holder], *, is_answered: bool) -> Scope:
    """Return the laws that apply to the incident, given the bodies that hold its data.

    `is_answered` is True if the questions on its reporting duties have answers, which an incident imported as closed
    lacks. A closed incident with answers but no stored laws keeps an earlier software version's rules (`is_legacy`).
    """
    is_closed = incident.status == IncidentStatus.CLOSED
    if is_closed and is_answered and not incident.closed_under:
        return Scope(LAWS_OF[Body.ORDINARY], is_legacy=True)
    bodies = list(dict.fromkeys(holder.body for holder in holders))
    owed = {law for body in bodies for law in LAWS_OF[body]}
    if is_closed and incident.closed_under:
        owed = {Law(code) for code in incident.closed_under.split(",")}
    outside = "" if Law.ACT in owed else "".join(ARTICLE_68_EXEMPTIONS.get(body, "") for body in bodies)
    return Scope(tuple(law for law in Law if law in owed), outside)


def read_scope(incident: Incident, *, is_answered: bool) -> Scope:
    """Load the holders of the incident's data in one query, and return the laws that apply to it."""
    return scope_of(incident, holders_of([incident.pk])[incident.pk], is_answered=is_answered)
