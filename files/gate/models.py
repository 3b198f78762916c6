"""What the gate has found in an upload and what a person decided, and the one review of what went out before it."""

from django.db import models

from common.validators import reason_text
from files.gate.findings import Concealed, Concealment
from history.models import TrackedModel


class Clearance(models.TextChoices):
    """A file with findings goes out in one of these ways."""

    COPY = "copy", "表示されている内容だけの写しを使用"
    AS_IS = "as_is", "支障がないため、そのまま使用"


class FileInspection(TrackedModel):
    """One row serves every upload with the same content and purpose, as when a paper is carried to the next meeting.

    It has no foreign key to the upload, because disposal keeps a file that another row names.
    """

    digest = models.CharField("ダイジェスト（SHA-256）", max_length=64)
    purpose = models.CharField("保管の目的", max_length=40)
    name = models.CharField("ファイルの名称", max_length=255)
    has_findings = models.BooleanField("指摘あり")
    findings = models.JSONField("指摘", default=list, blank=True)
    copy = models.ForeignKey(
        "files.StoredFile", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="写し"
    )
    copy_refusal = models.TextField("写しを作成できない理由", blank=True)
    clearance = models.CharField("取扱い", max_length=8, choices=Clearance, blank=True)
    grounds = models.TextField("支障がない理由", blank=True, validators=[reason_text])

    class Meta:
        verbose_name = "ファイルの検査"
        verbose_name_plural = "ファイルの検査"
        constraints = [models.UniqueConstraint(name="fileinspection_once", fields=["digest", "purpose"])]

    def __str__(self) -> str:
        return f"「{self.name}」の検査"

    @property
    def concealed(self) -> list[Concealed]:
        """Return the findings in the order of the pages or sheets."""
        return [Concealed(**finding) for finding in self.findings]

    @property
    def is_held(self) -> bool:
        """A held file is neither distributed nor published."""
        return self.has_findings and not self.clearance

    @property
    def possible_clearances(self) -> list[Clearance]:
        """What was blacked out never goes out as it is."""
        possible = []
        if self.copy_id:
            possible.append(Clearance.COPY)
        kinds = {finding.kind for finding in self.concealed}
        if kinds and kinds.isdisjoint([Concealment.COVERED, Concealment.UNEXAMINED]):
            possible.append(Clearance.AS_IS)
        return possible


class ExposureReview(TrackedModel):
    """The single row lists the packets and published files that went out with concealed content (`exposures.py`)."""

    exposures = models.JSONField("配布・公表済みのファイル", default=list, blank=True)
    is_open = models.BooleanField("未確認")
    conclusion = models.TextField("確認の結果", blank=True, validators=[reason_text])

    class Meta:
        verbose_name = "配布・公表済みファイルの点検"
        verbose_name_plural = "配布・公表済みファイルの点検"
        constraints = [models.CheckConstraint(name="exposurereview_is_single", condition=models.Q(id=1))]

    def __str__(self) -> str:
        return str(self._meta.verbose_name)
