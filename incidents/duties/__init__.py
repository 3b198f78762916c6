"""報告義務: which heads of the law an incident falls under, the deadlines, and who was notified (domain §3.5).

Start at `standing.py`, which combines `facts.py` (suggestions), `asking.py` (questions) and `clocks.py` (deadlines).
"""

from incidents.duties.applicable_laws import read_scope
from incidents.duties.asking import is_my_number_leak
from incidents.models import DutyReply, Incident
from nerima_core.common.breach_rules import BY_CODE, Law, ReportCriterion
from nerima_core.common.request_cache import request_cached


@request_cached
def found_heads(incident: Incident) -> list[ReportCriterion]:
    """あたるとされた号, in the order of the laws; none of what is still being looked into."""
    found = set(incident.duty_answers.filter(reply=DutyReply.YES).values_list("head", flat=True))
    return [head for code, head in BY_CODE.items() if code in found]


def owed_laws(incident: Incident) -> list[Law]:
    """The laws under which the incident is reported to the Commission."""
    owed = {head.law for head in found_heads(incident)}
    if is_my_number_leak(incident):
        owed.add(Law.MY_NUMBER)
    return [law for law in read_scope(incident, is_answered=True).laws if law in owed] if owed else []
