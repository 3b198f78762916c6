"""履歴の検証: when the trail was held against its chain, how long that was, and what did not fit."""

from collections.abc import Sequence

from django.db import models

from nerima_core.common.detail_urls import HasPage
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.history.verification import Fault


class TrailCheckQuerySet(TrackedQuerySet):
    """Reads of the checks."""

    def last(self) -> TrailCheck | None:
        """直近の検証."""
        return self.order_by("-pk").first()


class TrailCheck(TrackedModel, HasPage):
    """履歴の検証: one run over chain, trail and registers; written once, when it has ended."""

    begun_at = models.DateTimeField("開始日時")
    ended_at = models.DateTimeField("終了日時")
    # Whether the chain was read from its beginning, or from behind the anchor of the check before.
    is_full = models.BooleanField("全件の検証")
    links = models.PositiveBigIntegerField("履歴の件数")
    fault_count = models.PositiveBigIntegerField("異常の件数")
    # The first of them: [{"table", "row", "what"}] as history.verifying.Fault says it.
    found = models.JSONField("検出した異常", default=list, blank=True)
    # history.anchors.Anchor.signed of the chain as it was read; empty where something was found.
    anchor = models.TextField("検証用ハッシュ値", blank=True)

    objects = TrailCheckQuerySet.as_manager()

    class Meta:
        verbose_name = "履歴の検証"
        verbose_name_plural = "履歴の検証"
        ordering = ["-pk"]

    def __str__(self) -> str:
        return "異常なし" if not self.fault_count else f"異常{self.fault_count:,}件"

    @property
    def faults(self) -> Sequence[Fault]:
        """What was found, as far as it is kept."""
        return [Fault(**one) for one in self.found]
