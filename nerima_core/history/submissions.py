"""送信票: what each token was first sent with (`history.once`)."""

from django.db import models


class Submission(models.Model):
    """送信票. Not tracked: it holds only a digest of what the row's own history has."""

    token = models.UUIDField("送信票", unique=True)
    row = models.CharField("保存した行", max_length=120, blank=True)  # "app.Model:pk"
    digest = models.CharField("送信内容のハッシュ値", max_length=64, blank=True)

    class Meta:
        verbose_name = "送信票"
        verbose_name_plural = "送信票"

    def __str__(self) -> str:
        return str(self.token)
