"""異動・改正: what one step did to people and departments, and the mark of rows that it leaves when it is cancelled."""

from collections.abc import Collection
from datetime import date
from typing import Any, ClassVar, Self

from django.db import models

from nerima_core.common.wareki import format_date
from nerima_core.history.models import TrackedModel, TrackedQuerySet

SPLIT_WAITS = "split_waits"  # a key of `undo_log`, until what hangs on the activities has followed them


class StandingManager(models.Manager):
    """Leaves cancelled rows out of every list, choice and relation. Foreign keys and the trail still reach them."""

    def get_queryset(self) -> Any:
        return super().get_queryset().filter(is_cancelled=False)


class Cancellable(TrackedModel):
    """A row that may turn out never to hold; tracked rows are not deleted. Its manager is a StandingManager."""

    is_cancelled = models.BooleanField("取消し", default=False, editable=False)

    class Meta:
        abstract = True

    def validate_constraints(self, exclude: Collection[str] | None = None) -> None:
        """No form has the mark, and Django would skip the constraints that name it."""
        super().validate_constraints(set(exclude or ()) - {"is_cancelled"})


class ChangeKind(models.TextChoices):
    """What was registered."""

    MOVES = "moves", "異動"
    REORGANIZATION = "reorganization", "組織改正"


class OrganizationChangeQuerySet(TrackedQuerySet):
    """Reads of changes."""

    def pending(self, today: date) -> Self:
        """Those that can still be cancelled."""
        return self.filter(is_cancelled=False, on__gt=today)

    def waiting_splits(self) -> Self:
        """The splits that `registry.transfers.splits` has yet to follow."""
        return self.filter(kind=ChangeKind.REORGANIZATION, is_cancelled=False, undo_log__has_key=SPLIT_WAITS)


class OrganizationChange(TrackedModel):
    """異動・改正: a table of moves, a single hand-over or a reorganisation (organization.moves)."""

    kind = models.CharField("種類", max_length=14, choices=ChangeKind)
    on = models.DateField("発令日")
    title = models.CharField("件名", max_length=200)
    details = models.TextField("内容", blank=True)
    reason = models.TextField("理由")
    undo_log = models.JSONField("取消しのための控え", default=dict, blank=True, editable=False)
    is_cancelled = models.BooleanField("取消し", default=False, editable=False)

    objects: ClassVar = OrganizationChangeQuerySet.as_manager()

    class Meta:
        verbose_name = "異動・改正"
        verbose_name_plural = "異動・改正"
        ordering = ["on", "pk"]

    def __str__(self) -> str:
        return f"{format_date(self.on)}の{self.get_kind_display()}（{self.title}）"

    @property
    def cancel_action(self) -> str:
        """The rule and the route."""
        return f"cancel_{self.kind}"
