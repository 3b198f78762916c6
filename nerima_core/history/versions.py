"""The base model of a register entry's versions (版).

Identity and versions are separate tables (docs/decisions/0001).
"""

from datetime import date, timedelta
from typing import Self

from django.db import models
from django.db.models import F, Q

from nerima_core.common.wareki import format_date
from nerima_core.history.cancellations import CallOff, find_cancellation
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet


def in_force_on(day: date) -> Q:
    """Return a Q for the versions in force on `day` (基準日). `valid_to` is exclusive."""
    return Q(valid_from__lte=day) & (Q(valid_to__isnull=True) | Q(valid_to__gt=day))


class VersionQuerySet(TrackedQuerySet):
    """A QuerySet of versions that can be filtered by the day on which they are in force."""

    def as_of(self, day: date) -> Self:
        """Filter to the versions in force on `day` (基準日)."""
        return self.filter(in_force_on(day))


class VersionModel(CountedSaves, TrackedModel):
    """Abstract model for one version (版) of a register entry, with its validity period.

    The entry's fields are stored on its versions, while other tables' foreign keys point to its identity row.
    """

    replaces = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="replaced_by", verbose_name="変更前の版"
    )
    valid_from = models.DateField("効力発生日", null=True, blank=True, db_index=True)
    # The first day no longer in force: the last day on paper (…まで) plus one.
    valid_to = models.DateField("失効日", null=True, blank=True, db_index=True)
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects = VersionQuerySet.as_manager()  # type: ignore[misc]

    class Meta:
        abstract = True
        constraints = [
            models.CheckConstraint(
                name="%(class)s_period_is_not_empty",
                condition=Q(valid_to__isnull=True) | Q(valid_from__isnull=False, valid_to__gt=F("valid_from")),
                violation_error_message="失効日は、効力発生日より後の日にしてください。",
            )
        ]

    def in_force(self, day: date) -> bool:
        """Return whether `day` lies in this version's validity period."""
        return self.valid_from is not None and self.valid_from <= day and (self.valid_to is None or day < self.valid_to)

    @property
    def last_day(self) -> date | None:
        """The version's last day in force, as documents print it (…まで), or None if it has no end."""
        return self.valid_to - timedelta(days=1) if self.valid_to else None

    @property
    def call_off(self) -> CallOff | None:
        """The cancellation (取りやめ) of this version after its acceptance, or None.

        It takes a query only if the version is withdrawn or marked as cancelled.
        """
        if getattr(self, "status", "") != "withdrawn" and not getattr(self, "is_called_off", False):
            return None
        return find_cancellation(list(self.history.order_by("history_id")))


def early_end_error(on: date, starts: date | None, *, today: date) -> str:
    """Return an error message if a version that starts on `starts` cannot end on `on`, else "".

    A version can end only after its first day.
    """
    if starts is None or on > starts:
        return ""
    if starts > today:
        fault = f"つぎの内容の効力が{format_date(starts)}に始まることになっています。"
    else:
        fault = f"現在の内容の効力は{format_date(starts)}に始まりました。"
    return f"{fault}それより後の日にしてください。"
