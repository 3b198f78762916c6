"""評価の手順: which steps an assessment takes, in their order, by the law and the ward's policy."""

from dataclasses import dataclass
from datetime import date, timedelta
from itertools import takewhile

from django.db.models import Exists, Q, QuerySet

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.wareki import format_date
from oversight.assessments.models import LEAST_HEARING, LEVELS, STEPS, Assessment, AssessmentPolicy, Occasion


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
    AssessmentLevel.BASIC: ("規則第5条", "規則第5条"),
    AssessmentLevel.PRIORITY: ("規則第6条", "規則第6条"),
    AssessmentLevel.ALL: ("規則第7条第5項", "規則第7条第6項"),
}
_CORRECTION = ("規則第14条", "規則第14条")
# The days that each step is given after the one before it. They are a 目安, and no rule of law.
_DAYS_FOR = {"heard_until": 7, "reviewed_on": 21, "submitted_on": 14, "published_on": 7}


def steps_of(assessment: Assessment, policy: AssessmentPolicy | None) -> list[Step]:
    """What follows the しきい値判断; a correction goes out as it is."""
    level = AssessmentLevel(assessment.level)
    is_correction = assessment.occasion == Occasion.CORRECTION
    submission, publication = _CORRECTION if is_correction else _ARTICLES[level]
    ending = [
        Step("submitted_on", "個人情報保護委員会への提出", "submit_assessment", submission),
        Step("published_on", "公表", "publish_assessment", publication),
    ]
    if is_correction:
        return ending
    if level == AssessmentLevel.ALL:
        return [HEARING, REVIEW, *ending]
    if level == AssessmentLevel.PRIORITY and policy is not None and policy.reviews_priority:
        return [REVIEW_BY_POLICY, *ending]
    return ending


def next_step(assessment: Assessment, policy: AssessmentPolicy | None, today: date) -> Step | None:
    """The first step that is not done by `today`; a hearing runs until its last day is over."""
    for step in steps_of(assessment, policy):
        day = getattr(assessment, step.field)
        if day is None or day > today or (step is HEARING and day == today):
            return step
    return None


def to_review(day: date) -> QuerySet[Assessment]:
    """The rounds whose 第三者点検 can be arranged: the hearing's days are set, if there is one."""
    by_policy = Q(
        Exists(AssessmentPolicy.objects.as_of(day).filter(reviews_priority=True)), level=AssessmentLevel.PRIORITY
    )
    rows = Assessment.objects.running().filter(reviewed_on=None).exclude(occasion=Occasion.CORRECTION)
    return rows.filter(by_policy | Q(level=AssessmentLevel.ALL, heard_until__isnull=False))


def least_hearing_days(policy: AssessmentPolicy | None) -> int:
    """How long a hearing lasts unless a reason is given."""
    return policy.hearing_days if policy else LEAST_HEARING


def earliest_hearing_end(policy: AssessmentPolicy | None, first: date) -> date:
    """The last day of such a hearing that begins on `first`."""
    return first + timedelta(days=least_hearing_days(policy) - 1)


def last_days(row: Assessment, policy: AssessmentPolicy | None, publish_by: date | None) -> dict[str, date]:
    """By field, the last day of each step that has no day yet, counted back from `publish_by`; of a hearing, its start.

    Where there is too little time, the steps share it. Today plays no part, so no day moves by itself.
    """
    if publish_by is None:
        return {}
    left = [step.field for step in steps_of(row, policy) if getattr(row, step.field) is None]
    since = max(filter(None, (getattr(row, name) for name in STEPS)), default=publish_by)
    hearing = least_hearing_days(policy) if HEARING.field in left else 0
    needed = sum(_DAYS_FOR[field] for field in left)
    room, found, after = max(0, min(needed, (publish_by - since).days - hearing)), {}, 0
    for field in reversed(left):
        back = after * room // needed + (hearing if field == HEARING.field else 0)
        found[field], after = max(publish_by - timedelta(days=back), min(since, publish_by)), after + _DAYS_FOR[field]
    return found


def misfit(row: Assessment, policy: AssessmentPolicy | None, publish_by: date | None, today: date) -> str:
    """Why the round cannot be published in time; empty while it can."""
    days = {"意見聴取の末日": row.heard_until}
    if row.heard_until is None and HEARING in steps_of(row, policy):
        days["本日公示した場合の意見聴取の末日"] = earliest_hearing_end(policy, today)
    for name, day in (days | {"第三者点検の会議": row.review_day}).items():
        if publish_by and day and day >= publish_by:
            return (
                f"{name}（{format_date(day)}）の後では、公表の期限（{format_date(publish_by)}）に間に合いません。"
                "日程か、保有・変更の開始日を見直してください。"
            )
    return ""


def sheet_levels(assessment: Assessment) -> list[int]:
    """The 評価書 that its submission takes: a 基礎項目評価書 goes with each of the others, but for a correction."""
    is_alone = assessment.level == AssessmentLevel.BASIC or assessment.occasion == Occasion.CORRECTION
    return [assessment.level] if is_alone else [assessment.level, AssessmentLevel.BASIC]


def missing_sheets(assessment: Assessment) -> list[int]:
    """Those of them that are not attached."""
    attached = set(assessment.sheets.standing().values_list("level", flat=True))
    return [level for level in sheet_levels(assessment) if level not in attached]


def sheet_name(level: int) -> str:
    """「全項目評価書」."""
    return f"{LEVELS[AssessmentLevel(level)]}評価書"


def missing_before(assessment: Assessment, field: str, policy: AssessmentPolicy | None, on: date) -> list[str]:
    """The steps that keep that of `field` waiting on the day `on`."""
    earlier = takewhile(lambda step: step.field != field, steps_of(assessment, policy))
    return [step.label for step in earlier if (day := getattr(assessment, step.field)) is None or day > on]
