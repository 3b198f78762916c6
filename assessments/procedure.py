"""評価の手順: which steps an assessment takes, in their order, by the law and the ward's policy."""

from dataclasses import dataclass
from datetime import date
from itertools import takewhile

from assessments.models import Assessment, AssessmentPolicy, Occasion
from common.municipality import localize_lazy
from common.protection import Level


@dataclass(frozen=True)
class Step:
    """手順の一つ: the column that holds its day, the page on which it is written, and the article."""

    field: str
    label: str
    action: str
    citation: str


HEARING = Step("heard_until", "公示と住民等の意見聴取", "hear_assessment", "規則第7条第1項")
REVIEW = Step("reviewed_on", "第三者点検", "review_assessment", "規則第7条第4項")
REVIEW_BY_POLICY = Step("reviewed_on", "第三者点検", "review_assessment", localize_lazy("区の方針"))
# 提出 and 公表 of each level, and of a correction.
_ARTICLES = {
    Level.BASIC: ("規則第5条", "規則第5条"),
    Level.PRIORITY: ("規則第6条", "規則第6条"),
    Level.ALL: ("規則第7条第5項", "規則第7条第6項"),
}
_CORRECTION = ("規則第14条", "規則第14条")


def steps_of(assessment: Assessment, policy: AssessmentPolicy | None) -> list[Step]:
    """What follows the しきい値判断; a correction goes out as it is."""
    level = Level(assessment.level)
    is_correction = assessment.occasion == Occasion.CORRECTION
    submission, publication = _CORRECTION if is_correction else _ARTICLES[level]
    ending = [
        Step("submitted_on", "個人情報保護委員会への提出", "submit_assessment", submission),
        Step("published_on", "公表", "publish_assessment", publication),
    ]
    if is_correction:
        return ending
    if level == Level.ALL:
        return [HEARING, REVIEW, *ending]
    if level == Level.PRIORITY and policy is not None and policy.reviews_priority:
        return [REVIEW_BY_POLICY, *ending]
    return ending


def next_step(assessment: Assessment, policy: AssessmentPolicy | None, today: date) -> Step | None:
    """The first step that is not done by `today`; a hearing runs until its last day is over."""
    for step in steps_of(assessment, policy):
        day = getattr(assessment, step.field)
        if day is None or day > today or (step is HEARING and day == today):
            return step
    return None


def has_sheet(assessment: Assessment) -> bool:
    """Whether the 評価書 of its level is attached."""
    return assessment.sheets.standing().filter(level=assessment.level).exists()


def missing_before(
    assessment: Assessment, field: str, policy: AssessmentPolicy | None, on: date, *, has_sheet: bool = True
) -> list[str]:
    """What keeps the step of `field` waiting on the day `on`: the steps before it, and for the submission the file."""
    earlier = takewhile(lambda step: step.field != field, steps_of(assessment, policy))
    missing = [step.label for step in earlier if (day := getattr(assessment, step.field)) is None or day > on]
    if field == "submitted_on" and not has_sheet:
        missing.append(f"{assessment.get_level_display()}評価書の添付")
    return missing
