"""しきい値判断: how thoroughly a 事務 is assessed on a day, by the law and by what the ward asks above it."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from nerima_core.common.assessment_rules import AssessmentLevel, Duty, duty
from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from oversight.assessments.models import AssessmentPolicy, Counted, Exemption, WorkFile


@dataclass(frozen=True)
class Count:
    """人数 and where it comes from."""

    number: int
    counted_on: date
    source: str


@dataclass(frozen=True)
class Threshold:
    """しきい値判断: what it rests on and what follows; `duty` is None while a figure is missing.

    `level` is what the ward does, `more` why that is above the law.
    """

    persons: Count | None
    handlers: Count | None
    has_accident: bool
    duty: Duty | None
    level: AssessmentLevel | None
    more: str = ""

    @property
    def missing(self) -> list[str]:
        """人数 that nobody has entered."""
        given = {Counted.PERSONS: self.persons, Counted.HANDLERS: self.handlers}
        return [] if self.duty else [str(counted.label) for counted, count in given.items() if count is None]

    @property
    def words(self) -> str:
        """The judgement in a sentence, as an assessment keeps it."""
        if self.duty is None or self.level is None:
            return f"判断できません（{'、'.join(self.missing)}が未入力）"
        return f"{self.duty.level.label}（{self.duty.article}）。{self.duty.reason}。{self.more}"


def judge(
    own: Count | None,
    handlers: Count | None,
    files: Sequence[WorkFile],
    *,
    exemption: str,
    has_accident: bool,
    policy: AssessmentPolicy | None,
) -> Threshold:
    """しきい値判断 from the last count of a 事務, `own` of its persons, and of its files (`counted_files`)."""
    persons = _persons(own, files)
    if exemption:
        kind = Exemption(exemption)
        found = Duty(AssessmentLevel.NONE, kind.article, str(kind.label))
        return Threshold(persons, handlers, has_accident, found, AssessmentLevel.NONE)
    if persons is None or handlers is None:
        return Threshold(persons, handlers, has_accident, None, None)
    found = duty(persons.number, handlers.number, has_accident)
    if found.level == AssessmentLevel.PRIORITY and policy is not None and policy.raises_priority:
        more = localize("区の方針により、全項目評価を行います") + f"（{policy.basis}）。"
        return Threshold(persons, handlers, has_accident, found, AssessmentLevel.ALL, more)
    return Threshold(persons, handlers, has_accident, found, found.level)


def _persons(own: Count | None, files: Sequence[WorkFile]) -> Count | None:
    """対象人数: what was counted for the 事務, or a file that has since been found to hold more."""
    found = own
    for link in files:
        is_newer = link.counted_on is not None and (own is None or link.counted_on > own.counted_on)
        if is_newer and link.lowest is not None and (found is None or link.lowest > found.number):
            found = Count(link.lowest, link.counted_on, f"個人情報ファイル「{link.file_name}」の本人の数")
    return found


def told(count: Count | None) -> str:
    """「12,000人（令和6年5月1日、事務の人数）」."""
    return f"{count.number:,}人（{format_date(count.counted_on)}、{count.source}）" if count else "未入力"
