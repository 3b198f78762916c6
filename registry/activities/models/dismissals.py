"""The model for findings of the consistency check (台帳の点検) that were dismissed as needing no action (対応不要)."""

from django.db import models

from nerima_core.common.validators import reason_text
from nerima_core.history.models import TrackedModel


class Dismissal(TrackedModel):
    """A decision that one inconsistency needs no action (対応不要).

    It applies only while `fact` matches the hash of the inconsistency's facts (`registry.activities.consistency`).
    """

    rule = models.CharField("点検の種類", max_length=40)
    # Not a foreign key: `rule` determines the table, which may belong to a higher app.
    case = models.PositiveBigIntegerField("対象の番号")
    fact = models.CharField("元になった事実のハッシュ値", max_length=64)
    subject = models.TextField("対象")
    words = models.TextField("点検の内容")
    reason = models.TextField("対応不要とした理由", validators=[reason_text])
    on = models.DateField("対応不要とした日")
    is_undone = models.BooleanField("取消し", default=False)

    class Meta:
        verbose_name = "対応不要とした事項"
        verbose_name_plural = "対応不要とした事項"
        constraints = [models.UniqueConstraint(name="dismissal_once", fields=["rule", "case", "fact"])]

    def __str__(self) -> str:
        return self.subject
