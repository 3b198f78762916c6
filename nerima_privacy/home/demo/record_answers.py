"""Sample answers on systems, clouds and handling for the demo's sample records. Some are left unknown on purpose.

The fixture's pattern of a record names its `system` and its usual `answers`. The rest varies with its position.
"""

from collections.abc import Mapping
from datetime import date

from nerima_privacy.home.demo.scenario import placeholder_letter
from registry.activities.demo import MARK
from registry.activities.models import ActivityVersion
from registry.records.interview.question_definitions import questions
from registry.records.models import OutsourcingVersion
from registry.records.models.grounds import NumberData

# The subject areas, and the kinds of work in them, whose sample contracts handle the My Number.
_NUMBER_THEMES = {"課税資料", "特別区民税申告", "国民健康保険資格", "国民年金届出", "高額療養費", "住民異動届"}
_NUMBER_TRADES = {"システム開発事業者", "データ入力事業者", "データセンター事業者"}
_SUBCONTRACTED = {"印刷事業者": ("配送事業者", "郵便局への搬送"), "システム開発事業者": ("保守事業者", "機器の保守")}

type Pattern = Mapping[str, str | dict[str, list[str]]]
type Values = dict[str, object]


def contract_values(place: int, theme: str, pattern: Pattern, activity: ActivityVersion, start: date) -> Values:
    """Return the answers and related fields of the sample contract at position `place` in the register."""
    if place % 10 == 0:
        return {}
    values: Values = {"volume": activity.persons, **_number_data(theme, pattern)}
    if place % 10 == 5:  # as a former register has it: the data categories, but no other answers
        return values
    answers = _usual_answers(pattern) | {"subcontracting": ["forbidden"]}
    answers.setdefault("cloud", ["yes" if "system" in pattern and place % 4 == 1 else "no"])
    if answers["cloud"] == ["yes"] and place % 7:
        answers["storage"] = ["abroad" if place % 3 == 2 and "number_data" not in values and place % 2 else "domestic"]
    if place % 4 == 3 and (subcontract := _SUBCONTRACTED.get(str(pattern["trade"]))):
        name = f"{MARK}{subcontract[0]}{placeholder_letter(place % 3)}"
        work = f"{MARK}{subcontract[1]}"
        values["subcontracts"] = [{"name": name, "work": work, "permitted_on": start.strftime("%Y年%m月%d日")}]
        answers["subcontracting"] = ["with_consent"]
    return values | {"answers": answers, "system_name": _system_name(pattern, theme, place)}


def system_contracts(day: date) -> dict[tuple[int | None, str], OutsourcingVersion]:
    """Return the sample contracts that use a system, by activity pk and the contractor's name without its letter."""
    rows = OutsourcingVersion.objects.as_of(day).exclude(system_name="")
    return {(row.activity_id, row.partner_name[:-1]): row for row in rows}


def linkage_values(
    place: int, theme: str, pattern: Pattern, activity: ActivityVersion, contract: OutsourcingVersion | None
) -> Values:
    """Return the answers of a sample linkage. It takes those of `contract`, the contract for the same service.

    A linkage without one never says that it uses a cloud, because that would raise a task to file the contract.
    """
    if place % 10 == 0:
        return {}
    answers = _usual_answers(pattern)
    values: Values = {"volume": activity.persons, "answers": answers, **_number_data(theme, pattern)}
    if contract is not None:
        answers |= {key: contract.answers[key] for key in ("cloud", "storage") if key in contract.answers}
        return values | {"partner_name": contract.partner_name, "system_name": contract.system_name}
    return values | {"system_name": _system_name(pattern, theme, place)}


def persons_answer(count: int) -> dict[str, list[str]]:
    """Return the answer to 人数 of an out-of-purpose use. The code of each choice is its lowest count."""
    return {"persons": [max((code for code in questions()["persons"].choices if int(code) <= count), key=int)]}


def _usual_answers(pattern: Pattern) -> dict[str, list[str]]:
    answers = pattern.get("answers")
    return dict(answers) if isinstance(answers, dict) else {}


def _number_data(theme: str, pattern: Pattern) -> Values:
    handles_numbers = theme in _NUMBER_THEMES and pattern["trade"] in _NUMBER_TRADES
    return {"number_data": NumberData.SPECIFIC.value} if handles_numbers else {}


def _system_name(pattern: Pattern, theme: str, place: int) -> str:
    name = str(pattern.get("system", "")).format(theme=theme, letter=placeholder_letter(place % 3))
    return f"{MARK}{name}" if name else ""
