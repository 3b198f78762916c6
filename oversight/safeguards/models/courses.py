"""Models for training courses and each person's attendance.

`audits.Training` stores only the totals of single events.
"""

from typing import ClassVar

from django.db import models
from django.db.models import Q
from django.urls import reverse

from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from nerima_core.history.soft_delete import SoftDeleteQuerySet
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from oversight.safeguards.models.plans import SafeguardPlan
from oversight.safeguards.models.roster import DesignationKind

EVERYBODY = "all"
_AUDIENCES = [*DesignationKind.choices[:3], (EVERYBODY, "名簿の全員")]


class Course(CountedSaves, TrackedModel):
    """A planned training course (研修の計画).

    Who must attend is derived from the roster, so it reflects staff moves.
    """

    plan = models.ForeignKey(SafeguardPlan, models.PROTECT, related_name="courses", verbose_name="計画")
    title = models.CharField("研修の名称", max_length=100)
    audience = models.CharField("対象者", max_length=8, choices=_AUDIENCES, default=DesignationKind.HANDLER)
    due_on = models.DateField("受講の期限")
    is_removed = models.BooleanField("取消し", default=False)
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects: ClassVar = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "研修の計画"
        verbose_name_plural = "研修の計画"
        ordering = ["due_on", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="course_title_once",
                fields=["plan", "title"],
                condition=Q(is_removed=False),
                violation_error_message="この名称の研修は、この年度に登録済みです。",
            )
        ]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        """Return the URL of the list of the year's courses and trainees."""
        return f"{reverse('trainee_list')}?year={self.plan.fiscal_year}"

    def is_for(self, kind: str) -> bool:
        """Return whether people with this kind of designation must attend the course."""
        return self.audience in (EVERYBODY, kind)

    @property
    def asked(self) -> Q:
        """A Q object that filters the roster of designated staff (Designation) to those who must attend the course."""
        return ~Q(number="") if self.audience == EVERYBODY else Q(kind=self.audience)


class CourseAttendance(DepartmentScoped, TrackedModel):
    """One person's attendance at a course, or exemption from it (受講記録).

    It is keyed by staff number, so it still counts after a staff move. The reason for an exemption is not stored.
    """

    course = models.ForeignKey(Course, models.PROTECT, related_name="attendances", verbose_name="研修")
    number = models.CharField("職員番号", max_length=60)
    department = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="登録時の所管課")
    attended_on = models.DateField("受講した日")
    is_excused = models.BooleanField("免除", default=False)
    is_removed = models.BooleanField("取消し", default=False)
    token = models.UUIDField("送信票", editable=False, db_index=True)  # shared by rows that were entered together

    objects: ClassVar = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "受講記録"
        verbose_name_plural = "受講記録"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                name="courseattendance_once", fields=["course", "number"], condition=Q(is_removed=False)
            )
        ]

    def __str__(self) -> str:
        return f"{self.course}（職員番号 {self.number}）"

    def get_absolute_url(self) -> str:
        return self.course.get_absolute_url()
