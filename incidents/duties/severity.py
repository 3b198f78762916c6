"""Decides whether an incident is a serious My Number accident (特定個人情報に関する重大事故).

Such an accident affects the organ's (実施機関) privacy impact assessment (特定個人情報保護評価). The text of the
guideline (特定個人情報保護評価指針 第2) is not among the project's sources. Wrongful intent and more than 100 persons
count under both its old and its reported new wording. What would count only under the new wording is left to the
office.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace

from incidents.duties.facts import persons_of
from incidents.models import DutyReply, Incident, Quantity
from nerima_core.common.breach_rules import BY_CODE

_INTENT, _BY_NUMBER = BY_CODE["mynumber-2"], BY_CODE["mynumber-4"]
_POSSIBLE = (BY_CODE["mynumber-1"], BY_CODE["mynumber-3"])
HEAD_CODES = [head.code for head in (_INTENT, _BY_NUMBER, *_POSSIBLE)]
CERTAIN_CODES = [_INTENT.code, _BY_NUMBER.code]
UNKNOWN_DATA = "unknown-data"


@dataclass(frozen=True)
class Severity:
    """Whether an incident is a serious My Number accident (重大事故), and why.

    `is_serious` is None while that is undecided. `ground` is a code for the facts that raised the question.
    """

    is_serious: bool | None
    why: str
    ground: str


def severity_of(incident: Incident, quantities: Iterable[Quantity], replies: Mapping[str, str]) -> Severity | None:
    """Return whether the incident is a serious My Number accident (重大事故), or None if nothing suggests it.

    `replies` maps criterion codes to answers. The office's "yes" always applies. Its "no" applies until the facts raise
    the question on a different ground.
    """
    found = severity_from_facts(incident, quantities, replies)
    is_current = found is None or found.ground == incident.serious_ground
    if incident.is_serious or (incident.is_serious is False and is_current):
        return Severity(incident.is_serious, incident.serious_reason, found.ground if found else "")
    if found is not None and incident.is_serious is False:
        return replace(found, why=f"{found.why}「該当しない」と判定した後に、事故の内容が変わりました。")
    return found


def severity_from_facts(
    incident: Incident, quantities: Iterable[Quantity], replies: Mapping[str, str]
) -> Severity | None:
    """Judge from the facts and `replies` alone whether the incident is a serious My Number accident (重大事故).

    The office's own decision is ignored. Return None if nothing suggests one.
    """
    if incident.has_my_number is False:
        return None
    if replies.get(_INTENT.code) == DutyReply.YES:
        return Severity(True, f"「{_INTENT.words}」に該当すると判定されています。", _INTENT.code)
    by_number = _by_number(incident, quantities, replies.get(_BY_NUMBER.code, ""))
    possible = [head for head in _POSSIBLE if replies.get(head.code) == DutyReply.YES]
    if not possible or (by_number and by_number.is_serious):
        return by_number
    articles = "、".join(head.article for head in possible)
    why = f"{articles}に該当します。重大事故に当たるかどうかを、特定個人情報保護評価指針で確認してください。"
    return Severity(None, why, ",".join(head.code for head in possible))


def _by_number(incident: Incident, quantities: Iterable[Quantity], reply: str) -> Severity | None:
    if reply == DutyReply.YES:
        return Severity(True, f"「{_BY_NUMBER.words}」に該当すると判定されています。", _BY_NUMBER.code)
    persons, limit = persons_of(quantities), _BY_NUMBER.more_than or 0
    if reply == DutyReply.NO or (persons and persons.most is not None and persons.most <= limit):
        return None
    if persons and persons.least > limit:
        if incident.has_my_number:
            return Severity(True, f"本人の数は{persons.words}です。", _BY_NUMBER.code)
        return Severity(None, "特定個人情報を含むかどうかを確認してください。", UNKNOWN_DATA)
    if incident.has_my_number:
        return Severity(None, f"本人の数が{limit}人を超えるかどうかを確認してください。", "unknown-number")
    return None
