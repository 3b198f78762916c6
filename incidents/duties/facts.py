"""事実から見た号: what the recorded facts suggest for each head of the law; they never answer it."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from incidents.models import Certainty, Counted, DutyReply, Incident, Quantity
from incidents.models.quantities import UPPER_BOUNDS, count_words, person_rows
from nerima_core.common.breach_rules import ENCRYPTED_ARTICLES, Law, ReportCriterion

# 「約」 is taken to be right to a fifth: 約100名分 may be 80 or 120, 約36名分 is no 101.
_ABOUT = 5
# By head, the field of the incident that speaks to it, and its words.
_WRONGFUL = ("is_wrongful", "不正の目的をもって行われたおそれ")
_FEARED = {
    "rule43-2": ("risks_property", "不正に利用されて財産的被害が生じるおそれ"),
    "rule43-3": _WRONGFUL,
    "mynumber-2": _WRONGFUL,
}
# These also cover a use, a provision or an exposure. Every other head needs a 漏えい, 滅失 or 毀損.
_WITHOUT_A_LEAK = ("mynumber-2", "mynumber-3", "mynumber-4")


class Suggestion(NamedTuple):
    """事実からの見立て: a reply and its reason; 確認中 where the facts do not settle it."""

    reply: DutyReply
    why: str


@dataclass(frozen=True)
class Persons:
    """本人の数: how many at least and at most (None: no limit is known), and the figures in words.

    `beside`: what else was affected, in words; behind 60世帯 or 30通 may stand persons that nobody has counted.
    `feared`: the sum, where one of the figures is an upper bound.
    """

    least: int
    most: int | None
    words: str
    beside: str = ""
    feared: int = 0


def persons_of(quantities: Iterable[Quantity]) -> Persons | None:
    """本人の数 as the affected 名分 give it; None where there is none. 延べ and other units are no number of persons.

    Only a form asks for the total. In a text, persons under several names (児童, 保護者) may be the same ones, and more
    may stand behind another unit.
    """
    affected = [row for row in quantities if row.counted == Counted.AFFECTED]
    rows = person_rows(affected)
    if all(row.value is None for row in rows):
        return None
    limits = [_most(row) for row in rows]
    most = None if None in limits else sum(limit for limit in limits if limit is not None)
    words = "、".join(count_words(row for row in affected if row.counts_persons))
    feared = sum(row.value or 0 for row in rows) if any(row.certainty in UPPER_BOUNDS for row in rows) else 0
    if all(row.is_breakdown is False for row in rows):
        return Persons(sum(map(_least, rows)), most, words, feared=feared)
    by_name: dict[str, int] = {}
    for row in rows:
        by_name[row.of_what] = by_name.get(row.of_what, 0) + _least(row)
    beside = "、".join(str(row) for row in affected if not row.counts_persons)
    return Persons(max(by_name.values()), most, words, beside, feared)


def _least(row: Quantity) -> int:
    if row.value is None or row.certainty in UPPER_BOUNDS:
        return 0
    return row.value - row.value // _ABOUT if row.certainty == Certainty.ABOUT else row.value


def _most(row: Quantity) -> int | None:
    if row.value is None or row.certainty == Certainty.AT_LEAST:
        return None
    is_rough = row.certainty in (Certainty.ABOUT, Certainty.AT_MOST_ABOUT)
    return row.value + row.value // _ABOUT if is_rough else row.value


def suggest(head: ReportCriterion, incident: Incident, quantities: Sequence[Quantity]) -> Suggestion:
    """What the facts say to `head`. Whether somebody may gain or meant harm is taken from the report alone."""
    if head.law == Law.MY_NUMBER and not incident.has_my_number:
        if incident.has_my_number is None:
            return Suggestion(DutyReply.UNKNOWN, "特定個人情報を含むかどうかが未確認です。")
        return Suggestion(DutyReply.NO, "特定個人情報を含みません。")
    if incident.is_encrypted:
        return Suggestion(DutyReply.NO, f"高度な暗号化等をしています（{ENCRYPTED_ARTICLES[head.law]}）。")
    if incident.is_harmless and head.code not in _WITHOUT_A_LEAK:
        return Suggestion(DutyReply.NO, "漏えい、滅失および毀損はありません。")
    if head.more_than is not None:
        return _by_number(head.more_than, persons_of(quantities))
    if "rule43-1" in (head.code, head.counterpart):
        return _by_care(incident)
    if (feared := _FEARED.get(head.counterpart or head.code)) and (is_so := getattr(incident, feared[0])) is not None:
        if is_so:
            return Suggestion(DutyReply.YES, f"{feared[1]}があります。")
        return Suggestion(DutyReply.NO, f"{feared[1]}はありません。")
    return Suggestion(DutyReply.UNKNOWN, "事故の内容だけでは判定できません。")


def fact_for(head: ReportCriterion, incident: Incident) -> str:
    """The field of the incident, still unknown, that `suggest` reads next for `head`; "" for none."""
    return next((name for name in facts_behind(head) if getattr(incident, name) is None), "")


def facts_behind(head: ReportCriterion) -> list[str]:
    """Return the fields of an incident that say whether `head` applies."""
    code = head.counterpart or head.code
    names = ["has_my_number"] if head.law == Law.MY_NUMBER else []
    names += ["has_special_care"] if code == "rule43-1" else _FEARED.get(code, ())[:1]
    return names


def _by_care(incident: Incident) -> Suggestion:
    if incident.has_special_care is None:
        return Suggestion(DutyReply.UNKNOWN, "要配慮個人情報を含むかどうかが未確認です。")
    if not incident.has_special_care:
        return Suggestion(DutyReply.NO, "要配慮個人情報を含みません。")
    unsure = "高度な暗号化等をしていたかどうかは未確認です。" if incident.is_encrypted is None else ""
    return Suggestion(DutyReply.YES, f"要配慮個人情報を含みます。{unsure}")


def _by_number(limit: int, persons: Persons | None) -> Suggestion:
    if persons is None:
        return Suggestion(DutyReply.UNKNOWN, "本人の数（名分）が未確認です。")
    if persons.least > limit:
        return Suggestion(DutyReply.YES, f"本人の数は{persons.words}です（{limit:,}人を超えます）。")
    if persons.feared > limit:  # the heads cover what may have leaked (おそれ)
        return Suggestion(DutyReply.YES, f"本人の数は{persons.words}です（{limit:,}人を超えるおそれがあります）。")
    if persons.beside:
        words = f"本人の数は{persons.words}ですが、ほかに{persons.beside}があります。"
        return Suggestion(DutyReply.UNKNOWN, f"{words}合計で{limit:,}人を超えるかどうかを確認してください。")
    if persons.most is not None and persons.most <= limit:
        return Suggestion(DutyReply.NO, f"本人の数は{persons.words}です（{limit:,}人以下）。")
    return Suggestion(
        DutyReply.UNKNOWN, f"本人の数は{persons.words}です。{limit:,}人を超えるかどうかを確認してください。"
    )
