"""Models for staff moves and reorganisations (異動・改正), and the base class for rows that are cancelled with them."""

from collections.abc import Collection
from datetime import date
from typing import Any, ClassVar, Self

from django.db import models

from nerima_core.common.wareki import format_date
from nerima_core.history.models import TrackedModel, TrackedQuerySet

# A key of `undo_log`, present after a department split until the rows that depend on its activities have moved.
SPLIT_PENDING = "split_waits"


class UncancelledManager(models.Manager):
    """A manager that hides cancelled rows from lists, choices and reverse relations.

    Foreign keys and the audit trail still reach them.
    """

    def get_queryset(self) -> Any:
        return super().get_queryset().filter(is_cancelled=False)


class Cancellable(TrackedModel):
    """An abstract model whose rows are flagged as cancelled instead of being deleted.

    Subclasses use `UncancelledManager` to hide the cancelled rows.
    """

    is_cancelled = models.BooleanField("取消し", default=False, editable=False)

    class Meta:
        abstract = True

    def validate_constraints(self, exclude: Collection[str] | None = None) -> None:
        # No form has `is_cancelled`, so Django would skip the constraints that refer to it.
        super().validate_constraints(set(exclude or ()) - {"is_cancelled"})


class ChangeKind(models.TextChoices):
    """The kind of an OrganizationChange: staff moves or a reorganisation."""

    MOVES = "moves", "異動"
    REORGANIZATION = "reorganization", "組織改正"


class OrganizationChangeQuerySet(TrackedQuerySet):
    def pending(self, today: date) -> Self:
        """Filter to the uncancelled changes that take effect after `today`, and so can still be cancelled."""
        return self.filter(is_cancelled=False, on__gt=today)

    def unprocessed_splits(self) -> Self:
        """Filter to the reorganisations that split a department whose rows have not yet been moved to its successors.

        `registry.activities.transfers.splits` moves them.
        """
        return self.filter(kind=ChangeKind.REORGANIZATION, is_cancelled=False, undo_log__has_key=SPLIT_PENDING)


class OrganizationChange(TrackedModel):
    """One registered change of staff or departments (異動・改正), with the log needed to cancel it.

    It is a bulk staff move, a single hand-over or a reorganisation. See `organization.staff_moves`.
    """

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
        """The name of the permission rule and URL that cancel this change."""
        return f"cancel_{self.kind}"
