"""点検への回答: why a warning of the pre-checks does not apply to a file."""

from django.db import models

from nerima_core.common.validators import reason_text
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import User
from registry.records.models.proposals import Proposal


class CheckAnswer(CountedSaves, TrackedModel):
    """該当なしの答え: one to a rule of the pre-checks (records.checks), with its reason; on no official sheet."""

    proposal = models.ForeignKey(Proposal, models.PROTECT, related_name="check_answers", verbose_name="案件")
    rule = models.SlugField("点検の項目", max_length=8)
    reason = models.TextField("該当しない理由", validators=[reason_text])
    # Null: taken over by the system.
    answered_by = models.ForeignKey(
        User, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="回答者"
    )
    answered_at = models.DateTimeField("回答日時")
    # What the rule read when it was answered, as a digest: another one means that the text has changed since.
    text_digest = models.CharField("回答時の記載", max_length=64)
    is_taken_back = models.BooleanField("取消し", default=False)
    lock = models.PositiveIntegerField("保存回数", default=0)

    class Meta:
        verbose_name = "点検への回答"
        verbose_name_plural = "点検への回答"
        constraints = [models.UniqueConstraint(name="checkanswer_one_a_rule", fields=["proposal", "rule"])]

    def __str__(self) -> str:
        return f"{self.rule} 該当なし"
