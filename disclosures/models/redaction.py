"""Models for redaction (写しの作成): a document's originals, their pages, the redaction marks, and the copies."""

from collections.abc import Iterable
from typing import ClassVar

from django.db import models
from django.db.models import Q

from disclosures.models.afterwards import Appeal, Execution
from disclosures.models.dated import Dated
from disclosures.models.handling import Document
from disclosures.models.requests import AboutRequest, DisclosureRequest
from nerima_core.common.validators import MAX_REASON
from nerima_core.history.models import TrackedModel
from nerima_core.history.sealed import SealedField
from nerima_core.history.soft_delete import SoftDeleteQuerySet


class Original(AboutRequest, TrackedModel):
    """An original (原本): one uploaded file of a document, unmodified and encrypted with the request's key."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="originals", verbose_name="開示等請求")
    document = models.ForeignKey(Document, models.PROTECT, related_name="originals", verbose_name="対象文書")
    name = SealedField("ファイルの名称", longest=255)
    digest = SealedField("ダイジェスト（SHA-256）")
    file = models.ForeignKey("files.StoredFile", models.PROTECT, related_name="+", verbose_name="ファイル")
    page_count = models.PositiveSmallIntegerField("ページ数")
    is_removed = models.BooleanField("取消し", default=False)

    objects: ClassVar = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "原本"
        verbose_name_plural = "原本"
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.case.number}の原本"


class Tone(models.TextChoices):
    """The colour mode of a page in the copy. AUTO picks the first of the other modes that loses no content."""

    AUTO = "auto", "自動"
    MONO = "mono", "白黒"
    GREY = "grey", "グレー"
    COLOUR = "colour", "カラー"


class Reading(models.TextChoices):
    """How a page's text was extracted: from the PDF's text, by OCR, not yet, or not at all."""

    WAITING = "waiting", "読取前"
    TEXT = "text", "PDFの文字"
    OCR = "ocr", "文字認識"
    UNREAD = "unread", "読取不可"


class OriginalPage(AboutRequest, TrackedModel):
    """One page of an uploaded original (原本のページ). `lock` increases when its settings or marks change."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="+", verbose_name="開示等請求")
    original = models.ForeignKey(Original, models.PROTECT, related_name="pages", verbose_name="原本")
    number = models.PositiveSmallIntegerField("ファイル内のページ")
    width = models.PositiveIntegerField("幅（1/100ポイント）")
    height = models.PositiveIntegerField("高さ（1/100ポイント）")
    turn = models.PositiveSmallIntegerField("回転（度）", default=0)
    tone = models.CharField("写しの色", max_length=8, choices=Tone, default=Tone.AUTO)
    is_excluded = models.BooleanField("対象外", default=False)
    is_checked = models.BooleanField("確認済", default=False)
    # A page that was checked under an earlier decision is checked again after a ruling.
    checked_after = models.ForeignKey(
        Appeal, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="確認の基になった裁決"
    )
    reading = models.CharField("文字の読取り", max_length=8, choices=Reading, default=Reading.WAITING)
    reading_note = SealedField("読み取れない理由", blank=True, longest=MAX_REASON)
    text_file = models.ForeignKey(
        "files.StoredFile", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="読み取った文字"
    )
    lock = models.PositiveIntegerField("保存回数", default=0)

    class Meta:
        verbose_name = "原本のページ"
        verbose_name_plural = "原本のページ"
        ordering = ["original_id", "number"]

    def __str__(self) -> str:
        return f"{self.case.number}の原本のページ"


class MarkState(models.TextChoices):
    """The state of a redaction mark (墨塗り)."""

    SUGGESTED = "suggested", "候補"
    ACCEPTED = "accepted", "墨塗り"
    REJECTED = "rejected", "除外"
    REMOVED = "removed", "削除"


class Mark(AboutRequest, TrackedModel):
    """A redaction mark (墨塗り): one or more boxes on a page, suggested or accepted for blacking out.

    `part_key` and `words_key` are digests made with the request's key (disclosures.redaction.marks).
    """

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="+", verbose_name="開示等請求")
    page = models.ForeignKey(OriginalPage, models.PROTECT, related_name="marks", verbose_name="ページ")
    state = models.CharField("状態", max_length=10, choices=MarkState)
    is_suggested = models.BooleanField("候補として表示", default=False)
    part_key = models.BigIntegerField("不開示部分の照合値", null=True, blank=True)
    words_key = models.BigIntegerField("語句の照合値", null=True, blank=True, db_index=True)
    content = SealedField("位置と語句")

    class Meta:
        verbose_name = "墨塗り"
        verbose_name_plural = "墨塗り"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(name="mark_accepted_has_part", condition=~Q(state="accepted", part_key=None)),
        ]

    def __str__(self) -> str:
        return f"{self.case.number}の墨塗り"


class RedactionEdit(AboutRequest, TrackedModel):
    """One operation in the redaction editor (墨塗りの操作), stored so that its author can undo it."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="+", verbose_name="開示等請求")
    document = models.ForeignKey(Document, models.PROTECT, related_name="edits", verbose_name="対象文書")
    user = models.ForeignKey(
        "organization.User", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="操作者"
    )
    made_at = models.DateTimeField("操作日時")
    changes = SealedField("変更の内容")
    is_undone = models.BooleanField("取消し", default=False)

    class Meta:
        verbose_name = "墨塗りの操作"
        verbose_name_plural = "墨塗りの操作"
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.case.number}の墨塗りの操作"


class CopyState(models.TextChoices):
    """The review state of a redacted copy."""

    WAITING = "waiting", "確認待ち"
    APPROVED = "approved", "承認済"
    RETURNED = "returned", "差戻し"


# Matches copies that were handed over. `Copy.execution` is the last execution, and the only link in an earlier release.
HANDED = Q(execution__is_removed=False) | Q(handovers__execution__is_removed=False)


class Copy(AboutRequest, TrackedModel):
    """One version of a document's redacted copy for the requester (交付用の写し), with the black boxes burnt in.

    It is valid only while `fingerprint` matches the current pages, marks and decision
    (disclosures.redaction.copy_status).
    """

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="copies", verbose_name="開示等請求")
    document = models.ForeignKey(Document, models.PROTECT, related_name="copies", verbose_name="対象文書")
    version = models.PositiveSmallIntegerField("版")
    state = models.CharField("状態", max_length=10, choices=CopyState, default=CopyState.WAITING)
    fingerprint = models.BigIntegerField("作成時の内容の照合値")
    file = models.ForeignKey("files.StoredFile", models.PROTECT, related_name="+", verbose_name="ファイル")
    digest = models.CharField("写しのダイジェスト（SHA-256）", max_length=64)
    sheets = models.PositiveSmallIntegerField("枚数")
    visible_words = SealedField("他の箇所に残る語句", blank=True)  # set only on copies without a `comparison`
    comparison = SealedField("原本との照合の結果", blank=True, default="")
    confirmations = SealedField("照合結果の確認", blank=True, default="")
    maker = models.ForeignKey("organization.User", models.PROTECT, related_name="+", verbose_name="作成者")
    checker = models.ForeignKey(
        "organization.User", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="確認者"
    )
    checked_at = models.DateTimeField("確認日時", null=True, blank=True)
    is_self_approved = models.BooleanField("別の職員の確認を省略", default=False)
    return_reason = SealedField("差戻しの理由", blank=True, longest=MAX_REASON)
    execution = models.ForeignKey(
        Execution, models.PROTECT, null=True, blank=True, related_name="copies", verbose_name="開示の実施"
    )

    class Meta:
        verbose_name = "交付用の写し"
        verbose_name_plural = "交付用の写し"
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(name="copy_version_once", fields=["document", "version"])]

    def __str__(self) -> str:
        return f"{self.case.number}の写し（第{self.version}版）"

    @classmethod
    def made_in(cls, departments: Iterable[int]) -> Q:
        """Return a filter for copies whose maker is assigned the privacy office role in one of `departments`.

        The assignment's dates are ignored, so a past one counts too.
        """
        return Q(
            maker__assignments__role="office",
            maker__assignments__department__in=departments,
            maker__assignments__is_cancelled=False,
        )


class CopyPolicy(Dated):
    """The setting for whether a second person must check a redacted copy (写しの確認の方針).

    If several rows are in force, the one that began last applies. Without a row, the check is required, unless the
    municipality is set up for a single officer.
    """

    is_check_waived = models.BooleanField(
        "別の職員の確認を省略する",
        default=False,
        help_text="確認できる職員が他にいないときに選択します。作成者が自ら承認でき、その旨が変更履歴に残ります。",
    )

    class Meta(Dated.Meta):
        verbose_name = "写しの確認の方針"
        verbose_name_plural = "写しの確認の方針"
        ordering = [models.F("valid_from").asc(nulls_first=True), "pk"]

    def __str__(self) -> str:
        return "作成者が自ら承認できる" if self.is_check_waived else "作成者とは別の職員が承認する"
