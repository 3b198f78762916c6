"""経緯: what happened when, in the order in which it is told; and 再発防止策, with who sees to it by when."""

from collections.abc import Iterable
from typing import Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q
from django.urls import reverse

from incidents.models.choices import IncidentStatus
from incidents.models.incidents import Incident
from nerima_core.common.fields import PartialDateField
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import reason_text
from nerima_core.history.models import TrackedModel
from nerima_core.history.soft_delete import InUseQuerySet
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped


class Strand(models.TextChoices):
    """経緯の筋: of the lines of an import or an earlier release. Any new line is of the first."""

    COURSE = "course", "経緯"
    USAGE = "usage", "使用状況"
    RESPONSE = "response", localize_lazy("区の対応")


class TimelineEvent(TrackedModel):
    """経緯の一行: a day or month, a time as told, and what happened; the order is the one in which it was entered."""

    SHOWN_AT_CREATION = ("day", "time", "text")

    incident = models.ForeignKey(Incident, models.PROTECT, related_name="events", verbose_name="事故")
    strand = models.CharField("区分", max_length=8, choices=Strand, default=Strand.COURSE)
    day = PartialDateField("年月日", blank=True)
    # As told: 「午後4時40分～午後6時」, 「午後７時30分頃から翌日」; it orders nothing.
    time = models.CharField("時刻", max_length=40, blank=True)
    text = models.TextField("内容", validators=[reason_text])
    # The office's wording from before there were accounts, which is offered for one. Worded and empty: left out.
    public_text = models.TextField("対外的な文", blank=True, validators=[reason_text])
    is_worded = models.BooleanField("対外的な文を確認済み", default=False, editable=False)
    # A department wrote it after the office had taken the incident over.
    is_unread = models.BooleanField("未確認の追加の報告", default=False, editable=False)
    is_key = models.BooleanField("重要", default=False)
    # The one order of the lines; a line without a day belongs to the day of the line before it.
    position = models.PositiveSmallIntegerField("順", default=0)
    is_removed = models.BooleanField("取消し", default=False)

    objects = InUseQuerySet.as_manager()

    class Meta:
        verbose_name = "事故の経緯"
        verbose_name_plural = "事故の経緯"
        ordering = ["position", "pk"]

    def __str__(self) -> str:
        return f"{self.day.text}{self.time}　{self.text}"[:80]


class MeasureQuerySet(InUseQuerySet):
    """Reads of the measures."""

    def in_use(self) -> Self:
        """再発防止策, as papers and lists name them."""
        return super().in_use().filter(is_substitute=False)

    def promised(self) -> Self:
        """Not reported done. An old table tells measures without their days, and those are nobody's task."""
        rows = self.filter(is_removed=False, done_on=None).exclude(incident__status=IncidentStatus.CANCELLED)
        return rows.exclude(incident__filed_on=None, due_on=None, department=None)


class Measure(DepartmentScoped, TrackedModel):
    """再発防止策: what is done against a repetition, by whom, until when, and whether it is done."""

    STATUS_PATH = "incident__status"
    SHOWN_AT_CREATION = ("text", "due_on", "done_on")

    incident = models.ForeignKey(Incident, models.PROTECT, related_name="measures", verbose_name="事故")
    text = models.TextField("措置", validators=[reason_text])
    # Null: the department that reported the incident.
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="担当課"
    )
    # `Incident.substitute_measure` as a task; it is no 再発防止策.
    is_substitute = models.BooleanField("本人への通知に代わる措置", default=False, editable=False)
    by_whom = models.CharField(
        "実施者", max_length=80, blank=True, help_text="職名か課名。氏名は入力しないでください。"
    )
    due_on = models.DateField("期限", null=True, blank=True)
    done_on = models.DateField("完了日", null=True, blank=True)
    position = models.PositiveSmallIntegerField("順", default=0)
    is_removed = models.BooleanField("取消し", default=False)

    objects = MeasureQuerySet.as_manager()

    class Meta:
        verbose_name = "再発防止策"
        verbose_name_plural = "再発防止策"
        ordering = ["position", "pk"]

    def __str__(self) -> str:
        return self.text[:80]

    @property
    def outside_name(self) -> str:
        """In mail and calendar files, without its text."""
        return f"事故{self.incident.receipt_number}の措置"

    def get_absolute_url(self) -> str:
        """Its owner may be a department that does not see the incident."""
        return reverse("report_measure", args=[self.pk])

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """The rows whose `owner` is one of `departments`."""
        return Q(department__in=departments) | Q(department=None, incident__department__in=departments)

    @property
    def owner(self) -> Department | None:
        """担当課."""
        return self.department or self.incident.department

    def clean(self) -> None:
        """A measure cannot have been done before the case occurred (ValidationError)."""
        begun = self.incident.occurred_on.start if self.incident_id else None
        if self.done_on and begun and self.done_on < begun:
            raise ValidationError({"done_on": "完了日が、事故の発生より前です。"})
