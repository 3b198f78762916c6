"""Stores what each nightly comparison found."""

from django.db import models


class RecheckResult(models.Model):
    """The last result of one nightly comparison of closed rows with the current data (`Recheck`).

    It is derived from the registers, so it has no audit trail.
    """

    code = models.CharField("種類", max_length=40, unique=True)
    begun_at = models.DateTimeField("開始日時")
    findings = models.JSONField("対応が必要な行")
    tables = models.JSONField("参照した履歴の表")  # their "names", and the "sequence" of the last link before the run

    class Meta:
        verbose_name = "終了した記録の点検結果"
        verbose_name_plural = "終了した記録の点検結果"

    def __str__(self) -> str:
        return self.code
