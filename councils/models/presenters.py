"""The departments and outside bodies that present an agenda item (説明担当課)."""

from django.db import models

from councils.models.agenda import AgendaItem
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import Department


class Presenter(TrackedModel):
    """A department or outside body that presents an agenda item.

    Only `department` grants access and notifications; `name` is just printed.
    """

    item = models.ForeignKey(AgendaItem, models.PROTECT, related_name="presenters", verbose_name="議題")
    # Null for an outside body. After a reorganization the link is kept, and the successor departments act in its place.
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="課"
    )
    name = models.CharField("名称", max_length=200)
    position = models.PositiveSmallIntegerField("順")
    is_removed = models.BooleanField("削除", default=False)

    class Meta:
        verbose_name = "説明担当課"
        verbose_name_plural = "説明担当課"
        ordering = ["position", "pk"]

    def __str__(self) -> str:
        return self.name
