"""監査の資料: what the council is told of the audits of a year (domain §6.7)."""

from django.db import models
from django.db.models import Q

from nerima_core.common import fiscal_year
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.validators import long_text, reason_text
from nerima_core.dispatches.papers import Dispatched, PaperQuerySet, PaperStatus
from nerima_core.files.models import StoredFile
from nerima_core.history.immutable_rows import FrozenOnceIssued
from nerima_core.history.locking import CountedSaves


class AuditPaper(Dispatched, CountedSaves, FrozenOnceIssued, HasPage):
    """監査の資料: drafted from the audits of a year, edited, then issued; from then on it never changes."""

    PAPER_KIND = "audit-paper"

    fiscal_year = models.PositiveSmallIntegerField("年度")
    status = models.CharField("状態", max_length=8, choices=PaperStatus, default=PaperStatus.DRAFT)
    # The day on the paper, which chooses its layout; issued_on is the day on which it really went out.
    paper_day = models.DateField("書類の日付")
    title = models.CharField("件名", max_length=200)
    issuer = models.CharField("発出者", max_length=200, blank=True, help_text="連名は「／」で区切ります。")
    # In the conventions of the papers (printing.prose): what is typed is what prints.
    overview = models.TextField("実施概要", blank=True, validators=[long_text])
    results = models.TextField("結果概要", blank=True, validators=[long_text])
    issued_on = models.DateField("発出した日", null=True, blank=True)
    # The sheet as it went out; null for one taken over from paper.
    file = models.ForeignKey(
        StoredFile, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="発出した書類"
    )
    drop_reason = models.TextField("取りやめた理由", blank=True, validators=[reason_text])
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    # 履歴の検証用ハッシュ値, while it is issued: the line at the foot of the PDF that goes out.
    anchor = ""

    objects = PaperQuerySet.as_manager()

    class Meta:
        verbose_name = "監査の資料"
        verbose_name_plural = "監査の資料"
        ordering = ["paper_day", "pk"]
        constraints = [
            models.CheckConstraint(
                name="auditpaper_issued_has_day",
                condition=Q(status="issued", issued_on__isnull=False) | ~Q(status="issued") & Q(issued_on__isnull=True),
                violation_error_message="発出した書類には、発出した日が必要です。",
            ),
            models.CheckConstraint(
                name="auditpaper_dropped_has_reason",
                condition=~Q(status="dropped") | ~Q(drop_reason=""),
                violation_error_message="取りやめには、その理由が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def year_label(self) -> str:
        """「平成24年度」."""
        return fiscal_year.label(self.fiscal_year)
