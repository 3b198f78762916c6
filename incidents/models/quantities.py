"""件数・人数: a value with its unit; figures of different units are never added (domain §5.1)."""

from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from django.core.validators import MinValueValidator
from django.db import models
from django.db.models import Q

from incidents.models.incidents import Incident
from nerima_core.history.models import TrackedModel

PERSONS = "名分"


class Counted(models.TextChoices):
    """何の数か: 276 submitted sheets were handled, 36 persons were affected."""

    AFFECTED = "affected", "対象数"
    HANDLED = "handled", "取扱数"


class Certainty(models.TextChoices):
    """数の確からしさ."""

    EXACT = "exact", "確定"
    ABOUT = "about", "約"
    AT_MOST = "at_most", "最大"
    AT_MOST_ABOUT = "up_to", "最大約"
    AT_LEAST = "at_least", "以上"
    UNKNOWN = "unknown", "不明"


UPPER_BOUNDS = frozenset({Certainty.AT_MOST, Certainty.AT_MOST_ABOUT})


class Quantity(TrackedModel):
    """件数・人数: 2名分, 1件, 発信履歴28件."""

    incident = models.ForeignKey(Incident, models.PROTECT, related_name="quantities", verbose_name="事故")
    counted = models.CharField("区分", max_length=8, choices=Counted, default=Counted.AFFECTED)
    # Null: 件数不明.
    value = models.PositiveIntegerField("数", null=True, blank=True, validators=[MinValueValidator(1)])
    # 名分, 件, 世帯, 通, 枚; 「発信履歴」 stands before its 件.
    unit = models.CharField("単位", max_length=20)
    of_what = models.CharField("対象", max_length=40, blank=True)
    # 延べ: one person may be counted more than once; such a figure is no number of persons.
    is_gross = models.BooleanField("延べ", default=False)
    # Part of another row, so never added to it. Null: read from a text that did not say (see `split_breakdown`).
    is_breakdown = models.BooleanField("内訳", null=True, blank=True)
    certainty = models.CharField("確度", max_length=8, choices=Certainty, default=Certainty.EXACT)
    position = models.PositiveSmallIntegerField("順", default=0)
    is_removed = models.BooleanField("取消し", default=False)

    class Meta:
        verbose_name = "件数・人数"
        verbose_name_plural = "件数・人数"
        ordering = ["position", "pk"]
        constraints = [
            models.CheckConstraint(
                name="quantity_is_positive", condition=Q(value__gt=0), violation_error_message="数は1以上です。"
            ),
            models.CheckConstraint(
                name="quantity_unknown_has_no_value",
                condition=Q(certainty="unknown", value=None) | ~Q(certainty="unknown") & Q(value__isnull=False),
                violation_error_message="数が不明な場合は「件数不明」と入力してください。",
            ),
            models.CheckConstraint(
                name="quantity_has_unit", condition=~Q(unit=""), violation_error_message="数には単位が必要です。"
            ),
        ]

    def __str__(self) -> str:
        return in_words(self)

    @property
    def counts_persons(self) -> bool:
        """Tell whether this is a number of distinct persons."""
        return self.unit == PERSONS and not self.is_gross

    @property
    def unit_words(self) -> str:
        """What is counted, as totals tell them apart: 「名分」, 「発信履歴件」, 「延べ名分」."""
        return f"{self.of_what}{'延べ' if self.is_gross else ''}{self.unit}"


def in_words(figure: Any) -> str:
    """「約2名分」, 「発信履歴28件」, 「100名分以上」, 「件数不明」, of a Quantity or of its values."""
    if figure.value is None:
        return f"{figure.of_what}{'人' if figure.unit == PERSONS else figure.unit}数不明"
    gross = "延べ" if figure.is_gross else ""
    return f"{figure.of_what}{gross}{_qualified(figure.value, figure.certainty, figure.unit)}"


def _qualified(value: int, certainty: str, unit: str) -> str:
    if certainty == Certainty.AT_LEAST:
        return f"{value:,}{unit}以上"
    prefix = "" if certainty == Certainty.EXACT else Certainty(certainty).label
    return f"{prefix}{value:,}{unit}"


class Total(NamedTuple):
    """A sum of rows in one unit. `value` is None where none of them is known."""

    value: int | None
    certainty: str
    is_rough_minimum: bool = False  # 以上, and one of its parts is 約

    @property
    def words(self) -> str:
        """Return a sum of persons as pages and papers print it: 「668名分」, 「最大約1,450名分」, 「人数不明」."""
        if self.value is None:
            return "人数不明"
        words = _qualified(self.value, self.certainty, PERSONS)
        return f"約{words}" if self.is_rough_minimum else words

    @property
    def is_upper_bound(self) -> bool:
        """Tell whether the true number may be any lower one, so that nobody knows who is among them."""
        return self.certainty in UPPER_BOUNDS


def total_persons(quantities: Iterable[Quantity]) -> Total | None:
    """Return the total of the affected persons, or None if no row counts persons."""
    rows = person_rows(quantities)
    return _sum(rows) if rows else None


def person_rows(quantities: Iterable[Quantity]) -> list[Quantity]:
    """Return the rows that add up to the affected persons: no breakdown, no 延べ and no other unit."""
    affected = [row for row in quantities if row.counted == Counted.AFFECTED and not row.is_removed]
    wholes, _breakdown = split_breakdown(affected)
    return [row for row in wholes if row.counts_persons]


def split_breakdown(rows: Sequence[Quantity]) -> tuple[list[Quantity], list[Quantity]]:
    """Split the rows of one incident into those that count by themselves and those that are part of another.

    A row from an import or an earlier release may have no mark. There a
    breakdown begins with 「うち」, or adds up to the unnamed row before it.
    """
    unmarked = [row for row in rows if row.is_breakdown is None and row.counts_persons]
    implied = [row for row in unmarked[1:] if row.of_what.startswith(("うち", "内訳"))]
    if len(unmarked) > 2 and not unmarked[0].of_what:
        whole, *parts = unmarked
        if all(part.of_what for part in parts) and whole.value == sum(part.value or 0 for part in parts):
            implied = parts
    breakdown = [row for row in rows if row.is_breakdown or row in implied]
    return [row for row in rows if row not in breakdown], breakdown


def count_words(quantities: Iterable[Quantity]) -> list[str]:
    """Return the figures of one incident and one 区分 in words, with the persons as one figure.

    For example ["668名分（対象者650名分、送付先に指定された方18名分）", "4通"].
    """
    rows = list(quantities)
    if len(rows) == 1:  # a list asks for each of its rows
        return [str(rows[0])]
    wholes, breakdown = split_breakdown(rows)
    persons = [row for row in wholes if row.counts_persons]
    if not persons:
        return [str(row) for row in rows]
    if len(persons) == 1:
        whole = str(persons[0])
        parts = breakdown
    else:
        whole = _sum(persons).words
        parts = persons + breakdown
    if parts:
        whole += f"（{'、'.join(map(str, parts))}）"
    return [whole if row is persons[0] else str(row) for row in wholes if row is persons[0] or not row.counts_persons]


def _sum(rows: Sequence[Quantity]) -> Total:
    """Add rows of one unit. A sum is no surer than its parts."""
    marks = {row.certainty for row in rows}
    if marks & {Certainty.AT_LEAST, Certainty.UNKNOWN}:
        # An upper bound adds nothing to a lower one.
        least = sum(row.value or 0 for row in rows if row.certainty not in UPPER_BOUNDS)
        return Total(least, Certainty.AT_LEAST, Certainty.ABOUT in marks) if least else Total(None, Certainty.UNKNOWN)
    value = sum(row.value or 0 for row in rows)
    is_rough = bool(marks & {Certainty.ABOUT, Certainty.AT_MOST_ABOUT})
    if marks & UPPER_BOUNDS:
        return Total(value, Certainty.AT_MOST_ABOUT if is_rough else Certainty.AT_MOST)
    return Total(value, Certainty.ABOUT if is_rough else Certainty.EXACT)
