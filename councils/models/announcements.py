"""The model for a meeting's announcement (開催案内) on the public site."""

from typing import ClassVar, Self

from django.db import models

from councils.models.meetings import Meeting
from nerima_core.history.models import TrackedModel, TrackedQuerySet


class AnnouncementQuerySet(TrackedQuerySet):
    def online(self) -> Self:
        return self.filter(announced_on__isnull=False)


class Announcement(TrackedModel):
    """The decision to show a meeting on the public site.

    The page reads the meeting's current date, status and agenda. It shows a place or a title only if that is among
    `checked_texts`, so text that was entered after the preview is not published unchecked.
    """

    meeting = models.OneToOneField(Meeting, models.PROTECT, related_name="announcement", verbose_name="会議")
    announced_on = models.DateField("掲載した日", null=True, blank=True)  # None after a withdrawal
    body_name = models.CharField("審議体の名称", max_length=200)
    checked_texts = models.JSONField("確認した場所と議題", default=list, blank=True)

    objects: ClassVar = AnnouncementQuerySet.as_manager()

    class Meta:
        verbose_name = "開催案内"
        verbose_name_plural = "開催案内"

    def __str__(self) -> str:
        return f"{self.meeting}の開催案内"
