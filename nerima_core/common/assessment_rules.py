"""特定個人情報保護評価の決まり: how thoroughly a 事務 that holds My Number files is assessed (domain §4).

特定個人情報保護評価に関する規則第4条〜第7条; a ward may ask more of itself, never less.
"""

from dataclasses import dataclass
from enum import IntEnum


class AssessmentLevel(IntEnum):
    """評価の段階, the least first; each holds what the one before it holds but its own sheet."""

    NONE = 0
    BASIC = 1
    PRIORITY = 2
    ALL = 3

    @property
    def label(self) -> str:
        """「基礎項目評価および重点項目評価」."""
        return _LABELS[self]


_LABELS = {
    AssessmentLevel.NONE: "評価は義務づけられない",
    AssessmentLevel.BASIC: "基礎項目評価",
    AssessmentLevel.PRIORITY: "基礎項目評価および重点項目評価",
    AssessmentLevel.ALL: "基礎項目評価および全項目評価",
}


@dataclass(frozen=True)
class Band:
    """しきい値の区分: what 事務 of at least `persons` need, and what when many handle them or after an accident."""

    persons: int
    level: AssessmentLevel
    article: str
    grave_level: AssessmentLevel
    grave_article: str


# The largest first.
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
    """しきい値判断の結果: the level, its article, and the figures from which it follows, in words."""

    level: AssessmentLevel
    article: str
    reason: str


def duty(persons: int, handlers: int, had_accident: bool) -> Duty:
    """しきい値判断 of a 事務: persons in all of its files, who handles them, and a 重大事故 within the last year.

    ValueError for a negative number.
    """
    if persons < 0 or handlers < 0:
        raise ValueError("人数は0以上です。")
    band = next(band for band in BANDS if persons >= band.persons)
    reason = f"対象人数{persons:,}人、取扱者{handlers:,}人、過去1年以内の重大事故{'あり' if had_accident else 'なし'}"
    if handlers >= MANY_HANDLERS or had_accident:
        return Duty(band.grave_level, band.grave_article, reason)
    return Duty(band.level, band.article, reason)
