"""The model that records whether each disclosed document was handed over to the requester (文書の交付)."""

from typing import ClassVar, Self

from django.db import models
from django.db.models import Q

from disclosures.models.afterwards import Execution
from disclosures.models.handling import Document
from disclosures.models.redaction import Copy
from disclosures.models.requests import AboutRequest, DisclosureRequest
from nerima_core.common.validators import MAX_REASON
from nerima_core.history.models import TrackedModel
from nerima_core.history.sealed import SealedField
from nerima_core.history.soft_delete import SoftDeleteQuerySet


class HandoverQuerySet(SoftDeleteQuerySet):
    def standing(self) -> Self:
        """Exclude revoked handovers, and those whose recorded disclosure (`execution`) was revoked."""
        return super().standing().exclude(execution__is_removed=True)


class Handover(AboutRequest, TrackedModel):
    """The handover of one document to the requester (文書の交付).

    The document was either shown or delivered in `execution`, or left undelivered for `reason` when the request was
    closed.
    """

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="handovers", verbose_name="開示等請求")
    document = models.ForeignKey(Document, models.PROTECT, related_name="handovers", verbose_name="対象文書")
    # The handover stays valid, even under a later decision, as long as the same parts are withheld
    # (disclosures.execution.handovers).
    parts_key = models.BigIntegerField("不開示部分の照合値")
    execution = models.ForeignKey(
        Execution, models.PROTECT, null=True, blank=True, related_name="handovers", verbose_name="開示の実施"
    )
    copy = models.ForeignKey(
        Copy, models.PROTECT, null=True, blank=True, related_name="handovers", verbose_name="交付用の写し"
    )
    reason = SealedField("交付しない理由", blank=True, longest=MAX_REASON)
    is_removed = models.BooleanField("取消し", default=False)

    objects: ClassVar = HandoverQuerySet.as_manager()

    class Meta:
        verbose_name = "文書の交付"
        verbose_name_plural = "文書の交付"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(name="handover_is_done_or_has_reason", condition=Q(execution=None) ^ Q(reason=""))
        ]

    def __str__(self) -> str:
        return f"{self.case.number}の文書の交付"
