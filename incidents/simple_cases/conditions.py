"""Decides whether an incident is simple enough to accept and close on one page.

The main conditions are that no reporting criterion (号) applies, it involves no My Number data (特定個人情報), and
nothing is unknown.
"""

from incidents.cases.contractors import has_unlisted_subcontractor
from incidents.cases.source_cases import earlier_day
from incidents.duties.asking import Question
from incidents.duties.standing import Duties
from incidents.models import CauseCertainty, DutyReply, Incident, IncidentStatus, SecondaryDamage
from incidents.statements.joint_releases import statements_about
from nerima_core.common.breach_rules import ARTICLE_68_EXEMPTIONS
from nerima_core.common.regime import Body


def looks_plain(incident: Incident, duties: Duties) -> bool:
    """Return whether the incident seems simple: no reporting criterion applies, no My Number data, no unknown facts.

    It must also be reported or open, with no decision on publication, no actual or feared secondary damage, and no data
    of the assembly. This makes no query, and serves tasks and links. The page itself checks `is_plain`.
    """
    if incident.status not in (IncidentStatus.REPORTED, IncidentStatus.OPEN) or incident.publication:
        return False
    if incident.has_my_number is not False or duties.lacks_the_day or duties.strays:
        return False
    if not incident.cause or incident.cause_certainty == CauseCertainty.UNKNOWN or not incident.recovery:
        return False
    if incident.secondary_damage in (SecondaryDamage.HAPPENED, SecondaryDamage.FEARED):
        return False
    if (
        ARTICLE_68_EXEMPTIONS[Body.ASSEMBLY] in duties.scope.outside_68
    ):  # the assembly's own ordinance may require a report
        return False
    return bool(duties.questions) and all(map(_is_ruled_out, duties.questions))


def _is_ruled_out(question: Question) -> bool:
    if question.answer and (question.reply != DutyReply.NO or question.is_overtaken):
        return False
    return question.suggestion.reply == DutyReply.NO


def is_plain(incident: Incident, duties: Duties) -> bool:
    """Return whether the incident can be accepted and closed on one page.

    It must pass `looks_plain`, have a known count, and have no documents or other pending steps.
    """
    if not looks_plain(incident, duties):
        return False
    if not incident.quantities.filter(is_removed=False, value__isnull=False).exists():
        return False
    if earlier_day(incident) or has_unlisted_subcontractor(incident):
        return False
    if incident.events.in_use().filter(is_unread=True).exists():
        return False
    return not statements_about(incident).standing().exists()
