"""Every page of the assessments, in a state in which somebody can open it."""

from datetime import timedelta

from django.utils import timezone

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Assignment
from oversight.assessments.models import Occasion
from oversight.assessments.services.keeping import look_at_assessment
from tests.assessments.factories import assessed, counted, started, with_sheet, work
from tests.e2e.page import Page


def assessments():
    """特定個人情報保護評価: a 事務 that is being assessed again, with a sheet, and one that was never counted."""
    today = timezone.localdate()
    department = Assignment.objects.get(user__username="shuno-tanto").department
    row, bare = work(department, name="特別区民税・都民税の徴収に関する事務"), work(department, name="新しい事務")
    counted(row, 320_000, 120, on=today - timedelta(days=30))
    past = assessed(row, AssessmentLevel.ALL, published_on=today - timedelta(days=1700))
    running = with_sheet(started(row, occasion=Occasion.RENEWAL, judged_on=today, on=today), on=today)
    figure, look = row.figures.first(), _looked(row, today)
    office, clerk = "kokai-tanto", "shuno-tanto"
    of_a_work = [
        "view_assessedwork", "edit_assessed_work", "end_assessed_work", "remove_assessed_work", "count_assessed_work",
        "look_at_assessment", "start_assessment", "hear_assessment", "review_assessment", "submit_assessment",
        "publish_assessment", "take_over_assessment",
    ]  # fmt: skip
    return [
        *[Page("assessed_work_list", username) for username in (office, clerk, "kansa")],
        Page("register_assessed_work", clerk),
        *[Page(name, office, [row.pk]) for name in of_a_work],
        Page("view_assessedwork", clerk, [bare.pk]),
        Page("view_assessedwork", "kansa", [row.pk], query="?as_of=R2.4.1"),
        Page("remove_work_figure", office, [row.pk, figure.pk]),
        Page("remove_look", office, [row.pk, look.pk]),
        Page("bring_matter", office),
        Page("show_assessment", office, [row.pk, running.pk]),
        Page("public_assessments", ""),
        Page("drop_assessment", office, [row.pk, running.pk]),
        Page("correct_assessment", office, [row.pk, past.pk]),
        Page("attach_assessment_sheet", clerk, [row.pk, running.pk]),
        Page("remove_assessment_sheet", office, [row.pk, running.sheets.first().pk]),
    ]


def _looked(row, day):
    values = {"looked_on": day, "needs_correction": False, "note": ""}
    return look_at_assessment(row, on=day, actor=SYSTEM, **values)
