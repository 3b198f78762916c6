"""The model for dated versions of a sheet's layout (様式の版).

The municipality decides the wording, so it is data and not code.
"""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any, ClassVar

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Max, Q

from nerima_core.common.wareki import format_date
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty
from nerima_core.printing.layout_validation import in_words, layout_errors, removed_essentials
from nerima_core.printing.part_names import name_of


class SheetLayout(TrackedModel):
    """One version of a sheet's layout (様式の版), used for a period: form number, article, title,
    headings and options.
    """

    code = models.SlugField("様式", max_length=60)
    valid_from = models.DateField("使用開始日", null=True, blank=True, help_text="空欄の場合は当初から使用します。")
    valid_to = models.DateField("使用終了日の翌日", null=True, blank=True)  # first day no longer in use
    form_label = models.CharField("様式番号と条", max_length=60, blank=True)
    title = models.CharField("標題", max_length=120)
    draft_mark = models.BooleanField("標題に「（案）」を付ける", default=False)
    wording = models.JSONField("文言", default=dict)
    adopted_on = models.DateField("採用した日", null=True, blank=True, editable=False)
    # While this is null, reprints use the current wording and do not look for an earlier one in the history.
    revised_at = models.DateTimeField("文言の変更日時", null=True, blank=True, editable=False)
    seed_digest = models.CharField("元にした初期値", max_length=64, blank=True, default="", editable=False)

    objects: ClassVar[models.Manager[SheetLayout]] = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "様式の版"
        verbose_name_plural = "様式の版"
        ordering = ["code", F("valid_from").asc(nulls_first=True)]
        constraints = [
            period_is_not_empty("sheet_layout", "使用終了日は使用開始日より後の日にしてください。"),
            models.UniqueConstraint(
                name="sheet_layout_one_per_start",
                fields=["code", "valid_from"],
                violation_error_message="この様式には、同じ日に始まる版が既にあります。",
            ),
            # A unique constraint treats nulls as distinct, so the version without a start date needs its own.
            models.UniqueConstraint(
                name="sheet_layout_one_first",
                fields=["code"],
                condition=Q(valid_from=None),
                violation_error_message="この様式には、使用開始日のない版が既にあります。",
            ),
            models.UniqueConstraint(
                name="sheet_layout_one_open_end",
                fields=["code"],
                condition=Q(valid_to=None),
                violation_error_message="この様式には、使用終了日のない版が既にあります。先にその版を終了してください。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.form_label} {self.title}".strip()

    def clean(self) -> None:
        """Raise ValidationError if the period overlaps another version's or the wording has errors."""
        if SheetLayout.objects.overlapping(self).filter(code=self.code).exists():
            raise ValidationError({"valid_from": "この様式の他の版と、使用する期間が重なっています。"})
        layout = self.as_mapping()
        if problems := in_words(layout, layout_errors(layout)):
            raise ValidationError({"wording": problems})

    def require_essentials(self) -> None:
        """Raise ValidationError if this wording removes legally required text from the version that it replaces or
        follows.
        """
        versions = list(SheetLayout.objects.filter(code=self.code))
        earlier = [one for one in versions if (one.valid_from or date.min) <= (self.valid_from or date.min)]
        candidates = [one for one in versions if one.pk == self.pk] or earlier[-1:] or versions[:1]
        for stored in (one.as_mapping() for one in candidates):
            if lost := removed_essentials(stored, self.as_mapping()):
                raise ValidationError(in_words(stored, lost))

    @property
    def name(self) -> str:
        """The layout's display name in staff pages."""
        return name_of(self.code, self.title)

    @property
    def period(self) -> str:
        """The period of use as text, such as 「令和5年4月1日から」, with the last day if there is one."""
        start = f"{format_date(self.valid_from)}から" if self.valid_from else ""
        end = f"{format_date(self.valid_to - timedelta(days=1))}まで" if self.valid_to else ""
        return start + end or "当初から"

    @property
    def lock(self) -> int:
        """The optimistic locking value, which changes with each write to any version of this layout."""
        return int(SheetLayout.history.filter(code=self.code).aggregate(last=Max("history_id"))["last"] or 0)

    def holds_on(self, day: date) -> bool:
        """Return whether this layout version is in force on `day`."""
        return (self.valid_from or date.min) <= day and (self.valid_to is None or day < self.valid_to)

    def continued(self, day: date) -> SheetLayout:
        """End this version just before `day`, and return a copy for the rest of its period. Neither is saved."""
        kept = ("code", "valid_to", "form_label", "title", "draft_mark", "wording", "adopted_on", "seed_digest")
        rest = SheetLayout(valid_from=day, revised_at=self.revised_at, **{name: getattr(self, name) for name in kept})
        self.valid_to = day
        return rest

    def as_mapping(self) -> Mapping[str, Any]:
        """Return the layout as the plain dict that a sheet's context function takes."""
        return {name: getattr(self, name) for name in ("code", "form_label", "title", "draft_mark", "wording")}
