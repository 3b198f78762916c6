"""The consistency rule for assessed works (事務) whose activity was abolished (see `registry.consistency`)."""

from datetime import date, timedelta
from typing import Any

from django.db.models import Prefetch, QuerySet

from nerima_core.common.municipality import localize
from nerima_core.organization.models import Department
from oversight.assessments.models import AssessedWork, WorkDepartment
from registry.activities.consistency.dependent_rows import LeftoverRowsRule
from registry.activities.consistency.rules import OFFICE, Inconsistency, register, remedy
from registry.activities.models import ActivityVersion


@register
class WorksOfAbolished(LeftoverRowsRule):
    """A rule that finds ongoing work (事務) under a privacy impact assessment whose linked activity is abolished.

    To resolve it, a department links another registered activity (業務), or the privacy office ends the work.
    """

    code, noun, model = "abolished-assessment", "特定個人情報保護評価", AssessedWork
    advice = "事務を続ける場合は、業務登録の指定を変更してください。"
    notice = timedelta()  # no advance notice: a work's end is entered only once it has come

    def hanging_on(self, activities: Any, day: date) -> QuerySet:
        return AssessedWork.objects.standing().filter(activity__in=activities, ended_on=None)

    def read(self, rows: QuerySet) -> QuerySet:
        shares = WorkDepartment.objects.standing().exclude(department=None).select_related("department__parent")
        return rows.prefetch_related(Prefetch("departments", shares, to_attr="shares"))

    def leftover(self, misfit: Inconsistency, abolished: ActivityVersion) -> None:
        misfit.for_office, misfit.waits_for, work = True, OFFICE, misfit.row
        misfit.words += localize("事務の終了は、情報公開課が登録します。")
        end = remedy("事務の終了を登録", "end_assessed_work", work)
        misfit.remedies = [end, remedy("業務登録の指定を変更", "edit_assessed_work", work)]

    def departments_of(self, row: Any) -> list[Department]:
        return [share.department for share in row.shares]
