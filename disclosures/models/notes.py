"""Models for staff notes about a request, such as calls and visits (対応記録)."""

from typing import ClassVar

from django.db import models

from disclosures.models.requests import AboutRequest, DisclosureRequest
from nerima_core.common.validators import MAX_REASON
from nerima_core.history.models import TrackedModel
from nerima_core.history.sealed import SealedField
from nerima_core.history.soft_delete import SoftDeleteQuerySet


class NoteKind(models.TextChoices):
    CALL = "call", "電話"
    VISIT = "visit", "来庁・訪問"
    OTHER = "other", "その他"
    WISH_CONFIRMED = "confirmed", "本人の意思を確認した"
    WISH_UNCONFIRMED = "unconfirmed", "本人の意思を確認していない"


# Notes on whether the data subject's own wish was confirmed, for a request by an appointed representative (任意代理人).
WISH_NOTES = (NoteKind.WISH_CONFIRMED, NoteKind.WISH_UNCONFIRMED)


class CaseNote(AboutRequest, TrackedModel):
    """A staff note on a request (対応記録): a call, a visit, or how the data subject's own wish was confirmed."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="notes", verbose_name="開示等請求")
    kind = models.CharField("種別", max_length=12, choices=NoteKind)
    happened_on = models.DateField("対応した日")
    text = SealedField("内容", longest=MAX_REASON)
    is_removed = models.BooleanField("取消し", default=False)

    objects: ClassVar = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "対応記録"
        verbose_name_plural = "対応記録"
        ordering = ["happened_on", "pk"]

    def __str__(self) -> str:
        return f"{self.case.number}の対応記録"
