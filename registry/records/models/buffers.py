"""The table in which releases up to 1.0.0 kept unsaved text."""

from django.db import models

from nerima_core.organization.models import User


class EditBuffer(models.Model):
    """Nothing writes it, and `upgrading.encrypt_buffers` empties it.

    The table stays, because a backup that is restored without the case keys cannot be converted.
    """

    user = models.ForeignKey(User, models.CASCADE, related_name="+", verbose_name="利用者")
    target = models.CharField("対象", max_length=60)
    data = models.JSONField("入力中の内容", default=dict)
    base_lock = models.PositiveIntegerField("元の保存回数")
    saved_at = models.DateTimeField("自動保存の時刻")

    class Meta:
        verbose_name = "一時保存"
        verbose_name_plural = "一時保存"
        constraints = [models.UniqueConstraint(name="editbuffer_one_a_user_and_target", fields=["user", "target"])]

    def __str__(self) -> str:
        return f"{self.user.username}: {self.target}"
