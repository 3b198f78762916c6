"""Models for the hidden content found in uploads, the decisions on it, and the reviews of files already sent out."""

from django.db import models

from nerima_core.common.validators import reason_text
from nerima_core.files.gate.findings import NEVER_PASSED, Concealed, Concealment
from nerima_core.history.models import TrackedModel

EDITION = 4  # of the examination. Raising it has every stored file examined again (inspection_results.py).


class Clearance(models.TextChoices):
    """A person's decision on how a file with hidden content is sent out: as a safe copy, or as it is."""

    COPY = "copy", "表示されている内容だけの写しを使用"
    AS_IS = "as_is", "支障がないため、そのまま使用"


class Interim(models.TextChoices):
    """How a file with hidden content is handled until a person decides. With no such value, the file is withheld."""

    COPY = "copy", "写しを自動で使用"
    ONLINE = "online", "掲載を継続"


class FileInspection(TrackedModel):
    """The result of examining an upload for hidden content, and the decision on how to use the file.

    One row serves every upload with the same content and purpose, as when a meeting paper is carried to the next
    meeting. It has no foreign key to the upload, because disposal keeps a file that another row refers to.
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
    interim = models.CharField("登録までの取扱い", max_length=8, choices=Interim, blank=True)
    edition = models.PositiveSmallIntegerField("検査の版", default=1)

    class Meta:
        verbose_name = "ファイルの検査"
        verbose_name_plural = "ファイルの検査"
        constraints = [models.UniqueConstraint(name="fileinspection_once", fields=["digest", "purpose"])]

    def __str__(self) -> str:
        return f"「{self.name}」の検査"

    @property
    def concealed(self) -> list[Concealed]:
        """Return the stored findings of hidden content in the file, as `Concealed` objects."""
        return [Concealed(**finding) for finding in self.findings]

    @property
    def handling(self) -> str:
        """How the file with hidden content is used: a person's decision, else the provisional handling, else ""."""
        return self.clearance or self.interim

    @property
    def uses_copy(self) -> bool:
        return self.handling == Clearance.COPY

    @property
    def stays_online(self) -> bool:
        return self.handling == Interim.ONLINE

    @property
    def is_passed(self) -> bool:
        """Whether the upload itself may be sent out: it has no findings, or a person has approved it as it is."""
        return not self.has_findings or self.clearance == Clearance.AS_IS

    @property
    def is_held(self) -> bool:
        """Whether the file is withheld, so that neither it nor a copy may be newly distributed or published."""
        return not (self.is_passed or self.uses_copy)

    @property
    def is_unjudged(self) -> bool:
        """Whether the file's only findings are parts that could not be judged, with nothing known to be hidden."""
        return {finding.kind for finding in self.concealed} == {Concealment.UNJUDGED}

    @property
    def possible_clearances(self) -> list[Clearance]:
        """The ways in which a person may let this upload with hidden content be sent out: as a safe copy, or as it is.

        A file with blacked-out or unexamined content can never be used as it is.
        """
        possible = []
        if self.copy_id:
            possible.append(Clearance.COPY)
        kinds = {finding.kind for finding in self.concealed}
        if kinds and kinds.isdisjoint(NEVER_PASSED):
            possible.append(Clearance.AS_IS)
        return possible


class ExposureReview(TrackedModel):
    """A review of the meeting papers and published files that were sent out with hidden content (`exposures.py`)."""

    BEFORE_THE_GATE = 1  # the keys of the only two rows
    WORKBOOKS = 2  # despite the name, whatever a later edition finds, in PDFs too

    exposures = models.JSONField("配布・公表済みのファイル", default=list, blank=True)
    is_open = models.BooleanField("未確認")
    conclusion = models.TextField("確認の結果", blank=True, validators=[reason_text])

    class Meta:
        verbose_name = "配布・公表済みファイルの点検"
        verbose_name_plural = "配布・公表済みファイルの点検"
        constraints = [models.CheckConstraint(name="exposurereview_is_known", condition=models.Q(id__in=[1, 2]))]

    def __str__(self) -> str:
        return str(self._meta.verbose_name)
