"""The office's choice to show a press release on the public pages."""

from django.db import models

from incidents.models.statements import Statement
from nerima_core.history.models import TrackedModel


class ReleasePosting(TrackedModel):
    """The posting of a press release on the public pages.

    It is a separate row because an issued document never changes.
    """

    statement = models.OneToOneField(Statement, models.PROTECT, related_name="posting", verbose_name="書類")
    posted_on = models.DateField("掲載日")
    is_removed = models.BooleanField("掲載の取りやめ", default=False)

    class Meta:
        verbose_name = "プレスリリースの掲載"
        verbose_name_plural = "プレスリリースの掲載"
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.statement)
