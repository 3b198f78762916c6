"""The rules for the level of privacy impact assessment (特定個人情報保護評価) that work with My Number files needs.

See domain §4 and 特定個人情報保護評価に関する規則第4条〜第7条. A ward may choose a higher level, but never a lower one.
"""

from dataclasses import dataclass
from enum import IntEnum


class AssessmentLevel(IntEnum):
    """The level of a privacy impact assessment (評価の段階), lowest first.

    PRIORITY and ALL each require the basic assessment as well as their own.
    """

    NONE = 0
    BASIC = 1
    PRIORITY = 2
    ALL = 3

    @property
    def label(self) -> str:
        """The Japanese name of the assessment level, such as 「基礎項目評価および重点項目評価」."""
        return _LABELS[self]


_LABELS = {
    AssessmentLevel.NONE: "評価は義務づけられない",
    AssessmentLevel.BASIC: "基礎項目評価",
    AssessmentLevel.PRIORITY: "基礎項目評価および重点項目評価",
    AssessmentLevel.ALL: "基礎項目評価および全項目評価",
}


@dataclass(frozen=True)
class Band:
    """A threshold band (しきい値の区分): the assessment level required for work that covers at least `persons` people.

    `grave_level` and `grave_article` apply instead if many staff handle the data or there was a serious incident.
    """

    persons: int
    level: AssessmentLevel
    article: str
    grave_level: AssessmentLevel
    grave_article: str


# Sorted by `persons`, largest first.
BANDS = (
    Band(300_000, AssessmentLevel.ALL, "規則第7条", AssessmentLevel.ALL, "規則第7条"),
    Band(100_000, AssessmentLevel.PRIORITY, "規則第6条第1項第2号", AssessmentLevel.ALL, "規則第7条"),
    Band(10_000, AssessmentLevel.BASIC, "規則第4条第8号ロ", AssessmentLevel.PRIORITY, "規則第6条第1項第1号"),
    Band(1_000, AssessmentLevel.BASIC, "規則第4条第8号イ", AssessmentLevel.BASIC, "規則第4条第8号イ"),
    Band(0, AssessmentLevel.NONE, "規則第4条第3号", AssessmentLevel.NONE, "規則第4条第3号"),
)
MANY_HANDLERS = 500


@dataclass(frozen=True)
class Duty:
    """The result of the threshold test (しきい値判断): the required assessment level, its article and
    the figures used.
    """

    level: AssessmentLevel
    article: str
    reason: str


def duty(persons: int, handlers: int, had_accident: bool) -> Duty:
    """Return the assessment level that the threshold test (しきい値判断) requires for a piece of work (事務).

    `persons` counts the people in all its files, and `handlers` the staff who handle them. `had_accident` says whether
    there was a serious incident (重大事故) in the last year. Raises ValueError for a negative number.
    """
    if persons < 0 or handlers < 0:
        raise ValueError("人数は0以上です。")
    band = next(band for band in BANDS if persons >= band.persons)
    reason = f"対象人数{persons:,}人、取扱者{handlers:,}人、過去1年以内の重大事故{'あり' if had_accident else 'なし'}"
    if handlers >= MANY_HANDLERS or had_accident:
        return Duty(band.grave_level, band.grave_article, reason)
    return Duty(band.level, band.article, reason)
