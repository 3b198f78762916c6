"""A reviewer's comments on the cells of an activity or a file."""

from django.db import models
from django.db.models import Q

from nerima_core.common.validators import reason_text
from nerima_core.history.models import TrackedModel
from registry.activities.models import ActivityVersion
from registry.file_register.models.files import PersonalFileVersion
from registry.filing.sheets.comment_base import CommentState


class CellComment(TrackedModel):
    """A reviewer's comment on one field of the registration form of an activity or a personal data file.

    A reviewer has at most one per field in each review.
    """

    activity_version = models.ForeignKey(
        ActivityVersion, models.PROTECT, null=True, blank=True, related_name="comments", verbose_name="業務登録"
    )
    file_version = models.ForeignKey(
        PersonalFileVersion,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="comments",
        verbose_name="個人情報ファイルの登録",
    )
    cell = models.CharField("欄", max_length=60)
    label = models.TextField("欄の名称")
    text = models.TextField("コメント", blank=True, validators=[reason_text])  # empty once the comment is withdrawn
    # The cell's text at the time of the comment. Changing that text resolves the comment.
    wording = models.TextField("コメント時の記載", blank=True)
    reply = models.TextField("修正しない理由", blank=True, validators=[reason_text])
    state = models.CharField("状態", max_length=10, choices=CommentState, default=CommentState.OPEN)
    written_by = models.ForeignKey("organization.User", models.PROTECT, related_name="+", verbose_name="記入者")
    written_on = models.DateField("記入日")

    class Meta:
        verbose_name = "欄へのコメント"
        verbose_name_plural = "欄へのコメント"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                name="cellcomment_on_one_sheet",
                condition=Q(activity_version__isnull=True, file_version__isnull=False)
                | Q(activity_version__isnull=False, file_version__isnull=True),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.label}：{self.text[:40]}"

    @property
    def place(self) -> str:
        """The label of the form field that the comment is about.

        Comments on records (記録票) have the same property.
        """
        return self.label
