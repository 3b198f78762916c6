"""The model of the audit chain: each history row has a signed link that records its content and the previous digest."""

from typing import Any

from django.db import models

from nerima_core.history.errors import TrailIsAppendOnly


class Link(models.Model):
    """A signed link of the audit trail's hash chain: one for each history row, written just before the commit.

    `content` is the row's canonical form (`history.chain.content_of`) at that time. Adding, renaming or dropping fields
    later does not change it. An adoption (追認) of wrongly signed links is a link without a history row.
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
        """Always raise TrailIsAppendOnly. Only `history.chain` writes links."""
        raise TrailIsAppendOnly(type(self).__name__)

    def delete(self, *args: Any, **kwargs: Any) -> Any:
        """Always raise TrailIsAppendOnly."""
        raise TrailIsAppendOnly(type(self).__name__)
