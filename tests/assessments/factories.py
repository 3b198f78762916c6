"""事務 and assessments for tests, each made by the services; every row is written with its history."""

from datetime import date, timedelta
from typing import Any

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.files.forms import Upload
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department
from oversight.assessments.models import AssessedWork, Assessment, AssessmentPolicy, Occasion
from oversight.assessments.procedure import sheet_levels
from oversight.assessments.services.assessing import (
    hear_assessment,
    publish_assessment,
    review_assessment,
    start_assessment,
    submit_assessment,
)
from oversight.assessments.services.keeping import count_assessed_work
from oversight.assessments.services.past import PAST_FIELDS, take_over_assessment
from oversight.assessments.services.sheets import attach_assessment_sheet
from oversight.assessments.services.works import register_assessed_work
from tests.files.conftest import pdf
from tests.organization.factories import DepartmentFactory

TODAY = date(2024, 6, 3)


def policy(**values: Any) -> AssessmentPolicy:
    """評価の方針 from the beginning."""
    row = AssessmentPolicy(basis="要綱", **values)
    row.full_clean()
    return row.save_as(SYSTEM, action="edit_reference")


def work(
    department: Department | None = None, *, persons: int | None = None, handlers: int = 10, **given: Any
) -> AssessedWork:
    """A 事務, counted on a day before TODAY where `persons` are given."""
    values = {"name": "予防接種に関する事務", "activity": None, "exemption": "", "held_from": None} | given
    files = values.pop("files", [])
    row = register_assessed_work(department=department or DepartmentFactory(), values=values, files=files, actor=SYSTEM)
    return counted(row, persons, handlers) if persons is not None else row


def counted(
    row: AssessedWork, persons: int | None, handlers: int | None = None, on: date = date(2024, 4, 1)
) -> AssessedWork:
    """The 事務 with the figures of a day."""
    return count_assessed_work(row, counted_on=on, persons=persons, handlers=handlers, on=max(on, TODAY), actor=SYSTEM)


def assessed(
    row: AssessedWork,
    level: AssessmentLevel = AssessmentLevel.BASIC,
    published_on: date = date(2024, 1, 10),
    **given: Any,
) -> Assessment:
    """A past assessment of which the day of publication is known."""
    occasion, on = given.pop("occasion", Occasion.FIRST), given.pop("on", TODAY)
    values = {name: None if name.endswith(("_on", "_from", "_until")) else "" for name in PAST_FIELDS}
    values |= {"published_on": published_on} | given
    return take_over_assessment(row, occasion=occasion, level=level, values=values, on=on, actor=SYSTEM)


def started(row: AssessedWork, **given: Any) -> Assessment:
    """An assessment judged on TODAY."""
    asked = {"occasion": Occasion.FIRST, "judged_on": TODAY, "on": TODAY} | given
    return start_assessment(row, actor=SYSTEM, **asked)


def heard(row: Assessment, first: date = TODAY, days: int = 30, **given: Any) -> Assessment:
    """公示 of so many days from `first`."""
    values = {"heard_from": first, "heard_until": first + timedelta(days=days - 1)}
    values |= {"short_hearing_reason": "", "heard_opinions": ""} | given
    return hear_assessment(row, values=values, lock=row.lock, on=first, actor=SYSTEM)


def reviewed(row: Assessment, on: date) -> Assessment:
    """第三者点検 on a day."""
    values = {
        "reviewed_on": on, "review_body": "点検委員会", "review_opinions": "", "printed_name": row.work.name,
        "printed_departments": "保健予防課／住民接種担当課",
    }  # fmt: skip
    return review_assessment(row, values=values, lock=row.lock, on=on, actor=SYSTEM)


def with_sheet(row: Assessment, on: date = TODAY) -> Assessment:
    """With the 評価書 of each level that it needs attached."""
    upload = Upload("評価書.pdf", pdf())
    for level in sheet_levels(row):
        attach_assessment_sheet(row, level=level, dated_on=on, note="", file=upload, on=on, actor=SYSTEM)
    return row


def submitted(row: Assessment, on: date) -> Assessment:
    """Submitted on a day."""
    return submit_assessment(row, submitted_on=on, lock=row.lock, on=on, actor=SYSTEM)


def published(row: Assessment, on: date) -> Assessment:
    """Published on a day."""
    return publish_assessment(row, published_on=on, lock=row.lock, on=on, actor=SYSTEM)
