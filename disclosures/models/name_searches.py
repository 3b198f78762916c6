"""The log of look-ups by a requester's name."""

from django.db import models

from nerima_core.history.models import TrackedModel


class NameSearch(TrackedModel):
    """A log entry for a search by requester name (氏名による検索): who searched and how many requests matched.

    The name is not stored, not even as a digest.
    """

    user = models.ForeignKey("organization.User", models.PROTECT, related_name="+", verbose_name="検索した職員")
    found = models.PositiveIntegerField("該当した件数")

    class Meta:
        verbose_name = "氏名による検索"
        verbose_name_plural = "氏名による検索"

    def __str__(self) -> str:
        return f"氏名による検索（{self.found}件）"
