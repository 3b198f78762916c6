"""Whether an incident is a 特定個人情報に関する重大事故, which affects the 特定個人情報保護評価 of its 実施機関.

The text of 特定個人情報保護評価指針 第2 is in no source. Intent and more than 100 persons count under its old and its
reported new wording; what would count under the new one alone is left to the office.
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
    """`is_serious` is None while it is unsettled. `ground` is a code for what in the facts raised the question."""

    is_serious: bool | None
    why: str
    ground: str


def severity_of(incident: Incident, quantities: Iterable[Quantity], replies: Mapping[str, str]) -> Severity | None:
    """None where nothing points to a 重大事故. `replies` by code of head.

    The office's yes always holds; its no holds until the facts raise the question on another ground.
    """
    found = by_the_facts(incident, quantities, replies)
    is_current = found is None or found.ground == incident.serious_ground
    if incident.is_serious or (incident.is_serious is False and is_current):
        return Severity(incident.is_serious, incident.serious_reason, found.ground if found else "")
    if found is not None and incident.is_serious is False:
        return replace(found, why=f"{found.why}「該当しない」と判定した後に、事故の内容が変わりました。")
    return found


def by_the_facts(incident: Incident, quantities: Iterable[Quantity], replies: Mapping[str, str]) -> Severity | None:
    """As `severity_of`, without the office's decision."""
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
