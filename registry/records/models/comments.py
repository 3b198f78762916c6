"""コメント: what those who review a file say of its single fields, and whether the department has seen to it."""

from typing import Self

from django.db import models
from django.db.models import Q

from nerima_core.common.validators import reason_text
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.organization.models import User
from registry.filing.sheets.comment_base import CommentState
from registry.records.models.about import COLUMNS, AboutPart, at_most_one
from registry.records.models.proposals import Proposal


class CommentQuerySet(TrackedQuerySet):
    """Reads of comments; one that was emptied again says nothing."""

    def told(self) -> Self:
        """Return those of a review that is over. The caller asks for `read_cell_comments`."""
        return self.exclude(state=CommentState.UNDER_REVIEW)

    def with_subjects(self) -> Self:
        """With all that a line says of them, in one statement."""
        return self.exclude(text="").select_related(*self.model.SUBJECTS, "written_by")

    def with_named_subjects(self) -> Self:
        """Read only the names of their sheets, for a page that has read the sheets itself."""
        own = [field.name for field in self.model._meta.concrete_fields]
        return self.with_subjects().only(*own, *(f"{sheet}__activity_name" for sheet in COLUMNS))


class ReviewComment(AboutPart, TrackedModel):
    """コメント: a word of a reviewer on one field of a file; a reviewer has one a field and review."""

    proposal = models.ForeignKey(Proposal, models.PROTECT, related_name="comments", verbose_name="案件")
    # The field's name in the editor of the sheet, the paper or the file, where the department sees the comment.
    field = models.CharField("欄の名称", max_length=60)
    text = models.TextField("コメント", blank=True, validators=[reason_text])
    # What stood in the field, so that the next review sees what became of it.
    wording = models.TextField("コメント時の記載", blank=True)
    state = models.CharField("状態", max_length=10, choices=CommentState, default=CommentState.UNDER_REVIEW)
    written_by = models.ForeignKey(User, models.PROTECT, related_name="+", verbose_name="記入者")
    written_on = models.DateField("記入日", null=True, blank=True)
    reply = models.TextField("修正しない理由", blank=True, validators=[reason_text])

    objects = CommentQuerySet.as_manager()

    class Meta:
        verbose_name = "コメント"
        verbose_name_plural = "コメント"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(name="reviewcomment_about_one_thing", condition=at_most_one("paper")),
            models.CheckConstraint(
                name="reviewcomment_told_has_text",
                condition=Q(state=CommentState.UNDER_REVIEW) | ~Q(text=""),
                violation_error_message="コメントを入力してください。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.place}：{self.text[:40]}"

    def is_about(self, part: models.Model) -> bool:
        """Whether it speaks of `part`: a sheet, a paper, or the file's own fields."""
        about = next((name for name in self.SUBJECTS if getattr(self, f"{name}_id") is not None), "proposal")
        return about == part._meta.model_name and getattr(self, f"{about}_id") == part.pk
