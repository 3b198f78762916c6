"""The models of an entry update (変更の一括反映), which applies a changed fact to the entries that copied it."""

from datetime import date
from typing import Any, Self

from django.db import models
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.models import TrackedModel, TrackedQuerySet


class EntryUpdateQuerySet(TrackedQuerySet):
    def due(self, day: date) -> Self:
        """Return the bulk updates of register entries that are effective by `day` and neither completed nor undone.

        The earliest comes first.
        """
        return self.filter(is_undone=False, completed_on=None, on__lte=day).order_by("on", "pk")

    def unfinished(self, day: date) -> Self:
        """Return the bulk updates of register entries that are due, or still have entries to undo or to
        notify about.
        """
        return self.due(day) | self.filter(pk__in=EntryUpdateStep.objects.values("update"))


class EntryUpdate(TrackedModel):
    """An entry update (変更の一括反映): one change of a fact, applied to the register entries that copied it.

    See `registry.activities.entry_updates`.
    """

    cause = models.CharField("変更の識別子", max_length=60)
    title = models.TextField("変更")
    on = models.DateField("効力発生日")
    reason = models.TextField("理由", blank=True)
    chosen = models.JSONField("反映する登録", default=list, blank=True, editable=False)
    kept = models.JSONField("対応不要とした登録", default=list, blank=True, editable=False)
    completed_on = models.DateField("実施日", null=True, blank=True)
    undo_log = models.JSONField("取消しのための控え", default=dict, blank=True, editable=False)
    is_undone = models.BooleanField("取消し", default=False)

    objects = EntryUpdateQuerySet.as_manager()  # type: ignore[misc]

    class Meta:
        verbose_name = "変更の一括反映"
        verbose_name_plural = "変更の一括反映"

    def __str__(self) -> str:
        return f"{self.title}の反映"

    def get_absolute_url(self) -> str:
        """Return the URL of the list of updates, because an update has no page of its own."""
        return reverse("entry_update_list")

    @property
    def entries(self) -> list[dict[str, Any]]:
        """The data needed to undo this bulk update: one dict for each register entry that it has written."""
        if self.completed_on is None and not self.is_undone:
            return [step.undo_log for step in self.steps.all()]
        return list(self.undo_log.get("entries", ()))

    @property
    def is_being_undone(self) -> bool:
        """Whether the update is undone and some of its entries have yet to be restored."""
        return self.is_undone and any(not step.is_done for step in self.steps.all())

    @property
    def outcome(self) -> str:
        """A message for the user that gives the update's progress or result."""
        if self.is_being_undone:
            states = [step.is_done for step in self.steps.all()]
            return f"取消しの処理中です（{len(states):,}件中{sum(states):,}件）。"
        if self.is_undone:
            return "一括反映を取り消しました。"
        done = f"{len(self.entries):,}件に反映しました。"
        coming = f"{format_date(self.on)}に、{len(self.chosen):,}件に反映します。"
        if self.on <= timezone.localdate():
            coming = f"反映の処理中です（{len(self.chosen):,}件中{len(self.entries):,}件）。"
        words = (done if self.completed_on else coming) if self.chosen else ""
        return words + (f"{len(self.kept):,}件を対応不要としました。" if self.kept else "")


class EntryUpdateStep(models.Model):
    """One register entry's progress in a running bulk update or its undo. Deleted once its department is notified.

    It is not in the audit trail: the update's own `undo_log` gets all entries at the end, because saving that log after
    each entry would bloat the trail.
    """

    update = models.ForeignKey(EntryUpdate, models.PROTECT, related_name="steps", verbose_name="変更の一括反映")
    register = models.CharField("台帳", max_length=20)
    identity = models.PositiveBigIntegerField("登録の管理番号")
    undo_log = models.JSONField("取消しのための控え")
    is_done = models.BooleanField("処理済み")

    class Meta:
        verbose_name = "一括反映の途中経過"
        verbose_name_plural = "一括反映の途中経過"
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(name="entryupdatestep_once", fields=["update", "register", "identity"])]

    def __str__(self) -> str:
        return str(self.undo_log["name"])
