"""Models for a requester's application (申出) and for payments for copies, recorded apart from the execution."""

from typing import ClassVar

from django.db import models

from disclosures.models.afterwards import Appeal, Execution
from disclosures.models.choices import Method
from disclosures.models.handling import Outcome
from disclosures.models.requests import AboutRequest, DisclosureRequest
from nerima_core.history.models import TrackedModel
from nerima_core.history.soft_delete import SoftDeleteQuerySet


class Application(AboutRequest, TrackedModel):
    """A requester's application (申出) for how and when to receive a disclosure (法第87条第3項). The latest applies."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="applications", verbose_name="開示等請求")
    outcome = models.ForeignKey(Outcome, models.PROTECT, related_name="applications", verbose_name="処理の結果")
    # The decision after a ruling has no outcome of its own.
    appeal = models.ForeignKey(Appeal, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="審査請求")
    applied_on = models.DateField("申出のあった日")
    method = models.CharField("実施の方法", max_length=8, choices=Method)
    wished_on = models.DateField("来庁を希望する日", null=True, blank=True)
    postage = models.PositiveIntegerField("送付に要する費用（円）", default=0)
    # Null where it follows from the documents and the prices.
    copy_cost = models.PositiveIntegerField("写しの作成に要する費用（円）", null=True, blank=True)
    is_removed = models.BooleanField("取消し", default=False)

    objects: ClassVar = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "実施の申出"
        verbose_name_plural = "実施の申出"
        ordering = ["applied_on", "pk"]

    def __str__(self) -> str:
        return f"{self.case.number}の実施の申出"


class PaymentKind(models.TextChoices):
    RECEIVED = "received", "受領"
    WAIVED = "waived", "減免"
    REFUNDED = "refunded", "還付"


class Payment(AboutRequest, TrackedModel):
    """Money received, waived or refunded for a decision's copies (see disclosures.execution.payment_balances)."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="payments", verbose_name="開示等請求")
    outcome = models.ForeignKey(Outcome, models.PROTECT, related_name="payments", verbose_name="処理の結果")
    # The payment is applied to this execution first, and to another if this one is revoked.
    execution = models.ForeignKey(
        Execution, models.PROTECT, null=True, blank=True, related_name="payments", verbose_name="開示の実施"
    )
    kind = models.CharField("区分", max_length=8, choices=PaymentKind)
    amount = models.PositiveIntegerField("金額（円）")
    paid_on = models.DateField("受領、減免または還付をした日")
    # The figures printed on the receipt, unaffected by later changes to the copies. `postage` is null for a waiver or
    # refund, if the payment was recorded with its execution, and in rows of earlier releases.
    postage = models.PositiveIntegerField("うち送付の費用（円）", null=True, blank=True)
    sheets = models.PositiveIntegerField("写しの枚数", null=True, blank=True)
    colour_sheets = models.PositiveIntegerField("うちカラーの枚数", null=True, blank=True)
    discs = models.PositiveIntegerField("光ディスクの枚数", null=True, blank=True)
    is_removed = models.BooleanField("取消し", default=False)

    objects: ClassVar = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "費用の受領・減免・還付"
        verbose_name_plural = "費用の受領・減免・還付"
        ordering = ["paid_on", "pk"]

    def __str__(self) -> str:
        return f"{self.case.number}の費用の{self.get_kind_display()}"
