"""事故の所管: the departments that share a case, each with its part."""

from django.db import models
from django.db.models import Q

from incidents.models.incidents import Incident
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped


class Part(models.TextChoices):
    """所管の役割."""

    OCCURRED = "occurred", "発生した課"
    ENTRUSTED = "entrusted", "委託元の課"
    SUPERVISES = "supervises", "指導監督する課"


class IncidentDepartment(DepartmentScoped, TrackedModel):
    """事故の所管: a department that shares the case, in the order of a joint report; its name stays as printed."""

    incident = models.ForeignKey(Incident, models.PROTECT, related_name="departments", verbose_name="事故")
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="shared_incidents", verbose_name="所管課"
    )
    name = models.CharField("課の名称（印字どおり）", max_length=80)
    part = models.CharField("役割", max_length=12, choices=Part, default=Part.OCCURRED)
    position = models.PositiveSmallIntegerField("連名の順", default=0)
    is_removed = models.BooleanField("取消し", default=False)

    class Meta:
        verbose_name = "事故の所管"
        verbose_name_plural = "事故の所管"
        ordering = ["position", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="incidentdepartment_once",
                fields=["incident", "name"],
                condition=Q(is_removed=False),
                violation_error_message="この課は、登録済みです。",
            ),
        ]

    def __str__(self) -> str:
        return self.name
