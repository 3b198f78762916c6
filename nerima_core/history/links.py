"""履歴の鎖: every history row has a link that holds what it said, tied to the link before it and signed."""

from typing import Any

from django.db import models

from nerima_core.history.errors import TrailIsAppendOnly


class Link(models.Model):
    """鎖の環: one for each history row, written when its transaction ends.

    `content` is the canonical form of the row (history.chain.content_of) as it was: fields that are added, renamed or
    dropped later leave it as it is.
    """

    sequence = models.BigIntegerField("番号", primary_key=True)
    table = models.CharField("表", max_length=100)
    row = models.BigIntegerField("履歴の番号")
    content = models.TextField("内容")
    previous = models.CharField("直前のハッシュ値", max_length=64, blank=True)
    digest = models.CharField("ハッシュ値", max_length=64)
    signature = models.CharField("署名", max_length=88)
    key = models.CharField("鍵", max_length=16)

    class Meta:
        verbose_name = "履歴の署名"
        verbose_name_plural = "履歴の署名"
        constraints = [models.UniqueConstraint(fields=["table", "row"], name="link_one_for_each_row")]

    def __str__(self) -> str:
        return f"{self.sequence}　{self.table} {self.row}"

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Refused: history.chain writes the links, and nobody after it."""
        raise TrailIsAppendOnly(type(self).__name__)

    def delete(self, *args: Any, **kwargs: Any) -> Any:
        """Refused."""
        raise TrailIsAppendOnly(type(self).__name__)
