"""事務の状況: what a list, a page and the first page show of each 事務 on a day, in a constant number of statements."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Prefetch, QuerySet, Subquery

from incidents.duties.responsible_organs import organ_key
from nerima_core.common.assessment_rules import AssessmentLevel
from oversight.assessments.accidents import Accident, accidents_until
from oversight.assessments.models import (
    AssessedWork,
    Assessment,
    AssessmentPolicy,
    AssessmentSheet,
    AssessmentStatus,
    Counted,
    Occasion,
    WorkDepartment,
    WorkFigure,
    WorkFile,
    YearlyLook,
)
from oversight.assessments.points import Facts, Point, PointKind, known_day, points_of
from oversight.assessments.thresholds import Count, Threshold, judge
from registry.file_register.models import FileCount, PersonalFileVersion

# The council's app annotates a round with its `review_meeting` and `review_day`, the `last_meeting_day` planned,
# and the `review_papers_due_on` of the first meeting that can take it.
REVIEW_MEETINGS: list[Callable[[], dict[str, Any]]] = []


@dataclass(frozen=True)
class Standing:
    """事務の状況 on a day; `done` are the rounds that were finished, the newest first.

    `accidents`: those of its 実施機関 that count on the day, or may. `finished`: `done` with the 修正 among them.
    """

    work: AssessedWork
    threshold: Threshold
    running: Assessment | None
    done: list[Assessment]
    points: list[Point]
    accidents: list[Accident]
    policy: AssessmentPolicy | None = None
    finished: Sequence[Assessment] = ()

    @property
    def departments(self) -> str:
        """「保健予防課、住民接種担当課」."""
        return "、".join(share.name for share in self.work.shares)

    @property
    def newest(self) -> Assessment | None:
        """The assessment that stands."""
        return self.done[0] if self.done else None

    @property
    def step(self) -> Point | None:
        """That of the round that runs."""
        return next((one for one in self.points if one.kind == PointKind.STEP), None)

    @property
    def turn(self) -> str:
        """With each step its task arrives anew (`web.tasks.alerts`)."""
        return self.step.action if self.step else ""


def counted_files(day: date) -> QuerySet[WorkFile]:
    """The files of 事務, each with `file_name`, and `lowest` and `counted_on` of its last count by `day`."""
    counts = FileCount.objects.as_of(day).filter(file=OuterRef("file"))
    names = PersonalFileVersion.objects.filter(file=OuterRef("file"), valid_from__lte=day).order_by(
        "-valid_from", "-pk"
    )
    return WorkFile.objects.standing().annotate(
        file_name=Subquery(names.values("name")[:1]),
        lowest=Subquery(counts.values("lowest")[:1]),
        counted_on=Subquery(counts.values("day")[:1]),
    )


def standings(works: QuerySet[AssessedWork], day: date) -> list[Standing]:
    """状況 of `works` on `day`, in their order; four statements for all, one for the policy, and those of 重大事故.

    One alone where there are none.
    """
    shares = WorkDepartment.objects.standing().select_related("department__parent__parent__parent")
    sheets = AssessmentSheet.objects.standing().filter(assessment=OuterRef("pk"))
    rounds = Assessment.objects.standing().annotate(
        has_sheet=Exists(sheets.filter(level=OuterRef("level"))),
        has_basic_sheet=Exists(sheets.filter(level=AssessmentLevel.BASIC)),
        **{name: value for read in REVIEW_MEETINGS for name, value in read().items()},
    )
    rows = _with_last_counts(works, day).prefetch_related(
        Prefetch("departments", shares, to_attr="shares"),
        Prefetch("files", counted_files(day), to_attr="links"),
        Prefetch("assessments", rounds, to_attr="rounds"),
    )
    if not rows:
        return []
    accidents = accidents_until(day)
    policy = AssessmentPolicy.objects.as_of(day).first()
    return [_standing(work, day, accidents, policy) for work in rows]


def by_urgency(rows: Sequence[Standing], day: date) -> list[Standing]:
    """By their first point, as the points themselves; then those of which nothing is asked."""
    nothing = (3, date.max)
    return sorted(rows, key=lambda row: (row.points[0].urgency(day) if row.points else nothing, row.work.pk))


def _with_last_counts(works: QuerySet[AssessedWork], day: date) -> QuerySet[AssessedWork]:
    """The 事務 with the number and the day of the last count of each kind, and the last yearly look, by `day`."""
    looks = YearlyLook.objects.standing().filter(work=OuterRef("pk"), looked_on__lte=day)
    last: dict[str, Subquery] = {
        "looked_on": Subquery(looks.values("looked_on")[:1]),
        "needs_correction": Subquery(looks.values("needs_correction")[:1]),
    }
    for counted in Counted:
        figures = WorkFigure.objects.as_of(day).filter(work=OuterRef("pk"), counted=counted)
        last |= {f"{counted}_{name}": Subquery(figures.values(name)[:1]) for name in ("number", "counted_on")}
    return works.annotate(**last)


def _last_count(work: AssessedWork, counted: Counted) -> Count | None:
    number, counted_on = getattr(work, f"{counted}_number"), getattr(work, f"{counted}_counted_on")
    return None if number is None else Count(number, counted_on, "事務の人数")


def _standing(work: AssessedWork, day: date, of_ward: Sequence[Accident], policy: AssessmentPolicy | None) -> Standing:
    organs = {organ_key(name) for name in work.organs(work.shares)} if of_ward else set()
    accidents = [accident for accident in of_ward if accident.concerns(organs)]
    recent = [accident for accident in accidents if accident.is_recent]
    threshold = judge(
        _last_count(work, Counted.PERSONS), _last_count(work, Counted.HANDLERS), work.links,
        exemption=work.exemption, has_accident=any(one.is_settled for one in recent), policy=policy,
    )  # fmt: skip
    over = [one for one in work.rounds if _is_over(one, day)]
    running = next((one for one in work.rounds if one not in over and one.judged_on and one.judged_on <= day), None)
    over.sort(key=lambda one: (known_day(one), one.pk), reverse=True)
    done = [one for one in over if one.occasion != Occasion.CORRECTION]
    look = YearlyLook(looked_on=work.looked_on, needs_correction=work.needs_correction) if work.looked_on else None
    facts = Facts(work, threshold, policy, running, done, over, look, accidents)
    return Standing(work, threshold, running, done, points_of(facts, day), recent, policy, over)


def _is_over(assessment: Assessment, day: date) -> bool:
    """Whether a round had been published by `day`, or, where its papers do not say when, had gone as far as they do."""
    known = known_day(assessment)
    return assessment.status == AssessmentStatus.DONE and known is not None and known[0] <= day
