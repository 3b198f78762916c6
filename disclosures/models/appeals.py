"""Models for the procedural events of an appeal, and for the parts withheld by the decision after its ruling."""

from typing import ClassVar

from django.db import models

from disclosures.models.afterwards import Appeal, AppealParty
from disclosures.models.handling import Document
from disclosures.models.reference import Ground
from disclosures.models.requests import AboutRequest, DisclosureRequest
from nerima_core.common.validators import MAX_REASON
from nerima_core.history.models import TrackedModel
from nerima_core.history.sealed import SealedField
from nerima_core.history.soft_delete import SoftDeleteQuerySet


class EventKind(models.TextChoices):
    """The kinds of event in an appeal (行政不服審査法第23条, 第25条, 第30条, 第31条, 第39条, 第51条, 第79条)."""

    ORDER = "order", "補正命令"
    CORRECTED = "corrected", "補正書の受領"
    PERIOD = "period", "反論書・意見書の提出期限の設定"
    REBUTTAL = "rebuttal", "反論書の受領"
    OPINION = "opinion", "意見書の受領"
    FORWARDED = "forwarded", "反論書・意見書の他の関係人への送付"
    ORAL_ASKED = "oral_asked", "口頭意見陳述の申立て"
    ORAL_HELD = "oral_held", "口頭意見陳述の実施"
    ORAL_DROPPED = "oral_dropped", "口頭意見陳述の取下げまたは不実施"
    STAY = "stay", "執行停止"
    STAY_LIFTED = "stay_lifted", "執行停止の解除"
    NO_REBUTTAL = "no_rebuttal", "反論書の提出がないことの確認"
    ORAL_SET = "oral_set", "口頭意見陳述の期日の指定"
    STAY_ASKED = "stay_asked", "執行停止の申立て"
    STAY_REFUSED = "stay_refused", "執行停止をしない決定"
    STAY_ANSWERED = "stay_answer", "執行停止の申立ての結果の通知"
    REPORT_SENT = "report_sent", "答申書の写しの送付"
    PUBLISHED = "published", "答申の内容の公表"
    POSTED = "posted", "裁決書の公示送達の開始"
    JOINED = "joined", "審理手続の併合"
    SEPARATED = "separated", "審理手続の分離"


class AppealEvent(AboutRequest, TrackedModel):
    """A procedural event in an appeal (審理の経過), such as an order, a received rebuttal, a hearing or a stay."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="appeal_events", verbose_name="開示等請求")
    appeal = models.ForeignKey(Appeal, models.PROTECT, related_name="events", verbose_name="審査請求")
    party = models.ForeignKey(
        AppealParty, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="公示送達の相手"
    )
    kind = models.CharField("手続", max_length=12, choices=EventKind)
    happened_on = models.DateField("手続の日")
    due_on = models.DateField("期限", null=True, blank=True)
    note = SealedField("内容", blank=True, longest=MAX_REASON)
    is_removed = models.BooleanField("取消し", default=False)

    objects: ClassVar = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "審理の経過"
        verbose_name_plural = "審理の経過"
        ordering = ["happened_on", "pk"]

    def __str__(self) -> str:
        return f"{self.case.number}の{self.get_kind_display()}"


class NewWithholding(AboutRequest, TrackedModel):
    """A part withheld by the new decision after an appeal's ruling (裁決後の不開示部分).

    The first decision keeps its own rows, because its letter and the statistics depend on them.
    """

    case = models.ForeignKey(
        DisclosureRequest, models.PROTECT, related_name="new_withholdings", verbose_name="開示等請求"
    )
    appeal = models.ForeignKey(Appeal, models.PROTECT, related_name="withholdings", verbose_name="審査請求")
    # Null: the first decision had no documents.
    document = models.ForeignKey(
        Document, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="対象文書"
    )
    part = SealedField("開示しない部分", longest=MAX_REASON)
    ground = models.ForeignKey(
        Ground, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="不開示の理由（条文）"
    )
    reason = SealedField("理由", longest=MAX_REASON)
    is_removed = models.BooleanField("取消し", default=False)

    objects: ClassVar = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "裁決後の不開示部分"
        verbose_name_plural = "裁決後の不開示部分"
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.case.number}の裁決後の不開示部分"
